import { contentOfByte, joinBytes } from '../../apimachinery/binary.ts';

/** Backslash escapes by letter. */
export const escapedLetters: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
  e: '\x1b',
  '\\': '\\',
};

/**
 * Interprets backslash escapes for `echo -e`, `printf` and `$'…'`. `\c` is left for the caller, because it ends the
 * output.
 */
export const unescaped = (text: string): string =>
  joinBytes(
    text.replace(
      /\\(?:x([0-9a-fA-F]{1,2})|0?([0-7]{1,3})|([ntrabfve\\]))/g,
      (_, hex?: string, octal?: string, letter?: string) =>
        letter ? escapedLetters[letter] : contentOfByte(hex ? parseInt(hex, 16) : parseInt(octal!, 8) & 255),
    ),
  );

/** Decodes `a%20b` to `a b`. Malformed input is returned unchanged. */
export function uriDecoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
