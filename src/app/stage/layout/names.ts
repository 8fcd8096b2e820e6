import { shortNames, type Fits } from '../../kit/names/short-names.ts';
import { textWidth } from '../../kit/look/text-width.ts';

/** Compares names as people number them: node-2 before node-10. */
export function compareNames(a: string, b: string): number {
  const [left, right] = [/^(.*?)(\d*)$/.exec(a)!, /^(.*?)(\d*)$/.exec(b)!];
  if (left[1] !== right[1]) return left[1]! < right[1]! ? -1 : 1;
  return Number(left[2]) - Number(right[2]) || (a < b ? -1 : a > b ? 1 : 0);
}

const hostOf = (name: string): string => name.replace(/\.[a-z].*/, '');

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
