import { byteLength, bytesOfContent, splitBytes } from '../binary.ts';
import type { Budget } from './budget.ts';
import { sprint, sprintf, textOf } from './format.ts';
import {
  entry,
  fn,
  type Functions,
  isDict,
  isTrue,
  keysOf,
  kindOf,
  metered,
  refuse,
  typeOf,
  type Value,
} from './values.ts';

function checkComparable(a: Value, b: Value): void {
  if (kindOf(a) !== kindOf(b)) refuse(`incompatible types for comparison: ${typeOf(a)} and ${typeOf(b)}`);
}

function equals(a: Value, b: Value): boolean {
  if (a === null || b === null) return a === b;
  checkComparable(a, b);
  return typeof a === 'object' ? refuse(`non-comparable type ${typeOf(a)}`) : a === b;
}

function isLess(a: Value, b: Value): boolean {
  if ([a, b].some((one) => typeof one === 'object' || typeof one === 'boolean')) refuse('invalid type for comparison');
  checkComparable(a, b);
  return (a as number) < (b as number);
}

function itemOf(budget: Budget, value: Value, key: Value, position: number): Value {
  if (value === null) refuse(position === 0 ? 'index of untyped nil' : 'index of nil pointer');
  if (isDict(value))
    return typeof key === 'string'
      ? (entry(value, key) ?? null)
      : refuse(`value has type ${typeOf(key)}; should be string`);
  if (typeof value !== 'string' && !Array.isArray(value)) refuse(`can't index item of type ${typeOf(value)}`);
  if (typeof key !== 'bigint') refuse(`cannot index slice/array with type ${typeOf(key)}`);
  if (key < 0 || key >= value.length) refuse(`index out of range: ${key}`);
  if (typeof value !== 'string') return value[Number(key)];
  const start = value.slice(0, Number(key) + 2);
  budget.spend(byteLength(start) - start.length + start.length / 32);
  return BigInt(bytesOfContent(start)[Number(key)]);
}

function lengthOf(budget: Budget, value: Value): number {
  if (value === null) refuse('len of nil pointer');
  if (typeof value === 'string') return byteLength(value);
  if (Array.isArray(value)) return value.length;
  return isDict(value) ? keysOf(budget, value).length : refuse(`len of type ${typeOf(value)}`);
}

export function slice(value: Value, ...[from = 0, to]: (number | undefined)[]): Value {
  if (typeof value !== 'string' && !Array.isArray(value)) refuse(`can't slice item of type ${typeOf(value)}`);
  const end = to ?? value.length;
  return from < 0 || from > end || end > value.length
    ? refuse(`index out of range: ${to ?? from}`)
    : value.slice(from, end);
}

const entities: Readonly<Record<string, string>> = {
  '<': '&lt;',
  '>': '&gt;',
  '&': '&amp;',
  '"': '&#34;',
  "'": '&#39;',
};
const hex = (rune: string, digits: number): string =>
  rune.charCodeAt(0).toString(16).toUpperCase().padStart(digits, '0');

/** The functions that every template has. Source: pkg.go.dev/text/template. */
export const builtins: Functions = {
  // The engine stops evaluating their arguments at the one that decides.
  and: fn('aa*', (...values) => values.at(-1)),
  or: fn('aa*', (...values) => values.at(-1)),
  not: fn('a', (value) => !isTrue(value)),
  eq: fn('aaa*', (first, ...others) => others.some((other) => equals(first, other))),
  ne: fn('aa', (a, b) => !equals(a, b)),
  lt: fn('aa', isLess),
  le: fn('aa', (a, b) => isLess(a, b) || a === b),
  gt: fn('aa', (a, b) => !isLess(a, b) && a !== b),
  ge: fn('aa', (a, b) => !isLess(a, b)),
  len: metered('a', (budget, value) => BigInt(lengthOf(budget, value))),
  index: metered('aa*', (budget, value, ...keys) =>
    keys.reduce<Value>((at, key, i) => itemOf(budget, at, key, i), value),
  ),
  slice: fn('ai*', slice),
  print: fn('d*', sprint),
  printf: metered('sd*', sprintf),
  println: fn('d*', (...values) => `${values.map(textOf).join(' ')}\n`),
  html: fn('d*', (...values) => sprint(...values).replace(/[<>&"']/g, (rune) => entities[rune]), { character: 1 / 2 }),
  js: fn(
    'd*',
    (...values) =>
      sprint(...values)
        .replace(/[\\'"]/g, '\\$&')
        .replace(/[<>&=\0-\x1f]/g, (rune) => `\\u${hex(rune, 4)}`),
    { character: 1 },
  ),
  urlquery: fn(
    'd*',
    (...values) =>
      splitBytes(sprint(...values)).replace(/[^\w.~-]/g, (byte) => (byte === ' ' ? '+' : `%${hex(byte, 2).slice(-2)}`)),
    { character: 4 },
  ),
};
