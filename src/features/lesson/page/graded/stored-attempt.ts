import { StoredWork, workKeys, workText } from '../../../../app/state/storage/stored-work.ts';
import { entryOf, type TaskScore, type TaskWork } from '../../logic/graded/attempt.ts';
import { containingText, continuesLog, hasAnswersOf } from '../../logic/contained-work.ts';
import type { LessonFiles } from '../editor/drafts.ts';

export interface Student {
  readonly name: string;
  readonly id: string;
}

/** One try at a graded lesson, as the browser keeps it. Records are by task ID. */
export interface Attempt {
  /** The key of a built-in exam, or the files of any other lesson. */
  readonly lesson: string | LessonFiles;
  /** Set if it's homework. */
  readonly student?: Student | undefined;
  /** The ID of the only task, if it's practiced alone. */
  readonly practiced?: string | undefined;
  /** What `lessonFor` makes the seed from. */
  readonly seedName: string;
  /** The revision of the simulation's rules that the work is done under. */
  readonly simulationRevision: number;
  /** The tasks that it began with, and their points. Attempts from earlier versions don't have it. */
  readonly points?: Readonly<Record<string, number>> | undefined;
  /** Real times, in ms since 1970. */
  readonly startedAtMs?: number | undefined;
  readonly finishedAtMs?: number | undefined;
  /** The real time spent on the page. */
  readonly seconds: number;
  /** How long each task was open, also behind another tab. Attempts from earlier versions don't have it. */
  readonly taskSeconds?: Readonly<Record<string, number>> | undefined;
  /** The ID of the task that is shown. */
  readonly current?: string | undefined;
  readonly work: Readonly<Record<string, TaskWork>>;
  /** The index of the selected choice. */
  readonly answers: Readonly<Record<string, number>>;
  /** How many hints were opened. One more than the task has means that its solution was opened. */
  readonly hints: Readonly<Record<string, number>>;
  readonly flagged: readonly string[];
  /** The tasks that have been scored since the attempt was finished. */
  readonly scores: Readonly<Record<string, TaskScore>>;
  /** Counts the changes other than the passing of time, so that a stale tab can be recognized. */
  readonly changes: number;
}

const PREFIX = 'kubeglass.graded:';

function attemptIn(text = ''): Attempt | undefined {
  try {
    const attempt = JSON.parse(text) as Attempt;
    const { lesson, seedName, work, answers, hints, scores, flagged, seconds, changes } = attempt;
    const isWhole =
      (typeof lesson === 'string' || [lesson.source, lesson.translation].every((file) => typeof file === 'string')) &&
      typeof seedName === 'string' &&
      [answers, hints, scores].every((record) => record instanceof Object) &&
      [flagged, ...Object.values(work).map(({ commands }) => commands)].every(Array.isArray) &&
      [seconds, changes, attempt.simulationRevision].every(Number.isFinite);
    return isWhole ? attempt : undefined;
  } catch {
    return undefined;
  }
}

const isSameAttempt = (one: Attempt, other: Attempt): boolean =>
  one.seedName === other.seedName && one.startedAtMs === other.startedAtMs;

/** The counters of two different attempts can't be compared. */
function isAhead(storedText: string, ownText: string): boolean {
  const [stored, own] = [attemptIn(storedText), attemptIn(ownText)];
  if (!stored || !own) return stored !== undefined;
  return stored.changes === own.changes || supersedes(stored, own);
}

/** Whether a stored attempt has changes that a tab's own copy lacks. */
export const supersedes = (stored: Attempt, own: Attempt): boolean =>
  stored.changes > own.changes || (stored.startedAtMs !== undefined && !isSameAttempt(stored, own));

/** Where a tab saves an attempt. It never overwrites changes that it hasn't seen. */
export const storedAttempt = (key: string): StoredWork => new StoredWork(`${PREFIX}${key}`, { isAhead });

/** Returns undefined if there is no attempt with this key, or if it is damaged. */
export const findAttempt = (key: string): Attempt | undefined => attemptIn(workText(`${PREFIX}${key}`));

export const attemptsStartingWith = (start: string): Attempt[] =>
  workKeys().flatMap((key) => (key.startsWith(PREFIX + start) && attemptIn(workText(key))) || []);

/** Where a finished attempt is kept once a new one takes its key. */
const earlierKey = (key: string, { seedName }: Attempt): string => `earlier:${key}#${seedName}`;

/** The inverse of `earlierKey`. Any other key is returned as it is. */
export const latestKey = (key: string): string => /^earlier:(.*)#/.exec(key)?.[1] ?? key;

/** The finished attempts at the lesson that a key belongs to, the latest first. */
export function finishedAttempts(key: string): { readonly key: string; readonly attempt: Attempt }[] {
  const base = latestKey(key);
  const latest = findAttempt(base);
  const earlier = attemptsStartingWith(`earlier:${base}#`).map((attempt) => ({
    key: earlierKey(base, attempt),
    attempt,
  }));
  // A restore can bring back as the latest attempt one that is also kept as an earlier one.
  const all =
    latest?.finishedAtMs === undefined
      ? earlier
      : [{ key: base, attempt: latest }, ...earlier.filter(({ attempt }) => !isSameAttempt(attempt, latest))];
  return all.sort((a, b) => b.attempt.finishedAtMs! - a.attempt.finishedAtMs!);
}

/** Copies a finished attempt to its `earlierKey`. Returns false if storage has the attempt, but no room for the copy. */
export function keepAsEarlier(key: string, attempt: Attempt): boolean {
  const copy = storedAttempt(earlierKey(key, attempt));
  if (copy.write(() => JSON.stringify(attempt)) !== 'failed' || storedAttempt(key).read() === undefined) return true;
  copy.remove();
  return false;
}

/** Reads the text under a storage key. Returns undefined for other work. */
export const attemptAt = (key: string, text: string): Attempt | undefined =>
  key.startsWith(PREFIX) ? attemptIn(text) : undefined;

function contains(one: Attempt, other: Attempt): boolean {
  return (
    (other.startedAtMs === undefined || (isSameAttempt(one, other) && one.changes >= other.changes)) &&
    (other.finishedAtMs === undefined || other.finishedAtMs === one.finishedAtMs) &&
    other.flagged.every((id) => one.flagged.includes(id)) &&
    hasAnswersOf(one, other) &&
    Object.entries(other.work).every(([id, { commands }]) =>
      continuesLog(entryOf(one.work, id)?.commands ?? [], commands),
    )
  );
}

/** Of a stored attempt and a backup's, the one that continues the other. Returns undefined if neither does. */
export function mergeAttempts(key: string, stored: string, restored: string): string | undefined {
  const attempt = attemptAt(key, restored);
  const earlier = attempt && findAttempt(earlierKey(key.slice(PREFIX.length), attempt));
  if (earlier && contains(earlier, attempt)) return stored;
  return containingText([stored, restored], (text) => attemptAt(key, text), contains);
}
