import { escapedLetters } from '../shell/escapes.ts';

/** Literal text, a group's number (0 is the whole match), or the letter of `\U`, `\L`, `\E`, `\u` or `\l`. */
export type ReplacementPart = string | number | { readonly conversion: string };

/** A backslash and what it escapes. */
export const ESCAPE = /\\(?:x[\da-fA-F]{1,2}|o[0-7]{1,3}|d\d{1,3}|c[A-Za-z[]|[^])/g;

/** The character for an escape such as `\t`, `\x1b`, `\o033`, `\d027` or `\cM`. Undefined for any other escape. */
export function characterOf(escape: string): string | undefined {
  const [letter, code] = [escape[1], escape.slice(2)];
  if (code === '') return 'afnrtv'.includes(letter) ? escapedLetters[letter] : undefined;
  return String.fromCharCode(letter === 'c' ? code.charCodeAt(0) & 31 : parseInt(code, { x: 16, o: 8 }[letter] ?? 10));
}

export function replacementText(parts: readonly ReplacementPart[], groups: readonly (string | undefined)[]): string {
  let [result, lasting, once] = ['', 'E', ''];
  for (const part of parts) {
    if (typeof part !== 'object') {
      const text = converted(typeof part === 'string' ? part : (groups[part] ?? ''), lasting);
      result += once === '' ? text : converted(text.slice(0, 1), once) + text.slice(1);
      if (text !== '') once = '';
    } else if ('ul'.includes(part.conversion)) once = part.conversion.toUpperCase();
    else lasting = part.conversion;
  }
  return result;
}

const converted = (text: string, conversion: string): string =>
  conversion === 'U' ? text.toUpperCase() : conversion === 'L' ? text.toLowerCase() : text;

/** The output of `l`: unprintable bytes are escaped, and lines are folded at `width`, unless it's 0. */
export function listing(bytes: string, width: number): string {
  let [result, column] = ['', 0];
  for (const byte of bytes) {
    const letter = [...'\\abfnrtv'].find((one) => escapedLetters[one] === byte);
    const shown =
      !letter && /[ -~]/.test(byte) ? byte : `\\${letter ?? (byte.charCodeAt(0) & 0xff).toString(8).padStart(3, '0')}`;
    if (width > 0 && column + shown.length >= width) [result, column] = [`${result}\\\n`, 0];
    result += shown;
    column += shown.length;
  }
  return `${result}$`;
}
