import type { LoggedCommand, SessionFile } from '../../../../protocol/index.ts';
import type { Evidence } from '../conditions/evaluate.ts';
import type { Lesson, Step } from '../lesson.ts';
import type { TestFailure, TestResult } from '../task-tests/result.ts';
import type { Values } from '../values.ts';
import type { Grant } from './grants.ts';
import { tasksOf } from './tasks.ts';

// A student's work on a graded lesson and its score. All of it is plain data, so that it can be stored and sent.

/** The cluster in which work on a task begins. */
export interface TaskStart {
  readonly session: SessionFile;
  /** The task's `variables` and `values`. */
  readonly values: Values;
}

/** What a student did in one task. Times are in virtual µs. */
export interface TaskWork {
  /** When the task's setup had ended. If a later version takes longer, the commands are replayed that much later. */
  readonly startUs: number;
  readonly endUs: number;
  /** The student's own commands. */
  readonly commands: readonly LoggedCommand[];
}

/** The result of one `check`, `keep` or test. */
export interface Criterion {
  readonly field: 'check' | 'keep' | 'tests';
  readonly index: number;
  readonly passed: boolean;
  /** What a condition found, for the lesson's author. */
  readonly found?: string | undefined;
  /** Why a condition failed. */
  readonly evidence?: Evidence | undefined;
  readonly failure?: TestFailure | undefined;
}

export interface TaskScore {
  /** From 0 to the task's points, with at most two decimals. */
  readonly points: number;
  /** Empty for a question, and for a task without any commands. */
  readonly criteria: readonly Criterion[];
}

/** A command of a task's `diagnosis`, and what it printed. */
export interface DiagnosisStep {
  readonly command: string;
  readonly output: string;
}

/** A file or a manifest that a student wrote. */
export interface SavedText {
  /** The file's path, or else the command that took the text. */
  readonly name: string;
  readonly text: string;
  /** The text before the student's changes, if there was one. */
  readonly before?: string | undefined;
}

/** The input of the `graded-task` job. `lesson` is JSON, because a message can't carry the steps' functions. */
export interface TaskRequest {
  readonly lesson: string;
  readonly at: number;
  readonly work?: TaskWork | undefined;
  /** What to reply with besides the start. By default, the score of the work. */
  readonly wants?: 'diagnosis' | 'saved' | 'review' | undefined;
}

/** How some work was scored, to be watched. */
export interface ScoringRun {
  /** The work, and then the tests. */
  readonly session: SessionFile;
  /** When the conditions were judged, before any test. */
  readonly endUs: number;
  readonly tests: readonly TestResult[];
  readonly grants: readonly Grant[];
}

export interface TaskReply {
  readonly start: TaskStart;
  readonly score?: TaskScore;
  readonly run?: ScoringRun;
  readonly diagnosis?: readonly DiagnosisStep[];
  readonly saved?: readonly SavedText[];
}

/** A record's own entry. A task's ID can be `constructor`. */
export const entryOf = <T>(record: Readonly<Record<string, T>>, id: string): T | undefined =>
  Object.hasOwn(record, id) ? record[id] : undefined;

/** The score of a question, or of a task without commands. Undefined if the work has to be replayed. */
export function scoreWithoutReplay({ choices, points = 0 }: Step, work?: TaskWork, answer = -1): TaskScore | undefined {
  if (!choices && work && work.commands.length > 0) return undefined;
  return { points: choices?.[answer]?.correct ? points : 0, criteria: [] };
}

/** Whether a question has no answer, or another task no commands. */
export const isSkipped = (
  { id, choices }: Step,
  {
    work,
    answers,
  }: { readonly work: Readonly<Record<string, TaskWork>>; readonly answers: Readonly<Record<string, number>> },
): boolean => (choices ? entryOf(answers, id) === undefined : !entryOf(work, id)?.commands.length);

export const roundPoints = (points: number): number => Math.round(points * 100) / 100;

export interface Total {
  readonly points: number;
  readonly possible: number;
  /** Rounded down, so that it reaches `passPercent` only if the points do. */
  readonly percent: number;
}

/** Adds up the points of a lesson's tasks, or of one domain's. `pointsOf` gets a task's ID. */
export function totalOf(lesson: Lesson, pointsOf: (id: string) => number | undefined, domain?: string): Total {
  const steps = tasksOf(lesson).flatMap(({ step }) => (domain === undefined || step.domain === domain ? step : []));
  const points = roundPoints(steps.reduce((sum, { id }) => sum + (pointsOf(id) ?? 0), 0));
  const possible = steps.reduce((sum, step) => sum + step.points, 0);
  return { points, possible, percent: possible === 0 ? 0 : Math.floor(Math.round(points * 100) / possible) };
}

/** The time after the last command is replayed only up to this, so that a page that was left open costs nothing. */
const MAX_IDLE_US = 600_000_000;

/** The session that shows a task's cluster at the end of some work. */
export function sessionAfter({ session }: TaskStart, work: TaskWork | undefined): SessionFile {
  if (!work) return session;
  const shifted = (us: number): number => session.playheadUs + Math.max(0, us - work.startUs);
  const commands = work.commands.map((entry) => ({ ...entry, atUs: shifted(entry.atUs) }));
  const lastUs = commands.at(-1)?.atUs ?? session.playheadUs;
  const playheadUs = Math.min(Math.max(shifted(work.endUs), lastUs), lastUs + MAX_IDLE_US);
  return { ...session, commands: [...session.commands, ...commands], playheadUs };
}
