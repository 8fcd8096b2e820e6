import type { LoggedCommand, SessionFile } from '../../../../protocol/index.ts';
import type { StoredValue } from '../conditions/near-miss.ts';
import type { Reading } from '../conditions/view.ts';
import type { RequestCounts } from '../request-counts.ts';
import type { Action, TaskTest, Test } from '../schema.ts';
import type { Values } from '../values.ts';

/** What a test needs of its lesson. */
export interface TestSetting {
  readonly values: Values;
  /** When the lesson started. */
  readonly startUs: number;
  /** The test goes on after a `keep` condition has failed, to measure all of the damage. */
  readonly runsToEnd?: boolean;
}

/** The input of the `task-tests` job: to get a number of copies ready, or to run a test. */
export type TestRequest = { readonly session: SessionFile } & (
  { readonly copies: number } | { readonly test: TaskTest; readonly setting: TestSetting }
);

/** The job does a limited amount of work at a time. Repeat the request until it's finished. */
export interface TestReply {
  readonly isFinished: boolean;
  readonly result?: TestResult;
}

/** A connection that a pod tried. */
export interface Connection {
  readonly pod: string;
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
  /** `pod/NAME`, `service/NAME` or an address. */
  readonly to: string;
  readonly port: string;
  readonly isOpen: boolean;
}

/** What a test saw instead of what it expected. */
export type Mismatch =
  /** `exitCode` is undefined if the command didn't end. */
  | {
      readonly command: string;
      readonly exitCode: number | undefined;
      readonly output: string;
      /** The end of each stream, with its whitespace intact. */
      readonly stdout?: string | undefined;
      readonly stderr?: string | undefined;
      /** Where the expected output may come from. */
      readonly stored?: readonly StoredValue[];
      readonly connection?: Connection | undefined;
    }
  /** The query that decided, with its values filled in. With `isNegated`, it should have been false. */
  | { readonly condition: Test; readonly isNegated: boolean; readonly reading: Reading };

export interface TestFailure {
  /** The position of the test's step that failed. */
  readonly at: number;
  /** The lesson's values, and those that the test has read. */
  readonly values: Values;
  readonly mismatch: Mismatch;
  /** What was found, for the lesson's author. */
  readonly found: string;
}

/** What happened in one step of a test. */
export interface StepRecord {
  readonly fromUs: number;
  readonly endUs: number;
  /** What it did, with the values filled in, and the end of what that printed. */
  readonly action?: Action;
  readonly output?: string;
  /** How the command ends is the point of the step, and not only a preparation. */
  readonly isChecked?: boolean;
}

/** The result of one test. It is plain data, so that it can be sent between threads. */
export interface TestResult {
  /** Undefined if the test passed. */
  readonly failure: TestFailure | undefined;
  /** What the test added to the session of its copy, and when it ran. With these, it can be replayed. */
  readonly commands: readonly LoggedCommand[];
  readonly fromUs: number;
  readonly endUs: number;
  /** The steps that were started. */
  readonly steps: readonly StepRecord[];
  /** The highest value that each `keep` step with `atMost` has read, by its position. */
  readonly peaks: Readonly<Record<number, number>>;
  /** How the users' requests ended during the test. */
  readonly requests: RequestCounts;
}

/** The results of a task's tests, in their order, on copies of the cluster as it was at `atUs`. */
export interface TestRun {
  readonly atUs: number;
  /** It may end at the first failure. */
  readonly results: readonly TestResult[];
}
