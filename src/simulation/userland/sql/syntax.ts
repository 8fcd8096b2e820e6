import type { Objection } from './postgres-words.ts';

/** A value in a table. Fixed-point numbers are stored as their printed strings. */
export type Value = string | number | boolean | null;

export type Expression =
  | { readonly kind: 'value'; readonly value: Value }
  | { readonly kind: 'column'; readonly table?: string; readonly name: string; readonly at: number }
  /** `name` is lowercase. */
  | {
      readonly kind: 'call';
      readonly name: string;
      readonly args: readonly Expression[];
      readonly isDistinct: boolean;
      readonly at: number;
    }
  | { readonly kind: 'star' }
  | { readonly kind: 'unary'; readonly operator: 'not' | '-'; readonly of: Expression }
  | {
      readonly kind: 'binary';
      readonly operator: string;
      readonly left: Expression;
      readonly right: Expression;
    }
  | { readonly kind: 'is-null'; readonly of: Expression }
  | {
      readonly kind: 'case';
      readonly branches: readonly (readonly [condition: Expression, then: Expression])[];
      readonly otherwise: Expression;
    };

export interface Column {
  readonly name: string;
  /** Lowercase, including the size: `varchar(50)`. */
  readonly type: string;
  readonly isRequired?: boolean;
  /** Whether the column alone is the primary key. */
  readonly isKey?: boolean;
  readonly isUnique?: boolean;
  /** Whether the column auto-increments. */
  readonly counts?: boolean;
  readonly usual?: Expression;
  readonly onUpdate?: Expression;
}

export interface Constraint {
  /** The suffix of its name in PostgreSQL, or `unsupported` for a rule that can't be checked, such as a trigger. */
  readonly kind: 'pkey' | 'key' | 'fkey' | 'check' | 'unsupported';
  readonly name?: string;
  readonly columns: readonly string[];
  readonly condition?: Expression;
  /** What a foreign key refers to, and its actions for `DELETE` and `UPDATE`. */
  readonly parent?: { table: string; columns?: readonly string[]; actions: Record<string, string | undefined> };
  /** The statements that an unsupported rule applies to, if not `INSERT` and `UPDATE`. */
  readonly verbs?: readonly string[];
}

/** An item in a select list. `title` is its source text. */
export interface Shown {
  readonly value: Expression;
  readonly as?: string;
  readonly title: string;
}

export interface Source {
  readonly name: string;
  readonly as: string;
  readonly at: number;
  /** The condition that joins it to the preceding tables. */
  readonly on?: Expression;
  readonly isLeft?: boolean;
}

export interface Select {
  readonly kind: 'select';
  readonly shown: readonly Shown[];
  readonly from: readonly Source[];
  readonly isDistinct: boolean;
  readonly where?: Expression;
  readonly groups: readonly Expression[];
  readonly having?: Expression;
  readonly order: readonly { readonly by: Expression; readonly isFalling: boolean }[];
  readonly limit?: number;
  readonly offset?: number;
}

export type Change = readonly (readonly [column: string, value: Expression])[];

/** The table, database or user that a statement is about. `isLenient` stands for `IF EXISTS` and the like. */
interface Target {
  readonly name: string;
  readonly at?: number;
  readonly isLenient?: boolean;
}

type Definitions = { readonly columns: readonly Column[]; readonly constraints: readonly Constraint[] };

export type Statement =
  | Select
  | (Target & { readonly kind: 'create-database' | 'drop-database'; readonly owner?: string; isSchema?: boolean })
  | { readonly kind: 'use'; readonly name: string }
  | (Target & { readonly kind: 'drop-user' })
  | (Target & Definitions & { readonly kind: 'create-table' | 'alter-table'; readonly tag: string })
  | { readonly kind: 'drop-table' | 'truncate'; readonly tables: readonly Target[]; readonly cascades: boolean }
  | (Target & {
      readonly kind: 'insert';
      readonly columns?: readonly string[];
      readonly rows: readonly (readonly Expression[])[] | Select;
      readonly returning: readonly Shown[];
    })
  | (Target & { readonly kind: 'update' | 'delete'; readonly change: Change; readonly where?: Expression })
  /** `options` are in capital letters, such as `CREATEDB`. */
  | (Target & { readonly kind: 'user'; readonly password?: string; readonly isNew: boolean; options: string[] })
  | { readonly kind: 'show'; readonly what: 'databases' | 'tables' | 'columns'; readonly name?: string }
  | { readonly kind: 'begin' | 'commit' | 'rollback' }
  /** Succeeds without a change, provided that `table` exists. `tag` is in capital letters. */
  | { readonly kind: 'nothing'; readonly tag: string; readonly table?: string; readonly index?: string };

export class SqlError extends Error {
  readonly kind: Objection;
  readonly names: readonly string[];
  /** The error's offset in the statement, if it has one. */
  readonly at: number | undefined;
  constructor(kind: Objection, names: readonly string[] = [], at?: number) {
    super(kind);
    this.kind = kind;
    this.names = names;
    this.at = at;
  }
}
