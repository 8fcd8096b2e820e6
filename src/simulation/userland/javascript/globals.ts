import { formatTime } from '../../apimachinery/time.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import { Scope } from './scope.ts';
import { functionIn, type ScriptSurroundings } from './surroundings.ts';
import { fetched } from './web-client.ts';
import {
  Beyond,
  bounded,
  Callable,
  checkArrayLength,
  Exit,
  failure,
  instant,
  isTrue,
  jsonOf,
  List,
  numberOf,
  parsedJson,
  Promised,
  type Run,
  shown,
  textOf,
  Thing,
  type Value,
} from './values.ts';
import { settled } from './methods.ts';
import { itemsOf } from './access.ts';

const EPOCH_MS = 1_735_689_600_000;

/** Creates a script's global scope. */
export function globals(surroundings: ScriptSurroundings, require: Callable): Scope {
  const scope = new Scope();
  const all: Readonly<Record<string, Value>> = {
    require,
    console: consoleOf(surroundings),
    process: processOf(surroundings),
    JSON: json(),
    Math: mathematics(surroundings.io),
    Date: dateOf(surroundings.io),
    Object: objects(),
    Array: functionWith('Array', arrayOf, {
      isArray: instant('isArray', ([one]) => one instanceof List),
      from: new Callable('from', function* ([of, call]): Run<Value> {
        const size = of instanceof Thing && !(of instanceof List) ? numberOf(of.members.get('length')) : 0;
        checkArrayLength(size);
        const items =
          size > 0
            ? Array.from({ length: size }, () => undefined as Value)
            : [...itemsOf(of instanceof List || typeof of === 'string' ? of : new List([]))];
        if (call instanceof Callable)
          for (const [i, one] of items.entries()) items[i] = yield* call.call([one, i], undefined);
        return new List(items);
      }),
    }),
    String: instant('String', ([of]) => textOf(of ?? '')),
    Number: functionWith('Number', ([of]) => numberOf(of ?? 0), {
      isInteger: instant('isInteger', ([of]) => Number.isInteger(of)),
    }),
    Boolean: instant('Boolean', ([of]) => isTrue(of)),
    parseInt: instant('parseInt', ([of, base]) => parseInt(textOf(of), base === undefined ? 10 : numberOf(base))),
    parseFloat: instant('parseFloat', ([of]) => parseFloat(textOf(of))),
    isNaN: instant('isNaN', ([of]) => Number.isNaN(numberOf(of))),
    encodeURIComponent: instant('encodeURIComponent', ([of]) => {
      const text = textOf(of);
      // A lone surrogate can't be encoded.
      if (/\p{Surrogate}/u.test(text)) throw failure('URIError', 'URI malformed');
      return encodeURIComponent(text);
    }),
    Promise: promises(surroundings),
    fetch: fetched(surroundings),
    NaN,
    Infinity,
    ...timers(surroundings),
    ...Object.fromEntries(['Error', 'TypeError', 'RangeError', 'SyntaxError'].map((title) => [title, errorOf(title)])),
    module: new Thing({ exports: new Thing() }),
    exports: new Thing(),
    __dirname: surroundings.folder,
    __filename: surroundings.words[1] ?? '',
  };
  for (const [name, value] of Object.entries(all)) scope.declare(name, value);
  scope.declare('globalThis', new Thing());
  return scope;
}

function arrayOf(args: readonly Value[]): List {
  if (args.length > 0) throw new Beyond('the Array constructor with arguments');
  return new List([]);
}

function functionWith(
  name: string,
  call: (args: readonly Value[]) => Value,
  members: Readonly<Record<string, Value>>,
): Callable {
  const made = instant(name, call);
  for (const [key, value] of Object.entries(members)) made.members.set(key, value);
  return made;
}

function errorOf(title: string): Callable {
  const make = function* ([message]: readonly Value[]): Run<Value> {
    return new Thing(
      { message: message === undefined ? '' : textOf(message), stack: `${title}: ${textOf(message)}` },
      title,
    );
  };
  return new Callable(title, make, make);
}

