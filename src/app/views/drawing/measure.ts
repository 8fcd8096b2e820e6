import { BoundedCache, getOrInsert } from '../../../protocol/collections.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import type { Font, Measure } from './model.ts';

const DEFAULT_SIZE = 13;
const MAX_CACHED = 5_000;

export const sizeOf = (font: Font): number => font.size ?? DEFAULT_SIZE;

/** The height of a line of text, in pixels. */
export const lineHeight = (font: Font = {}): number => sizeOf(font) + 4;

/** For where the fonts aren't available, as in Node.js. */
export const estimateWidth: Measure = (text, font) =>
  Math.ceil(textWidth(text, { bold: false, ...font, size: sizeOf(font) }));

/** Measures text in the page's fonts, which load before the first render. Without a canvas, it estimates. */
export function createMeasure(): Measure {
  const context = typeof OffscreenCanvas === 'undefined' ? null : new OffscreenCanvas(1, 1).getContext('2d');
  if (!context) return estimateWidth;
  const style = getComputedStyle(document.documentElement);
  const [sans, mono] = [style.getPropertyValue('--font-sans'), style.getPropertyValue('--font-mono')];
  const widths = new BoundedCache<string, number>(MAX_CACHED);
  context.textRendering = 'geometricPrecision';
  return (text, font) => {
    const face = `${font.bold ? 600 : 400} ${sizeOf(font)}px`;
    const id = `${face}${font.mono ? 'm' : 's'}${text}`;
    return getOrInsert(widths, id, () => {
      context.font = `${face} ${font.mono ? mono : sans}`;
      return Math.ceil(context.measureText(text).width);
    });
  };
}
