import { unsupported } from './unsupported.ts';
import type { ProgramMain } from '../../contracts/programs.ts';
import { javascriptModule } from '../lazy.ts';
import {
  Callable,
  failure,
  fromJson,
  instant,
  jsonOf,
  List,
  Maker,
  numberOf,
  type Run,
  textOf,
  Thing,
  type Value,
} from '../javascript/values.ts';
import { compareValues } from '../sql/evaluate.ts';
import { optionsOf } from '../tools/options.ts';
import { prompted, say } from './client.ts';
import type { ProgramCall } from './image.ts';
import type { Asked, Document } from './mongo-data.ts';
import { sealed, unsealed } from './saved.ts';
import { mongoMethods } from './client-support.ts';
import { refuseToRun } from './unsimulated-command.ts';

/** The methods that only report success, for init scripts and probes. */
const PRETENDED = /^(db\.(adminCommand|runCommand|createCollection|createUser)|rs\.(add|initiate|status))$/;
const withValue = ['host', 'port', 'eval', 'username', 'password', 'authenticationDatabase'];

/** The shell's server, credentials and current database. */
interface Connection {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  database: string;
}

type Ask = (asked: Partial<Asked>) => Run<unknown>;

/** Runs `mongosh mongodb://root:secret@db/shop --eval "db.users.find()"`, or an interactive session. */
export function* mongoShell(call: ProgramCall): ProgramMain {
  const { words, io, out } = call;
  const { options, rest } = optionsOf(words, 'up', withValue);
  const url = rest.find((word) => /^mongodb:/.test(word)) ?? '';
  const [, user, password, named, portNamed, into] =
    /^mongodb:\/\/(?:([^:@/]*):([^@]*)@)?([^:/,]+)(?::(\d+))?[^/]*(?:\/(\w+))?/.exec(url) ?? [];
  const plain = rest.find((word) => !word.startsWith('mongodb:'));
  const [, hostWord, portWord, path] = /^([\w.-]+)(?::(\d+))?(?:\/(\w+))?$/.exec(plain ?? '') ?? [];
  const isPlace = hostWord !== undefined && (hostWord.includes('.') || portWord !== undefined || path !== undefined);
  const connection: Connection = {
    host: options.get('host') ?? named ?? (isPlace ? hostWord : '127.0.0.1'),
    port: Number(options.get('port') ?? portNamed ?? portWord ?? '27017'),
    user: options.get('u') ?? options.get('username') ?? user ?? '',
    password: options.get('p') ?? options.get('password') ?? password ?? '',
    database: into ?? path ?? (isPlace ? undefined : plain) ?? 'test',
  };
  const heard = yield* say(io, connection.host, connection.port, 'ping', 30_000_000);
  if (heard === 'unresolved') return (out(`MongoNetworkError: getaddrinfo ENOTFOUND ${connection.host}\n`), 1);
  if ('failed' in heard) return (out(`MongoNetworkError: connect ECONNREFUSED ${heard.ip}:${connection.port}\n`), 1);
  const version = heard.answer.text ?? '';
  const run = (line: string): ProgramMain => perform(call, connection, version, line);
  const script = options.get('eval') ?? call.input;
  if (script.trim() !== '') return yield* run(script);
  if (!io.stdin) return 0;
  for (;;) {
    const line = yield* prompted(io, `${connection.database}> `);
    if (line === null) continue;
    if (line === undefined || /^\s*(exit|quit)(\(\))?;?\s*$/.test(line)) return 0;
    if (line.trim() !== '') yield* run(line);
  }
}

