import { compareQuantities, parseQuantity } from '../../../../simulation/apimachinery/quantity.ts';
import type { Test } from '../schema.ts';
import { durationUs, fillAll } from '../values.ts';
import { matchesText } from './history.ts';
import { read } from './query.ts';
import type { Context, Reading } from './view.ts';

/** The query that decided a condition, with its values filled in. With `isNegated`, it's under a `not`. */
export interface Evidence {
  readonly condition: Test;
  readonly isNegated: boolean;
  readonly reading: Reading;
}

export interface Outcome {
  readonly holds: boolean;
  /** It is true now, but hasn't been for as long as its `for` requires. */
  readonly isSettling: boolean;
  /** What the query found, for the lesson's author. */
  readonly found: string;
  readonly evidence: Evidence;
}

/** For each condition with `for`, the virtual µs since which it has been true. */
export type Timers = Map<Test, number>;

/** Evaluates a valid condition, and updates its timers. */
export function evaluate(test: Test, context: Context, timers: Timers): Outcome {
  const outcome = evaluateNow(test, context, timers);
  if (test.for === undefined) return outcome;
  // Request counts are recorded, so `users` needs no timer.
  if (test.users !== undefined)
    return { ...outcome, isSettling: !outcome.holds && evaluateNow({ ...test, for: '1s' }, context, timers).holds };
  const { nowUs } = context.view;
  if (!outcome.holds) timers.delete(test);
  else if (!timers.has(test)) timers.set(test, nowUs);
  const holds = outcome.holds && nowUs - timers.get(test)! >= durationUs(test.for);
  return { ...outcome, holds, isSettling: outcome.holds && !holds };
}

function evaluateNow(test: Test, context: Context, timers: Timers): Outcome {
  if (test.not) {
    const { holds, found, evidence } = evaluate(test.not, context, timers);
    return { holds: !holds, isSettling: false, found, evidence: { ...evidence, isNegated: !evidence.isNegated } };
  }
  const parts = (test.any ?? test.all)?.map((part) => evaluate(part, context, timers));
  if (parts) {
    const found = parts.map((part) => part.found).join('; ');
    const holds = parts[test.any ? 'some' : 'every']((part) => part.holds);
    const decisive = parts.find((part) => part.holds === holds);
    const evidence = decisive?.evidence ?? { condition: test, isNegated: false, reading: { count: 0 } };
    return { holds, isSettling: false, found, evidence };
  }
  const filled = fillAll(test, context.values);
  const reading = read(filled, context);
  const { count, value, error } = reading;
  const found = error ?? `count ${count}${value === undefined ? '' : `, value ${JSON.stringify(value)}`}`;
  const evidence = { condition: filled, isNegated: false, reading };
  return { holds: passes(filled, reading), isSettling: false, found, evidence };
}

/** Whether a reading meets a single query's comparisons. It ignores `for`. */
export function passes(test: Test, { count, value }: Reading): boolean {
  const { equals, matches, atLeast, atMost, exists } = test;
  const text = value === undefined ? undefined : String(value);
  const results = [
    equals === undefined ? undefined : text === String(equals),
    matches === undefined ? undefined : text !== undefined && matchesText(matches, text),
    atLeast === undefined ? undefined : compare(text, atLeast) >= 0,
    atMost === undefined ? undefined : compare(text, atMost) <= 0,
  ].filter((result) => result !== undefined);
  if (results.length === 0 && test.cel !== undefined) results.push(value === true);
  if (results.length === 0 && test.jsonpath !== undefined) results.push(Boolean(text));
  if (test.count !== undefined) results.push(countPasses(test.count, count));
  if (exists !== undefined) results.push(exists === count > 0);
  return results.length === 0 ? count > 0 : results.every(Boolean);
}

/** Compares numbers or quantities such as `500m`. An empty field is 0, because the API omits zeros. NaN otherwise. */
function compare(text: string | undefined, limit: string | number): number {
  const amount = text === '' ? '0' : text;
  const isValid = amount !== undefined && parseQuantity(amount) !== undefined && parseQuantity(limit) !== undefined;
  return isValid ? compareQuantities(amount, limit) : NaN;
}

function countPasses(wanted: number | string, count: number): boolean {
  if (typeof wanted === 'number') return count === wanted;
  const difference = count - Number(wanted.replace(/^\D+/, ''));
  return difference === 0 ? wanted.includes('=') : wanted.startsWith(difference > 0 ? '>' : '<');
}
