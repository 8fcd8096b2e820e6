export { creationFigure as figure } from '../../src/app/views/creation/draw.ts';
export { creationTexts as texts } from '../../src/app/views/creation/text/index.ts';
