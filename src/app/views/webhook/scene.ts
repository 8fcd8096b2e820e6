import type { World } from '../../state/index.ts';
import { lineHeight } from '../drawing/measure.ts';
import type { LineStyle, Rect } from '../drawing/model.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { WebhookFacts } from './facts.ts';

export interface Scene {
  readonly sheet: Sheet;
  readonly world: World;
  readonly facts: WebhookFacts;
  /** The arrows are long enough for labels. */
  readonly isWide: boolean;
  /** There is height for larger text, and for a node around each of the webhook's pods. */
  readonly isTall: boolean;
}

/** How a request or a call ended. Without a tone, there was none, or it no longer applies. */
export interface Outcome {
  readonly text: string;
  readonly tone?: 'ok' | 'bad' | 'wait' | undefined;
}

export const GAP = 6;

/** The arrows of a deadlock are thicker, so that they read as one circle. */
export const arrowOf = (tone: Outcome['tone'], isInDeadlock: boolean): LineStyle => ({
  stroke: tone ? `${tone}-fill` : 'wire',
  strokeWidth: isInDeadlock ? 3.5 : 2,
  arrow: true,
});

/** Centers an outcome above a horizontal line, and returns the top of its text. */
export function drawOutcome(
  { sheet, isWide }: Scene,
  { text, tone }: Outcome,
  { x, y, width }: Omit<Rect, 'height'>,
): number {
  const isLarge = isWide && tone !== undefined && sheet.widthOf(text, { size: 15, bold: true }) <= width;
  const font = { size: isLarge ? 15 : 12, bold: tone !== undefined } as const;
  const top = y - (isWide ? 7 : 4) - sheet.wrap(text, width, font).length * lineHeight(font);
  sheet.paragraph(text, {
    ...font,
    x: x + width / 2,
    y: top,
    align: 'center',
    maxWidth: width,
    paint: tone ?? 'ink-soft',
  });
  return top;
}
