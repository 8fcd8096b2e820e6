import { baseName, normal, parentOf } from '../shell/world.ts';
import type { ScriptSurroundings } from './surroundings.ts';
import { Beyond, Callable, failure, instant, List, textOf, Thing, type Run, type Value } from './values.ts';
import { ask } from './web-client.ts';
import { createServer, express } from './web-server.ts';
import { NO_SPACE } from '../../contracts/no-space.ts';

const own = new Set(
  `assert buffer child_process cluster crypto dgram dns events fs http http2 https net os path perf_hooks process querystring readline stream string_decoder timers tls
  tty url util v8 vm worker_threads zlib`.split(/\s+/),
);

/**
 * Implements `require`. `load` runs another of the script's files, and `made` is the module cache that all files share.
 */
export function requiring(
  surroundings: ScriptSurroundings,
  load: (text: string, path: string, begun: (exported: () => Value) => void) => Run<void>,
  made: Map<string, () => Value>,
): Callable {
  return new Callable('require', function* ([asked]): Run<Value> {
    const name = textOf(asked).replace(/^node:/, '');
    const { folder, io } = surroundings;
    const isFile = /^[./]/.test(name);
    const path = isFile
      ? [name, `${name}.js`, `${name}.json`, `${name}/index.js`]
          .map((one) => normal(one, folder))
          .find((one) => io.files.read(one) !== undefined)
      : name;
    if (path === undefined) throw notFound(name, surroundings);
    // A circular require gets the exports that the file has set so far.
    if (isFile && !made.has(path)) yield* load(io.files.read(path)!, path, (exported) => made.set(path, exported));
    else if (!made.has(path)) {
      const module = moduleOf(name, surroundings);
      made.set(path, () => module);
    }
    return made.get(path)!();
  });
}

function moduleOf(name: string, surroundings: ScriptSurroundings): Value {
  if (Object.hasOwn(modules, name)) return modules[name](surroundings);
  if (own.has(name.split('/')[0])) throw new Beyond(`the module ${name}`);
  if (!isInstalled(name, surroundings)) throw notFound(name, surroundings);
  if (name === 'express') return express(surroundings);
  if (/^(cors|body-parser|morgan|dotenv)$/.test(name)) {
    const nothing = instant(name, () => instant('handler', () => undefined));
    for (const one of ['json', 'urlencoded', 'config']) nothing.members.set(one, nothing);
    return nothing;
  }
  throw new Beyond(`the package ${name}`);
}

const notFound = (name: string, { words }: ScriptSurroundings): Error =>
  failure('Error', `Cannot find module '${name}'\nRequire stack:\n- ${words[1] ?? '[eval]'}`, {
    code: 'MODULE_NOT_FOUND',
  });

/** Whether a package was installed by `npm install`, or is listed in the package.json that the image was built with. */
function isInstalled(name: string, { io, folder }: ScriptSurroundings): boolean {
  for (let at = folder; ; at = parentOf(at)) {
    const place = at === '/' ? '' : at;
    if (io.files.read(`${place}/node_modules/${name}/package.json`) !== undefined) return true;
    if (io.files.read(`${place}/package.json`)?.includes(`"${name}"`)) return true;
    if (at === '/') return false;
  }
}

