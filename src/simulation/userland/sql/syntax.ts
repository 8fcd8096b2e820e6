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
  | { readonly kind: 'in'; readonly of: Expression; readonly list: readonly Expression[] }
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
  readonly isRequired: boolean;
  readonly isKey: boolean;
  readonly isUnique: boolean;
  /** Whether the column auto-increments. */
  readonly counts: boolean;
  readonly usual?: Expression;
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

export type Statement =
  | Select
  | { readonly kind: 'create-database' | 'drop-database'; readonly name: string; readonly isLenient: boolean }
  | { readonly kind: 'use'; readonly name: string }
  | {
      readonly kind: 'create-table';
      readonly name: string;
      readonly isLenient: boolean;
      readonly columns: readonly Column[];
    }
  | { readonly kind: 'drop-table'; readonly names: readonly string[]; readonly isLenient: boolean }
  | { readonly kind: 'add-column'; readonly name: string; readonly at: number; readonly column: Column }
  | { readonly kind: 'truncate'; readonly name: string; readonly at: number }
  | {
      readonly kind: 'insert';
      readonly name: string;
      readonly at: number;
      readonly columns?: readonly string[];
      readonly rows: readonly (readonly Expression[])[] | Select;
      /** Whether rows that already exist are skipped. */
      readonly isLenient: boolean;
      readonly returning: readonly Shown[];
    }
  | {
      readonly kind: 'update';
      readonly name: string;
      readonly at: number;
      readonly change: Change;
      readonly where?: Expression;
    }
  | { readonly kind: 'delete'; readonly name: string; readonly at: number; readonly where?: Expression }
  | {
      readonly kind: 'user';
      readonly name: string;
      readonly password?: string;
      readonly isNew: boolean;
      readonly isLenient: boolean;
    }
  | { readonly kind: 'drop-user'; readonly name: string; readonly isLenient: boolean }
  | { readonly kind: 'show'; readonly what: 'databases' | 'tables' | 'columns'; readonly name?: string }
  | { readonly kind: 'begin' | 'commit' | 'rollback' }
  /** Succeeds without a change, provided that `table` exists. `tag` is in capital letters. */
  | { readonly kind: 'nothing'; readonly tag: string; readonly table?: string };

/** The kinds of SQL errors. Each server formats them in its own wording. */
export type Objection =
  | 'syntax'
  | 'unsupported'
  | 'no-database-chosen'
  | 'unknown-database'
  | 'database-exists'
  | 'unknown-table'
  | 'table-exists'
  | 'unknown-column'
  | 'unknown-function'
  | 'duplicate'
  | 'null'
  | 'no-value'
  | 'count'
  | 'too-long'
  | 'not-a-number'
  | 'full'
  | 'too-much'
  | 'user-exists'
  | 'unknown-user'
  | 'needs-no-transaction'
  | 'not-grouped'
  | 'division';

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
