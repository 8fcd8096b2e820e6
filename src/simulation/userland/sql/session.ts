import { limitMessage } from '../../apimachinery/limit-error.ts';
import { compareStrings } from '../../apimachinery/equality.ts';
import { applied, constrained, referencesTo } from './constraints.ts';
import { evaluate } from './evaluate.ts';
import type { SqlSurroundings } from './functions.ts';
import { grant, isGrant } from './grant.ts';
import { parseLeniently } from './lenient.ts';
import { parseStatement } from './parse.ts';
import { type Rows, textRows } from './printed.ts';
import { Privileges } from './privileges.ts';
import { select, selected } from './select.ts';
import { type Constraint, SqlError, type Statement, type Value } from './syntax.ts';
import { catalogue } from './system-tables.ts';
import { type Databases, fits, MOST_LETTERS, type SqlStore, type Table, type Tables } from './tables.ts';
import { changed, inserted, sightOf, stored, type Written } from './write.ts';
import { isSystemName } from './unsupported.ts';

/** A statement's command tag and the number of rows that it changed. */
export interface Done {
  readonly tag: string;
  readonly count: number;
  readonly notes?: readonly string[];
}

export type Outcome = Rows | Done;

type Addition = Statement & { kind: 'create-table' | 'alter-table' };

/** Each server's built-in databases. */
const system = {
  mysql: ['information_schema', 'mysql', 'performance_schema', 'sys'],
  postgres: ['template0', 'template1'],
};

/** One client's session. Other sessions see its changes once they're committed. */
export class SqlSession {
  database: string;
  skipsReferences = false;
  readonly privileges: Privileges;
  private databases: Databases;
  users: ReadonlyMap<string, string>;
  private isOpen = false;
  private readonly store: SqlStore;
  private readonly surroundings: SqlSurroundings;
  /** Whether a batch of statements is a single transaction, as in PostgreSQL. */
  private readonly isOne: boolean;

  constructor(store: SqlStore, surroundings: SqlSurroundings, isOne: boolean) {
    this.store = store;
    this.databases = store.databases;
    this.users = store.users;
    this.surroundings = surroundings;
    this.privileges = new Privileges(store.grants, surroundings);
    this.database = surroundings.database;
    this.isOne = isOne;
  }

  /** Throws SqlError. */
  run(sql: string): Outcome {
    const { now } = this;
    const parse = now.skipsUnsupported ? parseLeniently : parseStatement;
    const outcome = !now.skipsChecks && isGrant(sql) ? grant(sql, this) : this.perform(parse(sql, now));
    if (!this.isOpen && !this.isOne) this.commit();
    return outcome;
  }

  /** Records a rule of a table that can't be applied. */
  addUnsupported(name: string, rule: Constraint): void {
    const [database, own] = this.where(name);
    const table = this.databases.get(database)?.get(own);
    if (table) this.put(name, constrained(own, table, [rule], this.now));
    if (!this.isOpen && !this.isOne) this.commit();
  }

  /** Throws SqlError when the disk is full. */
  commit(): void {
    const { databases, users, store } = this;
    const { grants } = this.privileges;
    const full = databases === this.store.databases ? undefined : this.store.save(databases);
    if (full !== undefined) throw new SqlError('full', [full]);
    const isSaved = (users === store.users && grants === store.grants) || store.saveUsers(users, grants);
    if (!isSaved) throw new SqlError('full', ['user']);
  }

  get now(): SqlSurroundings {
    return { ...this.surroundings, database: this.database, skipsReferences: this.skipsReferences };
  }

