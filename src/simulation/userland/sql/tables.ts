import type { ProgramFiles } from '../../contracts/programs.ts';
import { savedIn, sealed } from '../images/saved.ts';
import { parentOf } from '../shell/world.ts';
import type { Grant } from './privileges.ts';
import type { Column, Constraint, Value } from './syntax.ts';
import { NO_SPACE } from '../../contracts/no-space.ts';
import type { Leniency } from '../../contracts/leniency.ts';

export type Row = readonly Value[];

export interface Table {
  readonly columns: readonly Column[];
  readonly constraints?: readonly Constraint[];
  readonly rows: readonly Row[];
  /** The next auto-increment value. */
  readonly next: number;
}

export type Tables = ReadonlyMap<string, Table>;
export type Databases = ReadonlyMap<string, Tables>;

/** A server's layout on disk: a directory for each database and a file for each table. */
export interface TablePlace {
  readonly folder: string;
  readonly ending: string;
  /** The file that makes a folder a database. */
  readonly marker: string;
  /** The file with the users and their passwords. */
  readonly users: string;
}

/** The maximum size of a table, in characters. */
export const MOST_LETTERS = 4_000_000;

/** A server's databases. They're stored on its container's disk and last as long as that does. */
export class SqlStore {
  databases: Databases;
  /** Passwords by user. The first user is the administrator that the image creates. */
  users: ReadonlyMap<string, string>;
  grants: readonly Grant[];
  private readonly files: ProgramFiles;
  private readonly place: TablePlace;
  private readonly leniency: Leniency;

  constructor(files: ProgramFiles, place: TablePlace, leniency: Leniency = {}) {
    this.leniency = leniency;
    this.files = files;
    this.place = place;
    const names = (files.list(place.folder) ?? []).filter(
      (name) => files.read(`${place.folder}/${name}/${place.marker}`) !== undefined,
    );
    this.databases = new Map(names.map((name) => [name, this.read(name)]));
    this.users = new Map(savedIn<[string, string][]>(files, place.users) ?? []);
    this.grants = savedIn<Grant[]>(files, `${place.users}.grants`) ?? [];
  }

  private read(database: string): Tables {
    const { folder, ending } = this.place;
    const tables = new Map<string, Table>();
    for (const name of this.files.list(`${folder}/${database}`) ?? []) {
      const table = name.endsWith(ending) && savedIn<Table>(this.files, `${folder}/${database}/${name}`);
      if (table) tables.set(name.slice(0, -ending.length), table);
    }
    return tables;
  }

  /** Writes the changes to disk. If the disk is full, returns the name of the table that didn't fit. */
  save(databases: Databases): string | undefined {
    const { folder, ending, marker } = this.place;
    for (const name of this.databases.keys()) if (!databases.has(name)) this.files.removeDirectory(`${folder}/${name}`);
    for (const [name, tables] of databases) {
      const before = this.databases.get(name);
      if (before === tables) continue;
      const own = `${folder}/${name}`;
      if (!before) {
        this.files.makeDirectory(own);
        if (!this.writes(`${own}/${marker}`, '1\n')) return (this.files.removeDirectory(own), name);
      }
      for (const gone of before?.keys() ?? []) if (!tables.has(gone)) this.files.remove(`${own}/${gone}${ending}`);
      for (const [title, table] of tables) {
        if (before?.get(title) === table) continue;
        if (!fits(table.rows) || this.files.write(`${own}/${title}${ending}`, sealed(table), false)) return title;
      }
    }
    this.databases = databases;
    return undefined;
  }

  /** Returns false if the disk is full. */
  saveUsers(users: ReadonlyMap<string, string>, grants = this.grants): boolean {
    this.files.makeDirectory(parentOf(this.place.users));
    if (!this.writes(this.place.users, sealed([...users]))) return false;
    if (grants !== this.grants && !this.writes(`${this.place.users}.grants`, sealed(grants))) return false;
    [this.users, this.grants] = [users, grants];
    return true;
  }

  private writes(path: string, text: string): boolean {
    return this.files.write(path, text, false) !== NO_SPACE || this.leniency.ignoresWriteErrors === true;
  }
}

/** Whether the rows are within the size limit for storing or sending. */
export function fits(rows: readonly Row[]): boolean {
  let letters = 0;
  for (const row of rows)
    for (const value of row) if ((letters += typeof value === 'string' ? value.length : 8) > MOST_LETTERS) return false;
  return true;
}
