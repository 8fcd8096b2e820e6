import type { StepRecord } from './hand-in.ts';
import { setupAfter } from './means.ts';
import type { Note } from './result.ts';
import {
  type Condition,
  isSameCommand,
  isTask,
  type Lesson,
  Playthrough,
  type Step,
  type Test,
  TEST_DELAY_US,
} from '../../lesson/logic/index.ts';
import { LessonCluster, runTests } from '../../lesson/logic/headless.ts';
import type { LoggedCommand, SimulationCommand } from '../../../protocol/index.ts';

/** A frame of the page can end between the events of one µs, and each rewind moves a step's start back by 1 µs. */
const GRACE_US = 100;
/** How often the replay evaluates a task on its own, and how often it collects the cluster's records otherwise. */
const AUDIT_US = 1_000_000;
const SLICE_US = 10_000_000;
/** How often a patient replay evaluates the lesson, and how long it waits beyond a recorded time. */
const POLL_US = 500_000;
const PATIENCE_US = 300_000_000;
const SHORT_WAIT_US = 10_000_000;

const hasDuration = ({ for: duration, any = [], all = [], not }: Test): boolean =>
  duration !== undefined || [...any, ...all, ...(not ? [not] : [])].some(hasDuration);

/** Whether a task's result can depend on what happens between two evaluations. */
function dependsOnFrames(steps: readonly Step[], at: number): boolean {
  const conditions: readonly Condition[] = [...steps[at]!.check, ...steps.slice(0, at + 1).flatMap(({ keep }) => keep)];
  return conditions.some((condition) => condition.permanent === true || hasDuration(condition));
}

/**
 * Replays a student's commands in a lesson's cluster, and evaluates the lesson at the times at which their page did.
 * Those times only say when to look: whether a step is reached or passed is decided here.
 *
 * A patient replay is for a simulation whose timing has changed. It evaluates the lesson all along. If a step takes
 * longer than it did, the replay waits for it, as the student would have, and their later commands move back.
 */
export class Replay {
  readonly cluster: LessonCluster;
  readonly playthrough: Playthrough;
  readonly notes: Note[] = [];
  /** The commands that were carried out, at the times at which they were. */
  readonly log: LoggedCommand[] = [];
  private readonly isPatient: boolean;
  /** How far the replay has fallen behind the recorded times by waiting. */
  private delayUs = 0;
  private readonly commands: readonly LoggedCommand[];
  /** Evaluates the current task every second, to find failures that the recorded times leave out. */
  private audit: Playthrough | undefined;
  private hasAuditPassed = false;

  constructor(lesson: Lesson, commands: readonly LoggedCommand[], { isPatient = false } = {}) {
    this.isPatient = isPatient;
    this.cluster = new LessonCluster(lesson.session);
    this.playthrough = new Playthrough(lesson);
    this.commands = commands;
  }

  private get executed(): number {
    return this.log.length;
  }

  /** The present, on the clock of the recorded times. */
  private get recordedUs(): number {
    return this.cluster.nowUs - this.delayUs;
  }

  /** Follows the steps as far as they can be reproduced. If that is all of them, runs the remaining commands too. */
  play(records: readonly StepRecord[]): void {
    const { steps } = this.playthrough.lesson;
    let passedAt = 0;
    for (const [step, record] of records.slice(0, steps.length).entries()) {
      const failure = this.reach(record, records[step - 1], passedAt);
      if (failure) return void this.notes.push({ reason: failure, step });
      if (step === steps.length - 1) return;
      if (record.passedUs === undefined && step === records.length - 1) break;
      if (!this.pass(record)) return void this.notes.push({ reason: 'notReproduced', step });
      passedAt = this.executed;
    }
    if (this.executed < this.commands.length) this.runTo(this.commands.at(-1)!.atUs + AUDIT_US);
  }

  /** `passedAt` is the number of commands that had been carried out when the previous step was passed. */
  private reach(
    { reachedUs }: StepRecord,
    previous: StepRecord | undefined,
    passedAt: number,
  ): Note['reason'] | undefined {
    const { playthrough, cluster } = this;
    const { index, lesson, visits } = playthrough;
    const setup = setupAfter(lesson, visits, index);
    const isSetUp = (): boolean => contains(this.commands.slice(passedAt, this.executed), setup);
    const isReached = (): boolean =>
      playthrough.index > index || (isSetUp() && playthrough.approach(cluster).state === 'reached');
    this.runTo(previous?.leftUs ?? 0);
    playthrough.leave(cluster.nowUs);
    if (this.isPatient && index >= 0) {
      if (!this.attempt(this.recordedUs, isSetUp, 0) && !this.eventually(reachedUs, isSetUp)) return 'setupChanged';
      return this.eventually(reachedUs, isReached) ? undefined : 'notReproduced';
    }
    const leftUs = cluster.nowUs;
    for (const us of previous?.timersUs ?? []) if (us >= leftUs && us < reachedUs) this.attempt(us, isReached, 0);
    if (!this.attempt(reachedUs, isReached, GRACE_US)) return isSetUp() ? 'notReproduced' : 'setupChanged';
    // Conditions on history count from the step's start. A start before the lesson's is reported as a violation.
    if (index < 0 || cluster.nowUs - reachedUs <= 2 * GRACE_US) playthrough.rewindTo(index + 1, reachedUs);
    return undefined;
  }

