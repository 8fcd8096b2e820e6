// Compares two copies of a learner's work, to find out whether one of them makes the other unnecessary.
import type { LoggedCommand } from '../../../protocol/index.ts';
import { deepEqual } from '../../../simulation/apimachinery/equality.ts';

interface Answered {
  readonly answers: Readonly<Record<string, number>>;
  readonly hints: Readonly<Record<string, number>>;
}

/** Whether a log begins with another one. Times are ignored, because a pending command is saved with a provisional one. */
export const continuesLog = (log: readonly LoggedCommand[], start: readonly LoggedCommand[]): boolean =>
  start.every((entry, index) => deepEqual(entry?.command, log[index]?.command));

/** Whether `one` has all the answers and opened hints of `other`. */
export const hasAnswersOf = (one: Answered, other: Answered): boolean =>
  Object.entries(other.answers).every(([id, choice]) => one.answers[id] === choice) &&
  Object.entries(other.hints).every(([id, count]) => (one.hints[id] ?? 0) >= count);

/** The text that contains all the work of the other one, or undefined if neither does or if one is damaged. */
export function containingText<T>(
  texts: readonly [stored: string, restored: string],
  read: (text: string) => T | undefined,
  contains: (one: T, other: T) => boolean,
): string | undefined {
  const [stored, restored] = texts.map(read);
  if (!stored || !restored) return undefined;
  return contains(stored, restored) ? texts[0] : contains(restored, stored) ? texts[1] : undefined;
}
