import { shortNames, type Fits } from '../short-names.ts';

/** Compares names as people number them: node-2 before node-10. */
export function compareNames(a: string, b: string): number {
  const [left, right] = [/^(.*?)(\d*)$/.exec(a)!, /^(.*?)(\d*)$/.exec(b)!];
  if (left[1] !== right[1]) return left[1]! < right[1]! ? -1 : 1;
  return Number(left[2]) - Number(right[2]) || (a < b ? -1 : a > b ? 1 : 0);
}

const hostOf = (name: string): string => name.replace(/\.[a-z].*/, '');

/** The width of a character of 12 px monospace text, in pixels. */
export const MONO_WIDTH = 7.3;

/** In pixels, at 12 px. CJK characters and emoji are square. */
function letterWidth(letter: string, bold: boolean, mono: boolean): number {
  if (letter >= '\u1100' && letter !== '…') return 12;
  if (mono) return MONO_WIDTH;
  return (/[-.:fijlrt]/.test(letter) ? 4.7 : /[mwMW…]/.test(letter) ? 11.4 : 7.4) * (bold ? 1 : 0.93);
}

/** A generous estimate of a text's width in pixels, for layouts that run without a font to measure with. */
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
