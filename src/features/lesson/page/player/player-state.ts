import type { Store } from '../../../../app/state/index.ts';
import type { SessionFile } from '../../../../protocol/index.ts';
import type { Failure, Judgment } from '../../logic/playthrough.ts';
import type { TestResult } from '../../logic/task-tests/result.ts';
import type { TestClock } from '../task-tests/test-clock.ts';

/** What the guide says about an unfinished task. */
export type Feedback =
  | { readonly kind: 'settling' }
  | { readonly kind: 'remark'; readonly index: number }
  /** `broken` is a `keep` condition, and `unmet` a `check`. */
  | { readonly kind: 'broken' | 'unmet'; readonly failure: Failure };

/** The latest run of a task's tests. */
export interface TestsState {
  /** What the tests' copies were made from. */
  readonly session?: SessionFile;
  /** Those that have ended. */
  readonly results: readonly TestResult[];
  /** The position of the test that is running. */
  readonly running?: number | undefined;
  /** The cluster has changed since. */
  readonly isOutdated?: boolean;
  readonly hasCrashed?: boolean;
}

/** A test runs with the learner's changes, and for comparison without them. */
export type Side = 'before' | 'yours';

export interface WatchedRun {
  readonly side: Side;
  /** The part that is played. */
  readonly result: TestResult;
  /** Returns the store that has the run, or will soon. */
  readonly open: () => Store;
}

/** A test whose copies the stage shows. */
export interface Watched {
  readonly index: number;
  /** The learner's is last. */
  readonly runs: readonly WatchedRun[];
  readonly clock: TestClock;
  /** It started by itself, and the guide doesn't say how the tests ended until it's over. */
  readonly holdsVerdict: boolean;
}

export interface PlayerState {
  /** The editor's last Apply failed, and its text still differs from the cluster. */
  readonly isRefused?: boolean;
  /** The index of the step that is shown, or -1 while the cluster loads. */
  readonly at: number;
  /** The clock is running to the event of the next step, slowing down for what it is about or not. */
  readonly waiting: 'no' | 'watching' | 'skipping';
  /** Why the next step can't be shown. */
  readonly stuck: Failure | undefined;
  /** The index of the submitted choice, by step ID. */
  readonly answers: Readonly<Record<string, number>>;
  /** Set once the learner has moved between the step at `at` and the prediction's verdict that precedes it. */
  readonly verdict?: { readonly at: number; readonly isShown: boolean } | undefined;
  /** How many hints are open. */
  readonly hints: number;
  readonly feedback: Feedback | undefined;
  /** The state of the latest task's conditions and tests. */
  readonly conditions: Judgment['conditions'];
  readonly tests: TestsState;
  readonly watched: Watched | undefined;
  /** How many commands the log had when the learner last typed in a goal's editor. */
  readonly editedAfter?: number | undefined;
  /** The latest step is a goal that the learner has reached. */
  readonly isSolved: boolean;
  /** The learner has gone on from the last step. */
  readonly isFinished: boolean;
  /** Applies the goal's manifest, if that differs from the cluster. */
  readonly apply?: (() => void) | undefined;
  /** The lesson changed since the learner left it, so it started again. */
  readonly restarted: boolean;
  /** The step at which an unfinished lesson was opened again. */
  readonly continuedAt: number | undefined;
  /** The step at which a lesson that has changed since the learner left it continued, in a new cluster. */
  readonly updatedAt: number | undefined;
  /** The user opened another cluster. */
  readonly left: boolean;
}

/** The part of the state that each step starts with. */
export const stepStart = {
  waiting: 'no',
  stuck: undefined,
  hints: 0,
  feedback: undefined,
  watched: undefined,
  isFinished: false,
} as const;

/** The part that stays while the learner looks back at earlier steps. */
export const taskStart = { conditions: [], tests: { results: [] }, isSolved: false, editedAfter: undefined } as const;

export const initialState: PlayerState = {
  ...stepStart,
  ...taskStart,
  at: -1,
  answers: {},
  restarted: false,
  continuedAt: undefined,
  updatedAt: undefined,
  left: false,
};

/** What was found changes from frame to frame, but the text doesn't. */
export const identityOf = (feedback: Feedback | undefined): string | undefined =>
  JSON.stringify(feedback, ['kind', 'index', 'failure', 'step', 'field']);

export function feedbackOf(
  { broken, remark, isSettling, holds, unmet }: Judgment,
  asksForCheck: boolean,
): Feedback | undefined {
  if (broken) return { kind: 'broken', failure: broken };
  if (isSettling) return { kind: 'settling' };
  if (remark >= 0) return { kind: 'remark', index: remark };
  // The checklist explains a failed test.
  return asksForCheck && !holds ? { kind: 'unmet', failure: unmet! } : undefined;
}