  private pass({ passedUs, timersUs = [] }: StepRecord): boolean {
    const { playthrough, cluster } = this;
    const { index, lesson, visits } = playthrough;
    if (passedUs === undefined) return false;
    if (!isTask(lesson.steps[index]!)) {
      this.runTo(passedUs);
      playthrough.leave(cluster.nowUs);
      return true;
    }
    // The next step's setup must not be what completes the task.
    const setup = setupAfter(lesson, visits, index);
    if (this.isPatient) return this.eventually(passedUs, () => this.isTaskDone(), setup);
    const audit = (this.audit = dependsOnFrames(lesson.steps, index) ? new Playthrough(lesson, visits) : undefined);
    this.hasAuditPassed = false;
    const isDone = (): boolean => (this.runAudit(), this.isTaskDone());
    const look = (): boolean => (this.runAudit(), playthrough.judge(cluster), false);
    for (const us of timersUs) if (us < passedUs) this.attempt(us, look, 0, setup);
    const hasPassed = this.attempt(passedUs, isDone, GRACE_US, setup);
    if (hasPassed && audit && !this.hasAuditPassed) this.notes.push({ reason: 'unseenFailure', step: index });
    this.audit = undefined;
    return hasPassed;
  }

  /** Runs the task's tests if its conditions hold. Their actions happen in copies, so they aren't in the log. */
  private isTaskDone(): boolean {
    const { playthrough, cluster } = this;
    const { index, lesson, values } = playthrough;
    const { isDone, needsTests } = playthrough.judge(cluster);
    if (!needsTests) return isDone;
    const setting = { values, startUs: lesson.session.playheadUs };
    playthrough.recordTests(runTests(lesson.steps[index]!.tests, cluster.session, setting));
    return playthrough.judge(cluster).isDone;
  }

  private runAudit(): void {
    if (this.audit?.judge(this.cluster).holds) this.hasAuditPassed = true;
  }

  /**
   * Returns whether something holds at a time. The page may have looked before or after each command of that µs, so
   * all of those states are tried, up to a command in `stopAt`.
   */
  private attempt(
    us: number,
    holds: () => boolean,
    graceUs: number,
    stopAt: readonly SimulationCommand[] = [],
  ): boolean {
    const { cluster } = this;
    this.runTo(us);
    while (!holds()) {
      const { next } = this;
      if (next && next.atUs <= this.recordedUs && !stopAt.some((one) => isSameCommand(one, next.command)))
        this.execute();
      else {
        const restUs = Math.min(graceUs, (next?.atUs ?? Infinity) - this.recordedUs);
        return restUs > 0 && (cluster.advance(restUs), holds());
      }
    }
    return true;
  }

  /**
   * Returns whether something holds at any time from now until `PATIENCE_US` after the recorded time `us`. A command
   * of that very µs may have come after it held, so it runs only if a short wait doesn't help.
   */
  private eventually(us: number, holds: () => boolean, stopAt: readonly SimulationCommand[] = []): boolean {
    while (!holds()) {
      const { next } = this;
      const dueUs = Math.min(us, next?.atUs ?? Infinity) - this.recordedUs;
      if (dueUs > 0) this.cluster.advance(Math.min(POLL_US, dueUs));
      else if (next && next.atUs < us && !stopAt.some((one) => isSameCommand(one, next.command))) this.execute();
      else
        return (
          this.waitFor(holds, SHORT_WAIT_US) || this.attempt(us, holds, 0, stopAt) || this.waitFor(holds, PATIENCE_US)
        );
    }
    return true;
  }

  /** Lets time pass without running commands. */
  private waitFor(holds: () => boolean, limitUs: number): boolean {
    for (let waitedUs = 0; waitedUs < limitUs; waitedUs += POLL_US) {
      this.cluster.advance(POLL_US);
      this.delayUs += POLL_US;
      if (holds()) return true;
    }
    return false;
  }

  private get next(): LoggedCommand | undefined {
    return this.commands[this.executed];
  }

  /** Runs to a recorded time, with the commands before it. Does nothing if it has passed. */
  private runTo(us: number): void {
    const { cluster } = this;
    while (this.recordedUs < us) {
      const nextUs = this.next?.atUs ?? Infinity;
      if (nextUs <= this.recordedUs) this.execute();
      else {
        cluster.advance(Math.min(Math.min(us, nextUs) - this.recordedUs, this.audit ? AUDIT_US : SLICE_US));
        this.runAudit();
      }
    }
  }

  private execute(): void {
    const { command, atUs } = this.next!;
    this.log.push({ atUs: atUs + this.delayUs, command });
    this.cluster.executeLogged(command);
    this.playthrough.retestAt(this.isPatient ? this.cluster.nowUs + TEST_DELAY_US : 0);
  }
}

/** Whether a log has all of the commands, in their order. */
function contains(log: readonly LoggedCommand[], commands: readonly SimulationCommand[]): boolean {
  let found = 0;
  for (const { command } of log) if (found < commands.length && isSameCommand(commands[found]!, command)) found++;
  return found === commands.length;
}
