import type { MarkRecord, MessageRecord, OutputRecord, Tables, TallyRecord } from '../../../../protocol/index.ts';
import type { Values } from '../values.ts';

/** What a lesson can read of a cluster. Each method returns the records after `fromUs`, oldest first. */
export interface ClusterView {
  readonly nowUs: number;
  readonly tables: Tables;
  marks(fromUs: number): readonly MarkRecord[];
  messages(fromUs: number): readonly MessageRecord[];
  tallies(fromUs: number): readonly TallyRecord[];
  /** The input and output of the learner's terminal. */
  output(fromUs: number): readonly OutputRecord[];
}

/** Everything that a condition depends on. Times are in virtual µs. */
export interface Context {
  readonly view: ClusterView;
  readonly values: Values;
  /** When the lesson started. */
  readonly startUs: number;
  /** Conditions on history look at what happened after this, unless they have `since`. */
  readonly fromUs: number;
  /** `after` counts from here, unless the condition has `since`. */
  readonly waitUs: number;
  /** When the step with this ID was reached. */
  readonly reachedUs: (step: string) => number;
}

/** Without a value, the field isn't set. */
export interface FoundField {
  readonly path: string;
  readonly value?: string | undefined;
}

/** What a query found. */
export interface Reading {
  /** How many objects or records matched. */
  readonly count: number;
  readonly value?: string | number | boolean | undefined;
  /** The requests that a share was computed from. */
  readonly requests?: { readonly answered: number; readonly failed: number };
  /** A field that keeps a `cel` expression from being true. */
  readonly wrongField?: { readonly path: string; readonly expected: string; readonly found: string } | undefined;
  /** The objects and fields behind a graded task's failure. */
  readonly objects?: readonly { readonly name: string; readonly fields: readonly FoundField[] }[] | undefined;
  /** Why there is no value, for the lesson's author. */
  readonly error?: string;
}
