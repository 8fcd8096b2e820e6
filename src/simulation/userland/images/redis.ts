import { isAssignable } from '../../contracts/bindings.ts';
import { addressOf, type Bound, boundToList, isLocalOnly } from '../bind.ts';
import type { ProgramMain } from '../../contracts/programs.ts';
import { toolsModule } from '../lazy.ts';
import type { Image, ProgramCall } from './image.ts';
import { RedisData } from './redis-data.ts';
import { followed } from './redis-follower.ts';
import { redisSettings } from './redis-settings.ts';
import { clock, longDate, mebibytes, print, serve, versionOf } from './serve.ts';
import { databaseRefusal } from './data-directory.ts';

const versions = [
  '8.4.0',
  '8.2.3',
  '8.0.5',
  '7.4.7',
  '7.2.12',
  '7.0.15',
  '6.2.21',
  '6.0.20',
  '5.0.14',
  '4.0.14',
  '3.2.12',
];
const usage = 'In order to specify a config file use redis-server /path/to/redis.conf';

/** The error that Bitnami's image prints. */
const noPassword =
  'redis ERROR ==> The REDIS_PASSWORD environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords. This is recommended only for development.\n';

/** Redis. It saves its data under /data on shutdown and loads it at startup. */
export function redis(tag: string, repository = 'redis'): Image {
  const version = versionOf(tag, versions);
  const start = (call: ProgramCall): ProgramMain => (call.words.length > 1 ? runWithSettings : run)(call, version);
  return {
    prepare: function* ({ words, variables, out, io }) {
      const server = words[0].startsWith('-') || words[0].endsWith('.conf') ? ['redis-server', ...words] : words;
      const refusal = server[0] === 'redis-server' && io.identity().uid === 0 && databaseRefusal(io, 'redis', '/data');
      if (refusal) return (out(refusal), 1);
      if (!repository.includes('bitnami') || server[0] !== 'redis-server') return server;
      const password = variables.get('REDIS_PASSWORD') ?? '';
      if (password !== '') return [...server, '--requirepass', password];
      return variables.get('ALLOW_EMPTY_PASSWORD') === 'yes' ? server : (out(noPassword), 1);
    },
    cmd: ['redis-server'],
    programs: {
      'redis-server': start,
      'redis-cli': redisCli,
      ...(repository.endsWith('valkey') && { 'valkey-server': start, 'valkey-cli': redisCli }),
    },
    needs: { memoryBytes: mebibytes(8), cpuMillicores: 2, requestCpuUs: 20 },
    env: { REDIS_VERSION: version },
  };
}

function* runWithSettings(call: ProgramCall, version: string): ProgramMain {
  return yield* (yield* toolsModule.load()).redisServer(version, (checked) => run(checked, version))(call);
}

function* redisCli(call: ProgramCall): ProgramMain {
  return yield* (yield* toolsModule.load()).redisCli(call);
}

/** `role` is C before the server starts serving, and M as a master. */
const log = (io: ProgramCall['io'], role: 'C' | 'M', level: string, text: string): string => {
  const { date, time, ms } = clock(io);
  return `1:${role} ${longDate(date)} ${time}.${ms} ${level} ${text}`;
};

function* run({ words, io, out }: ProgramCall, version: string): ProgramMain {
  const major = Number(version.split('.')[0]);
  const note = major >= 7 ? '*' : '#';
  const settings =
    words.length > 1 ? redisSettings(words.slice(1), io) : { port: 6379, values: new Map<string, string>() };
  if (typeof settings === 'string') return (out(`${settings}\n`), 1);
  const { port, values } = settings;
  print(out, [
    log(io, 'C', note, 'oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo'),
    log(io, 'C', note, `Redis version=${version}, bits=64, commit=00000000, modified=0, pid=1, just started`),
    words.length > 1
      ? log(io, 'C', note, 'Configuration loaded')
      : log(io, 'C', '#', `Warning: no config file specified, using the default config. ${usage}`),
  ]);
  const data = new RedisData(io, values, (text) => print(out, [log(io, 'M', '#', text)]));
  const leader = values.get('replicaof') ?? values.get('slaveof');
  return yield* serve(
    { io, out },
    {
      startUpUs: 150_000,
      listener: {
        ...redisBindings(io, values.get('bind') ?? '*', port),
        isLocal: isLocalOnly(values.get('bind')),
        talk: leader === undefined ? (line) => data.answer(line) : followed(io, leader),
      },
      ready: () => [
        log(io, 'M', '*', 'monotonic clock: POSIX clock_gettime'),
        log(io, 'M', '*', `Running mode=standalone, port=${port}.`),
        log(io, 'M', note, 'Server initialized'),
        log(io, 'M', '*', `Ready to accept connections${major >= 7 ? ' tcp' : ''}`),
        ...(leader === undefined ? [] : [`1:S * Connecting to MASTER ${leader.replace(' ', ':')}`]),
      ],
      bindError: ({ address, reason }) => [
        log(
          io,
          'M',
          '#',
          `Warning: Could not create server TCP listening socket ${values.has('bind') ? address : '*'}:${port}: bind: ${reason}`,
        ),
        log(io, 'M', '#', `Failed listening on port ${port} (tcp), aborting.`),
      ],
      end: { exitCode: 0, afterUs: 60_000, lines: () => shutDown(io, out, data) },
    },
  );
}

/** Saves the data, and returns the last lines of the log. */
function shutDown(io: ProgramCall['io'], out: ProgramCall['out'], { disk }: RedisData): readonly string[] {
  print(out, [
    `1:signal-handler (${1_735_689_600 + Math.floor(io.nowUs() / 1_000_000)}) Received SIGTERM scheduling shutdown...`,
    log(io, 'M', '*', 'User requested shutdown...'),
    log(io, 'M', '*', 'Saving the final RDB snapshot before exiting.'),
  ]);
  if (!disk.save()) return [log(io, 'M', '#', "Error trying to save the DB, can't exit.")];
  return [log(io, 'M', '*', 'DB saved on disk'), log(io, 'M', '#', 'Redis is now ready to exit, bye bye...')];
}

/** Redis' `bind`. An address that starts with `-` is skipped if the pod doesn't have it. */
function redisBindings(io: ProgramCall['io'], bind: string, port: number): Bound {
  const hosts = bind
    .replace('::*', '::')
    .replace(/["']/g, '')
    .replace(/(?<!\S)-(\S+)/g, (_, host: string) => (isAssignable(addressOf(io, host), io.ip) ? host : ''));
  return boundToList(io, hosts, port);
}
