import { compareStrings, deepEqual, sortedEntries } from '../equality.ts';
import { compareQuantities, parseQuantity } from '../quantity.ts';
import type { Operand, Step } from './parse.ts';

/** Thrown when a path can't be evaluated, for example for an index out of bounds. */
export class JsonPathError extends Error {
  override name = 'JsonPathError';
}

/**
 * Returns the values that a path selects from each of `start`, in order. With `strict`, a field that no value has is an
 * error. Source: client-go util/jsonpath, walk.
 */
export function walk(steps: readonly Step[], start: readonly unknown[], root: unknown, strict = false): unknown[] {
  let values: unknown[] = [...start];
  for (const step of steps) {
    values =
      step.type === 'union'
        ? step.paths.flatMap((path) => walk(path, values, root))
        : values.flatMap((value) => take(step, value, root));
    if (strict && step.type === 'field' && values.length === 0) throw new JsonPathError(`${step.name} is not found`);
  }
  return values;
}

function take(step: Exclude<Step, { type: 'union' }>, value: unknown, root: unknown): unknown[] {
  switch (step.type) {
    case 'field':
      return fieldOf(value, step.name);
    case 'wildcard':
      return childrenOf(value);
    case 'recursive':
      return [value, ...descendants(value)];
    case 'slice':
      return slice(value, step);
    case 'filter':
      return childrenOf(value).filter((item) => passes(step, item, root));
  }
}

function fieldOf(value: unknown, name: string): unknown[] {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return [];
  const found = Object.hasOwn(value, name) ? (value as Record<string, unknown>)[name] : undefined;
  return found === undefined ? [] : [found];
}

function childrenOf(value: unknown): unknown[] {
  if (Array.isArray(value)) return value;
  return value !== null && typeof value === 'object' ? sortedEntries(value).map(([, child]) => child as unknown) : [];
}

function descendants(value: unknown): unknown[] {
  return childrenOf(value).flatMap((child) =>
    child !== null && typeof child === 'object' ? [child, ...descendants(child)] : [],
  );
}

function slice(list: unknown, step: Extract<Step, { type: 'slice' }>): unknown[] {
  if (list === null || list === undefined) return [];
  if (!Array.isArray(list)) throw new JsonPathError(`${goType(list)} is not array or slice`);
  const { length } = list as readonly unknown[];
  const from = (step.from ?? 0) < 0 ? step.from! + length : (step.from ?? 0);
  const to = step.index ? from + 1 : step.to === undefined ? length : step.to < 0 ? step.to + length : step.to;
  if (from === to) return [];
  if (from >= length || from < 0) throw new JsonPathError(`array index out of bounds: index ${from}, length ${length}`);
  if (to > length || to < 0) throw new JsonPathError(`array index out of bounds: index ${to - 1}, length ${length}`);
  if (from > to) throw new JsonPathError(`starting index ${from} is greater than ending index ${to}`);
  const by = step.by ?? 1;
  if (by <= 0) throw new JsonPathError('step must be > 0');
  return (list as readonly unknown[]).slice(from, to).filter((_, i) => i % by === 0);
}

function goType(value: NonNullable<unknown>): string {
  if (typeof value === 'object') return 'map[string]interface {}';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  return typeof value === 'boolean' ? 'bool' : 'string';
}

function passes(step: Extract<Step, { type: 'filter' }>, item: unknown, root: unknown): boolean {
  const left = valueOf(step.left, item, root);
  if (step.operator === undefined || step.right === undefined) return left.length > 0;
  const right = valueOf(step.right, item, root);
  if (left.length === 0 || right.length === 0) return false;
  return compare(step.operator, left[0], right[0]);
}

const valueOf = (operand: Operand, item: unknown, root: unknown): unknown[] =>
  'literal' in operand ? [operand.literal] : walk(operand.path, [item], root);

function compare(operator: string, left: unknown, right: unknown): boolean {
  if (operator === '==') return deepEqual(left, right);
  if (operator === '!=') return !deepEqual(left, right);
  const order = orderOf(left, right);
  if (operator === '<') return order < 0;
  if (operator === '<=') return order <= 0;
  return operator === '>' ? order > 0 : order >= 0;
}

/** Compares numbers and quantities by value, and everything else as text. Source: kubectl cmd/get/sorter.go, isLess. */
export function orderOf(left: unknown, right: unknown): number {
  if (typeof left === 'number' && typeof right === 'number') return left - right;
  const [a, b] = [textOf(left), textOf(right)];
  if (parseQuantity(a) && parseQuantity(b)) return compareQuantities(a, b);
  return compareStrings(a, b);
}

function textOf(value: unknown): string {
  if (value === null || value === undefined) return '';
  return typeof value === 'string' ? value : JSON.stringify(value);
}