const modules: Readonly<Record<string, (surroundings: ScriptSurroundings) => Value>> = {
  http: (surroundings) =>
    new Thing({
      createServer: createServer(surroundings),
      get: new Callable('get', function* ([url, call]): Run<Value> {
        const { status, body } = yield* ask(surroundings, textOf(url));
        const on = new Callable('on', function* ([event, heard], self): Run<Value> {
          if (heard instanceof Callable && /^(data|end)$/.test(textOf(event)))
            yield* heard.call(event === 'data' ? [body] : [], self);
          return self;
        });
        if (call instanceof Callable) yield* call.call([new Thing({ statusCode: status, on })], undefined);
        return new Thing({ on: instant('on', (_, self) => self) });
      }),
    }),
  os: ({ io }) =>
    new Thing({
      hostname: instant('hostname', () => io.spec.podName),
      platform: instant('platform', () => 'linux'),
      type: instant('type', () => 'Linux'),
      uptime: instant('uptime', () => Math.floor(io.nowUs() / 1_000_000)),
      cpus: instant(
        'cpus',
        () =>
          new List(
            (io.files.read('/proc/cpuinfo') ?? '')
              .split('processor')
              .slice(1)
              .map(() => new Thing()),
          ),
      ),
      networkInterfaces: instant(
        'networkInterfaces',
        () => new Thing({ eth0: new List([new Thing({ address: io.ip, family: 'IPv4', internal: false })]) }),
      ),
      EOL: '\n',
    }),
  path: ({ workingFolder }) =>
    new Thing({
      join: instant('join', (parts) =>
        parts
          .map((one) => textOf(one))
          .join('/')
          .replace(/\/+/g, '/'),
      ),
      resolve: instant('resolve', (parts) => parts.reduce<string>((at, one) => normal(textOf(one), at), workingFolder)),
      basename: instant('basename', ([path]) => baseName(textOf(path))),
      dirname: instant('dirname', ([path]) => parentOf(textOf(path))),
    }),
  fs: files,
  util: () => new Thing({}),
};

function files({ io, workingFolder }: ScriptSurroundings): Thing {
  const place = (path: Value): string => normal(textOf(path), workingFolder);
  const noEntry = (verb: string, path: Value): Error =>
    failure('Error', `ENOENT: no such file or directory, ${verb} '${textOf(path)}'`, { code: 'ENOENT', errno: -2 });
  const refused = (problem: string, path: Value, verb = 'open'): Error => {
    if (problem === NO_SPACE)
      return failure('Error', `ENOSPC: ${problem.toLowerCase()}, write`, { code: 'ENOSPC', errno: -28 });
    const code = problem === 'Permission denied' ? 'EACCES' : 'EROFS';
    return failure('Error', `${code}: ${problem.toLowerCase()}, ${verb} '${textOf(path)}'`, { code });
  };
  const read = (path: Value): string => {
    const text = io.files.read(place(path));
    if (text === undefined) throw noEntry('open', path);
    const problem = io.files.denial(place(path), 'r');
    if (problem !== undefined) throw refused(problem, path);
    return text;
  };
  const write =
    (append: boolean) =>
    ([path, text]: readonly Value[]): undefined => {
      const problem = io.files.write(place(path), textOf(text), append);
      if (problem !== undefined)
        throw problem === 'nonexistent directory' ? noEntry('open', path) : refused(problem, path);
    };
  return new Thing({
    readFileSync: instant('readFileSync', ([path]) => read(path)),
    writeFileSync: instant('writeFileSync', write(false)),
    appendFileSync: instant('appendFileSync', write(true)),
    existsSync: instant(
      'existsSync',
      ([path]) => io.files.read(place(path)) !== undefined || io.files.list(place(path)) !== undefined,
    ),
    readdirSync: instant('readdirSync', ([path]) => {
      const names = io.files.list(place(path));
      if (!names) throw noEntry('scandir', path);
      return new List([...names]);
    }),
    mkdirSync: instant('mkdirSync', ([path]): undefined => {
      const problem = io.files.makeDirectory(place(path));
      if (problem !== undefined && !io.spec.leniency?.ignoresPermissions) throw refused(problem, path, 'mkdir');
    }),
    readFile: new Callable('readFile', function* (args): Run<Value> {
      const call = args.at(-1);
      if (!(call instanceof Callable)) throw failure('TypeError', 'The "cb" argument must be of type function.');
      const text = io.files.read(place(args[0]));
      const error =
        text === undefined
          ? new Thing(
              { message: `ENOENT: no such file or directory, open '${textOf(args[0])}'`, code: 'ENOENT' },
              'Error',
            )
          : null;
      return yield* call.call([error, text], undefined);
    }),
  });
}