function consoleOf({ out, err }: ScriptSurroundings): Thing {
  const printing = (name: string, print: (text: string) => void): Callable =>
    instant(name, (args) => {
      const [first, ...rest] = args;
      // `%s` and `%d` consume the next argument.
      const text =
        typeof first === 'string'
          ? first.replace(/%[sdijo]/g, (part) => (rest.length > 0 ? textOf(rest.shift()) : part))
          : first;
      print(bounded(`${[...(args.length > 0 ? [text] : []), ...rest].map((one) => shown(one)).join(' ')}\n`));
      return undefined;
    });
  return new Thing({
    ...Object.fromEntries(['log', 'info', 'debug', 'table', 'dir'].map((name) => [name, printing(name, out)])),
    ...Object.fromEntries(['error', 'warn', 'trace'].map((name) => [name, printing(name, err)])),
  });
}

function processOf(surroundings: ScriptSurroundings): Thing {
  const { io, variables, words, out, spawn } = surroundings;
  const env = new Thing();
  for (const [name, value] of variables) env.members.set(name, value);
  return new Thing({
    env,
    argv: new List([...words]),
    pid: 1,
    platform: 'linux',
    version: `v${variables.get('NODE_VERSION') ?? '20.19.6'}`,
    exit: instant('exit', ([code]) => {
      throw new Exit(numberOf(code ?? 0) & 255);
    }),
    cwd: instant('cwd', () => surroundings.workingFolder),
    uptime: instant('uptime', () => (io.nowUs() - io.startedAtUs) / 1_000_000),
    hostname: io.spec.podName,
    stdout: new Thing({ write: instant('write', ([text]) => (out(textOf(text)), true)) }),
    memoryUsage: instant('memoryUsage', () => new Thing({ rss: 41_943_040, heapUsed: 5_242_880 })),
    on: instant('on', ([signal, call]) => {
      const heard = functionIn(call);
      if (signal === 'SIGTERM')
        io.onTerminate({ exitCode: 0, afterUs: Infinity, heard: () => spawn(called(heard, ['SIGTERM'])) });
      return undefined;
    }),
  });
}

function* called(call: Callable, args: readonly Value[]): Run<void> {
  yield* call.call(args, undefined);
}

const json = (): Thing =>
  new Thing({
    stringify: instant('stringify', ([value, , space]) => {
      const text = JSON.stringify(
        jsonOf(value),
        undefined,
        space === undefined ? undefined : Math.min(10, numberOf(space)),
      );
      return text === undefined ? undefined : bounded(text);
    }),
    parse: instant('parse', ([text]) => parsedJson(textOf(text))),
  });

function mathematics(io: ProgramIo): Thing {
  const most = (sign: number) => (args: readonly Value[]) =>
    args.map(numberOf).reduce((best, one) => (one * sign > best * sign ? one : best), -Infinity * sign);
  return new Thing({
    PI: 3.141592653589793,
    floor: instant('floor', ([of]) => Math.floor(numberOf(of))),
    ceil: instant('ceil', ([of]) => Math.ceil(numberOf(of))),
    round: instant('round', ([of]) => Math.floor(numberOf(of) + 0.5)),
    trunc: instant('trunc', ([of]) => Math.trunc(numberOf(of))),
    abs: instant('abs', ([of]) => Math.abs(numberOf(of))),
    max: instant('max', most(1)),
    min: instant('min', most(-1)),
    random: instant('random', () => io.random(1_000_000_000) / 1_000_000_000),
  });
}

