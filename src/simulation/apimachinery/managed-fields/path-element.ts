import { compareStrings } from '../equality.ts';
import { quote } from '../go-format.ts';
import { isMap, type ListType } from './merge-type.ts';

/**
 * One step of a path, as fieldsV1 writes it: `f:spec`, `k:{"name":"web"}`, `v:"finalizer"`, `i:0`.
 * Source: structured-merge-diff fieldpath/serialize-pe.go.
 */
export type PathElement = string;

export const fieldElement = (name: string): PathElement => `f:${name}`;

/** The reason why a list item has no valid key. */
interface Unnamed {
  readonly problem: string;
}

/** Returns the path element that identifies an item of an associative list. */
export function itemElement(type: ListType, item: unknown): PathElement | Unnamed {
  if (type.keys === undefined)
    return isMap(item) || Array.isArray(item)
      ? { problem: "associative list without keys has an element that's a map type" }
      : `v:${JSON.stringify(item)}`;
  if (!isMap(item)) return { problem: 'associative list with keys may not have non-map elements' };
  const key: Record<string, unknown> = {};
  for (const { name, default: standard } of type.keys) {
    const value = item[name] ?? standard;
    if (value === undefined)
      return {
        problem: `associative list with keys has an element that omits key field ${quote(name)} (and doesn't have default value)`,
      };
    key[name] = value;
  }
  return `k:${JSON.stringify(key)}`;
}

export const isUnnamed = (element: PathElement | Unnamed): element is Unnamed => typeof element !== 'string';

/** `.spec.containers[name="web"].image`. Source: fieldpath/element.go and path.go, String. */
export function pathText(path: readonly PathElement[]): string {
  return path.map(elementText).join('');
}

export function elementText(element: PathElement): string {
  const rest = element.slice(2);
  switch (element[0]) {
    case 'f':
      return `.${rest}`;
    case 'v':
      return `[=${valueText(JSON.parse(rest))}]`;
    case 'k':
      return `[${Object.entries(JSON.parse(rest) as object)
        .map(([name, value]) => `${name}=${valueText(value)}`)
        .join(',')}]`;
    default:
      return `[${rest}]`;
  }
}

const valueText = (value: unknown): string => (typeof value === 'string' ? quote(value) : JSON.stringify(value));

const RANKS: Readonly<Record<string, number>> = { f: 0, k: 1, v: 2, i: 3 };

/** The order of elements: fields, keys, values, indices. Source: fieldpath/element.go, Compare. */
export function compareElements(a: PathElement, b: PathElement): number {
  if (a[0] !== b[0]) return (RANKS[a[0]] ?? 4) - (RANKS[b[0]] ?? 4);
  if (a[0] === 'f') return compareStrings(a, b);
  return compareJson(JSON.parse(a.slice(2)), JSON.parse(b.slice(2)));
}

function compareJson(a: unknown, b: unknown): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  if (typeof a === 'string' && typeof b === 'string') return compareStrings(a, b);
  if (isMap(a) && isMap(b)) return compareKeys(Object.entries(a), Object.entries(b));
  return compareStrings(JSON.stringify(a), JSON.stringify(b));
}

function compareKeys(a: readonly (readonly [string, unknown])[], b: readonly (readonly [string, unknown])[]): number {
  for (let i = 0; i < a.length && i < b.length; i++) {
    const order = compareStrings(a[i][0], b[i][0]) || compareJson(a[i][1], b[i][1]);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}
