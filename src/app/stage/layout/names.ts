import { shortNames, type Fits } from '../short-names.ts';

/** Compares names as people number them: node-2 before node-10. */
export function compareNames(a: string, b: string): number {
  const [left, right] = [/^(.*?)(\d*)$/.exec(a)!, /^(.*?)(\d*)$/.exec(b)!];
  if (left[1] !== right[1]) return left[1]! < right[1]! ? -1 : 1;
  return Number(left[2]) - Number(right[2]) || (a < b ? -1 : a > b ? 1 : 0);
}

const hostOf = (name: string): string => name.replace(/\.[a-z].*/, '');

/** The width of a character of 12 px monospace text, in pixels. */
export const MONO_WIDTH = 7.2;

/** The widths of Inter's semibold letters in ems, measured in Chromium. Each group has that of its widest letter. */
const LETTER_WIDTHS: readonly (readonly [string, number])[] = [
  [' ijl', 0.265],
  ["I!,.:;·'t", 0.355],
  ['|()[]/fr', 0.405],
  ['1{}-_', 0.475],
  ['?sLakxz7JcFevy', 0.59],
  ['5Ehnou2bdpqg', 0.625],
  ['KYDXAVCUGHNOQ', 0.76],
  ['wm', 0.9],
  ['MW%@…', 1],
];
const OTHER_WIDTH = 0.66;

/** In pixels, at 12 px. CJK characters and emoji are square. */
function letterWidth(letter: string, bold: boolean, mono: boolean): number {
  if (letter >= '\u1100' && letter !== '…') return 12;
  if (mono) return MONO_WIDTH;
  return (LETTER_WIDTHS.find(([letters]) => letters.includes(letter))?.[1] ?? OTHER_WIDTH) * (bold ? 12 : 11.6);
}

/** A text's width in pixels, at most a few percent too large, for layouts that run without a font to measure with. */
export const textWidth = (text: string, { size = 12, bold = true, mono = false } = {}): number =>
  [...text].reduce((sum, letter) => sum + letterWidth(letter, bold, mono), 0) * (size / 12);

export const fitsIn =
  (width: number): Fits =>
  (text) =>
    textWidth(text) <= width;

/** The labels of nodes, at most `length` characters long. Domains are left out, unless host names repeat. */
export function nodeLabels(names: readonly string[], length: number): ReadonlyMap<string, string> {
  const shown = new Set(names.map(hostOf)).size === names.length ? names.map(hostOf) : names;
  const short = shortNames(shown, (text) => text.length <= length);
  return new Map(names.map((name, index) => [name, short.get(shown[index]!)!]));
}

/** The labels of Services by key, without `prefix`. Those that share a name also show their namespaces. */
export function serviceLabels(keys: readonly string[], width: number, prefix: string): ReadonlyMap<string, string> {
  const parts = keys.map((key) => key.split('/').slice(1));
  const names = parts.map(([namespace, name]) =>
    parts.some(([other, same]) => same === name && other !== namespace) ? `${name}.${namespace}` : name!,
  );
  const short = shortNames(names, fitsIn(width), prefix);
  return new Map(keys.map((key, index) => [key, short.get(names[index]!)!]));
}
