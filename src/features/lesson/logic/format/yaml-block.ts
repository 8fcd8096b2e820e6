import { CORE_SCHEMA, load, YAMLException } from 'js-yaml';
import type * as z from 'zod/mini';
import type { Refusal } from '../../../../protocol/index.ts';
import { take, type Taken } from '../../../../protocol/validation/schema.ts';
import { parseYaml, positionAt, rangeOf, stepsOf, YamlError } from '../../../../yaml/index.ts';
import type { LessonProblem } from './problems.ts';

/** Aliases can repeat data, so a block is also limited by the number of values that it expands to. */
const MAX_VALUES = 100_000;

const STEP_KINDS = 'run, expect, keep, values, fault, apply, traffic, sleep';

/** The front matter or a step block. */
export interface YamlBlock {
  readonly text: string;
  /** The line of the file on which `text` starts, counted from 1. */
  readonly line: number;
}

/** The line of a field such as `check[0].get`, or of the nearest field around it that exists. */
export function lineOf({ text, line }: YamlBlock, field: string): number {
  try {
    const root = parseYaml(text);
    return root ? line + positionAt(text, rangeOf(root, stepsOf(field)).from).line - 1 : line;
  } catch (error) {
    if (error instanceof YamlError) return line;
    throw error;
  }
}

function fitsLimit(data: unknown): boolean {
  const pending = [data];
  for (let seen = 0; seen < MAX_VALUES; seen++) {
    if (pending.length === 0) return true;
    const value = pending.pop();
    if (typeof value === 'object' && value !== null) for (const part of Object.values(value)) pending.push(part);
  }
  return false;
}

/** Reads YAML 1.2. An empty block is an empty object. Adds to `problems` and returns undefined if it is invalid. */
export function loadBlock({ text, line }: YamlBlock, problems: LessonProblem[]): unknown {
  try {
    const data = /^\s*[^\s#]/m.test(text) ? load(text, { schema: CORE_SCHEMA, maxAliases: 100, maxDepth: 40 }) : {};
    if (fitsLimit(data)) return data ?? {};
    problems.push({ line, field: '', reason: 'yaml', detail: 'its aliases expand to too much data' });
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    const index = error.mark?.line ?? 0;
    const tab = text.split('\n').findIndex((row, at) => Math.abs(at - index) <= 1 && /^ *\t/.test(row));
    problems.push({
      line: line + (tab < 0 ? index : tab),
      field: '',
      reason: tab < 0 ? 'yaml' : 'tab',
      detail: error.reason,
    });
  }
  return undefined;
}

/** Whether data has a field such as `check[0].get`. A name can contain dots, as in `files.web.yaml`. */
function hasField(data: unknown, field: string): boolean {
  if (field === '') return data !== undefined;
  if (typeof data !== 'object' || data === null) return false;
  return Object.entries(data).some(([key, value]) => {
    const name = Array.isArray(data) ? `[${key}]` : key;
    const rest = field.slice(name.length);
    return field.startsWith(name) && /^($|[.[])/.test(rest) && hasField(value, rest.replace(/^\./, ''));
  });
}

/** The problem for a value of `data` that a schema refused. */
export function problemOf(block: YamlBlock, data: unknown, { field, ...refusal }: Refusal): LessonProblem {
  const place = { line: lineOf(block, field), field };
  const isMissing = !hasField(data, field);
  // A test's step of no known kind is closest to a fault.
  if (isMissing && /\.steps\[\d+\]\.fault$/.test(field))
    return { ...place, field: field.replace(/\.fault$/, ''), reason: 'noSource', detail: STEP_KINDS };
  if (isMissing) return { ...place, reason: 'required' };
  return refusal.isUnknownField
    ? { ...place, reason: 'unknownField', detail: refusal.limit }
    : { ...place, reason: refusal };
}

/** Checks a block's data against a schema. Adds to `problems` and returns undefined if it doesn't fit. */
export function checkBlock<Schema extends z.ZodMiniType>(
  schema: Schema,
  block: YamlBlock,
  data: unknown,
  problems: LessonProblem[],
): Taken<Schema> | undefined {
  if (data === undefined) return undefined;
  const checked = take(schema, data, '');
  if (checked.ok) return checked.value;
  problems.push(problemOf(block, data, checked.refusal));
  return undefined;
}
