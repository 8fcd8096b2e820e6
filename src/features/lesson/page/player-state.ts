import type { Failure } from '../logic/playthrough.ts';

/** What the guide says about an unfinished task. */
export type Feedback =
  | { readonly kind: 'settling' }
  | { readonly kind: 'remark'; readonly index: number }
  /** `broken` is a `keep` condition, and `unmet` a `check`. */
  | { readonly kind: 'broken' | 'unmet'; readonly failure: Failure };

export interface PlayerState {
  /** The index of the step that is shown, or -1 while the cluster loads. */
  readonly at: number;
  /** The clock is running to the event of the next step, slowing down for what it is about or not. */
  readonly waiting: 'no' | 'watching' | 'skipping';
  /** Why the next step can't be shown. */
  readonly stuck: Failure | undefined;
  /** The index of the submitted choice, by step ID. */
  readonly answers: Readonly<Record<string, number>>;
  /** How many hints are open. */
  readonly hints: number;
  readonly feedback: Feedback | undefined;
  /** The lesson changed since the learner left it, so it started again. */
  readonly restarted: boolean;
  /** The user opened another cluster. */
  readonly left: boolean;
}

/** The part of the state that each step starts with. */
export const stepStart = { waiting: 'no', stuck: undefined, hints: 0, feedback: undefined } as const;

export const initialState: PlayerState = { ...stepStart, at: -1, answers: {}, restarted: false, left: false };
