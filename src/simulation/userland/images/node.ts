import type { ProgramMain } from '../../contracts/programs.ts';
import { javascriptModule } from '../lazy.ts';
import { normal } from '../shell/world.ts';
import { resolve } from '../tools/resolver.ts';
import type { Image, ProgramCall } from './image.ts';
import { mebibytes, versionOf } from './serve.ts';
import { sourceServer } from './source-server.ts';

/** Node.js, which runs a file, or a line with `-e`. */
export function node(tag: string): Image {
  const version = versionOf(tag, [
    '25.2.1',
    '24.11.1',
    '22.21.1',
    '20.19.6',
    '18.20.8',
    '16.20.2',
    '14.21.3',
    '12.22.12',
    '10.24.1',
    '8.17.0',
  ]);
  return {
    prepare: function* ({ words }) {
      return words[0].startsWith('-') ? ['node', ...words] : words;
    },
    cmd: ['node'],
    programs: { node: (call) => run(call, version), npm },
    needs: { memoryBytes: mebibytes(40), cpuMillicores: 1, requestCpuUs: 300 },
    env: { NODE_VERSION: version },
  };
}

function* run(call: ProgramCall, version: string): ProgramMain {
  const { words, io, out, err } = call;
  const [, first, second = '', ...more] = words;
  if (first === '--version' || first === '-v') return (out(`v${version}\n`), 0);
  if (first === undefined)
    return call.input.trim() === '' ? 0 : yield* script(call, call.input, '[stdin]', [], version);
  if (/^(-e|--eval|-p|--print|-pe)$/.test(first))
    return yield* script(call, second, '[eval]', more, version, first.includes('p'));
  const path = normal(first, call.folder);
  const file = [path, `${path}.js`, `${path}/index.js`].find((one) => io.files.read(one) !== undefined);
  if (file !== undefined) return yield* script(call, io.files.read(file)!, file, words.slice(2), version);
  err(
    `node:internal/modules/cjs/loader:1408\n  throw err;\n  ^\n\nError: Cannot find module '${path}'\n    at Module._resolveFilename (node:internal/modules/cjs/loader:1405:15) {\n  code: 'MODULE_NOT_FOUND',\n  requireStack: []\n}\n\nNode.js v${version}\n`,
  );
  return 1;
}

/** Interprets a script. If it needs unsupported features, its behavior is imitated from its source instead. */
function* script(
  call: ProgramCall,
  text: string,
  file: string,
  args: readonly string[],
  version: string,
  printsLast = false,
): ProgramMain {
  const argv = ['/usr/local/bin/node', ...(file.startsWith('/') ? [file] : []), ...args];
  const { runJavaScript } = yield* javascriptModule.load();
  const ended = yield* runJavaScript(call, text, file, argv, version, { printsLast });
  return typeof ended === 'number' ? ended : yield* sourceServer(call, text, ended.what);
}

const folders = ['/app', '/usr/src/app', '/home/node/app', ''];

/**
 * `npm start` and `npm install express`.
 * Differs: without a package.json, `npm start` runs a placeholder server.
 */
function* npm(call: ProgramCall): ProgramMain {
  const { words, io, out, err } = call;
  const [, verb = '', ...rest] = words;
  if (verb === '--version' || verb === '-v') return (out('11.6.2\n'), 0);
  const folder = [call.folder.replace(/\/$/, ''), ...folders].find(
    (one) => io.files.read(`${one}/package.json`) !== undefined,
  );
  if (/^(install|i|ci|add)$/.test(verb)) return yield* install(call, folder ?? '', rest);
  if (folder === undefined) return yield* sourceServer(call, verb === 'start' || verb === 'run' ? 'listen' : '');
  const text = io.files.read(`${folder}/package.json`)!;
  const name = verb === 'run' ? (rest[0] ?? '') : verb;
  const command = new RegExp(`"${name.replace(/[^\w-]/g, '')}"\\s*:\\s*"((?:[^"\\\\]|\\\\.)*)"`).exec(text)?.[1];
  if (command === undefined && name !== 'start') return (err(`npm error Missing script: "${name}"\n`), 1);
  const [program, ...args] = (command ?? 'node server.js').split(/\s+/);
  out(`\n> ${name}\n> ${command ?? 'node server.js'}\n\n`);
  return yield* call.become(['sh', '-c', 'cd "$0" && exec "$@"', folder || '/', program, ...args]);
}

const INSTALL_US = 3_000_000;

/** Installs packages so that scripts can require them. The npm registry must be reachable. */
function* install({ io, out, err }: ProgramCall, folder: string, words: readonly string[]): ProgramMain {
  if ((yield* resolve(io, 'npmjs.com')) === undefined) {
    err(
      'npm error code EAI_AGAIN\nnpm error request to https://npmjs.com failed, reason: getaddrinfo EAI_AGAIN npmjs.com\n',
    );
    return 1;
  }
  yield INSTALL_US;
  const names = words.filter((word) => !word.startsWith('-')).map((word) => word.replace(/(.)@.*$/, '$1'));
  for (const name of names) {
    io.files.makeDirectory(`${folder}/node_modules/${name}`);
    const problem = io.files.write(`${folder}/node_modules/${name}/package.json`, `{"name": "${name}"}\n`, false);
    if (problem !== undefined) return (err(`npm error code EROFS\nnpm error ${problem}\n`), 1);
  }
  out(`\nadded ${names.length || 1} package${names.length > 1 ? 's' : ''} in 3s\n`);
  return 0;
}
