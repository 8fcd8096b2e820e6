import { type Cursor, isBlank, isBreak, isGap } from './cursor.ts';

const endsInFlow = new Set([',', '?', '[', ']', '{', '}']);

interface PlainText {
  readonly text: string;
  readonly end: number;
  /** Whether a line break followed it, so that a key may come next. */
  readonly endedLine: boolean;
}

/** Reads an unquoted scalar, which continues on lines that are indented by at least `indent`. */
export function plainText(cursor: Cursor, indent: number, inFlow: boolean): PlainText {
  const start = cursor.offset;
  let text = '';
  let { offset: end } = cursor;
  let gap = '';
  let endedLine = false;
  while (!cursor.atDocumentMark() && !cursor.is('#')) {
    const from = cursor.offset;
    while (!isGap(cursor.code()) && !endsHere(cursor, inFlow)) cursor.skip();
    if (cursor.offset > from) {
      text += gap + cursor.text.slice(from, cursor.offset);
      end = cursor.offset;
      endedLine = false;
    }
    if (!isBlank(cursor.code()) && !isBreak(cursor.code())) break;
    const between = gapBetween(cursor, (tab) => {
      if (tab < indent) cursor.fail('found a tab character that violates indentation', start);
    });
    gap = between.text;
    endedLine = between.endedLine;
    if (!inFlow && cursor.column < indent) break;
  }
  return { text, end, endedLine };
}

function endsHere(cursor: Cursor, inFlow: boolean): boolean {
  if (cursor.is(':') && isGap(cursor.code(1))) return true;
  return inFlow && endsInFlow.has(cursor.text[cursor.offset]!);
}

/**
 * Skips blanks and line breaks, and returns their folded value: the blanks themselves within a line, a space for one
 * break, and n − 1 line feeds for n breaks. `onTab` gets the column of each tab after a break.
 */
export function gapBetween(
  cursor: Cursor,
  onTab?: (column: number) => void,
): { readonly text: string; readonly endedLine: boolean } {
  const from = cursor.offset;
  cursor.skipBlanks();
  if (!isBreak(cursor.code())) return { text: cursor.text.slice(from, cursor.offset), endedLine: false };
  const first = cursor.skipBreak();
  const more = furtherBreaks(cursor, onTab);
  return { text: first === '\n' ? more || ' ' : first + more, endedLine: true };
}

/** Skips the blanks and line breaks after a first break, and returns those additional breaks. */
export function furtherBreaks(cursor: Cursor, onTab?: (column: number) => void): string {
  let breaks = '';
  while (isBlank(cursor.code()) || isBreak(cursor.code())) {
    if (isBreak(cursor.code())) breaks += cursor.skipBreak();
    else {
      if (cursor.is('\t')) onTab?.(cursor.column);
      cursor.skip();
    }
  }
  return breaks;
}
