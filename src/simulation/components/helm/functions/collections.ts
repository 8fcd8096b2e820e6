import { compareStrings, deepEqual } from '../../../apimachinery/equality.ts';
import { slice } from '../../../apimachinery/go-template/builtins.ts';
import { textOf } from '../../../apimachinery/go-template/format.ts';
import {
  copyOf,
  type Dict,
  entry,
  fn,
  type Functions,
  isDict,
  isTrue,
  kindOf,
  put,
  refuse,
  sortedKeys,
  typeOf,
  type Value,
  weightOf,
} from '../../../apimachinery/go-template/values.ts';
import { toInteger } from './numbers.ts';
import { textsOf } from './strings.ts';

const listOf = (value: Value): Value[] =>
  Array.isArray(value) ? value : refuse(`expected a list; got ${typeOf(value)}`);
const keyOf = (value: Value): string => (weightOf(value), textOf(value));
const filtered = (dict: Dict, keeps: (key: string) => boolean): Dict =>
  Object.fromEntries(Object.entries(dict).filter(([key]) => keeps(key)));

/** Changes `target`. Without `overwrites`, only its empty values are replaced, which include `false` and 0. */
function merge(target: Dict, source: Dict, overwrites: boolean): Dict {
  for (const [key, value] of Object.entries(source)) {
    const old = entry(target, key);
    if (isDict(old) && isDict(value)) merge(old, value, overwrites);
    else if (overwrites || (!isTrue(old) && value !== null)) put(target, key, value);
  }
  return target;
}

const merging = (overwrites: boolean) =>
  fn('md*', (target, ...sources) =>
    sources.reduce<Dict>(
      (all, source) =>
        source === null
          ? all
          : merge(all, isDict(source) ? source : refuse(`expected a map; got ${typeOf(source)}`), overwrites),
      target,
    ),
  );

function unique(list: Value): Value[] {
  const identity = (item: Value): string =>
    textOf(copyOf(item, (scalar) => JSON.stringify([kindOf(scalar), textOf(scalar)])));
  return [...new Map(listOf(list).map((item) => [identity(item), item])).values()];
}

/** There is one integer type, so `int64` matches it too. */
const isNamed = (wanted: string, actual: string): boolean =>
  wanted === actual || (wanted === 'int64' && actual === 'int');

const list = fn('a*', (...items) => items);
const append = fn('la', (items, item) => [...items, item]);
const typeIs = fn('sa', (type, value) => isNamed(type, typeOf(value)));

export const collectionFunctions: Functions = {
  default: fn('aa*', (fallback, value) => (isTrue(value) ? value : fallback)),
  empty: fn('a', (value) => !isTrue(value)),
  coalesce: fn('a*', (...values) => values.find(isTrue)),
  all: fn('a*', (...values) => values.every(isTrue)),
  any: fn('a*', (...values) => values.some(isTrue)),
  ternary: fn('aab', (yes, no, condition) => (condition ? yes : no)),
  kindOf: fn('a', kindOf),
  kindIs: fn('sa', (kind, value) => isNamed(kind, kindOf(value))),
  typeOf: fn('a', typeOf),
  typeIs,
  typeIsLike: typeIs,
  deepEqual: fn('dd', deepEqual),
  deepCopy: fn('d', copyOf),

  list,
  tuple: list,
  append,
  push: append,
  prepend: fn('la', (items, item) => [item, ...items]),
  concat: fn('l*', (...lists) => ([] as Value[]).concat(...lists)),
  first: fn('l', (items) => items[0]),
  last: fn('l', (items) => items.at(-1)),
  rest: fn('l', (items) => items.slice(1)),
  initial: fn('l', (items) => items.slice(0, -1)),
  reverse: fn('l', (items) => items.toReversed()),
  compact: fn('l', (items) => items.filter(isTrue)),
  uniq: fn('d', unique),
  has: fn('dd', (item, items) => listOf(items ?? []).some((one) => deepEqual(one, item))),
  without: fn('dd*', (items, ...others) => listOf(items).filter((item) => !others.some((one) => deepEqual(one, item)))),
  slice: fn('la*', (items, ...ends) =>
    items.length === 0 ? null : slice(items, ...ends.map((end) => Number(toInteger(end)))),
  ),
  chunk: fn('il', (size, items) => items.flatMap((_, i) => (i % size === 0 ? [items.slice(i, i + size)] : []))),
  sortAlpha: fn('d', (items) => textsOf(items).sort(compareStrings)),

  dict: fn('a*', (...items) =>
    Object.fromEntries(
      items.flatMap((key, i) => (i % 2 === 0 ? [[keyOf(key), i + 1 < items.length ? items[i + 1] : '']] : [])),
    ),
  ),
  get: fn('ms', (dict, key) => (Object.hasOwn(dict, key) ? dict[key] : '')),
  set: fn('msa', put),
  unset: fn('ms', (dict, key) => (delete dict[key], dict)),
  hasKey: fn('ms', Object.hasOwn),
  keys: fn('m*', (...dicts) => dicts.flatMap(sortedKeys)),
  values: fn('m', (dict) => sortedKeys(dict).map((key) => dict[key])),
  pluck: fn('sm*', (key, ...dicts) => dicts.filter((dict) => Object.hasOwn(dict, key)).map((dict) => dict[key])),
  pick: fn('ms*', (dict, ...keys) => filtered(dict, (key) => keys.includes(key))),
  omit: fn('ms*', (dict, ...keys) => filtered(dict, (key) => !keys.includes(key))),
  dig: fn('saaa*', (...args) => {
    const found = args
      .slice(0, -2)
      .reduce<Value>((at, key) => (isDict(at) ? entry(at, keyOf(key)) : undefined), args.at(-1));
    return found === undefined ? args.at(-2) : found;
  }),
  merge: merging(false),
  mergeOverwrite: merging(true),
};
