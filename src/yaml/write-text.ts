import { utf8fromStringLoose } from '@exodus/bytes/utf8.js';
import { isBase60, isTime, resolvePlain } from './scalars.ts';

/** How wide a line may get before it is folded at a space. */
const BEST_WIDTH = 80;
/** In bytes. Longer keys are written with an explicit `?`. */
const LONGEST_KEY = 128;

/** The position at which a string is written. */
interface TextPlace {
  /** The column at which its continuation lines start. */
  readonly indent: number;
  readonly column: number;
  readonly isKey: boolean;
}

const lineBreak = /[\n\r\x85\u2028\u2029]/;
/**
 * Characters that are written as escapes. As in goyaml, this includes everything beyond 16 bits. We also include
 * Unicode's line separators.
 */
const special = /[^\n\x20-\x7e\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd]/;

export const isLongKey = (key: string): boolean => lineBreak.test(key) || utf8fromStringLoose(key).length > LONGEST_KEY;

/** Writes a string in the plainest style that reads back as the same string. */
export function writtenText(text: string, place: TextPlace): string {
  if (text.includes('\n')) return isBlock(text) && !place.isKey ? block(text, place) : doubleQuoted(text, place);
  // An unquoted `<<` is a merge key. kubectl writes it unquoted and then can't read it back.
  if (!isItself(text) || (place.isKey && text === '<<') || special.test(text)) return doubleQuoted(text, place);
  return isPlain(text) ? folded(text, place) : folded(`'${text.replaceAll("'", "''")}'`, place);
}

/** Whether goyaml and other YAML 1.1 parsers read the unquoted text as the same string. */
const isItself = (text: string): boolean => resolvePlain(text) === text && !isTime(text) && !isBase60(text);

function isPlain(text: string): boolean {
  if (/^ | $|^(---|\.\.\.)|^[#,[\]{}&*!|>'"%@`]/.test(text)) return false;
  return !/^[-?]([ \t]|$)|:([ \t]|$)| #/.test(text);
}

/** Block style isn't used for text with spaces at the end of a line. */
const isBlock = (text: string): boolean => !/ (\n|$)/.test(text) && !special.test(text);

function block(text: string, { indent }: TextPlace): string {
  const hint = /^[ \n]/.test(text) ? '2' : '';
  const chomp = !text.endsWith('\n') ? '-' : text === '\n' || text.endsWith('\n\n') ? '+' : '';
  const margin = ' '.repeat(indent);
  const lines = text.replace(/\n$/, '').split('\n');
  return `|${hint}${chomp}\n${lines.map((line) => (line === '' ? '' : margin + line)).join('\n')}`;
}

/** Breaks a line at the first single space past the width, as often as needed. */
function folded(text: string, { indent, column, isKey }: TextPlace): string {
  if (isKey || column + text.length <= BEST_WIDTH) return text;
  const isQuoted = text.startsWith("'");
  const [first, last] = isQuoted ? [2, text.length - 3] : [0, text.length - 1];
  let [out, at] = ['', column];
  for (let i = 0; i < text.length; i++) {
    const isSingle = text[i] === ' ' && text[i - 1] !== ' ' && text[i + 1] !== ' ';
    if (isSingle && at > BEST_WIDTH && i >= first && i <= last) {
      out += `\n${' '.repeat(indent)}`;
      at = indent;
    } else {
      out += text[i];
      at++;
    }
  }
  return out;
}

const shortEscapes = new Map([
  ['\n', '\\n'],
  ['\t', '\\t'],
  ['\r', '\\r'],
  ['"', '\\"'],
  ['\\', '\\\\'],
  ['\0', '\\0'],
  ['\x07', '\\a'],
  ['\b', '\\b'],
  ['\x1b', '\\e'],
  ['\f', '\\f'],
  ['\v', '\\v'],
  ['\x85', '\\N'],
  ['\u2028', '\\L'],
  ['\u2029', '\\P'],
]);

function doubleQuoted(text: string, { indent, column, isKey }: TextPlace): string {
  const runes = [...text];
  let [out, at, wasSpace] = ['"', column + 1, false];
  for (const [i, rune] of runes.entries()) {
    if (rune === ' ' && !isKey && !wasSpace && at > BEST_WIDTH && i > 0 && i < runes.length - 1) {
      // A space at the start of the new line would be read as indentation.
      const guard = runes[i + 1] === ' ' ? '\\' : '';
      out += `\n${' '.repeat(indent)}${guard}`;
      at = indent + guard.length;
    } else {
      const written = escaped(rune);
      out += written;
      at += written.length;
    }
    wasSpace = rune === ' ';
  }
  return `${out}"`;
}

function escaped(rune: string): string {
  const short = shortEscapes.get(rune);
  if (short !== undefined) return short;
  if (!special.test(rune)) return rune;
  // A lone surrogate stands for a byte that isn't valid UTF-8.
  if (/\p{Cs}/u.test(rune)) return '\ufffd';
  const code = rune.codePointAt(0)!;
  const [letter, length] = code <= 0xff ? ['x', 2] : code <= 0xffff ? ['u', 4] : ['U', 8];
  return `\\${letter}${code.toString(16).toUpperCase().padStart(length, '0')}`;
}