function dateOf(io: ProgramIo): Callable {
  const now = (): number => EPOCH_MS + Math.floor(io.nowUs() / 1_000);
  const make = function* (args: readonly Value[]): Run<Value> {
    if (args.length > 0) throw new Beyond('the Date constructor with arguments');
    const time = now();
    const iso = `${formatTime(io.nowUs()).slice(0, 19)}.${String(time % 1_000).padStart(3, '0')}Z`;
    const date = new Thing({ time, text: iso }, 'Date');
    const parts: Readonly<Record<string, Value>> = {
      toISOString: iso,
      toJSON: iso,
      toString: iso,
      toUTCString: iso,
      getTime: time,
      toLocaleTimeString: iso.slice(11, 19),
      toLocaleDateString: iso.slice(0, 10),
      toLocaleString: `${iso.slice(0, 10)} ${iso.slice(11, 19)}`,
      getFullYear: Number(iso.slice(0, 4)),
      getHours: Number(iso.slice(11, 13)),
      getMinutes: Number(iso.slice(14, 16)),
      getSeconds: Number(iso.slice(17, 19)),
    };
    for (const [name, value] of Object.entries(parts))
      date.members.set(
        name,
        instant(name, () => value),
      );
    return date;
  };
  const date = new Callable('Date', make, make);
  date.members.set('now', instant('now', now));
  return date;
}

function objects(): Callable {
  const entries = (of: Value): [string, Value][] =>
    of instanceof List ? of.items.map((one, i) => [String(i), one]) : of instanceof Thing ? [...of.members] : [];
  return functionWith('Object', ([of]) => of ?? new Thing(), {
    keys: instant('keys', ([of]) => new List(entries(of).map(([key]) => key))),
    values: instant('values', ([of]) => new List(entries(of).map(([, value]) => value))),
    entries: instant('entries', ([of]) => new List(entries(of).map((one) => new List(one)))),
    assign: instant('assign', ([to, ...from]) => {
      if (to instanceof Thing)
        for (const one of from) for (const [key, value] of entries(one)) to.members.set(key, value);
      return to;
    }),
  });
}

function promises({ spawn }: ScriptSurroundings): Callable {
  const resolved = (value: Value): Promised => {
    const promise = new Promised(spawn);
    promise.settled.resolve({ value });
    return promise;
  };
  const make = function* ([start]: readonly Value[]): Run<Value> {
    const promise = new Promised(spawn);
    const resolve = instant('resolve', ([value]) => promise.settled.resolve({ value }) as undefined);
    const reject = instant('reject', ([error]) => promise.reject(error) as undefined);
    yield* functionIn(start).call([resolve, reject], undefined);
    return promise;
  };
  const promise = new Callable('Promise', make, make);
  promise.members.set(
    'resolve',
    instant('resolve', ([value]) => resolved(value)),
  );
  promise.members.set(
    'all',
    new Callable('all', function* ([all]): Run<Value> {
      const values: Value[] = [];
      for (const one of itemsOf(all)) if (one instanceof Promised) one.isHandled = true;
      for (const one of itemsOf(all)) values.push(yield* settled(one));
      return resolved(new List(values));
    }),
  );
  return promise;
}

function timers(surroundings: ScriptSurroundings): Readonly<Record<string, Value>> {
  const { spawn, holds } = surroundings;
  const running = new Set<number>();
  let next = 1;
  const start = (name: string, isRepeated: boolean): Callable =>
    instant(name, ([call, afterMs, ...args]) => {
      const heard = functionIn(call);
      const id = next++;
      const us = Math.max(1_000, Math.floor(numberOf(afterMs ?? 0) * 1_000) || 1_000);
      running.add(id);
      holds(1);
      spawn(
        (function* (): Run<void> {
          try {
            do {
              yield us;
              if (!running.has(id)) return;
              yield* heard.call(args, undefined);
            } while (isRepeated && running.has(id));
          } finally {
            running.delete(id);
            holds(-1);
          }
        })(),
      );
      return id;
    });
  const stop = (name: string): Callable => instant(name, ([id]) => void running.delete(numberOf(id)) as undefined);
  return {
    setTimeout: start('setTimeout', false),
    setInterval: start('setInterval', true),
    setImmediate: instant('setImmediate', () => {
      throw new Beyond('setImmediate');
    }),
    clearTimeout: stop('clearTimeout'),
    clearInterval: stop('clearInterval'),
  };
}
