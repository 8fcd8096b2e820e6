import { compareStrings } from '../equality.ts';
import { LimitError } from '../limit-error.ts';
import { BASE_COST, type Budget, type Cost } from './budget.ts';

/** A Go value. Integers are bigints, and `number` is float64. `null` is nil, and `undefined` is "no value". */
export type Value = string | bigint | number | boolean | null | undefined | Value[] | Dict;
export interface Dict {
  [key: string]: Value;
}

/** Thrown by a template function. The engine adds its name and position. */
export class FunctionError extends Error {}

export function refuse(message: string): never {
  throw new FunctionError(message);
}

export const isDict = (value: unknown): value is Dict =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
export const entry = (dict: Dict, key: string): Value => (Object.hasOwn(dict, key) ? dict[key] : undefined);
/** Unlike an assignment, this also works for the key `__proto__`. */
export const put = (dict: Dict, key: string, value: Value): Dict =>
  Object.defineProperty(dict, key, { value, enumerable: true, writable: true, configurable: true });

export const sortedKeys = (dict: Dict): string[] => Object.keys(dict).sort(compareStrings);

const SMALL_MAP = 100;
/** A key of a large map takes longer to list and to sort. */
const listingSteps = ({ length }: readonly string[]): number => length * (length > SMALL_MAP ? 4 : 1 / 4);

/** Lists a map's keys, and pays for that. */
export function keysOf(budget: Budget, dict: Dict): string[] {
  const keys = Object.keys(dict);
  budget.spend(keys.reduce((sum, { length }) => sum + length * BASE_COST.character, listingSteps(keys)));
  return keys;
}

/** A key of each large map, so that `if` and `default` don't list all of them every time. */
const knownKeys = new WeakMap<Dict, string>();

function hasEntries(dict: Dict): boolean {
  const known = knownKeys.get(dict);
  if (known !== undefined && Object.hasOwn(dict, known)) return true;
  const keys = Object.keys(dict);
  if (keys.length > SMALL_MAP / 10) knownKeys.set(dict, keys[0]);
  return keys.length > 0;
}

/** Deletes a key. If it's the known one, this pays for the search for another. */
export function unset(budget: Budget, dict: Dict, key: string): Dict {
  delete dict[key];
  if (knownKeys.get(dict) === key) knownKeys.set(dict, keysOf(budget, dict).at(-1) ?? key);
  return dict;
}

export const isTrue = (value: Value): boolean =>
  Array.isArray(value) ? value.length > 0 : isDict(value) ? hasEntries(value) : Boolean(value);

/** The name of a value's reflect.Kind. */
export function kindOf(value: Value): string {
  if (value === null || value === undefined) return 'invalid';
  if (typeof value === 'object') return Array.isArray(value) ? 'slice' : 'map';
  return typeof value === 'string'
    ? 'string'
    : typeof value === 'bigint'
      ? 'int'
      : typeof value === 'number'
        ? 'float64'
        : 'bool';
}

const typeNames: Readonly<Record<string, string>> = {
  invalid: '<nil>',
  slice: '[]interface {}',
  map: 'map[string]interface {}',
};
export const typeOf = (value: Value): string => typeNames[kindOf(value)] ?? kindOf(value);

/** The letters of a signature. `d` is any value that the function reads recursively. */
interface ArgumentTypes {
  s: string;
  i: number;
  b: boolean;
  m: Dict;
  l: Value[];
  a: Value;
  d: Value;
}

type ArgumentsOf<Signature> = Signature extends `${infer Letter extends keyof ArgumentTypes}${infer Rest}`
  ? Rest extends '*'
    ? ArgumentTypes[Letter][]
    : [ArgumentTypes[Letter], ...ArgumentsOf<Rest>]
  : [];

export interface TemplateFunction {
  /** A letter of `ArgumentTypes` for each argument. A final `*` repeats the last one any number of times. */
  readonly signature: string;
  /** Whether `run` takes the budget before its arguments. */
  readonly isMetered: boolean;
  readonly run: (...args: (Value | Budget)[]) => Value;
  readonly cost: Cost;
}
export type Functions = Readonly<Record<string, TemplateFunction>>;

