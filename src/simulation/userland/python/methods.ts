import { compare, format } from './operators.ts';
import { rejectIgnoredArguments, rejectMissingMethod } from './unsupported.ts';
import {
  Beyond,
  Callable,
  checkLength,
  Dict,
  joined,
  List,
  Module,
  PythonError,
  type Run,
  str,
  typeOf,
  type Value,
} from './values.ts';

/** Wraps a built-in function that takes no virtual time. */
export const instant = (
  name: string,
  call: (args: readonly Value[], named: ReadonlyMap<string, Value>) => Value,
): Callable =>
  new Callable(name, function* (args, named): Run<Value> {
    rejectIgnoredArguments(name, args, named);
    try {
      return call(args, named);
    } catch (error) {
      // Built-ins assume the types of their arguments, but a script can pass anything.
      if (!(error instanceof TypeError || error instanceof SyntaxError)) throw error;
      throw new PythonError('TypeError', 'bad argument type for built-in operation');
    }
  });

/** `value.name`. */
export function attributeOf(value: Value, name: string): Value {
  if (value instanceof Module) {
    const member = value.members.get(name);
    if (member === undefined) throw new Beyond(`${value.name}.${name}`);
    return member;
  }
  const method =
    typeof value === 'string'
      ? ofText(value, name)
      : value instanceof List
        ? ofList(value, name)
        : value instanceof Dict
          ? ofDict(value, name)
          : undefined;
  if (method) return instant(name, method);
  rejectMissingMethod(value, name);
  throw new PythonError('AttributeError', `'${typeOf(value)}' object has no attribute '${name}'`);
}

type Method = (args: readonly Value[], named: ReadonlyMap<string, Value>) => Value;

function ofText(text: string, name: string): Method | undefined {
  const methods: Readonly<Record<string, Method>> = {
    upper: () => text.toUpperCase(),
    lower: () => text.toLowerCase(),
    title: () => text.replace(/[a-z]+/gi, (word) => word[0].toUpperCase() + word.slice(1).toLowerCase()),
    capitalize: () => text.slice(0, 1).toUpperCase() + text.slice(1).toLowerCase(),
    strip: () => text.trim(),
    lstrip: () => text.trimStart(),
    rstrip: () => text.trimEnd(),
    split: ([by]) =>
      new List(by === undefined || by === null ? text.trim().split(/\s+/).filter(Boolean) : text.split(str(by))),
    splitlines: () => new List(text.replace(/\n$/, '').split('\n')),
    join: ([items]) => joined((items as List).items, str, text),
    replace: ([from, to]) => text.replaceAll(str(from), () => str(to)),
    startswith: ([start]) => text.startsWith(str(start)),
    endswith: ([end]) => text.endsWith(str(end)),
    find: ([part]) => BigInt(text.indexOf(str(part))),
    count: ([part]) => BigInt(text.split(str(part)).length - 1),
    isdigit: () => /^\d+$/.test(text),
    zfill: ([width]) => text.padStart(Number(width), '0'),
    ljust: ([width]) => text.padEnd(Number(width)),
    rjust: ([width]) => text.padStart(Number(width)),
    encode: () => text,
    decode: () => text,
    format: (args, named) => {
      let at = 0;
      return text.replace(/\{(\w*)(?::([^}]*))?\}/g, (_, key: string, spec: string = '') =>
        format(key === '' ? args[at++] : /^\d+$/.test(key) ? args[Number(key)] : (named.get(key) ?? null), spec),
      );
    },
  };
  return Object.hasOwn(methods, name) ? methods[name] : undefined;
}

function ofList({ items, isTuple }: List, name: string): Method | undefined {
  const methods: Readonly<Record<string, Method>> = {
    append: ([item]) => (items.push(item), null),
    extend: ([more]) => {
      const added = [...(more as List).items];
      checkLength(items.length + added.length);
      for (const item of added) items.push(item);
      return null;
    },
    insert: ([at, item]) => (items.splice(Number(at), 0, item), null),
    pop: ([at]) => items.splice(Number(at ?? -1n), 1)[0],
    reverse: () => (items.reverse(), null),
    sort: () => (items.sort((a, b) => compare(a, b)), null),
    index: ([item]) => BigInt(items.indexOf(item)),
    count: ([item]) => BigInt(items.filter((one) => one === item).length),
  };
  return Object.hasOwn(methods, name) && (!isTuple || name === 'index' || name === 'count') ? methods[name] : undefined;
}

function ofDict(dict: Dict, name: string): Method | undefined {
  const entries = [...dict.entries.values()];
  const methods: Readonly<Record<string, Method>> = {
    get: ([key, otherwise]) => dict.get(key) ?? otherwise ?? null,
    keys: () => new List(entries.map(([key]) => key)),
    values: () => new List(entries.map(([, value]) => value)),
    items: () => new List(entries.map(([key, value]) => new List([key, value], true))),
    update: ([more]) => {
      for (const [key, value] of (more as Dict).entries.values()) dict.set(key, value);
      return null;
    },
  };
  return Object.hasOwn(methods, name) ? methods[name] : undefined;
}
