import type { HttpAnswer, ProgramMain } from '../../contracts/programs.ts';
import { pythonModule } from '../lazy.ts';
import { SITE } from '../python/site.ts';
import { normal } from '../shell/world.ts';
import { resolve } from '../tools/resolver.ts';
import type { Image, ProgramCall } from './image.ts';
import { clock, longDate, mebibytes, versionOf } from './serve.ts';
import { sourceServer } from './source-server.ts';
import { web } from './web.ts';
import { boundTo, joinAddress, isLocalOnly } from '../bind.ts';
import { optionsOf } from '../tools/options.ts';
import { isFull } from '../write-file.ts';
import { NO_SPACE } from '../../contracts/no-space.ts';

/** Python, which runs what it is given with `-c`, as a file, or on its standard input. */
export function python(tag: string): Image {
  const version = versionOf(tag, [
    '3.14.1',
    '3.13.10',
    '3.12.12',
    '3.11.14',
    '3.10.19',
    '3.9.25',
    '3.8.20',
    '3.7.17',
    '2.7.18',
  ]);
  const run = (call: ProgramCall): ProgramMain => start(call, version);
  return {
    cmd: ['python3'],
    programs: {
      pip: install,
      pip3: install,
      python3: run,
      python: run,
      [`python${version.split('.').slice(0, 2).join('.')}`]: run,
    },
    needs: { memoryBytes: mebibytes(9), cpuMillicores: 1, requestCpuUs: 500 },
    env: { PYTHON_VERSION: version },
  };
}

const SWITCHES = /^-[uBEIsSOv]+$/;

/** Separates `-c` or `-m` from the switches and the value in the same word: `-uc CODE`, `-mhttp.server`. */
function splitOptions(words: readonly string[]): readonly string[] {
  const at = words.findIndex((word) => !SWITCHES.test(word));
  const [, switches, option, value] = /^-([uBEIsSOv]*)([cm])(.*)$/s.exec(words[at] ?? '') ?? [];
  if (option === undefined) return words;
  const split = [switches && `-${switches}`, `-${option}`, value].filter(Boolean);
  return [...words.slice(0, at), ...split, ...words.slice(at + 1)];
}

function* start(call: ProgramCall, version: string): ProgramMain {
  const { words, io, out, err, input, variables } = call;
  const rest = splitOptions(words.slice(1));
  const at = rest.findIndex((word) => !SWITCHES.test(word));
  const isUnbuffered = rest.slice(0, at < 0 ? undefined : at).some((word) => word.includes('u'));
  const [first, second, ...more] = at < 0 ? [] : rest.slice(at);
  if (first === '--version' || first === '-V') return (out(`Python ${version}\n`), 0);
  if (first === '-m') return yield* module(call, second, more, isUnbuffered || variables.has('PYTHONUNBUFFERED'));
  if (first === '-c') return yield* script(call, second ?? '', '<string>', ['-c', ...more], isUnbuffered);
  if (first === undefined || first === '-') return yield* script(call, input, '<stdin>', [''], isUnbuffered);
  const text = io.files.read(normal(first, call.folder));
  if (text === undefined) {
    err(`${words[0]}: can't open file '${normal(first, call.folder)}': [Errno 2] No such file or directory\n`);
    return 2;
  }
  return yield* script(
    call,
    text,
    normal(first, call.folder),
    [first, ...(second === undefined ? [] : [second]), ...more],
    isUnbuffered,
  );
}

function* script(
  call: ProgramCall,
  text: string,
  file: string,
  words: readonly string[],
  isUnbuffered: boolean,
): ProgramMain {
  const { runPython } = yield* pythonModule.load();
  const code = yield* runPython(call, text, file, words, isUnbuffered);
  return typeof code === 'number' ? code : yield* sourceServer(call, text, code.what);
}

