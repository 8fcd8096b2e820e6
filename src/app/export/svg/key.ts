import { escapeXml, tag, type Box, type Drawing } from './markup.ts';
import { fontOf } from './text.ts';

/** In CSS pixels. */
const [SIZE, LINE, MARGIN] = [15, 22, 12];

/** Breaks a paragraph at spaces into lines that are at most `width` pixels wide. */
function wrap(paragraph: string, width: number, context: OffscreenCanvasRenderingContext2D): string[] {
  const lines: string[] = [];
  for (const word of paragraph.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && context.measureText(longer).width <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Writes paragraphs under a picture. `bottom` is where they end. */
export function drawKey(
  drawing: Drawing,
  paragraphs: readonly string[],
  style: CSSStyleDeclaration,
  { x, y, width, height }: Box,
): { readonly markup: string; readonly bottom: number } {
  const top = y + height;
  if (paragraphs.length === 0) return { markup: '', bottom: top };
  const context = new OffscreenCanvas(1, 1).getContext('2d')!;
  context.font = `${SIZE}px ${style.fontFamily}`;
  // Another program may draw the text a little wider.
  const lines = paragraphs.flatMap((paragraph) => wrap(paragraph, 0.94 * width - 2 * MARGIN, context));
  const font = { ...fontOf(style, 1), 'font-size': SIZE, ...drawing.paint('fill', style.color) };
  const texts = lines.map((line, at) =>
    tag('text', { x: x + MARGIN, y: top + at * LINE + SIZE, ...font }, escapeXml(line)),
  );
  return { markup: texts.join(''), bottom: top + lines.length * LINE + MARGIN };
}
