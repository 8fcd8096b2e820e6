import { matches } from '../shell/pattern.ts';
import { compareStrings } from '../../apimachinery/equality.ts';

/** A Redis value: a string, list, hash, set or sorted set. */
export type Value =
  | { readonly type: 'string'; readonly text: string }
  | { readonly type: 'list' | 'set'; readonly items: readonly string[] }
  | { readonly type: 'hash' | 'zset'; readonly fields: readonly (readonly [field: string, value: string])[] };

/** A reply in Redis' protocol, before encoding. */
export type Reply =
  string | number | null | readonly (string | null)[] | { readonly status: string } | { readonly error: string };

/** The keyspace that commands operate on. */
export interface Keys {
  get(key: string): Value | undefined;
  /**
   * Setting an empty list, hash or set deletes the key. `seconds` sets the TTL, and undefined keeps the existing one.
   */
  set(key: string, value: Value, seconds?: number): void;
  delete(key: string): boolean;
  all(): readonly string[];
  clear(): void;
  /** Returns the key's TTL in seconds, or undefined if it never expires. */
  left(key: string): number | undefined;
  /** Sets the key's TTL. Undefined removes it. */
  keep(key: string, seconds: number | undefined): void;
  random(bound: number): number;
}

/** A command's minimum number of arguments and its implementation. */
type Command = readonly [least: number, run: (keys: Keys, args: readonly string[]) => Reply];

const OK = { status: 'OK' };
const noNumber = { error: 'ERR value is not an integer or out of range' };
const noSyntax = { error: 'ERR syntax error' };
/** The maximum length of a string value in the simulation. */
const LONGEST = 1_048_576;

/** Thrown when a key holds another kind of value. */
export class WrongType extends Error {}

function read<T extends Value['type']>(keys: Keys, key: string, type: T): (Value & { readonly type: T }) | undefined {
  const found = keys.get(key);
  if (found && found.type !== type) throw new WrongType();
  return found as (Value & { readonly type: T }) | undefined;
}

const textOf = (keys: Keys, key: string): string | undefined => read(keys, key, 'string')?.text;
const itemsOf = (keys: Keys, key: string, type: 'list' | 'set'): readonly string[] =>
  read(keys, key, type)?.items ?? [];
const fieldsOf = (keys: Keys, key: string, type: 'hash' | 'zset'): Map<string, string> =>
  new Map(read(keys, key, type)?.fields ?? []);

/** A command that edits the items of a list or a set, and stores them. */
const ofItems =
  (type: 'list' | 'set', edit: (items: string[], args: readonly string[]) => Reply): Command[1] =>
  (keys, [key, ...args]) => {
    const items = [...itemsOf(keys, key, type)];
    const reply = edit(items, args);
    keys.set(key, { type, items });
    return reply;
  };

/** A command that edits the fields of a hash or a sorted set, and stores them unless it fails. */
const ofFields =
  (type: 'hash' | 'zset', edit: (fields: Map<string, string>, args: readonly string[]) => Reply): Command[1] =>
  (keys, [key, ...args]) => {
    const fields = fieldsOf(keys, key, type);
    const reply = edit(fields, args);
    if (typeof reply !== 'object') keys.set(key, { type, fields: [...fields] });
    return reply;
  };

/** Increments an integer that is stored as a string. */
function add(keys: Keys, key: string, more: number): Reply {
  const before = textOf(keys, key) ?? '0';
  const sum = Number(before) + more;
  if (!/^-?\d+$/.test(before) || !Number.isSafeInteger(sum)) return noNumber;
  keys.set(key, { type: 'string', text: String(sum) });
  return sum;
}

/** Negative `from` and `to` count from the end. */
function part<T>(items: readonly T[], from: string, to: string): readonly T[] {
  const [first, last] = [Number(from), Number(to)].map((at) => (at < 0 ? at + items.length : at));
  return items.slice(first < 0 ? 0 : first, last + 1);
}

function set(keys: Keys, [key, text, ...options]: readonly string[]): Reply {
  let seconds: number | undefined;
  const found = keys.get(key);
  for (let i = 0; i < options.length; i++) {
    const option = options[i].toUpperCase();
    if (option === 'NX' && found) return null;
    if (option === 'XX' && !found) return null;
    if (option === 'EX' || option === 'PX') {
      seconds = Number(options[++i]) / (option === 'EX' ? 1 : 1_000);
      if (!(seconds > 0)) return { error: "ERR invalid expire time in 'set' command" };
    } else if (option !== 'NX' && option !== 'XX') return noSyntax;
  }
  keys.delete(key);
  keys.set(key, { type: 'string', text }, seconds);
  return OK;
}

