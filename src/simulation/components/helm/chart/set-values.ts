import type { Budget } from '../../../apimachinery/go-template/budget.ts';
import { type Dict, entry, isDict, put, type Value } from '../../../apimachinery/go-template/values.ts';
import { fail, messageOf } from '../error.ts';
import { tryJson } from '../functions/encodings.ts';
import { overlay } from './values.ts';

/** The flags that set values, in the order in which Helm applies them. */
export const setFlags = ['set-json', 'set', 'set-string', 'set-file', 'set-literal'] as const;
type SetFlag = (typeof setFlags)[number];

const MAX_INDEX = 65_536;
const MAX_LEVELS = 30;
const words = new Map<string, Value>(Object.entries({ true: true, false: false, null: null }));

const unescape = (text: string): string => text.replace(/\\([^])/g, '$1');
/** Only whole numbers become numbers, so `1.10` and `007` stay as they are. */
const typed = (text: string): Value =>
  words.has(text.toLowerCase())
    ? words.get(text.toLowerCase())
    : /^(0|-?[1-9]\d{0,17})$/.test(text)
      ? BigInt(text)
      : text;

/** The length of the JSON value at the start of a text. */
function jsonLength(text: string): number {
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\]|\\.)*"|[[\]{},]/g)) {
    if (token === ',' && depth === 0) return index;
    depth += Number(token === '[' || token === '{') - Number(token === ']' || token === '}');
  }
  return text.length;
}

/** Returns the value at the start of a text, and how many characters it takes. */
function readValue(flag: SetFlag, text: string, readFile: (path: string) => string): readonly [Value, number] {
  if (flag === 'set-literal') return [text, text.length];
  if (flag === 'set-json') {
    const parsed = tryJson(text.slice(0, jsonLength(text)) || 'null');
    return 'value' in parsed ? [parsed.value as Value, jsonLength(text)] : fail(`invalid JSON: ${text}`);
  }
  const convert = (item: string): Value =>
    (flag === 'set' ? typed : flag === 'set-file' ? readFile : String)(unescape(item));
  if (!text.startsWith('{')) {
    const [item] = /^(?:[^,\\]|\\[^]?)*/.exec(text)!;
    return [convert(item), item.length];
  }
  const [list, items] = /^\{((?:[^}\\]|\\[^])*)\}/.exec(text) ?? fail("list must terminate with '}'");
  return [items.split(/(?<!\\),/).map(convert), list.length];
}

function withValue(
  budget: Budget,
  target: Value,
  [step, ...rest]: readonly (string | undefined)[],
  value: Value,
): Value {
  if (step === undefined) return value;
  if (!step.startsWith('[')) {
    const [dict, key] = [isDict(target) ? target : {}, unescape(step)];
    return put(dict, key, withValue(budget, entry(dict, key), rest, value));
  }
  const [list, index] = [Array.isArray(target) ? target : [], Number(/^\[(\d+)\]$/.exec(step)?.[1])];
  if (!(index <= MAX_INDEX)) fail(`the index ${step} must be a number from 0 to ${MAX_INDEX}`);
  budget.spend(index - list.length);
  while (list.length <= index) list.push(null);
  list[index] = withValue(budget, list[index], rest, value);
  return list;
}

/** Applies an argument such as `a.b=1,c[0]={x,y}`. Throws HelmError. Source: helm.sh/docs/intro/using_helm. */
export function applySet(
  budget: Budget,
  values: Dict,
  flag: SetFlag,
  line: string,
  readFile: (path: string) => string,
): Dict {
  try {
    if (flag === 'set-json' && line.trimStart().startsWith('{'))
      return overlay(values, readValue(flag, line, readFile)[0] as Dict);
    for (let rest = line; rest !== '';) {
      const [key] = /^(?:[^=,\\]|\\[^]?)*/.exec(rest)!;
      if (rest[key.length] !== '=') fail(`key "${key}" has no value`);
      const steps = key.match(/\[[^\]]*\]?|(?:[^.[\\]|\\[^])+/g) ?? [];
      if (steps.length > MAX_LEVELS)
        fail(`value name nested level is greater than maximum supported nested level of ${MAX_LEVELS}`);
      const [value, length] = readValue(flag, rest.slice(key.length + 1), readFile);
      withValue(budget, values, steps, value);
      rest = rest.slice(key.length + 1 + length).replace(/^,/, '');
    }
    return values;
  } catch (error) {
    return fail(`failed parsing --${flag} data: ${messageOf(error)}`);
  }
}
