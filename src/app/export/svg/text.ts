import { escapeXml, tag, type Box, type Drawing } from './markup.ts';
import './text.css';

interface TextPlace {
  readonly scale: number;
  readonly measure: (rect: DOMRect) => Box;
  /** Where overflowing text is cut off with an ellipsis. */
  readonly ellipsisX: number;
}

export const fontOf = (style: CSSStyleDeclaration, scale: number) => ({
  'font-family': style.fontFamily.replaceAll('"', "'"),
  'font-size': parseFloat(style.fontSize) * scale,
  'font-weight': style.fontWeight === '400' ? undefined : Math.round(Number(style.fontWeight) / 100) * 100,
  'font-style': style.fontStyle === 'normal' ? undefined : style.fontStyle,
});

/** The lines of a text node, as the browser wrapped and truncated them. */
function linesOf(node: Text, { measure, ellipsisX }: TextPlace, ellipsisWidth: number): { text: string; box: Box }[] {
  const range = document.createRange();
  range.selectNodeContents(node);
  const rects = range.getClientRects();
  if (rects.length === 0) return [];
  if (rects.length === 1 && ellipsisX === Infinity && node.data === node.data.trim())
    return [{ text: node.data, box: measure(rects[0]!) }];
  const lines: { text: string; box: Box }[] = [];
  let spaces = '';
  for (const { 0: char, index } of node.data.matchAll(/./gsu)) {
    range.setStart(node, index);
    range.setEnd(node, index + char.length);
    const rect = range.getClientRects()[0];
    if (char.trim() === '') spaces = ' ';
    if (!rect || char.trim() === '') continue;
    const box = measure(rect);
    const isCut = box.x + box.width > ellipsisX - ellipsisWidth;
    if (isCut && box.x > ellipsisX - ellipsisWidth) break;
    const [text, right] = isCut ? ['…', box.x + ellipsisWidth] : [char, box.x + box.width];
    const line = lines.at(-1);
    if (!line || box.y > line.box.y + box.height / 2) lines.push({ text, box: { ...box, width: right - box.x } });
    else Object.assign(line, { text: line.text + spaces + text, box: { ...line.box, width: right - line.box.x } });
    spaces = '';
    if (isCut) break;
  }
  return lines;
}

/** Draws a text node as one `<text>` per line. */
export function drawText(drawing: Drawing, node: Text, style: CSSStyleDeclaration, place: TextPlace): string {
  if (node.data.trim() === '') return '';
  drawing.context.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
  const { width, fontBoundingBoxAscent: ascent, fontBoundingBoxDescent: descent } = drawing.context.measureText('…');
  const lines = linesOf(node, place, width * place.scale).map(({ text, box }) =>
    tag(
      'text',
      {
        x: box.x,
        y: box.y + (box.height * ascent) / (ascent + descent),
        // Keeps the text in its box where the fonts differ.
        textLength: box.width,
        lengthAdjust: 'spacingAndGlyphs',
        ...fontOf(style, place.scale),
        ...drawing.paint('fill', style.color),
        'text-decoration': style.textDecorationLine === 'none' ? undefined : style.textDecorationLine,
      },
      escapeXml(style.textTransform === 'uppercase' ? text.toUpperCase() : text),
    ),
  );
  return lines.join('');
}

/** Runs `read` while `::before` and `::after` content is replaced by real nodes, which can be measured. */
export function withGeneratedContent<T>(root: HTMLElement, read: () => T): T {
  const standIns = [...root.querySelectorAll(':not(svg, svg *)')].flatMap((parent) =>
    (['before', 'after'] as const).flatMap((side) => {
      const style = getComputedStyle(parent, `::${side}`);
      if (!style.content.startsWith('"')) return [];
      const data = side === 'before' ? parent.getAttribute('data-text') : null;
      if (data !== null) return [{ parent, side, node: new Text(data) as ChildNode }];
      const node = document.createElement('span');
      for (const name of style) if (name !== 'content') node.style.setProperty(name, style.getPropertyValue(name));
      node.textContent = /^"(.*?)"/.exec(style.content)![1]!;
      return [{ parent, side, node }];
    }),
  );
  root.toggleAttribute('data-exporting', true);
  for (const { parent, side, node } of standIns) parent[side === 'before' ? 'prepend' : 'append'](node);
  try {
    return read();
  } finally {
    for (const { node } of standIns) node.remove();
    root.toggleAttribute('data-exporting', false);
  }
}

const TEXT_RUN = /<text x="([^"]+)" y="([^"]+)" textLength="([^"]+)"([^>]*)>([^<]*)<\/text>/g;

/** Joins touching text of one style, such as a name that the page splits in two, so that it can be searched for. */
export function joinTextRuns(markup: string): string {
  return markup.replace(new RegExp(`(?:${TEXT_RUN.source}){2,}`, 'g'), (siblings) => {
    const runs: { x: number; y: string; width: number; style: string; text: string }[] = [];
    for (const [, x, y = '', width, style = '', text = ''] of siblings.matchAll(TEXT_RUN)) {
      const last = runs.at(-1);
      if (last?.y === y && last.style === style && Math.abs(last.x + last.width - Number(x)) < 1)
        Object.assign(last, { width: last.width + Number(width), text: last.text + text });
      else runs.push({ x: Number(x), y, width: Number(width), style, text });
    }
    return runs
      .map(
        ({ x, y, width, style, text }) =>
          `<text x="${x}" y="${y}" textLength="${width.toFixed(2)}"${style}>${text}</text>`,
      )
      .join('');
  });
}