function* perform(call: ProgramCall, connection: Connection, version: string, script: string): ProgramMain {
  const { io, out } = call;
  const ask: Ask = function* (asked) {
    const { host, port, user, password, database } = connection;
    const whole = { user, password, database, collection: '', verb: '', ...asked };
    const heard = yield* say(io, host, port, sealed(whole));
    const answer = typeof heard === 'object' && 'answer' in heard ? unsealed<unknown>(heard.answer.text) : undefined;
    if (answer === undefined) throw failure('MongoNetworkError', 'connection closed');
    const problem = typeof answer === 'object' && answer !== null && 'error' in answer ? answer.error : undefined;
    if (typeof problem === 'string') throw failure('MongoServerError', problem);
    return answer;
  };
  const [, verb, name = ''] = /^\s*(use|show)\s+(\w+);?\s*$/.exec(script) ?? [];
  if (verb === 'use') {
    connection.database = name;
    return (out(`switched to db ${name}\n`), 0);
  }
  const called = script.matchAll(/\b((?:db|rs|sh)\.)?(\w+)\((?![\s{'"]*ping\b)/g);
  const methods = [...called].map(([, owner = '', method]) => owner + method);
  const pretended = io.isTyped && methods.find((method) => PRETENDED.test(method));
  if (pretended) return refuseToRun(call, `${pretended}()`);
  for (const note of mongoMethods.notes(methods)) io.note(note);
  const text = verb === 'show' ? `__show(${JSON.stringify(name)})` : script;
  const names = (): Readonly<Record<string, Value>> => {
    const ok = instant('ok', () => new Thing({ ok: 1 }));
    const print = instant('print', (args) => (out(`${args.map((one) => textOf(one)).join(' ')}\n`), undefined));
    return {
      db: databaseOf(ask, connection.database, version, io.random),
      rs: new Thing({ initiate: ok, status: ok, add: ok }),
      print,
      ObjectId: instant('ObjectId', ([of]) => new Thing({ text: textOf(of) }, 'ObjectId')),
      __show: shown(ask, connection),
    };
  };
  const { runJavaScript } = yield* javascriptModule.load();
  const ended = yield* runJavaScript(call, text, 'REPL', [], version, { printsLast: true, names });
  if (typeof ended === 'number') return ended;
  return unsupported(call, ended.what);
}

/** `show dbs` and `show collections`. */
const shown = (ask: Ask, { database }: Connection): Callable =>
  new Callable('show', function* ([what]): Run<Value> {
    const all = (yield* ask({ verb: 'list' })) as string[];
    const names =
      what === 'collections' || what === 'tables'
        ? all.filter((one) => one.startsWith(`${database}.`)).map((one) => one.slice(database.length + 1))
        : [...new Set(['admin', 'config', 'local', ...all.map((one) => one.split('.')[0])])].map(
            (one) => `${one.padEnd(7)} 40.00 KiB`,
          );
    return names.length === 0 ? undefined : names.join('\n');
  });

type Random = (bound: number) => number;

function databaseOf(ask: Ask, database: string, version: string, random: Random): Maker {
  const ok = (name: string): Callable => instant(name, () => new Thing({ ok: 1 }));
  const own: Readonly<Record<string, Value>> = {
    adminCommand: ok('adminCommand'),
    runCommand: ok('runCommand'),
    createUser: ok('createUser'),
    createCollection: ok('createCollection'),
    version: instant('version', () => version),
    getName: instant('getName', () => database),
    hello: instant('hello', () => new Thing({ isWritablePrimary: true, ok: 1 })),
    getSiblingDB: instant('getSiblingDB', ([name]) => databaseOf(ask, textOf(name), version, random)),
    getCollection: instant('getCollection', ([name]) => collectionOf(ask, database, textOf(name), random)),
    getCollectionNames: new Callable('getCollectionNames', function* (): Run<Value> {
      const all = (yield* ask({ verb: 'list' })) as string[];
      return new List(all.filter((one) => one.startsWith(`${database}.`)).map((one) => one.slice(database.length + 1)));
    }),
    dropDatabase: new Callable('dropDatabase', function* (): Run<Value> {
      yield* ask({ verb: 'drop', database });
      return new Thing({ ok: 1, dropped: database });
    }),
  };
  return new Maker(
    (name) => (Object.hasOwn(own, name) ? own[name] : collectionOf(ask, database, name, random)),
    database,
  );
}

const plainOf = (value: Value): Document => (jsonOf(value) ?? {}) as Document;

function collectionOf(ask: Ask, database: string, collection: string, random: Random): Value {
  const send = (verb: string, more: Partial<Asked> = {}): Run<unknown> => ask({ database, collection, verb, ...more });
  const withId = (value: Value): Document => {
    const hex = Array.from({ length: 24 }, () => random(16).toString(16)).join('');
    return { _id: { $oid: hex }, ...plainOf(value) };
  };
  const known = { acknowledged: true };
  const found = (filter: Value) => send('find', { filter: plainOf(filter) }) as Run<Document[]>;
  const update = (isMany: boolean): Callable['call'] =>
    function* ([filter, change]) {
      const count = (yield* send('update', { filter: plainOf(filter), change: plainOf(change), isMany })) as number;
      return new Thing({ ...known, insertedId: null, matchedCount: count, modifiedCount: count, upsertedCount: 0 });
    };
  const remove = (isMany: boolean): Callable['call'] =>
    function* ([filter]) {
      const deletedCount = (yield* send('delete', { filter: plainOf(filter), isMany })) as number;
      return new Thing({ ...known, deletedCount });
    };
  const calls: Readonly<Record<string, Callable['call']>> = {
    updateOne: update(false),
    updateMany: update(true),
    deleteOne: remove(false),
    deleteMany: remove(true),
    *insertOne([value]) {
      const one = withId(value);
      yield* send('insert', { documents: [one] });
      return new Thing({ ...known, insertedId: fromJson(one._id) });
    },
    *insertMany([values]) {
      const documents = (values instanceof List ? values.items : []).map(withId);
      yield* send('insert', { documents });
      return new Thing({
        ...known,
        insertedIds: fromJson(Object.fromEntries(documents.map(({ _id }, i) => [i, _id]))),
      });
    },
    *find([filter]) {
      return cursorOf(yield* found(filter));
    },
    *findOne([filter]) {
      return fromJson((yield* found(filter))[0] ?? null);
    },
    *countDocuments([filter]) {
      return (yield* found(filter)).length;
    },
    *drop() {
      yield* send('drop');
      return true;
    },
    *createIndex([keys]) {
      return Object.entries(plainOf(keys)).flat().join('_');
    },
  };
  return new Maker((name) => {
    if (Object.hasOwn(calls, name)) return new Callable(name, calls[name]);
    // A collection may have dots in its name.
    return /^(aggregate|distinct|replaceOne|bulkWrite|findOneAndUpdate)$/.test(name)
      ? undefined
      : collectionOf(ask, database, `${collection}.${name}`, random);
  }, `${database}.${collection}`);
}

/** The cursor that `find` returns: a list that can still be sorted and limited. */
function cursorOf(documents: readonly Document[]): List {
  const list = new List(documents.map(fromJson));
  const method = (name: string, call: (value: Value) => Value) =>
    list.members.set(
      name,
      instant(name, ([value]) => call(value)),
    );
  const again = (name: string, call: (by: Value) => readonly Document[]) => method(name, (by) => cursorOf(call(by)));
  again('pretty', () => documents);
  again('toArray', () => documents);
  again('limit', (count) => documents.slice(0, numberOf(count) || undefined));
  again('skip', (count) => documents.slice(numberOf(count)));
  again('sort', (by) => {
    const keys = Object.entries(plainOf(by));
    return documents.toSorted((a, b) =>
      keys.reduce(
        (order, [key, sign]) =>
          order || compareValues((a[key] ?? null) as never, (b[key] ?? null) as never) * Number(sign),
        0,
      ),
    );
  });
  method('count', () => documents.length);
  return list;
}
