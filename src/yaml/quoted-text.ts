import { type Cursor, END, isBreak, isGap } from './cursor.ts';
import { furtherBreaks, gapBetween } from './plain-text.ts';

const escapes = new Map([
  ['0', '\0'],
  ['a', '\x07'],
  ['b', '\b'],
  ['t', '\t'],
  ['\t', '\t'],
  ['n', '\n'],
  ['v', '\v'],
  ['f', '\f'],
  ['r', '\r'],
  ['e', '\x1b'],
  [' ', ' '],
  ['"', '"'],
  ["'", "'"],
  ['\\', '\\'],
  ['N', '\x85'],
  ['_', '\xa0'],
  ['L', '\u2028'],
  ['P', '\u2029'],
]);
/** How many hexadecimal digits follow. */
const codeLengths = new Map([
  ['x', 2],
  ['u', 4],
  ['U', 8],
]);

/** Reads a single- or double-quoted scalar. The cursor starts on the opening quote and ends after the closing one. */
export function quotedText(cursor: Cursor): string {
  const start = cursor.offset;
  const quote = cursor.text[cursor.offset]!;
  cursor.skip();
  let text = '';
  for (;;) {
    if (cursor.atDocumentMark()) cursor.fail('found unexpected document indicator', start);
    if (cursor.code() === END) cursor.fail('found unexpected end of stream', start);
    const run = quote === '"' ? doubleQuoted(cursor, start) : singleQuoted(cursor);
    text += run.text;
    if (cursor.is(quote)) break;
    text += run.joins ? furtherBreaks(cursor) : gapBetween(cursor).text;
  }
  cursor.skip();
  return text;
}

interface Run {
  readonly text: string;
  /** It ended with an escaped line break. */
  readonly joins: boolean;
}

function singleQuoted(cursor: Cursor): Run {
  let text = '';
  while (!isGap(cursor.code())) {
    if (cursor.is("'") && !cursor.is("'", 1)) break;
    text += cursor.text[cursor.offset]!;
    cursor.skip(cursor.is("'") ? 2 : 1);
  }
  return { text, joins: false };
}

function doubleQuoted(cursor: Cursor, start: number): Run {
  let text = '';
  while (!isGap(cursor.code()) && !cursor.is('"')) {
    if (!cursor.is('\\')) {
      text += cursor.text[cursor.offset]!;
      cursor.skip();
    } else if (isBreak(cursor.code(1))) {
      cursor.skip();
      cursor.skipBreak();
      return { text, joins: true };
    } else text += escaped(cursor, start);
  }
  return { text, joins: false };
}

function escaped(cursor: Cursor, start: number): string {
  const letter = cursor.text[cursor.offset + 1] ?? '';
  const length = codeLengths.get(letter);
  if (length === undefined) {
    const meaning = escapes.get(letter) ?? cursor.fail('found unknown escape character', start);
    cursor.skip(2);
    return meaning;
  }
  cursor.skip(2);
  const digits = cursor.text.slice(cursor.offset, cursor.offset + length);
  if (!/^[0-9a-fA-F]+$/.test(digits) || digits.length < length)
    cursor.fail('did not find expected hexdecimal number', start);
  const code = parseInt(digits, 16);
  if (code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff))
    cursor.fail('found invalid Unicode character escape code', start);
  cursor.skip(length);
  return String.fromCodePoint(code);
}
