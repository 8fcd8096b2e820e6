import { matches } from '../shell/pattern.ts';
import { aggregates, callFunction, type SqlSurroundings, variableOf } from './functions.ts';
import { type Expression, SqlError, type Value } from './syntax.ts';
import type { Row } from './tables.ts';

/** A column that an expression can reference. */
export interface Named {
  readonly table: string;
  readonly name: string;
  readonly type: string;
}

/** The context of an expression: the current row and, under GROUP BY, all rows of its group. */
export interface Sight {
  readonly columns: readonly Named[];
  readonly row: Row;
  readonly group?: readonly Row[];
  readonly surroundings: SqlSurroundings;
}

/** Returns a column's index in a row. Throws SqlError. */
function placeOf({ table, name, at }: Expression & { kind: 'column' }, columns: readonly Named[]): number {
  const wanted = name.toLowerCase();
  const found = columns.findIndex(
    (one) => one.name.toLowerCase() === wanted && (table === undefined || one.table === table),
  );
  if (found < 0) throw new SqlError('unknown-column', [table === undefined ? name : `${table}.${name}`], at);
  return found;
}

/** Throws SqlError. */
export function evaluate(expression: Expression, sight: Sight): Value {
  switch (expression.kind) {
    case 'value':
      return expression.value;
    case 'column': {
      if (expression.name.startsWith('@@')) {
        const value = variableOf(expression.name, sight.surroundings);
        if (value !== undefined) return value;
      }
      return sight.row[placeOf(expression, sight.columns)] ?? null;
    }
    case 'call':
      return aggregates.has(expression.name) && expression.args.length === 1
        ? aggregate(expression, sight)
        : callFunction(
            expression,
            expression.args.map((arg) => evaluate(arg, sight)),
            sight.surroundings,
          );
    case 'unary': {
      const value = evaluate(expression.of, sight);
      if (value === null) return null;
      return expression.operator === 'not' ? !isTrue(value) : -Number(value);
    }
    case 'binary':
      return binary(expression, sight);
    case 'is-null':
      return evaluate(expression.of, sight) === null;
    case 'case': {
      const branch = expression.branches.find(([condition]) => isTrue(evaluate(condition, sight)));
      return evaluate(branch?.[1] ?? expression.otherwise, sight);
    }
    case 'star':
      throw new SqlError('syntax', ['*']);
  }
}

export const isTrue = (value: Value): boolean =>
  value !== null && value !== false && value !== 0 && value !== '0' && value !== '';

function binary({ operator, left, right }: Expression & { kind: 'binary' }, sight: Sight): Value {
  const one = evaluate(left, sight);
  const decides = (value: Value): boolean => value !== null && isTrue(value) === (operator === 'or');
  const isLogical = operator === 'and' || operator === 'or';
  if (isLogical && decides(one)) return operator === 'or';
  const other = evaluate(right, sight);
  if (isLogical) return decides(other) || one !== null ? other : null;
  if (one === null || other === null) return null;
  if (operator === 'like' || operator === 'ilike')
    return like(String(one), String(other), operator === 'ilike' || sight.surroundings.isMysql);
  if (/^[=<>]/.test(operator)) return operator.includes('<=>'[compareValues(one, other) + 1]);
  if (operator === '||')
    return sight.surroundings.isMysql ? isTrue(one) || isTrue(other) : `${one}${other}`.slice(0, 1_000_000);
  return calculate(operator, Number(one), Number(other), sight.surroundings.isMysql);
}

function calculate(operator: string, one: number, other: number, isMysql: boolean): Value {
  if ((operator === '/' || operator === '%') && other === 0) {
    if (isMysql) return null;
    throw new SqlError('division');
  }
  if (operator === '+') return tidy(one + other);
  if (operator === '-') return tidy(one - other);
  if (operator === '*') return tidy(one * other);
  if (operator === '%') return one % other;
  // PostgreSQL divides integers with integer division.
  const result = one / other;
  if (isMysql) return Number(result.toFixed(4));
  return Number.isInteger(one) && Number.isInteger(other) ? Math.trunc(result) : tidy(result);
}

/** Hides floating-point error, so that 0.1 + 0.2 is 0.3 as in a database. */
const tidy = (value: number): number => (Number.isInteger(value) ? value : Number(value.toPrecision(15)));

/** Compares two strings as text, and anything else numerically. NULL sorts first. */
export function compareValues(one: Value, other: Value): number {
  if (one === null || other === null) return Number(one !== null) - Number(other !== null);
  if (typeof one === 'string' && typeof other === 'string') return one < other ? -1 : Number(one > other);
  const [left, right] = [numeric(one), numeric(other)];
  return left < right ? -1 : Number(left !== right);
}

const numeric = (value: string | number | boolean): number =>
  value === 'true' || value === 't' ? 1 : value === 'false' || value === 'f' ? 0 : Number(value);

/** Implements LIKE as a glob pattern: `%` matches any text and `_` one character. */
function like(text: string, pattern: string, isLenient: boolean): boolean {
  const glob = pattern.replace(/[%_]|[*?[\\]/g, (mark) => ({ '%': '*', _: '?' })[mark] ?? `\\${mark}`);
  return isLenient ? matches(text.toLowerCase(), glob.toLowerCase()) : matches(text, glob);
}

function aggregate({ name, args: [of], isDistinct, at }: Expression & { kind: 'call' }, sight: Sight): Value {
  const { group, ...rest } = sight;
  if (!group) throw new SqlError('not-grouped', [name], at);
  if (of.kind === 'star') return group.length;
  let values = group.map((row) => evaluate(of, { ...rest, row })).filter((value) => value !== null);
  if (isDistinct) values = [...new Set(values)];
  if (name === 'count') return values.length;
  if (values.length === 0) return null;
  if (name === 'min' || name === 'max') {
    const sign = name === 'min' ? 1 : -1;
    return values.reduce((best, one) => (compareValues(one, best) * sign < 0 ? one : best));
  }
  const sum = tidy(values.reduce((total: number, one) => total + Number(one), 0));
  return name === 'sum' ? sum : tidy(sum / values.length);
}

/** Whether an expression contains an aggregate function. */
export function isAggregate(expression: Expression): boolean {
  if (expression.kind === 'value') return false;
  if (expression.kind === 'call' && aggregates.has(expression.name) && expression.args.length === 1) return true;
  const parts = Object.values(expression).flat(2);
  return parts.some((part) => typeof part === 'object' && isAggregate(part as Expression));
}
