import { compareStrings } from '../../apimachinery/equality.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import { writeFile } from '../write-file.ts';
import { savedIn, sealed, unsealed } from './saved.ts';
import { NO_SPACE } from '../../contracts/no-space.ts';

/** A document as JSON. `_id` is `{$oid}` if the client didn't set one. */
export type Document = Readonly<Record<string, unknown>>;

/** A client's request for a collection. */
export interface Asked {
  readonly user: string;
  readonly password: string;
  readonly database: string;
  readonly collection: string;
  readonly verb: string;
  readonly filter?: Document;
  readonly documents?: readonly Document[];
  readonly change?: Document;
  readonly isMany?: boolean;
}

const FILE = '/data/db/collections.wt';
const USERS = '/data/db/users.wt';
const MOST = 20_000;

/** The databases of one server, on the disk of its container. */
export class MongoData {
  private readonly io: ProgramIo;
  private collections: Map<string, Document[]>;
  private readonly users: ReadonlyMap<string, string>;

  constructor(io: ProgramIo) {
    this.io = io;
    this.collections = new Map(savedIn<[string, Document[]][]>(io.files, FILE) ?? []);
    this.users = new Map(savedIn<[string, string][]>(io.files, USERS) ?? []);
  }

  /** Creates the initial user, on the first start only. */
  static begin(io: ProgramIo, user: string, password: string): void {
    if (io.files.read(USERS) !== undefined) return;
    io.files.makeDirectory('/data/db');
    void io.files.write(USERS, sealed([[user, password]]), false);
  }

  /**
   * Handles a sealed request and returns a sealed response, with MongoDB's message in `error`. Returns '' for input in
   * any other protocol.
   */
  answer(line: string): string {
    const asked = unsealed<Asked>(line);
    return asked ? sealed(this.answerTo(asked)) : '';
  }

  private answerTo(asked: Asked): unknown {
    const { user, password, verb } = asked;
    if (this.users.size > 0 && user !== '' && this.users.get(user) !== password)
      return { error: 'Authentication failed.' };
    if (this.users.size > 0 && user === '') return { error: `Command ${verb} requires authentication` };
    try {
      return this.carryOut(asked);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      return { error: error.message };
    }
  }

  private carryOut(asked: Asked): unknown {
    const { database, collection, verb, documents = [], isMany } = asked;
    const key = `${database}.${collection}`;
    const all = this.collections.get(key) ?? [];
    const chosen = all.filter((one) => matches(one, asked.filter ?? {}));
    switch (verb) {
      case 'insert':
        if (all.length + documents.length > MOST) return { error: NO_SPACE };
        return this.put(key, [...all, ...documents], documents.length);
      case 'find':
        return chosen;
      case 'delete':
      case 'update': {
        const targets = new Set(isMany ? chosen : chosen.slice(0, 1));
        const edit = (one: Document): Document[] => (verb === 'delete' ? [] : [changed(one, asked.change ?? {})]);
        const edited = all.flatMap((one) => (targets.has(one) ? edit(one) : [one]));
        return this.put(key, edited, targets.size);
      }
      case 'drop':
        for (const known of [...this.collections.keys()])
          if (known === key || (collection === '' && known.startsWith(`${database}.`))) this.collections.delete(known);
        return this.save(1);
      default:
        return [...this.collections.keys()].sort(compareStrings);
    }
  }

  private put(key: string, documents: Document[], count: number): unknown {
    this.collections.set(key, documents);
    return this.save(count);
  }

  private save(count: number): unknown {
    this.io.files.makeDirectory('/data/db');
    const problem = writeFile(this.io, FILE, sealed([...this.collections]));
    if (problem === NO_SPACE) this.collections = new Map(savedIn<[string, Document[]][]>(this.io.files, FILE) ?? []);
    return problem === undefined ? count : { error: problem };
  }
}

/** Thrown for a request that the server rejects. */
class Refused extends Error {}

const valueAt = (document: Document, path: string): unknown =>
  path
    .split('.')
    .reduce<unknown>(
      (at, key) =>
        typeof at === 'object' && at !== null && Object.hasOwn(at, key) ? (at as Document)[key] : undefined,
      document,
    );

/** Source: MongoDB manual, Query Predicates, in part. */
function matches(document: Document, filter: Document): boolean {
  return Object.entries(filter).every(([key, wanted]) => {
    if (key === '$or') return filtersIn(wanted, key).some((one) => matches(document, one));
    if (key === '$and') return filtersIn(wanted, key).every((one) => matches(document, one));
    const value = valueAt(document, key);
    const isTest =
      typeof wanted === 'object' && wanted !== null && Object.keys(wanted).some((one) => /^\$(?!oid)/.test(one));
    return isTest ? Object.entries(wanted).every(([test, by]) => passes(value, test, by)) : isSame(value, wanted);
  });
}

const isObject = (value: unknown): value is Document =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function filtersIn(value: unknown, name: string): readonly Document[] {
  if (!Array.isArray(value)) throw new Refused(`${name} must be an array`);
  if (!value.every(isObject)) throw new Refused('$or/$and/$nor entries need to be full objects');
  return value;
}

const isSame = (value: unknown, wanted: unknown): boolean =>
  JSON.stringify(value ?? null) === JSON.stringify(wanted ?? null) ||
  (Array.isArray(value) && value.some((one) => isSame(one, wanted)));

function passes(value: unknown, test: string, by: unknown): boolean {
  const [one, other] = [value as number, by as number];
  switch (test) {
    case '$gt':
      return one > other;
    case '$gte':
      return one >= other;
    case '$lt':
      return one < other;
    case '$lte':
      return one <= other;
    case '$ne':
      return !isSame(value, by);
    case '$in':
      if (!Array.isArray(by)) throw new Refused('$in needs an array');
      return by.some((wanted) => isSame(value, wanted));
    case '$exists':
      return (value !== undefined) === Boolean(by);
    default:
      return false;
  }
}

/** Applies `$set`, `$inc`, `$push` and `$unset`. An update without operators replaces the document. */
function changed(document: Document, change: Document): Document {
  if (!Object.keys(change).some((key) => key.startsWith('$'))) return { _id: document._id, ...change };
  const fields = new Map(Object.entries(document));
  for (const [verb, values] of Object.entries(change)) {
    if (values === null)
      throw new Refused(
        `Modifiers operate on fields but we found type null instead. For example: {$mod: {<field>: ...}} not {${verb}: null}`,
      );
    for (const [key, value] of Object.entries(values as Document)) {
      const before = fields.get(key);
      if (verb === '$set') fields.set(key, value);
      else if (verb === '$inc') fields.set(key, Number(before ?? 0) + Number(value));
      else if (verb === '$push') fields.set(key, [...(Array.isArray(before) ? (before as unknown[]) : []), value]);
      else if (verb === '$unset') fields.delete(key);
    }
  }
  return Object.fromEntries(fields);
}
