import { LONGEST_REPEAT } from '../script-meter.ts';
import {
  Beyond,
  bounded,
  boundedItems,
  Callable,
  checkArrayLength,
  checkStringLength,
  failure,
  instant,
  isTrue,
  joined,
  List,
  Maker,
  numberOf,
  Promised,
  type Run,
  type Settled,
  textOf,
  Thing,
  Thrown,
  type Value,
} from './values.ts';

type Method = (args: readonly Value[]) => Value;

/** Evaluates `value.name`. As in JavaScript, a missing member is undefined, and members of null and undefined throw. */
export function memberOf(value: Value, name: string): Value {
  if (value === undefined || value === null)
    throw failure('TypeError', `Cannot read properties of ${value} (reading '${name}')`);
  if (value instanceof Thing && value.members.has(name)) return value.members.get(name);
  if (value instanceof Promised) return ofPromise(value, name);
  if (value instanceof Maker) return value.member(name);
  if (value instanceof List) {
    if (name === 'length') return value.items.length;
    if (/^\d+$/.test(name)) return value.items[Number(name)];
    return listCalls(value, name) ?? method(ofList(value), name);
  }
  if (typeof value === 'string') {
    if (name === 'length') return value.length;
    return /^\d+$/.test(name) ? value[Number(name)] : method(ofText(value), name);
  }
  if (typeof value === 'number') return method(ofNumber(value), name);
  if (value instanceof Callable) return ofFunction(value, name);
  if (name === 'toString') return instant('toString', () => textOf(value));
  if (name === 'name' && value instanceof Thing && value.title.endsWith('Error')) return value.title;
  if (name === 'hasOwnProperty' && value instanceof Thing)
    return instant(name, ([key]) => value.members.has(textOf(key)));
  return undefined;
}

const method = (methods: Readonly<Record<string, Method>>, name: string): Value =>
  Object.hasOwn(methods, name) ? instant(name, methods[name]) : undefined;

const within = (value: Value, least: number, most: number): number =>
  Math.max(least, Math.min(most, Math.floor(numberOf(value)) || 0));

const ofNumber = (number: number): Readonly<Record<string, Method>> => ({
  toFixed: ([places]) => number.toFixed(within(places, 0, 100)),
  toString: ([base]: readonly Value[]) => number.toString(base === undefined ? 10 : within(base, 2, 36)),
  toLocaleString: () => String(number).replace(/\B(?=(\d{3})+(?!\d))/g, ','),
});

function widthOf(value: Value): number {
  checkStringLength(numberOf(value));
  return numberOf(value);
}

function replacementOf(value: Value): string {
  if (value instanceof Callable) throw new Beyond('replacer functions');
  return textOf(value);
}

const ofText = (text: string): Readonly<Record<string, Method>> => ({
  toUpperCase: () => text.toUpperCase(),
  toLowerCase: () => text.toLowerCase(),
  trim: () => text.trim(),
  split: ([by, most]) =>
    new List(
      (by === undefined ? [text] : text.split(textOf(by))).slice(0, most === undefined ? undefined : numberOf(most)),
    ),
  includes: ([part]) => text.includes(textOf(part)),
  startsWith: ([part]) => text.startsWith(textOf(part)),
  endsWith: ([part]) => text.endsWith(textOf(part)),
  indexOf: ([part]) => text.indexOf(textOf(part)),
  slice: ([from, to]) => text.slice(numberOf(from ?? 0), to === undefined ? undefined : numberOf(to)),
  substring: ([from, to]) => text.substring(numberOf(from ?? 0), to === undefined ? undefined : numberOf(to)),
  charAt: ([at]) => text.charAt(numberOf(at)),
  replace: ([from, to]) => bounded(text.replace(textOf(from), () => replacementOf(to))),
  replaceAll: ([from, to]) =>
    textOf(from) === '' ? text : joined(new List(text.split(textOf(from))), replacementOf(to)),
  padStart: ([width, by]) => text.padStart(widthOf(width), by === undefined ? ' ' : textOf(by)),
  padEnd: ([width, by]) => text.padEnd(widthOf(width), by === undefined ? ' ' : textOf(by)),
  repeat: ([times]) => {
    if (!(numberOf(times) >= 0)) throw failure('RangeError', `Invalid count value: ${textOf(times)}`);
    if (text.length * numberOf(times) > LONGEST_REPEAT) checkStringLength(text.length * numberOf(times));
    return text.repeat(numberOf(times));
  },
  concat: (more) => bounded(text + more.map((one) => textOf(one)).join('')),
  toString: () => text,
});

