import { matches } from '../shell/pattern.ts';
import { compareStrings } from '../../apimachinery/equality.ts';
import { readJson } from '../../apimachinery/json-syntax.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import { unescaped } from '../shell/escapes.ts';
import { type Keys, redisCommand, type Reply, type Value, WrongType } from './redis-commands.ts';
import { writes } from './redis-follower.ts';
import { DEFAULT_SAVE_POINTS, RedisPersistence, type Snapshot } from './redis-persistence.ts';

const OK = { status: 'OK' };
const SECOND_US = 1_000_000;
const QUOTED = /^"(?:[^"\\]|\\.)*"$/;
const WORDS = /"(?:[^"\\]|\\.)*"|\S+/g;

const defaults: Readonly<Record<string, string>> = {
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  appendonly: 'no',
  save: DEFAULT_SAVE_POINTS,
  port: '6379',
  databases: '16',
  timeout: '0',
};

/** The data of one Redis server. */
export class RedisData implements Keys {
  private readonly values = new Map<string, Value>();
  /** Each key's expiration, in virtual time. */
  private readonly ends = new Map<string, number>();
  private readonly io: ProgramIo;
  private readonly settings: Map<string, string>;
  readonly disk: RedisPersistence;
  /** The time of the logged command that is being replayed. */
  private replayAtUs: number | undefined;

  constructor(io: ProgramIo, settings: Map<string, string>, warn: (text: string) => void) {
    this.io = io;
    this.settings = settings;
    const snapshot = (): Snapshot => this.all().map((key) => [key, this.values.get(key)!, this.ends.get(key)]);
    this.disk = new RedisPersistence(io, settings, snapshot, warn);
    const [saved, commands] = this.disk.load();
    for (const [key, value, end] of saved) {
      this.values.set(key, value);
      if (typeof end === 'number') this.ends.set(key, end);
    }
    for (const [atUs, name, args] of commands) {
      this.replayAtUs = atUs;
      this.carryOut(name, args);
    }
    this.replayAtUs = undefined;
  }

  private get nowUs(): number {
    return this.replayAtUs ?? this.io.nowUs();
  }

  get(key: string): Value | undefined {
    if ((this.ends.get(key) ?? Infinity) <= this.nowUs) this.delete(key);
    return this.values.get(key);
  }

  set(key: string, value: Value, seconds?: number): void {
    const isEmpty = ('items' in value && value.items.length === 0) || ('fields' in value && value.fields.length === 0);
    if (isEmpty) return void this.delete(key);
    this.values.set(key, value);
    if (seconds !== undefined) this.keep(key, seconds);
  }

  delete(key: string): boolean {
    this.ends.delete(key);
    return this.values.delete(key);
  }

  all(): readonly string[] {
    return [...this.values.keys()].filter((key) => this.get(key)).sort(compareStrings);
  }

  clear(): void {
    this.values.clear();
    this.ends.clear();
  }

  left(key: string): number | undefined {
    const end = this.ends.get(key);
    return end === undefined ? undefined : (end - this.nowUs) / SECOND_US;
  }

  keep(key: string, seconds: number | undefined): void {
    if (seconds === undefined) this.ends.delete(key);
    else this.ends.set(key, this.nowUs + Math.round(seconds * SECOND_US));
  }

  random(bound: number): number {
    return this.io.random(bound);
  }

  /** Answers a command such as `SET "a key" 1`, in the protocol RESP2. */
  answer(line: string): string {
    const words = (line.match(WORDS) ?? []).map((word) => (QUOTED.test(word) ? unquoted(word) : word));
    if (words.length === 0) return '';
    const password = this.settings.get('requirepass');
    const given = words[0].startsWith('auth:') ? words.shift()!.slice(5) : undefined;
    if (password && given !== password)
      return encode({
        error:
          given === undefined
            ? 'NOAUTH Authentication required.'
            : 'WRONGPASS invalid username-password pair or user is disabled.',
      });
    const [name, ...args] = words;
    const error = this.disk.catchUp();
    if (error !== undefined && (writes.test(name) || /^ping$/i.test(name))) return encode({ error });
    const reply = encode(this.carryOut(name, args));
    if (writes.test(name) && !reply.startsWith('-')) this.disk.record(name, args);
    return reply;
  }

  private carryOut(name: string, args: readonly string[]): Reply {
    const own = this.own(name.toLowerCase(), args);
    if (own !== undefined) return own;
    const [least, run] = redisCommand(name.toLowerCase()) ?? [];
    if (run === undefined)
      return {
        error: `ERR unknown command '${name}', with args beginning with: ${args.map((arg) => `'${arg}' `).join('')}`,
      };
    if (args.length < least!) return { error: `ERR wrong number of arguments for '${name.toLowerCase()}' command` };
    try {
      return run(this, args);
    } catch (error) {
      if (!(error instanceof WrongType)) throw error;
      return { error: 'WRONGTYPE Operation against a key holding the wrong kind of value' };
    }
  }

  /** Handles the commands that concern the server instead of its keys. */
  private own(command: string, args: readonly string[]): Reply | undefined {
    switch (command) {
      case 'config':
        return args.length < 2 ? { error: "ERR wrong number of arguments for 'config' command" } : this.config(args);
      case 'info': {
        if (args[0]?.toLowerCase() === 'persistence') return this.disk.info();
        const { length } = this.all();
        return `# Replication\r\nrole:master\r\nconnected_slaves:0\r\n\r\n# Keyspace\r\n${length > 0 ? `db0:keys=${length},expires=${this.ends.size},avg_ttl=0\r\n` : ''}`;
      }
      case 'role':
        return ['master', '0'];
      case 'save':
        return this.disk.save() ? OK : { error: 'ERR' };
      case 'bgsave':
        this.disk.saveInBackground();
        return { status: 'Background saving started' };
      default:
        return undefined;
    }
  }

  private config([verb, name = '', value = '']: readonly string[]): Reply {
    if (verb.toLowerCase() === 'set') {
      this.settings.set(name, value);
      return OK;
    }
    const all = new Map([...Object.entries(defaults), ...this.settings]);
    return [...all].filter(([known]) => matches(known, name)).flat();
  }
}

/** Unquotes `"a key"`, which has JSON escapes if a client sent it, or shell escapes if a user typed it. */
function unquoted(word: string): string {
  const read = readJson(word);
  return 'value' in read ? String(read.value) : unescaped(word.slice(1, -1));
}

function encode(reply: Reply): string {
  if (reply === null) return '$-1\r\n';
  if (typeof reply === 'number') return `:${reply}\r\n`;
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`;
  if ('status' in reply) return `+${reply.status}\r\n`;
  if ('error' in reply) return `-${reply.error}\r\n`;
  return `*${reply.length}\r\n${reply.map(encode).join('')}`;
}
