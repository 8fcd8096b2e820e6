import type { MarkRecord } from '../../protocol/index.ts';
import type { Store } from './store.ts';

/** A student's namespace or user, also as part of a key or a message. */
const STUDENTS = /(?<![\w-])student-[a-z\d-]+/g;

export const isOthers = (text: string, own: string): boolean => text.match(STUDENTS)?.some((id) => id !== own) ?? false;

/** How many of a class's commands to search, which happens on every frame. */
const SEARCHED = 100;

/** The last command or fault at or before `us`. A mark has no author, so in a class it must match a line typed here. */
export function lastOwnAct({ marks, transcript, isInClass }: Store, us: number): MarkRecord | undefined {
  if (!isInClass) return marks.lastAct(us);
  const { typedHere } = transcript.getState();
  return marks
    .actsUntil(us)
    .slice(-SEARCHED)
    .findLast(({ method }) => typedHere.has(method) || typedHere.has(method.replace(/^kubectl/, 'k')));
}