  private perform(statement: Statement): Outcome {
    switch (statement.kind) {
      case 'select': {
        const rows = selected(statement, (name, at) => this.read(name, at), this.now);
        if (!fits(rows.rows))
          throw new SqlError('too-much', [limitMessage('The result is too large', `${MOST_LETTERS} characters`)]);
        return rows;
      }
      case 'create-database':
      case 'drop-database':
        return this.databaseItself(statement);
      case 'use':
        this.tables(statement.name);
        this.database = statement.name;
        return { tag: 'USE', count: 0 };
      case 'create-table':
        return this.create(statement);
      case 'alter-table':
        return this.alter(statement, this.find(statement.name, statement.at, 'ALTER'));
      case 'drop-table':
      case 'truncate':
        return this.remove(statement);
      case 'insert':
        return this.insert(statement);
      case 'update':
      case 'delete': {
        const { kind, name, at, where } = statement;
        const table = this.find(name, at, kind.toUpperCase());
        if (where) this.need('SELECT', name);
        return this.written(kind.toUpperCase(), name, changed(statement, table, this.now));
      }
      case 'user':
      case 'drop-user':
        return this.user(statement);
      case 'show':
        return this.show(statement);
      case 'begin':
        this.isOpen = true;
        return { tag: 'BEGIN', count: 0 };
      case 'commit':
      case 'rollback':
        if (statement.kind === 'rollback')
          ({ databases: this.databases, users: this.users, grants: this.privileges.grants } = this.store);
        this.isOpen = false;
        return { tag: statement.kind.toUpperCase(), count: 0 };
      case 'nothing':
        if (statement.table !== undefined) this.find(statement.table, undefined, 'INDEX');
        for (const { constraints = [] } of this.databases.get(this.database)?.values() ?? [])
          if (constraints.some(({ name }) => name && name === statement.index)) this.now.unsimulated(statement.tag);
        return { tag: statement.tag, count: 0 };
    }
  }

  private written(verb: string, name: string, written: Written): Done {
    const [database, own] = this.where(name);
    const count = Math.max(written.rows.length, written.former.length);
    const tables = (count > 0 || verb === 'ALTER') && applied(this.tables(database), own, verb, written, this.now);
    if (tables) this.databases = new Map(this.databases).set(database, tables);
    return { tag: `${verb === 'INSERT' ? 'INSERT 0' : verb} ${count}`, count };
  }

  /** Checks a privilege on an existing table, and returns the table's name in grants. */
  need(privilege: string, name: string): string {
    return (this.find(name, undefined, privilege), this.where(name).join('.'));
  }

  /** Resolves a table name, which may be qualified with a database in MySQL or a schema in PostgreSQL. */
  private where(name: string): readonly [database: string, table: string] {
    const dot = name.indexOf('.');
    if (this.surroundings.isMysql && dot > 0) return [name.slice(0, dot), name.slice(dot + 1)];
    if (this.database === '') throw new SqlError('no-database-chosen');
    return [this.database, name.replace(/^public\./, '')];
  }

  tables(database: string): Tables {
    const found = this.databases.get(database);
    if (found) return found;
    if (this.names().includes(database)) return new Map();
    throw new SqlError('unknown-database', [database]);
  }

  private names(): readonly string[] {
    const own = this.surroundings.isMysql ? system.mysql : system.postgres;
    return [...new Set([...this.databases.keys(), ...own])].sort(compareStrings);
  }

  private find(name: string, at?: number, privilege?: string): Table {
    const [database, table] = this.where(name);
    const found = this.tables(database).get(table);
    if (!found && isSystemName(name)) throw new SqlError('unsupported', [name], at);
    if (!found) throw new SqlError('unknown-table', [this.surroundings.isMysql ? `${database}.${table}` : name], at);
    if (privilege) this.privileges.require(privilege, `${database}.${table}`);
    return found;
  }

  private read(name: string, at: number): Pick<Table, 'columns' | 'rows'> {
    return catalogue(name, this.names(), this.databases, this.users, this.now) ?? this.find(name, at, 'SELECT');
  }

  private put(name: string, table: Table | undefined): void {
    const [database, own] = this.where(name);
    const tables = new Map(this.tables(database));
    if (table) tables.set(own, table);
    else tables.delete(own);
    this.databases = new Map(this.databases).set(database, tables);
  }

