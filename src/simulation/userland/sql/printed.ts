import type { Named } from './evaluate.ts';
import type { Expression, Value } from './syntax.ts';

/** A statement's result rows, formatted for a client. NULL is null. */
export interface Rows {
  readonly columns: readonly { readonly title: string; readonly isNumber: boolean }[];
  readonly rows: readonly (readonly (string | null)[])[];
  /** The command tag, for a statement that both modifies and returns rows. */
  readonly did?: string;
}

/** Builds a result whose columns are all text. A row with one cell can be that cell. */
export const textRows = (titles: readonly string[], rows: readonly (string | Rows['rows'][0])[]): Rows => ({
  columns: titles.map((title) => ({ title, isNumber: false })),
  rows: rows.map((row) => (typeof row === 'string' ? [row] : row)),
});

export const rowCount = (count: number): string => `${count} ${count === 1 ? 'row' : 'rows'}`;

export const isNumeric = (type: string): boolean => /int|serial|decimal|numeric|float|double|real|avg/.test(type);

/** Infers an expression's type, as far as that affects how it's printed. */
export function typeOf(expression: Expression, columns: readonly Named[]): string {
  switch (expression.kind) {
    case 'value':
      return typeof expression.value === 'number' ? 'int' : typeof expression.value === 'boolean' ? 'boolean' : 'text';
    case 'column':
      return columns.find(({ name }) => name.toLowerCase() === expression.name.toLowerCase())?.type ?? 'text';
    case 'call': {
      const { name, args } = expression;
      if (/^(count|length|char_length|mod|floor)$/.test(name)) return 'int';
      if (name === 'avg') return 'avg';
      if (/^(sum|min|max|abs|coalesce|ifnull)$/.test(name)) return args[0] ? typeOf(args[0], columns) : 'text';
      return /^(round|random|rand)$/.test(name) ? 'float' : 'text';
    }
    case 'binary': {
      if (!/^[-+*/%]$/.test(expression.operator)) return expression.operator === '||' ? 'text' : 'boolean';
      const types = [typeOf(expression.left, columns), typeOf(expression.right, columns)];
      return types.find((type) => type.includes(',')) ?? (expression.operator === '/' ? 'float' : 'int');
    }
    case 'unary':
      return expression.operator === 'not' ? 'boolean' : typeOf(expression.of, columns);
    case 'case':
      return expression.branches[0] ? typeOf(expression.branches[0][1], columns) : 'text';
    default:
      return 'boolean';
  }
}

export function printed(value: Value, type: string, isMysql: boolean): string | null {
  if (value === null) return null;
  if (typeof value === 'boolean') return isMysql ? String(Number(value)) : value ? 't' : 'f';
  if (typeof value !== 'number') return value;
  const [, places] = /,(\d+)\)/.exec(type) ?? [];
  if (places !== undefined) return value.toFixed(Math.min(20, Number(places)));
  return type === 'avg' ? value.toFixed(isMysql ? 4 : 16) : String(value);
}
