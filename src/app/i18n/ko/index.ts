// The namespaces that the first screen needs. The rest are in lazy.ts.
export { steps } from './steps.ts';
export { components } from './components.ts';
export { guide } from './guide.ts';
export { faults } from './faults.ts';
export { mechanism } from './mechanism.ts';
export { next } from './next.ts';
export { notices } from './notices.ts';
export { results } from './results.ts';
export { stalls } from './stalls.ts';
export { shell } from './shell.ts';
export { stage } from './stage.ts';
export { status } from './status.ts';
export { timeline } from './timeline.ts';
export { views } from './views.ts';
export { why } from './why.ts';