/** Declares a function. The engine checks the number and the types of its arguments, and charges for them. */
export const fn = <Signature extends string>(
  signature: Signature,
  run: (...args: ArgumentsOf<Signature>) => Value,
  cost?: Partial<Cost>,
): TemplateFunction => ({
  signature,
  isMetered: false,
  cost: cost ? { ...BASE_COST, ...cost } : BASE_COST,
  run: run as TemplateFunction['run'],
});

/** Like `fn`, for a function that also pays for work that the size of its arguments doesn't show. */
export const metered = <Signature extends string>(
  signature: Signature,
  run: (budget: Budget, ...args: ArgumentsOf<Signature>) => Value,
  cost?: Partial<Cost>,
): TemplateFunction => ({
  signature,
  isMetered: true,
  cost: { ...BASE_COST, ...cost },
  run: run as unknown as TemplateFunction['run'],
});

const methods = new WeakMap<object, Functions>();

/** Gives a value methods. As in Go, `String` decides how it's printed. */
export const withMethods = <T extends Dict | Value[]>(value: T, own: Functions): T => (methods.set(value, own), value);

export function methodOf(value: Value, name: string): TemplateFunction | undefined {
  const own = typeof value === 'object' && value !== null ? methods.get(value) : undefined;
  return own && Object.hasOwn(own, name) ? own[name] : undefined;
}

/** A deep copy, with `change` applied to everything that isn't a map or a list. */
export function copyOf(value: Value, change: (scalar: Value) => Value = (scalar) => scalar): Value {
  if (typeof value !== 'object' || value === null) return change(value);
  const copy = Array.isArray(value) ? value.map((item) => copyOf(item, change)) : copyEntries(value, change);
  return methods.has(value) ? withMethods(copy, methods.get(value)!) : copy;
}

function copyEntries(dict: Dict, change: (scalar: Value) => Value): Dict {
  const copy: Dict = {};
  for (const key of Object.keys(dict)) {
    if (dict[key] === undefined) continue;
    if (key === '__proto__') put(copy, key, copyOf(dict[key], change));
    else copy[key] = copyOf(dict[key], change);
  }
  return copy;
}

/** Kubernetes decodes the whole numbers in an object as integers. */
export const fromObject = (object: unknown): Value =>
  copyOf(object as Value, (scalar) =>
    typeof scalar === 'number' && Number.isInteger(scalar) ? BigInt(scalar) : scalar,
  );

/** A copy without bigints, for writing JSON or YAML. */
export const toPlain = (value: Value): Value =>
  copyOf(value, (scalar) => (typeof scalar === 'bigint' ? Number(scalar) : scalar));

const MAX_LENGTH = 4_000_000;
const MAX_ITEMS = 500_000;
const MAX_NESTING = 200;
const STRING_METHOD_STEPS = 30;

/** Call these before building a text or a list whose size the template chooses. They throw LimitError. */
export function checkLength(characters: number): void {
  if (characters > MAX_LENGTH) throw new LimitError('the text is too long', `${MAX_LENGTH} characters`);
}
export function checkItems(items: number): void {
  if (items > MAX_ITEMS) throw new LimitError('the value is too large', `${MAX_ITEMS} items`);
}
export function checkNesting(levels: number): void {
  if (levels > MAX_NESTING) throw new LimitError('the value is nested too deeply', `${MAX_NESTING} levels`);
}

/** The number of steps that it takes to read a whole value. Throws LimitError if it's huge or contains itself. */
export function weightOf(root: Value, { item, character } = BASE_COST): number {
  if (typeof root !== 'object') return 1 + (typeof root === 'string' ? root.length * character : 0);
  let [size, weight] = [0, 0];
  const visit = (value: Value, keyLength: number, depth: number): void => {
    const length = keyLength + (typeof value === 'string' ? value.length : 0);
    checkItems((size += 1 + length * BASE_COST.character));
    // When a value is printed, each level indents and copies the text of those below it.
    weight += (item + length * character) * (1 + (depth * depth * depth) / 1000);
    if (typeof value !== 'object' || value === null) return;
    checkNesting(depth);
    if (methods.has(value)) weight += STRING_METHOD_STEPS;
    if (Array.isArray(value)) for (const one of value) visit(one, 0, depth + 1);
    else {
      const keys = Object.keys(value);
      weight += listingSteps(keys);
      for (const key of keys) visit(value[key], key.length, depth + 1);
    }
  };
  visit(root, 0, 0);
  return weight;
}
