import { type Expression, SqlError, type Value } from './syntax.ts';
import { isSystemName } from './unsupported.ts';

/** The session and server state available to SQL functions. */
export interface SqlSurroundings {
  readonly isMysql: boolean;
  /** A statement that changes a setting or the schema in an unsupported way succeeds without an effect. */
  readonly skipsUnsupported?: boolean;
  /** In an earlier session, privileges, foreign keys and the like aren't enforced. */
  readonly skipsChecks?: boolean;
  /** MySQL's `foreign_key_checks = 0`. */
  readonly skipsReferences?: boolean;
  /** A dump turns off MySQL's strict mode, in which a value must fit its type. */
  readonly isLax?: boolean;
  readonly isAdministrator: boolean;
  /** Reports a rule that can't be applied. In a script it prints a note, and otherwise it throws SqlError. */
  readonly unsimulated: (what: string, error?: SqlError['kind']) => void;
  readonly version: string;
  readonly host: string;
  readonly user: string;
  readonly database: string;
  /** `2025-01-01 00:00:05`. */
  readonly now: string;
  readonly random: (bound: number) => number;
}

const textOf = (value: Value): string =>
  typeof value === 'boolean' ? (value ? 'true' : 'false') : value === null ? '' : String(value);

type Call = (args: readonly Value[], surroundings: SqlSurroundings) => Value;

const ofNothing: Readonly<Record<string, Call>> = {
  now: (_, { now }) => now,
  version: (_, { version, isMysql }) => (isMysql ? version : `PostgreSQL ${version} on x86_64-pc-linux-gnu`),
  database: (_, { database }) => database || null,
  user: (_, { user, isMysql }) => (isMysql ? `${user}@localhost` : user),
  curdate: (_, { now }) => now.slice(0, 10),
  curtime: (_, { now }) => now.slice(11),
  random: (_, { random }) => random(1_000_000_000) / 1_000_000_000,
  uuid: (_, { random }) => 'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () => random(16).toString(16)),
  pg_is_in_recovery: () => false,
};

const sameAs: Readonly<Record<string, string>> = {
  current_timestamp: 'now',
  localtime: 'now',
  localtimestamp: 'now',
  current_database: 'database',
  current_user: 'user',
  session_user: 'user',
  current_date: 'curdate',
  current_time: 'curtime',
  rand: 'random',
  gen_random_uuid: 'uuid',
  char_length: 'length',
  ifnull: 'coalesce',
  ucase: 'upper',
  lcase: 'lower',
  substr: 'substring',
};

/** Functions that return NULL if any argument is NULL. */
const ofValues: Readonly<Record<string, Call>> = {
  upper: ([text]) => textOf(text).toUpperCase(),
  lower: ([text]) => textOf(text).toLowerCase(),
  length: ([text]) => textOf(text).length,
  trim: ([text]) => textOf(text).trim(),
  substring: ([text, from, count]) =>
    textOf(text).slice(Number(from) - 1, count === undefined ? undefined : Number(from) - 1 + Number(count)),
  replace: ([text, from, to]) =>
    textOf(from) === '' ? text : textOf(text).slice(0, 10_000).split(textOf(from)).join(textOf(to)),
  abs: ([number]) => (Number(number) < 0 ? -Number(number) : Number(number)),
  round: ([number, places = 0]) =>
    Number(Number(number).toFixed(Math.max(0, Math.min(20, Math.floor(Number(places)) || 0)))),
  floor: ([number]) => Math.floor(Number(number)),
  mod: ([left, right]) => (Number(right) === 0 ? null : Number(left) % Number(right)),
};

export const aggregates = new Set(['count', 'sum', 'avg', 'min', 'max']);

/** Calls a scalar function. Throws SqlError if it's unknown. */
export function callFunction(
  { name: called, at }: Expression & { kind: 'call' },
  args: readonly Value[],
  surroundings: SqlSurroundings,
): Value {
  const name = Object.hasOwn(sameAs, called) ? sameAs[called] : called;
  if (name === 'coalesce') return args.find((value) => value !== null) ?? null;
  if (name === 'concat')
    return surroundings.isMysql && args.includes(null) ? null : args.map(textOf).join('').slice(0, 1_000_000);
  if (name === 'cast') return cast(args[0], textOf(args[1]));
  if (Object.hasOwn(ofNothing, name)) return ofNothing[name](args, surroundings);
  if (!Object.hasOwn(ofValues, name))
    throw new SqlError(isSystemName(name) ? 'unsupported' : 'unknown-function', [called], at);
  return args.includes(null) ? null : ofValues[name](args, surroundings);
}

function cast(value: Value, type: string): Value {
  if (value === null) return null;
  if (!/int|signed|numeric|decimal|float|double|real/.test(type))
    return typeof value === 'boolean' ? textOf(value) : value;
  const number = Number(value);
  if (Number.isNaN(number)) throw new SqlError('invalid', [textOf(value), '', 'integer']);
  return /int|signed/.test(type) ? Math.round(number) : number;
}

/** Returns a MySQL system variable such as `@@hostname`, or undefined if it's unknown. */
export function variableOf(name: string, { host, version }: SqlSurroundings): Value | undefined {
  const known: Readonly<Record<string, Value>> = {
    hostname: host,
    version,
    server_id: 1,
    port: 3306,
    datadir: '/var/lib/mysql/',
    read_only: 0,
    max_connections: 151,
    autocommit: 1,
    character_set_database: 'utf8mb4',
  };
  const plain = name.replace(/^@@(global\.|session\.)?/, '').toLowerCase();
  return Object.hasOwn(known, plain) ? known[plain] : undefined;
}
