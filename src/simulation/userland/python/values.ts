import { limitMessage } from '../../apimachinery/limit-error.ts';
import type { ProgramWait } from '../../contracts/programs.ts';

/** A value in a script. Integers are bigint, and floats are number. */
export type Value = bigint | number | string | boolean | null | List | Dict | Callable | Module;
export type Run<T> = Generator<ProgramWait, T, unknown>;

export class List {
  readonly items: Value[];
  readonly isTuple: boolean;
  constructor(items: Value[], isTuple = false) {
    this.items = items;
    this.isTuple = isTuple;
  }
}

export class Dict {
  /** Keyed by the key's repr. */
  readonly entries = new Map<string, readonly [key: Value, value: Value]>();
  set(key: Value, value: Value): void {
    this.entries.set(repr(key), [key, value]);
  }
  get(key: Value): Value | undefined {
    return this.entries.get(repr(key))?.[1];
  }
}

export class Callable {
  readonly name: string;
  readonly call: (args: readonly Value[], named: ReadonlyMap<string, Value>) => Run<Value>;
  constructor(name: string, call: Callable['call']) {
    this.name = name;
    this.call = call;
  }
}

/** A module, or another thing with members, such as a response. */
export class Module {
  readonly name: string;
  readonly members: ReadonlyMap<string, Value>;
  constructor(name: string, members: Readonly<Record<string, Value>>) {
    this.name = name;
    this.members = new Map(Object.entries(members));
  }
}

/** A Python exception. */
export class PythonError extends Error {
  readonly type: string;
  constructor(type: string, message: string) {
    super(message);
    this.type = type;
  }
}

/** The longest list, and the longest string that one operation can produce. */
const MAX_LENGTH = 10_000_000;

/** Throws MemoryError if a list or a string can't have this length. */
export function checkLength(length: number): void {
  if (length > MAX_LENGTH)
    throw new PythonError('MemoryError', limitMessage('the result is too large', `${MAX_LENGTH} items or characters`));
}

/** Formats and joins items. Throws MemoryError as soon as the result is too long. */
export function joined<T>(items: readonly T[], format: (item: T) => string, separator = ', '): string {
  let length = 0;
  const parts = items.map((item) => {
    const part = format(item);
    checkLength((length += part.length + separator.length));
    return part;
  });
  return parts.join(separator);
}

/** Thrown when a script uses a feature that Python has but this interpreter doesn't. */
export class Beyond extends Error {}

/** Thrown by `sys.exit`. */
export class Exit extends Error {
  readonly code: number;
  constructor(code: number) {
    super('exit');
    this.code = code;
  }
}

export const typeOf = (value: Value): string => {
  if (value === null) return 'NoneType';
  if (value instanceof List) return value.isTuple ? 'tuple' : 'list';
  if (value instanceof Dict) return 'dict';
  if (value instanceof Module) return 'module';
  if (value instanceof Callable) return 'function';
  return { bigint: 'int', number: 'float', string: 'str', boolean: 'bool' }[
    typeof value as 'bigint' | 'number' | 'string' | 'boolean'
  ];
};

export function isTrue(value: Value): boolean {
  if (value instanceof List) return value.items.length > 0;
  if (value instanceof Dict) return value.entries.size > 0;
  return Boolean(value);
}

/** Python's `str`. */
export const str = (value: Value): string => (typeof value === 'string' ? value : repr(value));

/** Python's `repr`. */
export function repr(value: Value): string {
  if (value === null) return 'None';
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value === 'bigint') return value.toString();
  if (typeof value === 'number') return real(value);
  if (typeof value === 'string') return quoted(value);
  if (value instanceof List) {
    const inner = joined(value.items, repr);
    return value.isTuple ? `(${inner}${value.items.length === 1 ? ',' : ''})` : `[${inner}]`;
  }
  if (value instanceof Dict)
    return `{${joined([...value.entries.values()], ([key, one]) => `${repr(key)}: ${repr(one)}`)}}`;
  return value instanceof Module ? `<module '${value.name}'>` : `<function ${value.name}>`;
}

function real(value: number): string {
  if (Number.isNaN(value)) return 'nan';
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf';
  const text = String(value);
  return /[.e]/.test(text) ? text.replace(/e([+-])(\d)$/, 'e$10$2') : `${text}.0`;
}

function quoted(text: string): string {
  const mark = text.includes("'") && !text.includes('"') ? '"' : "'";
  const inner = text
    .replaceAll('\\', '\\\\')
    .replaceAll('\n', '\\n')
    .replaceAll('\t', '\\t')
    .replaceAll(mark, `\\${mark}`);
  return mark + inner + mark;
}
