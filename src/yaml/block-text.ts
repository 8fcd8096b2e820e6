import { type Cursor, END, isBlank, isBreak, isGap } from './cursor.ts';

interface Header {
  readonly folds: boolean;
  /** The chomping indicator: `-` drops trailing newlines, `+` keeps all of them, and '' keeps one. */
  readonly chomp: string;
  /** The indentation indicator, relative to the parent. 0 means that it's detected from the text. */
  readonly indent: number;
}

/** Reads a block scalar after `|` or `>`. `parent` is the enclosing indentation, or -1 at the top level. */
export function blockText(cursor: Cursor, parent: number): { readonly text: string; readonly end: number } {
  const start = cursor.offset;
  const { folds, chomp, indent: given } = header(cursor, start);
  let indent = given > 0 ? Math.max(parent, 0) + given : 0;
  const first = emptyLines(cursor, indent, start);
  indent ||= Math.max(parent + 1, first.widest, 1);
  let [text, breaks, lastBreak, wasBlank] = ['', first.breaks, '', false];
  let { offset: end } = cursor;
  while (cursor.column === indent && cursor.code() !== END) {
    const startsBlank = isBlank(cursor.code());
    if (folds && lastBreak === '\n' && !wasBlank && !startsBlank) text += breaks === '' ? ' ' : '';
    else text += lastBreak;
    text += breaks;
    wasBlank = startsBlank;
    const from = cursor.offset;
    while (!isBreak(cursor.code()) && cursor.code() !== END) cursor.skip();
    text += cursor.text.slice(from, cursor.offset);
    end = cursor.offset;
    lastBreak = isBreak(cursor.code()) ? cursor.skipBreak() : '';
    breaks = emptyLines(cursor, indent, start).breaks;
  }
  if (chomp !== '-') text += lastBreak;
  if (chomp === '+') text += breaks;
  return { text, end };
}

function header(cursor: Cursor, start: number): Header {
  const folds = cursor.is('>');
  cursor.skip();
  let [chomp, indent] = ['', 0];
  for (let i = 0; i < 2; i++) {
    const char = cursor.text[cursor.offset] ?? '';
    if (chomp === '' && /[-+]/.test(char)) chomp = char;
    else if (indent === 0 && /\d/.test(char)) {
      indent = Number(char);
      if (indent === 0) cursor.fail('found an indentation indicator equal to 0', start);
    } else break;
    cursor.skip();
  }
  cursor.skipBlanks();
  if (cursor.is('#')) while (!isBreak(cursor.code()) && cursor.code() !== END) cursor.skip();
  if (!isGap(cursor.code())) cursor.fail('did not find expected comment or line break', start);
  if (cursor.code() !== END) cursor.skipBreak();
  return { folds, chomp, indent };
}

/** Skips empty lines and the next line's indentation. If `indent` is 0, any amount is skipped. */
function emptyLines(
  cursor: Cursor,
  indent: number,
  start: number,
): { readonly breaks: string; readonly widest: number } {
  let [breaks, widest] = ['', 0];
  for (;;) {
    while ((indent === 0 || cursor.column < indent) && cursor.is(' ')) cursor.skip();
    widest = Math.max(widest, cursor.column);
    if ((indent === 0 || cursor.column < indent) && cursor.is('\t'))
      cursor.fail('found a tab character where an indentation space is expected', start);
    if (!isBreak(cursor.code())) return { breaks, widest };
    breaks += cursor.skipBreak();
  }
}
