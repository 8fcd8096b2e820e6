import { normal } from '../shell/world.ts';
import { flask, redisPackage } from './flask.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import { clock } from '../images/serve.ts';
import { resolve } from '../tools/resolver.ts';
import { itemsOf } from './interpreter.ts';
import { leave, type PythonSurroundings } from './library.ts';
import { instant } from './methods.ts';
import {
  Beyond,
  Callable,
  Dict,
  joined,
  List,
  Module,
  PythonError,
  repr,
  type Run,
  str,
  typeOf,
  type Value,
} from './values.ts';
import { SITE } from './site.ts';

/** The standard library's module names. Any other module must be installed before it's imported. */
const standard = new Set(
  `abc argparse array ast asyncio base64 bisect calendar cgi cmath code codecs collections concurrent configparser contextlib copy csv ctypes dataclasses decimal
  difflib email enum errno fcntl fnmatch fractions ftplib functools gc getopt getpass glob gzip hashlib heapq hmac html http imaplib inspect io ipaddress itertools
  json logging lzma mmap multiprocessing numbers operator os pathlib pickle pkgutil platform pprint queue random re sched secrets select selectors shelve shlex
  shutil signal smtplib socket socketserver sqlite3 ssl stat statistics string struct subprocess sys tarfile tempfile textwrap threading time timeit traceback types
  typing unittest urllib uuid warnings wsgiref xml xmlrpc zipfile zlib zoneinfo datetime math bignum`.split(/\s+/),
);
const EPOCH_SECONDS = 1_735_689_600;

/**
 * Returns a function that imports a module by name. It throws ModuleNotFoundError if the module isn't installed, and
 * Beyond if it exists but isn't simulated.
 */
export function importer(surroundings: PythonSurroundings, words: readonly string[]): (name: string) => Module {
  const made = new Map<string, Module>();
  return (name) => {
    let module = made.get(name);
    if (module) return module;
    const [top] = name.split('.');
    const { files } = surroundings.io;
    if (
      !standard.has(top) &&
      files.read(`${SITE}/${top}/__init__.py`) === undefined &&
      files.read(`/${top}.py`) === undefined
    )
      throw new PythonError('ModuleNotFoundError', `No module named '${top}'`);
    const make = Object.hasOwn(modules, name) ? modules[name] : undefined;
    if (!make) throw new Beyond(`the module ${name}`);
    made.set(name, (module = new Module(name, make(surroundings, words))));
    return module;
  };
}

type Make = (surroundings: PythonSurroundings, words: readonly string[]) => Readonly<Record<string, Value>>;

const sleep = new Callable('sleep', function* ([seconds = null]): Run<Value> {
  if (!['bigint', 'number', 'boolean'].includes(typeof seconds))
    throw new PythonError('TypeError', `'${typeOf(seconds)}' object cannot be interpreted as an integer`);
  if (!(Number(seconds) >= 0)) throw new PythonError('ValueError', 'sleep length must be non-negative');
  yield Math.floor(Number(seconds) * 1_000_000);
  return null;
});

const environment = ({ spec }: ProgramIo): Dict => {
  const dict = new Dict();
  for (const { name, value } of spec.env) dict.set(name, value);
  dict.set('HOSTNAME', spec.podName);
  return dict;
};

const os: Make = ({ io, folder }) => {
  const at = (path: Value): string => normal(str(path), folder);
  const environ = environment(io);
  const get = instant('getenv', ([name, otherwise = null]) => environ.get(name) ?? otherwise);
  return {
    environ,
    getenv: get,
    getpid: instant('getpid', () => 1n),
    getcwd: instant('getcwd', () => folder),
    listdir: instant('listdir', ([path = '.']) => new List([...(io.files.list(at(path)) ?? [])])),
    _exit: leave({ io, folder, print: () => {}, error: () => {} }),
    path: new Module('posixpath', {
      exists: instant(
        'exists',
        ([path]) => io.files.read(at(path)) !== undefined || io.files.list(at(path)) !== undefined,
      ),
      join: instant('join', (parts) => parts.map(str).join('/').replaceAll('//', '/')),
    }),
  };
};

const stream = (name: string, write: (text: string) => void, flush: () => void): Module =>
  new Module(name, {
    write: instant('write', ([text]) => (write(str(text)), BigInt(str(text).length))),
    flush: instant('flush', () => (flush(), null)),
  });