const texts = (): Readonly<Record<string, Command>> => ({
  set: [2, set],
  get: [1, (keys, [key]) => textOf(keys, key) ?? null],
  getdel: [1, (keys, [key]) => [textOf(keys, key) ?? null, keys.delete(key)][0] as Reply],
  setex: [3, (keys, [key, seconds, text]) => set(keys, [key, text, 'EX', seconds])],
  setnx: [2, (keys, [key, text]) => Number(set(keys, [key, text, 'NX']) !== null)],
  mset: [
    2,
    (keys, args) => {
      if (args.length % 2 > 0) return { error: "ERR wrong number of arguments for 'mset' command" };
      for (let i = 0; i < args.length; i += 2) set(keys, [args[i], args[i + 1]]);
      return OK;
    },
  ],
  mget: [1, (keys, args) => args.map((key) => textOf(keys, key) ?? null)],
  strlen: [1, (keys, [key]) => (textOf(keys, key) ?? '').length],
  append: [
    2,
    (keys, [key, more]) => {
      const text = `${textOf(keys, key) ?? ''}${more}`;
      if (text.length > LONGEST) return { error: 'ERR string exceeds maximum allowed size (proto-max-bulk-len)' };
      keys.set(key, { type: 'string', text });
      return text.length;
    },
  ],
  incr: [1, (keys, [key]) => add(keys, key, 1)],
  decr: [1, (keys, [key]) => add(keys, key, -1)],
  incrby: [2, (keys, [key, by]) => add(keys, key, Number(by))],
  decrby: [2, (keys, [key, by]) => add(keys, key, -Number(by))],
});

const remove = (items: string[], item: string): boolean =>
  items.includes(item) && !!items.splice(items.indexOf(item), 1);

const collections = (): Readonly<Record<string, Command>> => ({
  lpush: [2, ofItems('list', (items, more) => items.unshift(...more.toReversed()))],
  rpush: [2, ofItems('list', (items, more) => items.push(...more))],
  lpop: [1, ofItems('list', (items) => items.shift() ?? null)],
  rpop: [1, ofItems('list', (items) => items.pop() ?? null)],
  llen: [1, (keys, [key]) => itemsOf(keys, key, 'list').length],
  lrange: [3, (keys, [key, from, to]) => part(itemsOf(keys, key, 'list'), from, to)],
  sadd: [2, ofItems('set', (items, more) => more.filter((one) => !items.includes(one) && items.push(one)).length)],
  srem: [2, ofItems('set', (items, gone) => gone.filter((one) => remove(items, one)).length)],
  smembers: [1, (keys, [key]) => itemsOf(keys, key, 'set')],
  sismember: [2, (keys, [key, item]) => Number(itemsOf(keys, key, 'set').includes(item))],
  scard: [1, (keys, [key]) => itemsOf(keys, key, 'set').length],
});

const records = (): Readonly<Record<string, Command>> => ({
  hset: [3, ofFields('hash', setFields)],
  hmset: [3, (keys, args) => (ofFields('hash', setFields)(keys, args), OK)],
  hget: [2, (keys, [key, field]) => fieldsOf(keys, key, 'hash').get(field) ?? null],
  hgetall: [1, (keys, [key]) => [...fieldsOf(keys, key, 'hash')].flat()],
  hkeys: [1, (keys, [key]) => [...fieldsOf(keys, key, 'hash').keys()]],
  hvals: [1, (keys, [key]) => [...fieldsOf(keys, key, 'hash').values()]],
  hlen: [1, (keys, [key]) => fieldsOf(keys, key, 'hash').size],
  hexists: [2, (keys, [key, field]) => Number(fieldsOf(keys, key, 'hash').has(field))],
  hdel: [2, ofFields('hash', (fields, gone) => gone.filter((field) => fields.delete(field)).length)],
  hincrby: [3, ofFields('hash', incrementField)],
  zadd: [3, ofFields('zset', setScores)],
  zincrby: [3, ofFields('zset', (fields, [by, item]) => fields.set(item, String(sumOf(fields, item, by))).get(item)!)],
  zscore: [2, (keys, [key, item]) => fieldsOf(keys, key, 'zset').get(item) ?? null],
  zcard: [1, (keys, [key]) => fieldsOf(keys, key, 'zset').size],
  zrange: [3, (keys, args) => ranked(keys, args, 1)],
  zrevrange: [3, (keys, args) => ranked(keys, args, -1)],
});