const ofList = ({ items }: List): Readonly<Record<string, Method>> => ({
  push: (more) => {
    checkArrayLength(items.length + more.length);
    return items.push(...more);
  },
  pop: () => items.pop(),
  shift: () => items.shift(),
  unshift: (more) => items.unshift(...more),
  join: ([by]) => joined(new List(items), by === undefined ? ',' : textOf(by)),
  slice: ([from, to]) => new List(items.slice(numberOf(from ?? 0), to === undefined ? undefined : numberOf(to))),
  concat: (more) =>
    new List(
      more.reduce<Value[]>((all, one) => boundedItems(all.concat(one instanceof List ? one.items : [one])), [...items]),
    ),
  reverse: () => new List(items.reverse()),
  includes: ([one]) => items.includes(one),
  indexOf: ([one]) => items.indexOf(one),
  splice: ([from, count, ...added]) =>
    new List(items.splice(numberOf(from), count === undefined ? items.length : numberOf(count), ...added)),
});

/** Methods that call a function for each item. */
function listCalls({ items }: List, name: string): Callable | undefined {
  if (!/^(map|filter|forEach|find|findIndex|some|every|reduce|sort|flatMap)$/.test(name)) return undefined;
  return new Callable(name, function* ([call, first]): Run<Value> {
    if (name === 'sort') return yield* sorted(items, call);
    if (!(call instanceof Callable)) throw failure('TypeError', `${textOf(call)} is not a function`);
    const found: Value[] = [];
    let sum = first;
    for (const [i, item] of [...items].entries()) {
      if (name === 'reduce') {
        sum = i === 0 && first === undefined ? item : yield* call.call([sum, item, i], undefined);
        continue;
      }
      const answer = yield* call.call([item, i], undefined);
      if (name === 'map') found.push(answer);
      else if (name === 'flatMap') found.push(...(answer instanceof List ? answer.items : [answer]));
      else if (name === 'filter' && isTrue(answer)) found.push(item);
      else if (name === 'find' && isTrue(answer)) return item;
      else if (name === 'findIndex' && isTrue(answer)) return i;
      else if (name === 'some' && isTrue(answer)) return true;
      else if (name === 'every' && !isTrue(answer)) return false;
    }
    if (name === 'reduce') return sum;
    if (/^(map|filter|flatMap)$/.test(name)) return new List(found);
    return name === 'some' ? false : name === 'every' ? true : name === 'findIndex' ? -1 : undefined;
  });
}

/** Uses insertion sort, because the script's comparator is a generator that Array.sort can't call. */
function* sorted(items: Value[], call: Value): Run<Value> {
  if (!(call instanceof Callable))
    return new List(items.sort((a, b) => Number(textOf(a) > textOf(b)) - Number(textOf(a) < textOf(b))));
  const result: Value[] = [];
  for (const item of items) {
    let at = result.length;
    while (at > 0 && numberOf(yield* call.call([result[at - 1], item], undefined)) > 0) at--;
    result.splice(at, 0, item);
  }
  items.splice(0, items.length, ...result);
  return new List(items);
}

function ofFunction(value: Callable, name: string): Value {
  if (name === 'name') return value.name;
  if (name === 'call') return new Callable(name, ([self, ...args]) => value.call(args, self));
  if (name === 'apply')
    return new Callable(name, ([self, args]) => value.call(args instanceof List ? args.items : [], self));
  if (name === 'bind')
    return instant(
      name,
      ([self, ...bound]) => new Callable(value.name, (args) => value.call([...bound, ...args], self)),
    );
  return undefined;
}

/** Awaits a promise. Other values are returned unchanged. */
export function* settled(value: Value): Run<Value> {
  if (!(value instanceof Promised)) return value;
  value.isHandled = true;
  const result = yield* value.settled.wait() as Run<Settled>;
  if ('error' in result) throw new Thrown(result.error);
  return yield* settled(result.value);
}

function ofPromise(promise: Promised, name: string): Value {
  if (!/^(then|catch|finally)$/.test(name)) return undefined;
  return instant(name, ([first, second]) => {
    const next = new Promised(promise.spawn);
    promise.isHandled = true;
    promise.spawn(follow(promise, next, name, first, second));
    return next;
  });
}

function* follow(promise: Promised, next: Promised, name: string, first: Value, second: Value): Run<void> {
  const result = yield* promise.settled.wait() as Run<Settled>;
  const handler = 'error' in result ? (name === 'then' ? second : first) : name === 'catch' ? undefined : first;
  const passOn = (): void => ('error' in result ? next.reject(result.error) : next.settled.resolve(result));
  if (!(handler instanceof Callable)) return passOn();
  const given = name === 'finally' ? [] : ['error' in result ? result.error : result.value];
  try {
    const value = yield* settled(yield* handler.call(given, undefined));
    if (name === 'finally') passOn();
    else next.settled.resolve({ value });
  } catch (error) {
    if (!(error instanceof Thrown)) throw error;
    next.reject(error.value);
  }
}
