import { readJson } from '../../apimachinery/json-syntax.ts';
import { limitMessage } from '../../apimachinery/limit-error.ts';
import type { ProgramWait } from '../../contracts/programs.ts';
import { Future } from '../../engine/index.ts';

/** A value in a script. */
export type Value = undefined | null | boolean | number | string | Thing;
export type Run<T> = Generator<ProgramWait, T, unknown>;

/** An object in a script. It gives no access to the simulation's own objects. */
export class Thing {
  readonly members: Map<string, Value>;
  /** The class name, such as `Error` or a module's class. */
  readonly title: string;
  constructor(members: Readonly<Record<string, Value>> = {}, title = 'Object') {
    this.members = new Map(Object.entries(members));
    this.title = title;
  }
}

/** An object whose members are created on demand. */
export class Maker extends Thing {
  readonly member: (name: string) => Value;
  constructor(member: (name: string) => Value, title: string) {
    super({}, title);
    this.member = member;
  }
}

export class List extends Thing {
  readonly items: Value[];
  constructor(items: Value[]) {
    super({}, 'Array');
    this.items = items;
  }
}

export type Body = (args: readonly Value[], self: Value) => Run<Value>;

export class Callable extends Thing {
  readonly name: string;
  readonly call: Body;
  /** The implementation for `new`. If undefined, the function itself acts as the constructor. */
  readonly make: Body | undefined;
  constructor(name: string, call: Body, make?: Body) {
    super({}, 'Function');
    this.name = name;
    this.call = call;
    this.make = make;
  }
}

export type Settled = { readonly value: Value } | { readonly error: Value };
export type Spawn = (run: Run<void>) => void;

/** Longer than the pause that the interpreter may insert between two statements. */
const UNHANDLED_AFTER_US = 2_000;

/** A promise in a script. */
export class Promised extends Thing {
  readonly settled = new Future<Settled>();
  /** Starts a concurrent task. */
  readonly spawn: Spawn;
  /** Whether the script has awaited it or attached a handler. */
  isHandled = false;
  constructor(spawn: Spawn) {
    super({}, 'Promise');
    this.spawn = spawn;
  }

  /** As in Node.js, a rejection ends the script unless it gets a handler soon. */
  reject(error: Value): void {
    this.settled.resolve({ error });
    if (!this.isHandled) this.spawn(this.failIfUnhandled());
  }

  private *failIfUnhandled(): Run<void> {
    const result = yield* this.settled.wait() as Run<Settled>;
    if (!('error' in result)) return;
    yield UNHANDLED_AFTER_US;
    if (!this.isHandled) throw new Thrown(result.error);
  }
}

/** Thrown by `throw`. */
export class Thrown extends Error {
  readonly value: Value;
  constructor(value: Value) {
    super('thrown');
    this.value = value;
  }
}

/** Thrown when a script uses a feature that Node.js has but this interpreter doesn't. */
export class Beyond extends Error {}

/** Thrown by `process.exit`. */
export class Exit extends Error {
  readonly code: number;
  constructor(code: number) {
    super('exit');
    this.code = code;
  }
}

export const failure = (title: string, message: string, more: Readonly<Record<string, Value>> = {}): Thrown =>
  new Thrown(new Thing({ message, ...more }, title));

/** Wraps a built-in function that takes no virtual time. */
export const instant = (name: string, call: (args: readonly Value[], self: Value) => Value): Callable =>
  new Callable(name, function* (args, self): Run<Value> {
    return call(args, self);
  });

/** The maximum length of a string in a script. */
const LONGEST = 4_194_304;
const MAX_ARRAY_LENGTH = 1_000_000;

/** Throws the script's RangeError if a string can't have this length. */
export function checkStringLength(length: number): void {
  if (length > LONGEST) throw failure('RangeError', limitMessage('Invalid string length', `${LONGEST} characters`));
}

/** Throws the script's RangeError if an array can't have this length. */
export function checkArrayLength(length: number): void {
  if (length > MAX_ARRAY_LENGTH)
    throw failure('RangeError', limitMessage('Invalid array length', `${MAX_ARRAY_LENGTH} elements`));
}

export function bounded(text: string): string {
  checkStringLength(text.length);
  return text;
}

export function boundedItems(items: Value[]): Value[] {
  checkArrayLength(items.length);
  return items;
}

