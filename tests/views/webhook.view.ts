export { webhookFigure as figure } from '../../src/app/views/webhook/draw.ts';
export { webhookTexts as texts } from '../../src/app/views/webhook/text/index.ts';

export const needs = 'validatingwebhookconfigurations';
