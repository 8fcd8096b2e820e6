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
export function linkedStepIndex(lesson: LoadedLesson, name: string): number | undefined {
  const { key, steps } = lesson;
  const at = Number(name) - 1;
  const named = isNumber(name) ? (entryOf(numberedSteps, key)?.split(' ')[at] ?? steps[at]?.id) : name;
  return named === undefined ? undefined : currentStepIndex(lesson, named);
}

/** The index of the step with this ID, or of the one that replaced it. */
export function currentStepIndex(lesson: LoadedLesson, id: string): number | undefined {
  const replacement = entryOf(entryOf(replacedSteps, lesson.key) ?? {}, id);
  if (replacement !== undefined) return currentStepIndex(lesson, replacement);
  const index = lesson.steps.findIndex((step) => step.id === id);
  return index < 0 ? undefined : index;
}