  private databaseItself(statement: Statement & { kind: 'create-database' | 'drop-database' }): Done {
    const { kind, name, isLenient, owner = this.now.user } = statement;
    if (this.isOpen || this.isOne) throw new SqlError('needs-no-transaction', [kind.replace('-', ' ').toUpperCase()]);
    const isThere = this.names().includes(name);
    const isNew = kind === 'create-database';
    const tag = isNew ? 'CREATE DATABASE' : 'DROP DATABASE';
    if (isNew && !this.now.isMysql && !statement.isSchema) this.privileges.require('CREATEDB', '*.*');
    else if (isNew ? this.now.isMysql : isThere) this.privileges.require(isNew ? 'CREATE' : 'DROP', `${name}.*`);
    if (isThere === isNew) {
      if (isLenient)
        return { tag, count: Number(isNew), notes: isNew ? [] : [`database "${name}" does not exist, skipping`] };
      throw new SqlError(isNew ? 'database-exists' : 'unknown-database', [name, isNew ? '' : 'drop']);
    }
    const databases = new Map(this.databases);
    if (isNew) databases.set(name, new Map());
    else databases.delete(name);
    this.databases = databases;
    if (isNew) for (const part of ['.*', '/public']) this.privileges.own(owner, name + part);
    else if (!this.now.isMysql) this.privileges.forget(([, , on]) => on.split(/[./+]/)[0] === name);
    if (!isNew && this.database === name) this.database = '';
    return { tag, count: Number(isNew) };
  }

  private create(statement: Addition): Done {
    const { name, tag, isLenient } = statement;
    const { isMysql, version, user } = this.now;
    const [database, table] = this.where(name);
    const object = `${database}.${table}`;
    // Before PostgreSQL 15, everyone can create tables in the public schema.
    if (isMysql || (parseInt(version) >= 15 && !table.includes('.')))
      this.privileges.require('CREATE', isMysql ? object : `${database}/public`);
    if (this.tables(database).has(table)) {
      if (!isLenient) throw new SqlError('table-exists', [table]);
      return { tag, count: 0, notes: [`relation "${table}" already exists, skipping`] };
    }
    this.alter(statement, { columns: [], rows: [], next: 1 });
    this.privileges.own(user, object);
    for (const [who, what, on] of this.privileges.grants)
      if (on === `${database}+`) this.privileges.set(who, [what], object);
    return { tag, count: 0 };
  }

  /** Adds columns and constraints, which the table's rows must satisfy. */
  private alter({ name, tag, columns, constraints }: Addition, old: Table): Done {
    const { now } = this;
    const [, own] = this.where(name);
    const sight = sightOf(own, old, [], now);
    const added = columns.map(({ usual }) => (usual && old.columns[0] ? evaluate(usual, sight) : null));
    let { next } = old;
    const fill = (value: Value, i: number): Value => (columns[i].counts && !now.skipsChecks ? next++ : value);
    const rows = old.rows.map((row) => [...row, ...added.map(fill)]);
    const table = constrained(own, { ...old, columns: [...old.columns, ...columns], rows, next }, constraints, now);
    for (const [i, column] of now.skipsChecks || now.isMysql ? [] : table.columns.entries())
      if (rows.some((row) => row[i] === null)) stored(null, column, own, 0, now);
    if (now.skipsChecks) this.put(name, table);
    else this.written('ALTER', name, { table, rows, former: [] });
    return { tag, count: 0 };
  }