/** `Array.prototype.join`. It stops as soon as the result is too long, and a cyclic reference is empty. */
export function joined(list: List, separator: string, ancestors: readonly List[] = []): string {
  if (ancestors.length > 20 || ancestors.includes(list)) return '';
  let text = '';
  for (const [i, item] of list.items.entries()) {
    const part = item instanceof List ? joined(item, ',', [...ancestors, list]) : textOf(item ?? '');
    text = bounded(text + (i > 0 ? separator : '') + part);
  }
  return text;
}

/** Converts a value to a string, as template literals and `+` do. */
export function textOf(value: Value): string {
  if (value instanceof List) return joined(value, ',');
  if (value instanceof Callable) return `function ${value.name}() { [native code] }`;
  if (value instanceof Thing) {
    const { title, members } = value;
    if (title === 'ObjectId' || title === 'Date') return textOf(members.get('text'));
    return title.endsWith('Error') ? `${title}: ${textOf(members.get('message'))}` : `[object ${title}]`;
  }
  return String(value);
}

export const numberOf = (value: Value): number =>
  value instanceof Thing ? (value.title === 'Date' ? Number(value.members.get('time')) : NaN) : Number(value);

export const isTrue = (value: Value): boolean => value instanceof Thing || Boolean(value);

const word = /^[A-Za-z_$][\w$]*$/;

/** Formats a value as `console.log` does. */
export function shown(value: Value, isInside = false, depth = 0): string {
  if (typeof value === 'string')
    return isInside ? `'${value.replaceAll('\\', '\\\\').replaceAll('\n', '\\n').replaceAll("'", "\\'")}'` : value;
  if (!(value instanceof Thing)) return Object.is(value, -0) ? '-0' : String(value);
  if (value instanceof Callable) return value.name === '' ? '[Function (anonymous)]' : `[Function: ${value.name}]`;
  if (value instanceof Promised) return 'Promise { <pending> }';
  if (value.title === 'ObjectId') return `ObjectId('${textOf(value.members.get('text'))}')`;
  if (value instanceof Maker) return value.title;
  if (value.title === 'Date') return textOf(value);
  if (value.title.endsWith('Error')) return `${textOf(value)}\n    at <anonymous>`;
  if (depth > 2) return value instanceof List ? '[Array]' : `[${value.title}]`;
  const parts =
    value instanceof List
      ? value.items.map((one) => shown(one, true, depth + 1))
      : [...value.members].map(([key, one]) => `${word.test(key) ? key : `'${key}'`}: ${shown(one, true, depth + 1)}`);
  const [open, close] = value instanceof List ? ['[', ']'] : ['{', '}'];
  if (parts.length === 0) return open + close;
  const line = bounded(`${open} ${parts.join(', ')} ${close}`);
  return line.length <= 72
    ? line
    : `${open}\n${parts.map((part) => `  ${part.replaceAll('\n', '\n  ')}`).join(',\n')}\n${close}`;
}

/** Converts a value for `JSON.stringify`. Returns undefined if it has no JSON form. */
export function jsonOf(value: Value, depth = 0, visited = { count: 0 }): unknown {
  // Shared references can make the output exponentially larger than the value.
  checkStringLength((visited.count += 2));
  if (depth > 100) throw failure('TypeError', 'Converting circular structure to JSON');
  if (value instanceof Callable) return undefined;
  if (value instanceof List) return value.items.map((one) => jsonOf(one, depth + 1, visited) ?? null);
  if (!(value instanceof Thing)) return value;
  if (value.title === 'Date') return textOf(value);
  if (value.title === 'ObjectId') return { $oid: textOf(value) };
  // Uses Object.fromEntries because a script's key may be a special name such as `__proto__`.
  return Object.fromEntries([...value.members].map(([key, one]) => [key, jsonOf(one, depth + 1, visited)]));
}

/** Implements `JSON.parse`. Throws a SyntaxError that the script can catch. */
export function parsedJson(text: string): Value {
  const read = readJson(text);
  if ('error' in read) throw failure('SyntaxError', `Unexpected token in JSON: ${text.slice(0, 20)}`);
  return fromJson(read.value);
}

export function fromJson(value: unknown): Value {
  if (Array.isArray(value)) return new List(value.map(fromJson));
  if (typeof value !== 'object' || value === null) return value as Value;
  if ('$oid' in value) return new Thing({ text: String(value.$oid) }, 'ObjectId');
  const thing = new Thing();
  for (const [key, one] of Object.entries(value)) thing.members.set(key, fromJson(one));
  return thing;
}