/** `python3 -m http.server 8000`. */
function* module(
  call: ProgramCall,
  name: string | undefined,
  args: readonly string[],
  isUnbuffered: boolean,
): ProgramMain {
  const { io, err } = call;
  if (name === 'pip') return yield* install({ ...call, words: ['pip', ...args] });
  if (name !== 'http.server') {
    err(`${call.words[0]}: No module named ${name}\n`);
    return 1;
  }
  const port = Number(args.find((word) => /^\d+$/.test(word)) ?? '8000');
  const folder = args[args.findIndex((word) => word === '-d' || word === '--directory') + 1 || args.length] ?? '.';
  const { options } = optionsOf([name, ...args], 'bdp', ['bind']);
  const address = options.get('b') ?? options.get('bind') ?? '0.0.0.0';
  const bound = boundTo(io, [{ address, port }]);
  const [socket] = bound.bindings;
  return yield* web(call, {
    ...bound,
    bindError: ({ errno, reason }) => ['Traceback (most recent call last):', `OSError: [Errno ${errno}] ${reason}`],
    isLocal: args.includes(address) && isLocalOnly(address),
    // Unless output is unbuffered, this line stays in Python's stdout buffer.
    ready: () =>
      isUnbuffered ? [`Serving HTTP on ${socket.address} port ${port} (http://${joinAddress(socket)}/) ...`] : [],
    startUpUs: 250_000,
    page: ({ path }) => files(path, normal(folder, call.folder), io),
    line: ({ source, method, path }, { status }) => {
      const { date, time } = clock(io);
      const head = `${source} - - [${longDate(date, '/')} ${time}]`;
      const problem = status === 404 ? `${head} code 404, message File not found\n` : '';
      return `${problem}${head} "${method} ${path} HTTP/1.1" ${status} -`;
    },
    end: { exitCode: 143, afterUs: 0 },
  });
}

const INSTALL_US = 4_000_000;

/** `pip install flask`, `pip install -r requirements.txt`. */
function* install({ words, io, out, err, folder }: ProgramCall): ProgramMain {
  const at = words.indexOf('-r');
  const listed = at < 0 ? '' : io.files.read(normal(words[at + 1] ?? '', folder));
  if (listed === undefined) {
    err(`ERROR: Could not open requirements file: [Errno 2] No such file or directory: '${words[at + 1]}'\n`);
    return 1;
  }
  const given = words.slice(2).filter((word, i) => !word.startsWith('-') && i + 2 !== at + 1);
  const names = [...given, ...listed.split('\n')]
    .map((name) =>
      name
        .replace(/[=<>~[#].*/, '')
        .trim()
        .toLowerCase(),
    )
    .filter(Boolean);
  if (words[1] !== 'install') return 0;
  if ((yield* resolve(io, 'python.org')) === undefined) {
    err(
      `ERROR: Could not find a version that satisfies the requirement ${names[0]} (from versions: none)\nERROR: No matching distribution found for ${names[0]}\n`,
    );
    return 1;
  }
  yield INSTALL_US;
  if (isFull(io, SITE))
    return (err(`ERROR: Could not install packages due to an OSError: [Errno 28] ${NO_SPACE}\n`), 1);
  for (const name of names) {
    io.files.makeDirectory(`${SITE}/${name}`);
    void io.files.write(`${SITE}/${name}/__init__.py`, '', false);
  }
  if (words.some((word) => word === '--quiet' || /^-q+$/.test(word))) return 0;
  for (const name of names) out(`Collecting ${name}\n`);
  out(`Installing collected packages: ${names.join(', ')}\nSuccessfully installed ${names.join(' ')}\n`);
  return 0;
}

function files(path: string, folder: string, { files: own }: ProgramCall['io']): HttpAnswer {
  const place = `${folder === '/' ? '' : folder}${path.split('?')[0]}`;
  const text = own.read(place) ?? own.read(`${place}index.html`);
  if (text !== undefined) return { status: 200, body: text };
  const names = own.list(place.replace(/(.)\/$/, '$1'));
  if (!names) return { status: 404, body: '<p>Error code: 404</p>\n<p>Message: File not found.</p>\n' };
  const rows = names.map((name) => `<li><a href="${name}">${name}</a></li>`).join('\n');
  return { status: 200, body: `<h1>Directory listing for ${path}</h1>\n<ul>\n${rows}\n</ul>\n` };
}