  /** Drops or truncates tables. */
  private remove({ kind, tables, cascades }: Statement & { kind: 'drop-table' | 'truncate' }): Done {
    const { isMysql, skipsReferences } = this.now;
    const isDrop = kind === 'drop-table';
    const notes: string[] = [];
    const targets = [...tables];
    for (const { name, at, isLenient } of targets) {
      const [database, own] = this.where(name);
      if (isDrop && !this.tables(database).has(own)) {
        if (!isLenient) throw new SqlError('unknown-table', [isMysql ? `${database}.${own}` : own, 'drop']);
        notes.push(`table "${own}" does not exist, skipping`);
        continue;
      }
      const table = this.find(name, at, isDrop || isMysql ? 'DROP' : 'TRUNCATE');
      for (const [child, key] of skipsReferences ? [] : referencesTo(own, this.tables(database))) {
        if (targets.some((one) => this.where(one.name)[1] === child)) continue;
        if (!cascades) throw new SqlError(kind, [child, key.name!, '', '', own]);
        const other = this.find(child);
        if (isDrop) this.put(child, { ...other, constraints: other.constraints!.filter((one) => one !== key) });
        else targets.push({ name: child });
      }
      this.put(name, isDrop ? undefined : { ...table, rows: [], next: isMysql ? 1 : table.next });
      if (isDrop && !isMysql) this.privileges.forget(([, , on]) => on === `${database}.${own}`);
    }
    return { tag: isDrop ? 'DROP TABLE' : 'TRUNCATE TABLE', count: 0, notes };
  }

  private insert(statement: Statement & { kind: 'insert' }): Outcome {
    const { name, at, rows, returning } = statement;
    const table = this.find(name, at, 'INSERT');
    const sight = { columns: [], row: [], surroundings: this.now };
    const given =
      'kind' in rows
        ? select(rows, (from, place) => this.read(from, place), this.now).rows
        : rows.map((row) => row.map((value) => (value.kind === 'star' ? undefined : evaluate(value, sight))));
    const written = inserted(statement, table, given, this.now);
    const done = this.written('INSERT', name, written);
    if (returning.length === 0) return done;
    const from = [{ name, as: name, at: 0 }];
    const query = { kind: 'select', shown: returning, from, isDistinct: false, groups: [], order: [] } as const;
    return { ...selected(query, () => ({ ...table, rows: written.rows }), this.now), did: done.tag };
  }

  private user(statement: Statement & { kind: 'user' | 'drop-user' }): Done {
    const { name, isLenient } = statement;
    const isThere = this.users.has(name);
    const isNew = statement.kind === 'user' && statement.isNew;
    const tag = `${isNew ? 'CREATE' : statement.kind === 'user' ? 'ALTER' : 'DROP'} ROLE`;
    const options = statement.kind === 'user' ? statement.options : [];
    const attributes = options.flatMap((word) => [...word.matchAll(/^(NO)?(SUPERUSER|CREATEDB|CREATEROLE|LOGIN)$/g)]);
    if (name !== this.now.user || attributes.length > 0) this.privileges.require('CREATE USER', '*.*');
    if (isThere === isNew) {
      if (isLenient) return { tag, count: 0 };
      throw new SqlError(isNew ? 'user-exists' : 'unknown-user', [name, tag.split(' ')[0]]);
    }
    const users = new Map(this.users);
    for (const [, no, attribute] of attributes)
      this.privileges.set(name, [attribute.replace('LOGIN', 'NOLOGIN')], '*.*', !no !== (attribute === 'LOGIN'));
    if (statement.kind === 'drop-user' && users.delete(name)) this.privileges.forget(([who]) => who === name);
    if (statement.kind === 'user') users.set(name, statement.password ?? users.get(name) ?? '');
    this.users = users;
    return { tag, count: 0 };
  }

  private show({ what, name }: Statement & { kind: 'show' }): Rows {
    const list = (title: string, names: Iterable<string>): Rows => textRows([title], [...names].sort(compareStrings));
    const database = name ?? this.database;
    if (what === 'databases') return list('Database', this.names());
    if (database === '') throw new SqlError('no-database-chosen');
    if (what === 'tables') return list(`Tables_in_${database}`, this.tables(database).keys());
    const { columns } = this.find(name!);
    return textRows(
      ['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'],
      columns.map(({ name: title, type, isRequired, isKey, isUnique, usual, counts }) => [
        title,
        type,
        isRequired ? 'NO' : 'YES',
        isKey ? 'PRI' : isUnique ? 'UNI' : '',
        usual?.kind === 'value' ? String(usual.value) : usual ? 'CURRENT_TIMESTAMP' : null,
        counts ? 'auto_increment' : '',
      ]),
    );
  }
}