const modules: Readonly<Record<string, Make>> = {
  os,
  sys: (surroundings, words) => ({
    exit: instant('exit', leave(surroundings)),
    argv: new List([...words]),
    version: '3.12.12 (main, Nov 18 2025, 00:00:00) [GCC 14.2.0]',
    platform: 'linux',
    stdout: stream(
      'stdout',
      (text) => surroundings.print(text, false),
      () => surroundings.print('', true),
    ),
    stderr: stream('stderr', surroundings.error, () => {}),
  }),
  time: ({ io }) => ({
    sleep,
    time: instant('time', () => EPOCH_SECONDS + io.nowUs() / 1_000_000),
    strftime: instant('strftime', ([format]) => strftime(str(format), io)),
    ctime: instant('ctime', () => strftime('%Y-%m-%d %H:%M:%S', io)),
  }),
  datetime: ({ io }) => {
    const now = instant(
      'now',
      () =>
        new Module('datetime', {
          isoformat: instant('isoformat', () => strftime('%Y-%m-%dT%H:%M:%S', io)),
          strftime: instant('strftime', ([format]) => strftime(str(format), io)),
        }),
    );
    return { datetime: new Module('datetime', { now, utcnow: now }) };
  },
  random: ({ io }) => ({
    random: instant('random', () => io.random(1_000_000) / 1_000_000),
    randint: instant('randint', ([from, to]) => BigInt(Number(from) + io.random(Number(to) - Number(from) + 1))),
    choice: instant('choice', ([items]) => itemsOf(items)[io.random(itemsOf(items).length)]),
    seed: instant('seed', () => null),
  }),
  math: () => ({
    pi: 3.141592653589793,
    e: 2.718281828459045,
    floor: instant('floor', ([of]) => BigInt(Math.floor(Number(of)))),
    ceil: instant('ceil', ([of]) => BigInt(Math.ceil(Number(of)))),
    factorial: instant('factorial', ([of]) => {
      if (Number(of) > 2_000) throw new Beyond('factorials of numbers above 2000');
      let product = 1n;
      for (let i = 2n; i <= (of as bigint); i++) product *= i;
      return product;
    }),
  }),
  socket: ({ io }) => ({
    gethostname: instant('gethostname', () => io.spec.podName),
    gethostbyname: new Callable('gethostbyname', function* ([name]): Run<Value> {
      const ip = yield* resolve(io, str(name));
      if (ip === undefined) throw new PythonError('socket.gaierror', '[Errno -2] Name or service not known');
      return ip;
    }),
  }),
  platform: ({ io }) => ({
    node: instant('node', () => io.spec.podName),
    system: instant('system', () => 'Linux'),
    python_version: instant('python_version', () => '3.12.12'),
  }),
  flask: (surroundings) => flask(surroundings, json),
  redis: redisPackage,
  json: () => ({ dumps: instant('dumps', ([value]) => json(value)) }),
  urllib: ({ io }) => ({ request: new Module('urllib.request', { urlopen: urlopen(io) }) }),
  'urllib.request': ({ io }) => ({ urlopen: urlopen(io) }),
};

const json = (value: Value): string => {
  if (value === null) return 'null';
  if (typeof value === 'boolean' || typeof value === 'bigint') return String(value);
  if (typeof value === 'string') return JSON.stringify(value);
  if (value instanceof List) return `[${joined(value.items, json)}]`;
  if (value instanceof Dict)
    return `{${joined([...value.entries.values()], ([key, one]) => `${JSON.stringify(str(key))}: ${json(one)}`)}}`;
  return repr(value);
};

function strftime(format: string, io: ProgramIo): string {
  const { date, time } = clock(io);
  const [year, month, day] = date.split('-');
  const [hour, minute, second] = time.split(':');
  const parts: Readonly<Record<string, string>> = {
    Y: year,
    m: month,
    d: day,
    H: hour,
    M: minute,
    S: second,
    F: date,
    T: time,
  };
  return format.replace(/%([A-Za-z])/g, (whole, code: string) => parts[code] ?? whole);
}

const urlopen = (io: ProgramIo): Callable =>
  new Callable('urlopen', function* ([url], named): Run<Value> {
    const [, scheme, host, port, path = '/'] = /^(https?):\/\/([^:/]+)(?::(\d+))?(\/.*)?$/.exec(str(url)) ?? [];
    if (host === undefined) throw new PythonError('ValueError', `unknown url type: '${str(url)}'`);
    const fail = (reason: string): never => {
      throw new PythonError('urllib.error.URLError', `<urlopen error ${reason}>`);
    };
    const ip = (yield* resolve(io, host)) ?? fail('[Errno -2] Name or service not known');
    const isSecure = scheme === 'https';
    const patienceUs = Number(named.get('timeout') ?? 127) * 1_000_000;
    const headers = { agent: 'Python-urllib/3.12', host: port ? `${host}:${port}` : host };
    const answer = yield* io.request(
      ip,
      Number(port ?? (isSecure ? 443 : 80)),
      'HTTP',
      path,
      patienceUs,
      isSecure,
      headers,
    );
    if (answer.outcome !== 'open')
      return fail(
        { refused: '[Errno 111] Connection refused', 'no-route': '[Errno 113] No route to host', timeout: 'timed out' }[
          answer.outcome
        ],
      );
    const { status = 0, body = '' } = answer.http ?? {};
    if (status >= 400) throw new PythonError('urllib.error.HTTPError', `HTTP Error ${status}: `);
    return new Module('response', {
      status: BigInt(status),
      read: instant('read', () => body),
      getcode: instant('getcode', () => BigInt(status)),
    });
  });
