// Times a lesson's waits by playing it frame by frame with the page's own pacing code.
import { Pace } from '../../../../session/pace/pace.ts';
import { actionOf } from '../actions.ts';
import { isTask, type Lesson } from '../lesson.ts';
import { LessonCluster } from '../lesson-cluster.ts';
import { directionDuring, directionToNext, effectUsIn, SKIPPING } from '../pacing.ts';
import type { Judgment } from '../playthrough.ts';
import type { Action } from '../schema.ts';
import { Learner, type Log } from './learner.ts';

/** A page that draws 60 frames a second. */
const FRAME_MS = 1_000 / 60;

/** Forced waiting, in real ms. */
export interface Waiting {
  readonly totalMs: number;
  /** The part in which no event that a step is about plays slowly. */
  readonly idleMs: number;
}

/** A learner who reads in no time and gives each solution at once, in a cluster that runs at Auto tempo. */
class TimedLearner extends Learner {
  readonly waiting = { totalMs: 0, idleMs: 0 };
  private readonly pace = new Pace();
  private isSettling = false;

  constructor(lesson: Lesson) {
    super(lesson, () => undefined);
    this.cluster = new LessonCluster(lesson.session, { isPaced: true });
    // The pace notices only commands that come after its first frame.
    this.cluster.playFrame(this.pace, 0);
  }

  goOn(): boolean {
    this.pace.receive({ type: 'direct', direction: directionToNext(this.playthrough) });
    return this.next().state === 'reached';
  }

  /** Presses the step's buttons or performs its solution. Returns false if that doesn't complete a task. */
  act(): boolean {
    const { step, playthrough } = this;
    this.isSettling = false;
    this.pace.receive({ type: 'direct', direction: directionDuring(playthrough) });
    const buttons = playthrough.lesson.text.steps[playthrough.index]!.blocks.flatMap(
      (block): Action | [] => (block.kind === 'code' && actionOf(block)) || [],
    );
    for (const action of isTask(step) ? step.solution : buttons) {
      // Nobody has to wait for what an optional command does after it has answered.
      this.pace.receive({ type: 'effect', forUs: isTask(step) ? effectUsIn(step) : 0 });
      this.perform(action);
    }
    return !isTask(step) || this.finishTask();
  }

  override judge(): Judgment {
    // A task's tests run in a copy, which takes no time on this clock, and `checkLesson` has run them.
    const found = this.playthrough.judge(this.cluster);
    const judgment = { ...found, isDone: found.holds };
    if (judgment.isSettling === this.isSettling) return judgment;
    this.isSettling = judgment.isSettling;
    this.pace.receive({ type: 'direct', direction: this.isSettling ? SKIPPING : directionDuring(this.playthrough) });
    this.pace.receive({ type: 'effect', forUs: effectUsIn(this.step) });
    return judgment;
  }

  protected override advance(): void {
    this.cluster.playFrame(this.pace, FRAME_MS);
    this.cluster.advance(0);
    this.waiting.totalMs += FRAME_MS;
    if (!this.pace.isEmphasizing) this.waiting.idleMs += FRAME_MS;
  }
}

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;

export const describeWaiting = ({ totalMs, idleMs }: Waiting): string =>
  `waiting: ${seconds(totalMs)}, of which ${seconds(idleMs)} outside the taught events`;

/** Returns a lesson's forced waiting, or the index of the step that can't be passed at the page's pace. */
export function timeLesson(lesson: Lesson, log: Log): Waiting | number {
  const learner = new TimedLearner(lesson);
  const { waiting } = learner;
  for (const [at, { id }] of lesson.steps.entries()) {
    const before = { ...waiting };
    if (!learner.goOn() || (at < lesson.steps.length - 1 && !learner.act())) return at;
    const own = { totalMs: waiting.totalMs - before.totalMs, idleMs: waiting.idleMs - before.idleMs };
    if (own.totalMs > 0) log(`${id}: ${describeWaiting(own)}`);
  }
  return waiting;
}
