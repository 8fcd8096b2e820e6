import { SECOND_US } from '../../../../protocol/time.ts';
import { describeAction, SETUP_TERMINAL } from '../actions.ts';
import type { Lesson, Step } from '../lesson.ts';
import { LessonCluster } from '../lesson-cluster.ts';
import { Playthrough, TEST_DELAY_US, type Approach, type Failure, type Judgment, type Visit } from '../playthrough.ts';
import type { Action } from '../schema.ts';
import { goToNextStep, perform, type Script, type ScriptTarget, taskTimeoutUs, waitUntil } from '../script.ts';
import type { TestRun } from '../task-tests/result.ts';
import { runTests } from '../task-tests/run-test.ts';
import { fillAll } from '../values.ts';
import type { CommandResult, SessionFile } from '../../../../protocol/index.ts';
import type { Call } from '../../../../session/headless-cluster.ts';
import '../../../../session/preload.ts';

export { SECOND_US };

const SLEPT: CommandResult = { exitCode: 0, stdout: '', stderr: '', problems: [] };

export type Log = (line: string) => void;

/** Does what a person does in the page: gives commands, lets time pass and goes to the next step. */
export class Learner {
  readonly playthrough: Playthrough;
  cluster: LessonCluster;
  /** The longest time between two evaluations. The page evaluates once per frame, which can be seconds apart. */
  frameUs: number = SECOND_US;
  /** The latest results of a task's tests. */
  tested: TestRun | undefined;
  /** The `setup` actions that were started, with the index of their step and their own. */
  readonly setupCalls: { readonly step: number; readonly index: number; readonly call: Call }[] = [];
  private readonly log: Log;
  /** The action that was started last. */
  private call: Call = {};

  constructor(lesson: Lesson, log: Log, session: SessionFile = lesson.session, visits: readonly Visit[] = []) {
    this.playthrough = new Playthrough(lesson, visits);
    this.cluster = new LessonCluster(session);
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
    this.cluster = new LessonCluster({ ...session, commands, playheadUs: us });
    this.playthrough.rewindTo(index, us);
  }

  /** Lets time pass until a condition is true, and returns whether it is. */
  until(holds: () => boolean, mostUs: number): boolean {
    return this.play(waitUntil(this.target, holds, mostUs));
  }

  /** Goes to the next step, and waits until it is reached or the lesson is stuck. */
  next(): Approach {
    return this.play(goToNextStep(this.target, this.playthrough));
  }

  /** Also runs the task's tests if they are due. */
  judge(): Judgment {
    const { playthrough, cluster } = this;
    const judgment = playthrough.judge(cluster);
    if (!judgment.needsTests) return judgment;
    const { tests } = this.step;
    const setting = { values: playthrough.values, startUs: playthrough.lesson.session.playheadUs };
    this.tested = runTests(tests, cluster.session, setting);
    for (const [index, { failure, endUs }] of this.tested.results.entries()) {
      const seconds = ((endUs - cluster.nowUs) / SECOND_US).toFixed(1);
      const outcome = failure ? `failed at steps[${failure.at}] (found: ${failure.found})` : 'passed';
      this.log(`test "${tests[index]!.name}", ${seconds} s: ${outcome}`);
    }
    playthrough.recordTests(this.tested);
    return playthrough.judge(cluster);
  }

  /** Performs an action and waits for its end. Returns undefined if it had to be interrupted. */
  perform(given: Action): CommandResult | undefined {
    const action = fillAll(given, this.playthrough.values);
    this.log(`$ ${describeAction(action)}`);
    if (typeof action === 'object' && 'sleep' in action) this.call = { result: SLEPT };
    else this.playthrough.noteAction();
    this.playthrough.retestAt(Infinity);
    const hasEnded = this.play(perform(this.target, action, () => this.judge()));
    this.playthrough.retestAt(this.cluster.nowUs + TEST_DELAY_US);
    const { result } = this.call;
    const output = `${result?.stdout ?? ''}${result?.stderr ?? ''}`.trimEnd();
    if (output !== '') this.log(output);
    return hasEnded ? result : undefined;
  }

  /** Waits for the task to be complete, and returns whether it is. */
  finishTask(mostUs: number = taskTimeoutUs(this.step)): boolean {
    return this.until(() => this.judge().isDone, mostUs);
  }

  /** Why the task isn't complete. Tests that aren't due yet run now, as with the page's Check button. */
  obstacle(): Failure | undefined {
    const { holds, unmet } = this.judge();
    if (holds && !unmet) this.playthrough.retestAt(0);
    const judgment = this.judge();
    return judgment.broken ?? judgment.unmet;
  }

  private get target(): ScriptTarget {
    const { cluster } = this;
    return {
      view: cluster,
      maxStepUs: () => this.frameUs,
      interrupt: () => cluster.interrupt(),
      start: (action, terminal) => {
        const call = (this.call = cluster.start(action, terminal));
        const step = this.playthrough.index + 1;
        const index = this.setupCalls.filter((other) => other.step === step).length;
        if (terminal === SETUP_TERMINAL) this.setupCalls.push({ step, index, call });
        return () => call.result !== undefined;
      },
    };
  }

  private play<T>(script: Script<T>): T {
    let next = script.next();
    for (; !next.done; next = script.next()) this.advance(next.value);
    return next.value;
  }

  protected advance(us: number): void {
    this.cluster.advance(us);
  }
}
