export { clip } from './clip.ts';
export { share } from './share.ts';
export { win } from './win.ts';
