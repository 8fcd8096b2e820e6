import type { ProgramMain } from '../../contracts/programs.ts';
import { optionsOf } from '../tools/options.ts';
import type { Image, ProgramCall } from './image.ts';
import { readFileVariables } from './file-variables.ts';
import { skipMongoScripts } from './initial-scripts.ts';
import { MongoData } from './mongo-data.ts';
import { mongoShell } from './mongo-shell.ts';
import { clock, mebibytes, print, serve, versionOf } from './serve.ts';
import { databaseRefusal } from './data-directory.ts';
import { configuredPort, mongoConfiguration, mongoHosts } from './database-addresses.ts';
import { boundToList } from '../bind.ts';
import { isFull } from '../write-file.ts';
import { NO_SPACE } from '../../contracts/no-space.ts';
import { serverProgram } from './server-program.ts';
import { mongoSettings } from './server-support.ts';

const versions = ['8.2.3', '8.0.17', '7.0.28', '6.0.27', '5.0.31', '4.4.29', '4.2.24', '4.0.28', '3.6.23'];

/** MongoDB, which writes its log in JSON since 4.4. */
export function mongo(tag: string): Image {
  const version = versionOf(tag, versions);
  return {
    prepare: function* (call) {
      const { words, variables, out, io } = call;
      if (!readFileVariables(call)) return 1;
      const names = ['MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD'];
      if (names.filter((name) => variables.get(name)).length === 1) {
        out(`error: missing '${names[0]}' or '${names[1]}'\n       both must be specified for a user to be created\n`);
        return 1;
      }
      const refusal = databaseRefusal(io, 'mongodb', '/data/db');
      if (refusal !== undefined) return (out(refusal), 1);
      const user = variables.get(names[0]);
      if (user && !isFull(io, '/data/db')) MongoData.begin(io, user, variables.get(names[1])!);
      const command = words[0].startsWith('-') ? ['mongod', ...words] : words;
      if (command[0] === 'mongod') skipMongoScripts(call);
      // mongod's own default is localhost, which applies if a pod's `command` replaces this script.
      const bindsAll = command[0] === 'mongod' && mongoHosts({ io, words: command }) === undefined;
      return bindsAll ? [...command, '--bind_ip_all'] : command;
    },
    cmd: ['mongod', '--bind_ip_all'],
    programs: {
      mongod: serverProgram(
        {
          support: mongoSettings,
          runDirectory: { path: '/tmp' },
          version: { line: `db version v${version}` },
          commands: '--repair --shutdown',
          configuration: mongoConfiguration,
        },
        (call) => run(call, version),
      ),
      mongosh: mongoShell,
      mongo: mongoShell,
    },
    needs: { memoryBytes: mebibytes(120), cpuMillicores: 8, requestCpuUs: 300 },
    env: { MONGO_MAJOR: version.split('.').slice(0, 2).join('.'), MONGO_VERSION: version },
  };
}

const logger =
  (io: ProgramCall['io'], inJson: boolean) =>
  (component: string, id: number, context: string, text: string, attributes: Record<string, unknown>): string => {
    const { date, time, ms } = clock(io);
    const at = `${date}T${time}.${ms}+00:00`;
    const error = context === 'initandlisten' ? (attributes.error as string | undefined) : undefined;
    const level = error ? 'E' : 'I';
    return inJson
      ? JSON.stringify({ t: { $date: at }, s: level, c: component, id, ctx: context, msg: text, attr: attributes })
      : `${at.replace('+00:00', '+0000')} ${level} ${component.padEnd(8)} [${context}] ${text}${error ? `: ${error}` : ''}`;
  };

function* run({ words, io, out }: ProgramCall, version: string): ProgramMain {
  const [major, minor] = version.split('.').map(Number);
  const log = logger(io, major > 4 || (major === 4 && minor >= 4));
  const { options } = optionsOf(words, '', ['port', 'bind_ip', 'replSet', 'dbpath']);
  const port = Number(options.get('port') ?? configuredPort(io, mongoConfiguration({ io, words }), 27_017));
  const data = new MongoData(io);
  print(out, [
    log('CONTROL', 4615611, 'initandlisten', 'MongoDB starting', {
      pid: 1,
      port,
      dbPath: options.get('dbpath') ?? '/data/db',
      architecture: '64-bit',
      host: io.spec.podName,
    }),
    log('CONTROL', 23403, 'initandlisten', 'Build Info', { buildInfo: { version } }),
  ]);
  const folder = options.get('dbpath') ?? '/data/db';
  if (isFull(io, folder)) {
    const error = `FileStreamFailed: Unable to write process id 1 to file: ${folder}/mongod.lock ${NO_SPACE}`;
    print(out, [log('CONTROL', 20557, 'initandlisten', 'DBException in initAndListen, terminating', { error })]);
    return 100;
  }
  const bound = boundToList(io, mongoHosts({ io, words }) ?? (major * 10 + minor >= 36 ? 'localhost' : '*'), port);
  return yield* serve(
    { io, out },
    {
      startUpUs: 1_500_000,
      listener: {
        ...bound,
        http: () => ({
          status: 200,
          body: 'It looks like you are trying to access MongoDB over HTTP on the native driver port.\n',
        }),
        talk: (line) => (line === 'ping' ? version : data.answer(line)),
      },
      ready: () => [
        ...bound.bindings
          .filter(({ address }) => address !== '::')
          .map(({ address }) => log('NETWORK', 23015, 'listener', 'Listening on', { address })),
        log('NETWORK', 23016, 'listener', 'Waiting for connections', { port, ssl: 'off' }),
      ],
      bindExitCode: 48,
      bindError: ({ reason }) => [
        log('CONTROL', 20568, 'initandlisten', 'Error setting up listener', { error: reason }),
      ],
      end: {
        exitCode: 0,
        afterUs: 500_000,
        lines: () => [
          log('CONTROL', 23377, 'SignalHandler', 'Received signal', { signal: 15, error: 'Terminated' }),
          log('CONTROL', 23138, 'SignalHandler', 'Shutting down', { exitCode: 0 }),
        ],
      },
    },
  );
}
