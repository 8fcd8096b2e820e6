import { createStore, type StoreApi } from 'zustand/vanilla';
import { keep, store } from '../../../../app/state/index.ts';
import { StorageWarning } from '../../../../app/state/storage/storage-warning.ts';
import { StoredWork } from '../../../../app/state/storage/stored-work.ts';

/** How many of a lesson's questions were answered correctly. */
export interface Finish {
  readonly right: number;
  readonly of: number;
}

/** The latest first answer to a question that was missed once. A correct one is kept, so that it wins a merge. */
interface Attempt {
  readonly missed: boolean;
  readonly atMs: number;
}

export interface Progress {
  /** By the id of the lesson, or `recall:ROUND`. */
  readonly finished: Readonly<Record<string, Finish>>;
  /** By `LESSON/STEP`, or `recall:ROUND`. */
  readonly review?: Readonly<Record<string, Attempt>>;
}

const KEY = 'kubeglass.lessons';
export const PROGRESS_FILE = 'kubeglass-lessons.json';
const MOST_LESSONS = 500;

const isCount = (value: unknown): value is number => Number.isInteger(value) && (value as number) >= 0;
const isFinish = (value: unknown): value is Finish => {
  const { right, of } = (value ?? {}) as Partial<Finish>;
  return isCount(right) && isCount(of) && right <= of && of < 1_000;
};

function isAttempt(value: unknown): value is Attempt {
  const { missed, atMs } = (value ?? {}) as Partial<Attempt>;
  return typeof missed === 'boolean' && isCount(atMs);
}

/** Leaves out damaged entries, which aren't worth losing the finished lessons for. */
function withReview(finished: Progress['finished'], entries: readonly [string, unknown][]): Progress {
  const whole = entries.filter((entry): entry is [string, Attempt] => isAttempt(entry[1])).slice(0, MOST_LESSONS);
  return whole.length > 0 ? { finished, review: Object.fromEntries(whole) } : { finished };
}

/** Returns undefined if the text isn't from `progressText`, or is damaged. */
export function readProgress(text: string): Progress | undefined {
  try {
    const { version, finished, review } = JSON.parse(text) as Readonly<Record<string, unknown>>;
    if (version !== 1 || typeof finished !== 'object' || finished === null) return undefined;
    const entries = Object.entries(finished);
    const isWhole = entries.length <= MOST_LESSONS && entries.every(([, finish]) => isFinish(finish));
    return isWhole ? withReview(finished as Progress['finished'], Object.entries(review ?? {})) : undefined;
  } catch {
    return undefined;
  }
}

export const progressText = ({ finished, review }: Progress): string =>
  `${JSON.stringify({ version: 1, finished, review }, null, 2)}\n`;

const best = (one: Finish | undefined, other: Finish): Finish =>
  one && one.of > 0 && one.right * other.of >= other.right * one.of ? one : other;

/** Keeps the better result for each lesson, and the later attempt at each question. */
function joined(one: Progress, other: Progress): Progress {
  const finished = { ...one.finished };
  for (const [id, finish] of Object.entries(other.finished)) finished[id] = best(finished[id], finish);
  const attempts = [one, other].flatMap(({ review = {} }) => Object.entries(review));
  const latest = new Map(attempts.sort(([, first], [, second]) => first.atMs - second.atMs));
  return withReview(finished, [...latest]);
}

/** Merges a backup's progress into the stored one. Returns undefined for other work, and for unreadable progress. */
export function mergeProgress(key: string, stored: string, restored: string): string | undefined {
  const [one, other] = key === KEY ? [stored, restored].map(readProgress) : [];
  return one && other && progressText(joined(one, other));
}

/** The lessons that the user has finished. Progress from other tabs is merged, never overwritten. */
export class SavedProgress {
  readonly state: StoreApi<Progress> = createStore<Progress>()(() => ({ finished: {} }));
  private readonly stored = new StoredWork(KEY, { isWork: (text) => text !== '', keep: (text) => this.merge(text) });
  // An embedded lesson often has no storage, and its reader doesn't expect it to save anything.
  private readonly warning = new StorageWarning((notice) => void (store().options.embedded || store().tell(notice)));

  constructor() {
    this.refresh();
  }

  /** Takes in what other tabs have stored. */
  refresh(): void {
    const text = this.stored.read();
    if (text) this.merge(text);
  }

  add(more: Progress): void {
    this.state.setState((before) => joined(before, more));
    const content = (): string => progressText(this.state.getState());
    const download = { name: PROGRESS_FILE, content };
    this.warning.report(this.stored.write(content) === 'failed', { key: 'progress-not-saved', download });
  }

  private merge(text: string): void {
    const other = readProgress(text);
    if (other) this.state.setState((before) => joined(before, other));
    // A newer version may be able to read it.
    else keep(`${KEY}.unreadable`, text);
  }
}

/** Read from the browser's storage on first use. */
const page = createStore<{ readonly saved?: SavedProgress }>(() => ({}));

function pageProgress(): SavedProgress {
  const known = page.getState().saved;
  if (known) return known;
  const saved = new SavedProgress();
  page.setState({ saved });
  globalThis.addEventListener?.('storage', ({ key }) => void (key === KEY && saved.refresh()));
  return saved;
}

/** The user's progress, stored in the browser. */
export const progress = (): StoreApi<Progress> => pageProgress().state;

/** Adds finished lessons or attempts to the stored progress. */
export const saveProgress = (more: Progress): void => pageProgress().add(more);
