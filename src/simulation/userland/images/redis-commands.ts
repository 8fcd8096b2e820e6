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

const push =
  (fromLeft: boolean): Command[1] =>
  (keys, [key, ...items]) => {
    const list = [...itemsOf(keys, key, 'list')];
    for (const item of items) list[fromLeft ? 'unshift' : 'push'](item);
    keys.set(key, { type: 'list', items: list });
    return list.length;
  };

const pop =
  (fromLeft: boolean): Command[1] =>
  (keys, [key]) => {
    const list = [...itemsOf(keys, key, 'list')];
    const item = fromLeft ? list.shift() : list.pop();
    if (item !== undefined) keys.set(key, { type: 'list', items: list });
    return item ?? null;
  };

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

const collections = (): Readonly<Record<string, Command>> => ({
  lpush: [2, push(true)],
  rpush: [2, push(false)],
  lpop: [1, pop(true)],
  rpop: [1, pop(false)],
  llen: [1, (keys, [key]) => itemsOf(keys, key, 'list').length],
  lrange: [3, (keys, [key, from, to]) => part(itemsOf(keys, key, 'list'), from, to)],
  sadd: [
    2,
    (keys, [key, ...more]) => {
      const before = itemsOf(keys, key, 'set');
      const items = [...new Set([...before, ...more])];
      keys.set(key, { type: 'set', items });
      return items.length - before.length;
    },
  ],
  srem: [
    2,
    (keys, [key, ...gone]) => {
      const before = itemsOf(keys, key, 'set');
      const items = before.filter((item) => !gone.includes(item));
      if (items.length < before.length) keys.set(key, { type: 'set', items });
      return before.length - items.length;
    },
  ],
  smembers: [1, (keys, [key]) => itemsOf(keys, key, 'set')],
  sismember: [2, (keys, [key, item]) => Number(itemsOf(keys, key, 'set').includes(item))],
  scard: [1, (keys, [key]) => itemsOf(keys, key, 'set').length],
});

const records = (): Readonly<Record<string, Command>> => ({
  hset: [3, (keys, args) => setFields(keys, args)],
  hmset: [3, (keys, args) => (setFields(keys, args), OK)],
  hget: [2, (keys, [key, field]) => fieldsOf(keys, key, 'hash').get(field) ?? null],
  hgetall: [1, (keys, [key]) => [...fieldsOf(keys, key, 'hash')].flat()],
  hkeys: [1, (keys, [key]) => [...fieldsOf(keys, key, 'hash').keys()]],
  hvals: [1, (keys, [key]) => [...fieldsOf(keys, key, 'hash').values()]],
  hlen: [1, (keys, [key]) => fieldsOf(keys, key, 'hash').size],
  hexists: [2, (keys, [key, field]) => Number(fieldsOf(keys, key, 'hash').has(field))],
  hdel: [
    2,
    (keys, [key, ...gone]) => {
      const fields = fieldsOf(keys, key, 'hash');
      const { length } = gone.filter((field) => fields.delete(field));
      if (length > 0) keys.set(key, { type: 'hash', fields: [...fields] });
      return length;
    },
  ],
  hincrby: [
    3,
    (keys, [key, field, by]) => {
      const fields = fieldsOf(keys, key, 'hash');
      const sum = Number(fields.get(field) ?? '0') + Number(by);
      if (!Number.isSafeInteger(sum)) return { error: 'ERR hash value is not an integer' };
      keys.set(key, { type: 'hash', fields: [...fields.set(field, String(sum))] });
      return sum;
    },
  ],
  zadd: [
    3,
    (keys, [key, ...pairs]) => {
      const fields = fieldsOf(keys, key, 'zset');
      const before = fields.size;
      for (let i = 0; i < pairs.length; i += 2) {
        if (pairs[i + 1] === undefined) return noSyntax;
        if (Number.isNaN(Number(pairs[i]))) return { error: 'ERR value is not a valid float' };
        fields.set(pairs[i + 1], pairs[i]);
      }
      keys.set(key, { type: 'zset', fields: [...fields] });
      return fields.size - before;
    },
  ],
  zincrby: [
    3,
    (keys, [key, by, item]) => {
      const fields = fieldsOf(keys, key, 'zset');
      const score = String(Number(fields.get(item) ?? '0') + Number(by));
      keys.set(key, { type: 'zset', fields: [...fields.set(item, score)] });
      return score;
    },
  ],
  zscore: [2, (keys, [key, item]) => fieldsOf(keys, key, 'zset').get(item) ?? null],
  zcard: [1, (keys, [key]) => fieldsOf(keys, key, 'zset').size],
  zrange: [3, (keys, args) => ranked(keys, args, 1)],
  zrevrange: [3, (keys, args) => ranked(keys, args, -1)],
});

function setFields(keys: Keys, [key, ...pairs]: readonly string[]): Reply {
  if (pairs.length % 2 > 0) return { error: "ERR wrong number of arguments for 'hset' command" };
  const fields = fieldsOf(keys, key, 'hash');
  const before = fields.size;
  for (let i = 0; i < pairs.length; i += 2) fields.set(pairs[i], pairs[i + 1]);
  keys.set(key, { type: 'hash', fields: [...fields] });
  return fields.size - before;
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
