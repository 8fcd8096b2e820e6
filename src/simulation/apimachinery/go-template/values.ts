import { compareStrings } from '../equality.ts';
import { LimitError } from '../limit-error.ts';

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

export const isTrue = (value: Value): boolean =>
  Array.isArray(value) ? value.length > 0 : isDict(value) ? Object.keys(value).length > 0 : Boolean(value);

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
  readonly run: (...args: Value[]) => Value;
}
export type Functions = Readonly<Record<string, TemplateFunction>>;

/** Declares a function. The engine checks the number and the types of its arguments. */
export const fn = <Signature extends string>(
  signature: Signature,
  run: (...args: ArgumentsOf<Signature>) => Value,
): TemplateFunction => ({
  signature,
  run: run as TemplateFunction['run'],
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
  const copy = Array.isArray(value)
    ? value.map((item) => copyOf(item, change))
    : Object.fromEntries(
        Object.entries(value).flatMap(([key, item]) => (item === undefined ? [] : [[key, copyOf(item, change)]])),
      );
  return methods.has(value) ? withMethods(copy, methods.get(value)!) : copy;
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
/** Handling this many characters counts as one step. */
export const CHARACTERS_PER_STEP = 32;

/** Call these before building a text or a list whose size the template chooses. They throw LimitError. */
export function checkLength(characters: number): void {
  if (characters > MAX_LENGTH) throw new LimitError('the text is too long', `${MAX_LENGTH} characters`);
}
export function checkItems(items: number): void {
  if (items > MAX_ITEMS) throw new LimitError('the value is too large', `${MAX_ITEMS} items`);
}

/** The number of steps that it takes to read a whole value. Throws LimitError if it's huge or contains itself. */
export function weightOf(root: Value): number {
  let weight = 0;
  const visit = (value: Value, depth: number): void => {
    checkItems((weight += typeof value === 'string' ? 1 + value.length / CHARACTERS_PER_STEP : 1));
    if (typeof value !== 'object' || value === null) return;
    if (depth > MAX_NESTING) throw new LimitError('the value is nested too deeply', `${MAX_NESTING} levels`);
    for (const item of Object.values(value)) visit(item, depth + 1);
  };
  visit(root, 0);
  return weight;
}
