import { tableWidth } from './table-width.ts';

/**
 * Continues a line on the next row. It writes past the right edge and erases what it wrote there, so xterm treats the
 * rows as one line, and copying them gives the original text.
 */
export const SOFT_BREAK = '\u001b[999C  \u001b[A\u001b[999C\u001b[X\u001b[B\r';

const CHARACTER = /\u001b\[[\d;?]*[a-zA-Z]|[^]/gu;
const WIDE = /[\u2e80-\ua4cf\uac00-\ud7a3\uff01-\uff60]/;
const TAB_COLUMNS = 8;

function widthOf(character: string): number {
  if (character === '\t') return TAB_COLUMNS;
  return character < ' ' ? 0 : WIDE.test(character) ? 2 : 1;
}

function wrapLine(line: string, columns: number): string {
  let wrapped = '';
  let column = 0;
  const breakFor = (width: number): void => {
    if (column + width <= columns || width > columns) return;
    wrapped += SOFT_BREAK;
    column = 0;
  };
  for (const word of line.match(/[^ ]+ ?| /g) ?? []) {
    const characters = [...word.match(CHARACTER)!];
    breakFor(characters.reduce((sum, character) => sum + widthOf(character), 0));
    for (const character of characters) {
      breakFor(widthOf(character));
      wrapped += character;
      column = character === '\r' ? 0 : column + widthOf(character);
    }
  }
  return wrapped;
}

/** Wraps every line but a table's rows at `columns`, between words if possible. The terminal must be wider than that. */
export const wrapProse = (text: string, columns: number): string =>
  text.replace(/[^\n]+/g, (line) => (tableWidth(line) > 0 ? line : wrapLine(line, columns)));
