import { describeAction } from '../logic/actions.ts';
import { SETUP_TERMINAL } from '../logic/format/session.ts';
import type { Lesson, Step } from '../logic/lesson.ts';
import { Playthrough, type Approach, type Judgment, type Visit } from '../logic/playthrough.ts';
import type { Action } from '../logic/schema.ts';
import { durationUs, fillAll } from '../logic/values.ts';
import type { CommandResult, SessionFile } from '../../../protocol/index.ts';
import '../../../simulation/cluster/preload.ts';
import { HeadlessCluster } from '../../../session/headless-cluster.ts';

export const SECOND_US = 1_000_000;
/** A task must be complete this long after its solution, unless it has a `timeout`. */
const DEFAULT_TASK_TIMEOUT = '2m';
/** A command that runs longer than this is interrupted. */
const COMMAND_TIMEOUT_US = 90 * SECOND_US;

export type Log = (line: string) => void;

/** Does what a person does in the page: gives commands, lets time pass and goes to the next step. */
export class Learner {
  readonly playthrough: Playthrough;
  cluster: HeadlessCluster;
  /** The longest time between two evaluations. The page evaluates once per frame, which can be seconds apart. */
  frameUs: number = SECOND_US;
  private readonly log: Log;

  constructor(lesson: Lesson, log: Log, session: SessionFile = lesson.session, visits: readonly Visit[] = []) {
    this.playthrough = new Playthrough(lesson, visits);
    this.cluster = new HeadlessCluster(session);
    this.log = log;
  }

  get step(): Step {
    return this.playthrough.lesson.steps[this.playthrough.index]!;
  }

  /** An independent learner at an earlier point of the same lesson. */
  fork(session: SessionFile, visits: readonly Visit[]): Learner {
    this.log('\n(in a copy of the cluster)');
    return new Learner(this.playthrough.lesson, this.log, session, visits);
  }

  /** Returns to the start of a step, as the page's Rewind button does. */
  rewindTo(index: number): void {
    const { session } = this.cluster;
    const { us } = this.playthrough.visits[index]!;
    const commands = session.commands.filter(
      ({ atUs }, at) => atUs < us || at < this.playthrough.lesson.session.commands.length,
    );
    this.cluster = new HeadlessCluster({ ...session, commands, playheadUs: us });
    this.playthrough.rewindTo(index, us);
  }

  /** Lets time pass until a condition is true, and returns whether it is. */
  until(holds: () => boolean, mostUs: number): boolean {
    const fromUs = this.cluster.nowUs;
    while (!holds()) {
      const passedUs = this.cluster.nowUs - fromUs;
      if (passedUs >= mostUs) return false;
      // Like the page, start slowly and speed up.
      this.cluster.advance(Math.min(this.frameUs, Math.max(this.frameUs / 10, Math.round(passedUs / 10))));
    }
    return true;
  }

  /** Goes to the next step, and waits until it is reached or the lesson is stuck. */
  next(): Approach {
    const { playthrough, cluster } = this;
    const setup = playthrough.leave(cluster.nowUs);
    for (const action of setup) cluster.start(action, SETUP_TERMINAL);
    if (setup.length > 0) cluster.advance(1_000);
    let approach: Approach = { state: 'waiting' };
    this.until(() => (approach = playthrough.approach(cluster)).state !== 'waiting', Infinity);
    return approach;
  }

  judge(): Judgment {
    return this.playthrough.judge(this.cluster);
  }

  /** Performs an action and waits for its end. Returns undefined if it had to be interrupted. */
  perform(given: Action): CommandResult | undefined {
    const action = fillAll(given, this.playthrough.values);
    const never = (): boolean => (this.judge(), false);
    this.log(`$ ${describeAction(action)}`);
    if (typeof action === 'object' && 'sleep' in action) {
      this.until(never, durationUs(action.sleep));
      return { exitCode: 0, stdout: '', stderr: '', problems: [] };
    }
    this.playthrough.noteAction();
    const call = this.cluster.start(action);
    this.cluster.advance(1_000);
    const hasEnded = this.until(() => (this.judge(), call.result !== undefined), COMMAND_TIMEOUT_US);
    if (!hasEnded && typeof action === 'string') {
      this.cluster.interrupt();
      this.until(() => call.result !== undefined, SECOND_US);
    }
    const output = `${call.result?.stdout ?? ''}${call.result?.stderr ?? ''}`.trimEnd();
    if (output !== '') this.log(output);
    return hasEnded ? call.result : undefined;
  }

  /** Waits for the task to be complete, and returns whether it is. */
  finishTask(mostUs: number = durationUs(this.step.timeout ?? DEFAULT_TASK_TIMEOUT)): boolean {
    return this.until(() => this.judge().isDone, mostUs);
  }
}