const sumOf = (fields: Map<string, string>, field: string, by: string) => Number(fields.get(field) ?? 0) + Number(by);

function incrementField(fields: Map<string, string>, [field, by]: readonly string[]): Reply {
  const sum = sumOf(fields, field, by);
  fields.set(field, String(sum));
  return Number.isSafeInteger(sum) ? sum : { error: 'ERR hash value is not an integer' };
}

function setFields(fields: Map<string, string>, pairs: readonly string[]): Reply {
  if (pairs.length % 2 > 0) return { error: "ERR wrong number of arguments for 'hset' command" };
  const before = fields.size;
  for (let i = 0; i < pairs.length; i += 2) fields.set(pairs[i], pairs[i + 1]);
  return fields.size - before;
}

function setScores(fields: Map<string, string>, pairs: readonly string[]): Reply {
  if (pairs.length % 2 > 0) return noSyntax;
  if (pairs.some((word, i) => i % 2 === 0 && Number.isNaN(Number(word))))
    return { error: 'ERR value is not a valid float' };
  const swapped = pairs.map((_, i) => pairs[i % 2 === 0 ? i + 1 : i - 1]);
  return setFields(fields, swapped);
}

function ranked(keys: Keys, [key, from, to, ...options]: readonly string[], sign: number): Reply {
  const words = options.map((option) => option.toUpperCase());
  const direction = words.includes('REV') ? -sign : sign;
  const sorted = [...fieldsOf(keys, key, 'zset')].sort(
    ([one, score], [other, second]) => (Number(score) - Number(second) || compareStrings(one, other)) * direction,
  );
  return part(sorted, from, to).flatMap(([item, score]) => (words.includes('WITHSCORES') ? [item, score] : [item]));
}

const plain = (): Readonly<Record<string, Command>> => ({
  ping: [0, (_, [text]) => text ?? { status: 'PONG' }],
  echo: [1, (_, [text]) => text],
  select: [1, () => OK],
  auth: [1, () => OK],
  del: [1, (keys, args) => args.filter((key) => keys.delete(key)).length],
  unlink: [1, (keys, args) => args.filter((key) => keys.delete(key)).length],
  exists: [1, (keys, args) => args.filter((key) => keys.get(key)).length],
  type: [1, (keys, [key]) => ({ status: keys.get(key)?.type ?? 'none' })],
  keys: [1, (keys, [pattern]) => keys.all().filter((key) => matches(key, pattern))],
  scan: [1, (keys) => ['0', ...keys.all()]],
  randomkey: [0, (keys) => (keys.all().length === 0 ? null : keys.all()[keys.random(keys.all().length)])],
  dbsize: [0, (keys) => keys.all().length],
  flushall: [0, (keys) => (keys.clear(), OK)],
  flushdb: [0, (keys) => (keys.clear(), OK)],
  expire: [
    2,
    (keys, [key, seconds]) => {
      if (!/^-?\d+$/.test(seconds)) return noNumber;
      if (!keys.get(key)) return 0;
      if (Number(seconds) <= 0) keys.delete(key);
      else keys.keep(key, Number(seconds));
      return 1;
    },
  ],
  persist: [
    1,
    (keys, [key]) => {
      const isPassing = keys.left(key) !== undefined;
      keys.keep(key, undefined);
      return Number(isPassing);
    },
  ],
  ttl: [1, (keys, [key]) => (keys.get(key) ? Math.ceil(keys.left(key) ?? -1) : -2)],
});

const commands = new Map<string, Command>();

/** Looks up a command by its lowercase name. */
export function redisCommand(name: string): Command | undefined {
  if (commands.size === 0)
    for (const [own, command] of Object.entries({ ...texts(), ...collections(), ...records(), ...plain() }))
      commands.set(own, command);
  return commands.get(name);
}
