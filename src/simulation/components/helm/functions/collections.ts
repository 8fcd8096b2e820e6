import { compareStrings, deepEqual } from '../../../apimachinery/equality.ts';
import type { Budget } from '../../../apimachinery/go-template/budget.ts';
import { slice } from '../../../apimachinery/go-template/builtins.ts';
import { textOf } from '../../../apimachinery/go-template/format.ts';
import {
  checkItems,
  checkNesting,
  copyOf,
  type Dict,
  entry,
  fn,
  type Functions,
  isDict,
  isTrue,
  keysOf,
  kindOf,
  metered,
  put,
  refuse,
  typeOf,
  unset,
  type Value,
  weightOf,
} from '../../../apimachinery/go-template/values.ts';
import { toInteger } from './numbers.ts';
import { textsOf } from './strings.ts';

const listOf = (value: Value): Value[] =>
  Array.isArray(value) ? value : refuse(`expected a list; got ${typeOf(value)}`);
const keyOf = (budget: Budget, value: Value): string => (budget.spend(weightOf(value)), textOf(value));

/** The entries whose keys are among `keys`, or those whose keys aren't. */
function filtered(budget: Budget, dict: Dict, keys: readonly string[], isAmong: boolean): Dict {
  const named = new Set(keys);
  const kept = keysOf(budget, dict).filter((key) => named.has(key) === isAmong);
  budget.spend(2 * kept.length);
  return Object.fromEntries(kept.map((key) => [key, dict[key]]));
}

function includes(budget: Budget, items: readonly Value[], item: Value): boolean {
  const stepsFor = (one: Value): number =>
    typeof one === 'object' ? weightOf(one) + weightOf(item) : weightOf(one) / 8;
  return items.some((one) => (budget.spend(stepsFor(one)), deepEqual(one, item)));
}

function concat(...lists: Value[][]): Value[] {
  checkItems(lists.reduce((sum, { length }) => sum + length, 0));
  return ([] as Value[]).concat(...lists);
}

/** Changes `target`. Without `overwrites`, only its empty values are replaced, which include `false` and 0. */
function merge(budget: Budget, target: Dict, source: Dict, overwrites: boolean, depth = 0): Dict {
  // A source that shares maps with the target can grow during the merge.
  checkNesting(depth);
  for (const key of keysOf(budget, source)) {
    budget.spend(1);
    const [old, value] = [entry(target, key), source[key]];
    if (isDict(old) && isDict(value)) merge(budget, old, value, overwrites, depth + 1);
    else if (overwrites || (!isTrue(old) && value !== null)) put(target, key, value);
  }
  return target;
}

const merging = (overwrites: boolean) =>
  metered('md*', (budget, target, ...sources) =>
    sources.reduce<Dict>(
      (all, source) =>
        source === null
          ? all
          : merge(budget, all, isDict(source) ? source : refuse(`expected a map; got ${typeOf(source)}`), overwrites),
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
  concat: fn('l*', concat),
  first: fn('l', (items) => items[0]),
  last: fn('l', (items) => items.at(-1)),
  rest: fn('l', (items) => items.slice(1)),
  initial: fn('l', (items) => items.slice(0, -1)),
  reverse: fn('l', (items) => items.toReversed()),
  compact: fn('l', (items) => items.filter(isTrue)),
  uniq: fn('d', unique),
  has: metered('dd', (budget, item, items) => includes(budget, listOf(items ?? []), item)),
  without: metered('dd*', (budget, items, ...others) =>
    listOf(items).filter((item) => !includes(budget, others, item)),
  ),
  slice: fn('la*', (items, ...ends) =>
    items.length === 0 ? null : slice(items, ...ends.map((end) => Number(toInteger(end)))),
  ),
  chunk: fn('il', (size, items) =>
    size < 1
      ? refuse('the size must be positive')
      : items.flatMap((_, i) => (i % size === 0 ? [items.slice(i, i + size)] : [])),
  ),
  sortAlpha: fn('d', (items) => textsOf(items).sort(compareStrings)),

  dict: metered('a*', (budget, ...items) =>
    Object.fromEntries(
      items.flatMap((key, i) => (i % 2 === 0 ? [[keyOf(budget, key), i + 1 < items.length ? items[i + 1] : '']] : [])),
    ),
  ),
  get: fn('ms', (dict, key) => (Object.hasOwn(dict, key) ? dict[key] : '')),
  set: fn('msa', put),
  unset: metered('ms', unset),
  hasKey: fn('ms', Object.hasOwn),
  keys: metered('m*', (budget, ...dicts) => dicts.flatMap((dict) => keysOf(budget, dict).sort(compareStrings))),
  values: metered('m', (budget, dict) =>
    keysOf(budget, dict)
      .sort(compareStrings)
      .map((key) => dict[key]),
  ),
  pluck: fn('sm*', (key, ...dicts) => dicts.filter((dict) => Object.hasOwn(dict, key)).map((dict) => dict[key])),
  pick: metered('ms*', (budget, dict, ...keys) => filtered(budget, dict, keys, true)),
  omit: metered('ms*', (budget, dict, ...keys) => filtered(budget, dict, keys, false)),
  dig: metered('saaa*', (budget, ...args) => {
    const found = args
      .slice(0, -2)
      .reduce<Value>((at, key) => (isDict(at) ? entry(at, keyOf(budget, key)) : undefined), args.at(-1));
    return found === undefined ? args.at(-2) : found;
  }),
  merge: merging(false),
  mergeOverwrite: merging(true),
};
