import { limitMessage } from '../../apimachinery/limit-error.ts';
import { compareStrings } from '../../apimachinery/equality.ts';
import { evaluate } from './evaluate.ts';
import type { SqlSurroundings } from './functions.ts';
import { parseLeniently } from './lenient.ts';
import { parseStatement } from './parse.ts';
import { type Rows, textRows } from './printed.ts';
import { rowsOf, select, selected } from './select.ts';
import { type Column, SqlError, type Statement } from './syntax.ts';
import { catalogue } from './system-tables.ts';
import { type Databases, fits, MOST_LETTERS, type SqlStore, type Table, type Tables } from './tables.ts';
import { deleted, inserted, updated, type Written } from './write.ts';
import { isSystemName } from './unsupported.ts';

/** A statement's command tag and the number of rows that it changed. */
export interface Done {
  readonly tag: string;
  readonly count: number;
  readonly notes?: readonly string[];
}

export type Outcome = Rows | Done;

/** Each server's built-in databases. */
const system = {
  mysql: ['information_schema', 'mysql', 'performance_schema', 'sys'],
  postgres: ['template0', 'template1'],
};

/** One client's session. Other sessions see its changes once they're committed. */
export class SqlSession {
  database: string;
  private databases: Databases;
  private users: ReadonlyMap<string, string>;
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
    this.database = surroundings.database;
    this.isOne = isOne;
  }

  /** Throws SqlError. */
  run(sql: string): Outcome {
    const { isMysql, skipsUnsupported } = this.surroundings;
    const statement = (skipsUnsupported ? parseLeniently : parseStatement)(sql, isMysql);
    const outcome = this.perform(statement);
    if (!this.isOpen && !this.isOne) this.commit();
    return outcome;
  }

  /** Throws SqlError when the disk is full. */
  commit(): void {
    const { databases, users } = this;
    const full = databases === this.store.databases ? undefined : this.store.save(databases);
    if (full !== undefined) throw new SqlError('full', [full]);
    if (users !== this.store.users && !this.store.saveUsers(users)) throw new SqlError('full', ['user']);
  }

  private get now(): SqlSurroundings {
    return { ...this.surroundings, database: this.database };
  }

  private perform(statement: Statement): Outcome {
    const { isMysql } = this.surroundings;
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
      case 'drop-table':
        return this.drop(statement);
      case 'add-column': {
        const table = this.find(statement.name, statement.at);
        const { column } = statement;
        const usual = column.usual ? evaluate(column.usual, { columns: [], row: [], surroundings: this.now }) : null;
        const rows = table.rows.map((row) => [...row, usual]);
        this.put(statement.name, { ...table, columns: [...table.columns, column], rows });
        return { tag: 'ALTER TABLE', count: 0 };
      }
      case 'truncate':
        this.put(statement.name, {
          ...this.find(statement.name, statement.at),
          rows: [],
          ...(isMysql ? { next: 1 } : {}),
        });
        return { tag: 'TRUNCATE TABLE', count: 0 };
      case 'insert':
        return this.insert(statement);
      case 'update': {
        const { name, at, change, where } = statement;
        return this.written('UPDATE', name, updated(name, this.find(name, at), change, where, this.now));
      }
      case 'delete': {
        const { name, at, where } = statement;
        return this.written('DELETE', name, deleted(name, this.find(name, at), where, this.now));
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
        if (statement.kind === 'rollback') ({ databases: this.databases, users: this.users } = this.store);
        this.isOpen = false;
        return { tag: statement.kind.toUpperCase(), count: 0 };
      case 'nothing':
        if (statement.table !== undefined) this.find(statement.table);
        return { tag: statement.tag, count: 0 };
    }
  }

  private written(tag: string, name: string, { table, rows }: Written): Done {
    if (rows.length > 0) this.put(name, table);
    return { tag: `${tag} ${rows.length}`, count: rows.length };
  }

  /** Resolves a table name, which may be qualified with a database in MySQL or a schema in PostgreSQL. */
  private where(name: string): readonly [database: string, table: string] {
    const dot = name.indexOf('.');
    if (this.surroundings.isMysql && dot > 0) return [name.slice(0, dot), name.slice(dot + 1)];
    if (this.database === '') throw new SqlError('no-database-chosen');
    return [this.database, name.replace(/^public\./, '')];
  }

  private tables(database: string): Tables {
    const found = this.databases.get(database);
    if (found) return found;
    if (this.names().includes(database)) return new Map();
    throw new SqlError('unknown-database', [database]);
  }

  private names(): readonly string[] {
    const own = this.surroundings.isMysql ? system.mysql : system.postgres;
    return [...new Set([...this.databases.keys(), ...own])].sort(compareStrings);
  }

  private find(name: string, at?: number): Table {
    const [database, table] = this.where(name);
    const found = this.tables(database).get(table);
    if (!found && isSystemName(name)) throw new SqlError('unsupported', [name], at);
    if (!found) throw new SqlError('unknown-table', [this.surroundings.isMysql ? `${database}.${table}` : name], at);
    return found;
  }

  private read(name: string, at: number): Pick<Table, 'columns' | 'rows'> {
    return catalogue(name, this.names(), this.databases, this.users, this.now) ?? this.find(name, at);
  }

  private put(name: string, table: Table | undefined): void {
    const [database, own] = this.where(name);
    const tables = new Map(this.tables(database));
    if (table) tables.set(own, table);
    else tables.delete(own);
    this.databases = new Map(this.databases).set(database, tables);
  }

  private databaseItself({ kind, name, isLenient }: Statement & { kind: 'create-database' | 'drop-database' }): Done {
    if (this.isOpen || this.isOne) throw new SqlError('needs-no-transaction', [kind.replace('-', ' ').toUpperCase()]);
    const isThere = this.names().includes(name);
    const isNew = kind === 'create-database';
    const tag = isNew ? 'CREATE DATABASE' : 'DROP DATABASE';
    if (isThere === isNew) {
      if (isLenient)
        return { tag, count: Number(isNew), notes: isNew ? [] : [`database "${name}" does not exist, skipping`] };
      throw new SqlError(isNew ? 'database-exists' : 'unknown-database', [name, isNew ? '' : 'drop']);
    }
    const databases = new Map(this.databases);
    if (isNew) databases.set(name, new Map());
    else databases.delete(name);
    this.databases = databases;
    if (!isNew && this.database === name) this.database = '';
    return { tag, count: Number(isNew) };
  }

  private create({ name, columns, isLenient }: Statement & { kind: 'create-table' }): Done {
    const [database, table] = this.where(name);
    if (!this.tables(database).has(table)) this.put(name, { columns, rows: [], next: 1 });
    else if (!isLenient) throw new SqlError('table-exists', [table]);
    else return { tag: 'CREATE TABLE', count: 0, notes: [`relation "${table}" already exists, skipping`] };
    return { tag: 'CREATE TABLE', count: 0 };
  }

  private drop({ names, isLenient }: Statement & { kind: 'drop-table' }): Done {
    const notes: string[] = [];
    for (const name of names) {
      const [database, table] = this.where(name);
      if (this.tables(database).has(table)) this.put(name, undefined);
      else if (isLenient) notes.push(`table "${table}" does not exist, skipping`);
      else throw new SqlError('unknown-table', [this.surroundings.isMysql ? `${database}.${table}` : table, 'drop']);
    }
    return { tag: 'DROP TABLE', count: 0, notes };
  }

  private insert(statement: Statement & { kind: 'insert' }): Outcome {
    const { name, at, columns, rows, isLenient, returning } = statement;
    const table = this.find(name, at);
    const sight = { columns: [], row: [], surroundings: this.now };
    const given =
      'kind' in rows
        ? select(rows, (from, place) => this.read(from, place), this.now).rows
        : rows.map((row) => row.map((value) => (value.kind === 'star' ? undefined : evaluate(value, sight))));
    const written = inserted(name, table, columns, given, isLenient, this.now);
    const done = this.written('INSERT 0', name, written);
    if (returning.length === 0) return done;
    const own = written.table.columns.map((column: Column) => ({ table: name, ...column }));
    const shown = returning.flatMap((one) =>
      one.value.kind === 'star'
        ? own.map((column) => ({ value: { kind: 'column' as const, name: column.name, at: 0 }, title: column.name }))
        : [one],
    );
    const seen = written.rows.map((row) => shown.map(({ value }) => evaluate(value, { ...sight, columns: own, row })));
    return { ...rowsOf(shown, own, seen, false), did: done.tag };
  }

  private user(statement: Statement & { kind: 'user' | 'drop-user' }): Done {
    const { name, isLenient } = statement;
    const isThere = this.users.has(name);
    const isNew = statement.kind === 'user' && statement.isNew;
    const tag = `${isNew ? 'CREATE' : statement.kind === 'user' ? 'ALTER' : 'DROP'} ROLE`;
    if (isThere === isNew) {
      if (isLenient) return { tag, count: 0 };
      throw new SqlError(isNew ? 'user-exists' : 'unknown-user', [name, tag.split(' ')[0]]);
    }
    const users = new Map(this.users);
    if (statement.kind === 'drop-user') users.delete(name);
    else if (isNew || statement.password !== undefined) users.set(name, statement.password ?? '');
    this.users = users;
    return { tag, count: 0 };
  }

  private show({ what, name }: Statement & { kind: 'show' }): Rows {
    if (what === 'databases')
      return textRows(
        ['Database'],
        this.names().map((one) => [one]),
      );
    if (what === 'tables') {
      const database = name ?? this.database;
      if (database === '') throw new SqlError('no-database-chosen');
      return textRows(
        [`Tables_in_${database}`],
        [...this.tables(database).keys()].sort(compareStrings).map((one) => [one]),
      );
    }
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
