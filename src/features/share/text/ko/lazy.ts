export { clip } from './clip.ts';
export { share } from './share.ts';
