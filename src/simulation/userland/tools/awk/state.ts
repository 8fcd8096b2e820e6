import { limitMessage } from '../../../apimachinery/limit-error.ts';
import type { SafeRegExp } from '../../../apimachinery/regexp/safe-regexp.ts';
import { expressionOf } from '../expression.ts';
import type { Value } from './syntax.ts';

export type AwkArray = Map<string, Value>;

const MAX_FIELDS = 100_000;

const looksLikeNumber = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?\s*$/;

export function numberOf(value: Value): number {
  if (typeof value === 'number') return value;
  const text = typeof value === 'string' ? value : value.text;
  const [found] = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/.exec(text) ?? [];
  return found === undefined ? 0 : Number(found);
}

export function textOf(value: Value): string {
  if (typeof value === 'string') return value;
  if (typeof value !== 'number') return value.text;
  if (Number.isInteger(value)) return Math.abs(value) < 1e16 ? String(value) : BigInt(value).toString();
  if (Number.isNaN(value)) return 'nan';
  return Number.isFinite(value) ? String(Number(value.toPrecision(6))) : value > 0 ? 'inf' : '-inf';
}

export const isTrue = (value: Value): boolean =>
  typeof value === 'number'
    ? value !== 0
    : typeof value === 'string'
      ? value !== ''
      : looksLikeNumber.test(value.text)
        ? Number(value.text) !== 0
        : value.text !== '';

/** Compares numerically if both values are numbers or numeric-looking fields, and as strings otherwise. */
export function compare(a: Value, b: Value): number {
  const isNumber = (value: Value): boolean =>
    typeof value === 'number' || (typeof value !== 'string' && (looksLikeNumber.test(value.text) || value.text === ''));
  if (isNumber(a) && isNumber(b)) return numberOf(a) - numberOf(b);
  const [left, right] = [textOf(a), textOf(b)];
  return left < right ? -1 : left > right ? 1 : 0;
}

/** Compiles a string that is used as a regular expression. Throws a message if it is invalid. */
export function patternOf(text: string): SafeRegExp {
  const expression = expressionOf(text, true);
  if (!expression) throw `bad regex /${text}/`;
  return expression;
}

/** The current record and its fields. */
export class Row {
  private text = '';
  private cells: string[] | undefined = [];
  private isStale = false;
  /** FS and OFS. */
  readonly separators: () => { readonly between: string; readonly out: string };

  constructor(separators: Row['separators']) {
    this.separators = separators;
  }

  take(text: string): void {
    this.text = text;
    this.cells = undefined;
    this.isStale = false;
  }

  private get fields(): string[] {
    return (this.cells ??= fieldsOf(this.text, this.separators().between));
  }

  get count(): number {
    return this.fields.length;
  }

  set count(count: number) {
    const { fields } = this;
    if (count > Math.max(MAX_FIELDS, fields.length)) throw limitMessage('too many fields', `${MAX_FIELDS} fields`);
    while (fields.length < count) fields.push('');
    fields.length = Math.min(fields.length, Math.max(0, count));
    this.isStale = true;
  }

  get(index: number): string {
    if (index !== 0) return this.fields[index - 1] ?? '';
    if (this.isStale) this.text = this.fields.join(this.separators().out);
    this.isStale = false;
    return this.text;
  }

  set(index: number, text: string): void {
    if (index === 0) return this.take(text);
    if (index > this.count) this.count = index;
    this.fields[index - 1] = text;
    this.isStale = true;
  }
}

export function fieldsOf(text: string, separator: string | SafeRegExp): string[] {
  if (text === '') return [];
  if (typeof separator !== 'string') return separator.split(text);
  if (separator === ' ') return text.split(/[ \t\n]+/).filter(Boolean);
  if (separator === '') return [...text];
  return separator.length === 1 ? text.split(separator) : patternOf(separator).split(text);
}
