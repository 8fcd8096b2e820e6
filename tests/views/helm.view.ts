export { helmFigure as figure } from '../../src/app/views/helm/draw.ts';
export { helmTexts as texts } from '../../src/app/views/helm/text/index.ts';

export const needs = 'secrets';
