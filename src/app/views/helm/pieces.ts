import { sum } from '../../kit/look/geometry.ts';
import type { Paint, Point, Style } from '../drawing/model.ts';
import { CODE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Piece, Source } from './values.ts';

const CHIP_PADDING = 3;

/** A default is outlined and the user's value is solid, so that they differ in more than color. */
export const LOOKS: Readonly<Record<Source, { readonly line: Paint; readonly text: Paint; readonly chip: Style }>> = {
  defaults: { line: 'ink-soft', text: 'ink', chip: { fill: 'done-soft', stroke: 'ink-soft', strokeWidth: 1 } },
  values: { line: 'accent', text: 'on-accent', chip: { fill: 'accent' } },
};

export const joined = (pieces: readonly Piece[]): string => pieces.map(({ text }) => text).join('');

/** A space between two pieces takes less room than a letter. */
const marginOf = ({ text, source }: Piece): number => (source ? 2 * CHIP_PADDING : text.endsWith(' ') ? 3 : 0);

const widthOf = (sheet: Sheet, piece: Piece): number => sheet.widthOf(piece.text.trimEnd(), CODE) + marginOf(piece);

export const piecesWidth = (sheet: Sheet, pieces: readonly Piece[]): number =>
  sum(pieces.map((piece) => widthOf(sheet, piece)));

/** Ways to shorten a template's action that keep the value's name, the mildest first. */
const ABBREVIATIONS = [
  [/^\{\{ (\..*) \}\}$/, '{{$1}}'],
  [/^(\{\{.*?) *\|.*\}\}$/, '$1…}}'],
  [/\.Values(?:\.\w+)*\.(\w+)/, '…$1'],
] as const;

/** Draws a line of code, 16 px high. If it's too wide, its longest pieces are shortened. */
export function drawPieces(sheet: Sheet, whole: readonly Piece[], { x, y }: Point, maxWidth: number): void {
  const pieces = ABBREVIATIONS.reduce(
    (line, [long, short]) =>
      piecesWidth(sheet, line) > maxWidth ? line.map((one) => ({ ...one, text: one.text.replace(long, short) })) : line,
    whole,
  );
  const widths = pieces.map((piece) => widthOf(sheet, piece));
  let cap = maxWidth;
  while (cap > 0 && sum(widths.map((width) => Math.min(width, cap))) > maxWidth) cap -= 2;
  let left = x;
  for (const [at, piece] of pieces.entries()) {
    const width = Math.max(0, Math.min(widths[at]!, cap));
    const look = piece.source && LOOKS[piece.source];
    if (look) sheet.shape('box', { x: left, y: y - 0.5, width, height: 17 }, { ...look.chip, radius: 4 });
    const place = { x: left + (look ? CHIP_PADDING : 0), y, maxWidth: width - marginOf(piece) };
    sheet.text(piece.text.trimEnd(), { ...CODE, ...place, paint: look?.text ?? 'ink' });
    left += width;
  }
}
