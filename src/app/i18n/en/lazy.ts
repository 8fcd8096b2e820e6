// The namespaces that only lazily loaded code needs. They download together, with the first lazy component.
export { backup } from './backup.ts';
export { causes } from './causes.ts';
export { componentHelp } from './component-help.ts';
export { fetch } from './fetch.ts';
export { fields } from './fields.ts';
export { glossary } from './glossary.ts';
export { inside } from './inside.ts';
export { insideFields } from './inside-fields.ts';
export { kinds } from './kinds.ts';
export { metrics } from './metrics.ts';
export { privateData } from './private-data.ts';
export { requests } from './requests.ts';
export { search } from './search.ts';
export { standIns } from './stand-ins.ts';
export { terminalTabs } from './terminal-tabs.ts';
export { textView } from './text-view.ts';
export { versions } from './versions.ts';
