import { entryOf } from '../../logic/graded/attempt.ts';
import type { LoadedLesson } from './load.ts';
import { numberedSteps, replacedSteps } from './released-steps.ts';

const isNumber = (name: string): boolean => /^\d+$/.test(name);

/** What a new link calls a step: its ID, unless that would be read as a number. */
export function stepLinkName({ steps }: LoadedLesson, index: number): string {
  const { id } = steps[index]!;
  return isNumber(id) ? String(index + 1) : id;
}

/**
 * The index of the step that a link names by its ID or its number, counted from 1. Undefined if there is none. In a
 * built-in lesson, a released number follows its step when that moves, and a removed step leads to its replacement.
 */
export function linkedStepIndex({ key, steps }: LoadedLesson, name: string): number | undefined {
  const at = Number(name) - 1;
  const named = isNumber(name) ? (entryOf(numberedSteps, key)?.split(' ')[at] ?? steps[at]?.id) : name;
  if (named === undefined) return undefined;
  const current = entryOf(entryOf(replacedSteps, key) ?? {}, named) ?? named;
  const index = steps.findIndex(({ id }) => id === current);
  return index < 0 ? undefined : index;
}
