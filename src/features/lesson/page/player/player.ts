import { createStore } from 'zustand/vanilla';
import { concealsAt } from '../../logic/challenge.ts';
import { isGoal } from '../../logic/goal.ts';
import { isTask, type Step } from '../../logic/lesson.ts';
import { Playthrough, type Visit } from '../../logic/playthrough.ts';
import type { Action } from '../../logic/schema.ts';
import { fillAll } from '../../logic/values.ts';
import type { LoadedLesson } from '../course/load.ts';
import { commandMayWrite, isPast, isTerminalBusy, type Store } from '../../../../app/state/index.ts';
import { isClusterReady, isOvertaken } from './cluster-start.ts';
import { viewOf } from './cluster-view.ts';
import { takeLinkedGoal } from '../open/linked-goal.ts';
import { Opening } from './opening.ts';
import { performQuietly } from './perform.ts';
import { keepPlace, placeOf, type LessonPlace } from '../progress/place.ts';
import { feedbackOf, identityOf, initialState, stepStart, taskStart, type PlayerState } from './player-state.ts';
import { LessonSpeed } from './speed.ts';
import { labelSession, StepSetup } from './step-setup.ts';
import { suspend, takeSuspended } from './suspension.ts';
import { loadChecklists } from '../task-tests/load.ts';
import type { TaskTests } from '../task-tests/task-tests.ts';
import { recordUnfinished } from '../progress/unfinished.ts';
import { picturedAt } from '../../logic/step-period.ts';

/** An action gets this long to take effect. Then a task says what is missing. */
const EFFECT_US = 12_000_000;

/** Plays a lesson in the page: it drives a Playthrough from the store, and sets the speed of the clock. */
export class Player {
  readonly state = createStore<PlayerState>()(() => initialState);
  readonly lesson: LoadedLesson;
  private readonly store: Store;
  private readonly speed: LessonSpeed;
  private playthrough: Playthrough;
  /** How many commands the log had when it was last looked at. */
  private done = 0;
  private readonly setup: StepSetup;
  /** The next step's setup has been performed. */
  private hasLeft = false;
  /** The learner's latest command in this step. */
  private action: { readonly atUs: number; readonly changes: boolean } | undefined;
  private asksForCheck = false;
  isRewinding = false;
  private readonly opening: Opening;
  private tests: TaskTests | undefined;

  constructor(store: Store, lesson: LoadedLesson) {
    this.store = store;
    this.lesson = lesson;
    this.opening = new Opening(store, this);
    this.setup = new StepSetup(store);
    this.speed = new LessonSpeed(store);
    this.playthrough = new Playthrough(lesson);
  }

  /**
   * Starts the lesson's cluster, unless a link already has or a reload restored it. Returns a function that ends the
   * lesson and leaves the cluster running at normal speed, or suspends the lesson if it's still the user's activity.
   */
  begin(): () => void {
    const { session } = this.lesson;
    this.store.lesson.setState({ prepared: { seed: session.seed, commands: session.commands.length } });
    // A link has loaded the cluster before its setup commands were known as such.
    this.store.countCommands();
    const isLinked = this.resume(takeLinkedGoal()) === 'resumed';
    const isResumed = isLinked || this.resume(takeSuspended(this.store)) === 'resumed';
    const { entry } = this.store.activity;
    // A player that begins again has released the clock.
    if (!isResumed && this.opening.open() && this.step) this.speed.stepShown(this.playthrough);
    const stops = [this.store.playback.subscribe(() => this.update()), this.state.subscribe(() => this.keep())];
    stops.push(
      this.state.subscribe(() => this.conceal()),
      recordUnfinished(this.store, this, isLinked),
    );
    this.conceal();
    this.keep();
    this.update();
    return () => {
      this.opening.cancel();
      for (const stop of stops) stop();
      this.tests?.close();
      if (!this.step || entry?.activity.lesson !== this.lesson.key || entry !== this.store.activity.entry)
        return this.end();
      this.speed.hold();
      suspend(this.store, this.place, () => this.end());
    };
  }

  private end(): void {
    this.store.concealment.set(undefined);
    if (this.keepsPlace) keepPlace(undefined);
    this.speed.release();
  }

  private conceal(): void {
    const { seed, playheadUs: fromUs } = this.lesson.session;
    this.store.concealment.set(concealsAt(this.lesson, this.playthrough.index) ? { seed, fromUs } : undefined);
  }

  /** An embedded lesson must not overwrite where the reader is in a lesson of their own. */
  get keepsPlace(): boolean {
    return !this.store.options.embedded;
  }

  get place(): LessonPlace {
    return placeOf(this.lesson, this.visits, this.state.getState().answers);
  }

  private keep(): void {
    if (this.state.getState().at >= 0 && this.keepsPlace) keepPlace(this.place);
  }

  /** Continues at a place, if it belongs to the open cluster and to this revision of the lesson. */
  resume(place: LessonPlace | undefined): 'resumed' | 'outdated' | 'none' {
    const { seed, nowUs, ready } = this.store.playback.getState();
    if (!ready || place?.lesson !== this.lesson.key || seed !== place.seed) return 'none';
    if (place.revision !== this.lesson.revision) return 'outdated';
    const visits = place.visits.filter(({ us }) => us <= nowUs).slice(0, this.lesson.steps.length);
    if (visits.length === 0) return 'none';
    this.playthrough = new Playthrough(this.lesson, visits);
    this.done = this.store.playback.getState().done;
    labelSession(this.store, this.lesson);
    this.enter(place.answers);
    // The step's text may no longer be true once the wait for the next one has begun.
    const { leftUs = Infinity } = visits.at(-1)!;
    if (leftUs <= nowUs && !this.isAtEnding) this.wait(leftUs);
    return 'resumed';
  }

  startOver(): void {
    this.playthrough = new Playthrough(this.lesson);
    [this.hasLeft, this.setup.pending] = [false, 0];
    this.opening.cancel();
    this.state.setState(initialState);
    this.store.start(this.lesson.session, 'lesson');
  }

  get visits(): readonly Visit[] {
    return this.playthrough.visits;
  }

  /** The step that is shown. */
  get step(): Step | undefined {
    return this.lesson.steps[this.state.getState().at];
  }

  /** Whether the learner went back to an earlier step. */
  get isBehind(): boolean {
    return this.state.getState().at < this.playthrough.index;
  }

  get isAtEnding(): boolean {
    return this.state.getState().at === this.lesson.steps.length - 1;
  }

  get untouchedUs(): number {
    return this.playthrough.untouchedUs(this.playthrough.index);
  }

  get rewindTarget(): number {
    return this.playthrough.rewindTarget;
  }

  /** The current task's solution, with the values of this run. */
  get solution(): readonly Action[] {
    return fillAll(this.step?.solution ?? [], this.playthrough.values);
  }

  /** Goes to the next step, after waiting for its event if it has one. When stuck, tries again. */
  next(): void {
    if (this.isBehind) return this.show(this.state.getState().at + 1);
    this.store.storyPlayer.over();
    this.store.toPresent();
    const interruptedUs = this.state.getState().stuck && this.setup.interruptedUs;
    if (interruptedUs) void this.repeatWait(interruptedUs - 1);
    else this.wait();
  }

  /** Starts the wait for the next step, or continues the one that started at `leftUs`. */
  private wait(leftUs?: number): void {
    const visit = this.visits.at(-1);
    const setup = this.playthrough.leave(this.store.playback.getState().nowUs, leftUs);
    const isSetUp = this.hasLeft;
    this.hasLeft = true;
    if (this.playthrough.index < 0) labelSession(this.store, this.lesson);
    if (!isSetUp) this.setup.start(setup, visit);
    if (this.approach()) return;
    this.state.setState({ ...stepStart, waiting: 'watching' });
    this.speed.waitStarted(this.playthrough, this.setup.deadlineUs);
  }

  /** Runs through the rest of a wait quickly. */
  skip(): void {
    if (this.state.getState().waiting !== 'watching') return;
    this.state.setState({ waiting: 'skipping' });
    this.speed.skip(this.playthrough);
  }

  /** Shows the previous step, with the stage as it was then. */
  back(): void {
    const { at, stuck } = this.state.getState();
    this.speed.rest();
    this.show(stuck ? at : Math.max(0, at - 1));
  }

  answer(choice: number): void {
    this.state.setState(({ answers }) => ({ answers: { ...answers, [this.step!.id]: choice } }));
  }

  hint(): void {
    this.state.setState({ hints: this.playthrough.openHint() });
  }

  /** Says what is missing from the task. A later command withdraws this, so pending ones are counted first. */
  check(): void {
    this.store.countCommands();
    this.asksForCheck = true;
    if (this.tests) this.tests.ask(this.playthrough);
    else this.loadTests();
    this.store.toPresent();
    this.speed.play();
    this.update();
  }

  /** Stops racing through the effect of a command, because it was refused. */
  endEffect(): void {
    this.speed.stepShown(this.playthrough);
  }

  /** Plays one of the latest task's tests on the stage. */
  watch(index: number): void {
    void this.tests?.watch(this.playthrough, index);
  }

  /** Performs the whole solution without showing it. */
  async solve(): Promise<void> {
    for (const action of this.solution) await performQuietly(this.store, action);
  }

  /** Rewinds to the start of a step. What happened since stays on the timeline as another branch. */
  rewindTo(index: number): Promise<void> {
    const us = this.playthrough.untouchedUs(index);
    return this.replayTo(us, () => this.returnTo(index, us));
  }

  /** Undoes what the learner did during a wait, and lets it go on from there. */
  private repeatWait(us: number): Promise<void> {
    const [{ answers }, { leftUs = us }] = [this.state.getState(), this.visits.at(-1)!];
    return this.replayTo(us, () => {
      this.returnTo(this.playthrough.index, us);
      this.state.setState({ answers });
      if (!isTask(this.step!) || this.visits.at(-1)!.passedUs !== undefined) this.wait(Math.min(leftUs, us));
    });
  }

  /** Calls `arrive` before any command that was entered meanwhile runs. A second rewind would start from stale steps. */
  private async replayTo(us: number, arrive: () => void): Promise<void> {
    if (this.isRewinding) return;
    this.isRewinding = true;
    const end = (): void => void (this.isRewinding = false);
    await this.store.branches.replayTo(us).ended({ done: () => (end(), arrive()), canceled: end, failed: end });
  }

  /** Forgets the steps after a time, because another branch has replaced the commands that led to them. */
  forgetAfter(us: number): void {
    if (this.isRewinding || us >= (this.visits.at(-1)?.us ?? 0)) return;
    this.returnTo(this.playthrough.stepAt(us), this.store.playback.getState().nowUs);
  }

  private returnTo(index: number, nowUs: number): void {
    this.playthrough.rewindTo(index, nowUs);
    [this.done, this.setup.pending] = [this.store.playback.getState().done, 0];
    const kept = new Set(this.lesson.steps.slice(0, index).map(({ id }) => id));
    this.enter(Object.fromEntries(Object.entries(this.state.getState().answers).filter(([id]) => kept.has(id))));
  }

  private show(at: number): void {
    if (at === this.playthrough.index) {
      this.store.toPresent();
      if (this.state.getState().isSolved) return this.state.setState({ ...stepStart, at });
      return this.enter(this.state.getState().answers, this.hasLeft);
    }
    this.state.setState({ ...stepStart, at });
    // A step that was reached at this very moment must be in the past too, or the latest step would return.
    this.store.seek(Math.min(this.visits[picturedAt(this.lesson, at)]!.us, this.store.playback.getState().nowUs - 1));
  }

  /** Shows the latest step. */
  private enter(answers: PlayerState['answers'], hasLeft = false): void {
    [this.hasLeft, this.action, this.asksForCheck] = [hasLeft, undefined, false];
    const { hints = 0 } = this.visits.at(-1)!;
    this.state.setState({ ...stepStart, ...taskStart, at: this.playthrough.index, answers, hints });
    this.tests?.reset(this.playthrough);
    this.loadTests();
    // The previous step's command would cover what this step is about.
    this.store.notices.setState(({ notices }) => ({ notices: notices.filter(({ key }) => key !== 'done') }));
    this.speed.stepShown(this.playthrough);
  }

  /** After a failed download, Check tries again. */
  private loadTests(): void {
    const { index } = this.playthrough;
    if (this.tests || !this.lesson.steps.slice(index, index + 2).some(isTask)) return;
    void loadChecklists().then((parts) => {
      if (!parts) return;
      this.tests ??= new parts.TaskTests(this.store, this.state, () => this.update());
      // The guide can now show the checklist.
      this.state.setState({});
    });
  }

  private update(): void {
    const state = this.store.playback.getState();
    const { at, waiting, stuck, isSolved } = this.state.getState();
    if (this.isRewinding || this.opening.isPending) return;
    if (at < 0 && waiting === 'no' && !stuck) {
      if (isOvertaken(this.store, this.lesson.session)) return this.state.setState({ left: true });
      this.done = state.done;
      return isClusterReady(this.store, this.lesson.session) ? this.next() : undefined;
    }
    if (state.seed !== this.lesson.session.seed) return this.state.setState({ left: true });
    if (state.progress) return;
    // The learner undid something, or acted in the past.
    if (state.nowUs < (this.visits.at(-1)?.us ?? 0))
      return this.returnTo(this.playthrough.stepAt(state.nowUs), state.nowUs);
    const isUnsolved = isSolved && state.nowUs < this.visits.at(-1)!.passedUs!;
    if (isUnsolved || (this.hasLeft && state.done < this.done))
      return this.returnTo(this.playthrough.index, state.nowUs);
    this.noticeCommands(state.done, state.nowUs);
    if (isPast(state)) return;
    if (this.isBehind) return this.state.setState({ ...stepStart, at: this.playthrough.index });
    if (waiting !== 'no') this.approach();
    else if (!stuck && !isSolved && isTask(this.step!)) this.watchTask();
  }

  private noticeCommands(done: number, nowUs: number): void {
    const added = done - this.done;
    const own = Math.max(0, Math.min(added, this.setup.pending));
    this.done = done;
    this.setup.pending -= own;
    if (added <= own) return;
    const changes = commandMayWrite(this.store.session.file.commands.at(-1)!.command);
    if (this.state.getState().watched) this.state.setState({ watched: undefined });
    this.action = { atUs: nowUs, changes };
    if (changes) {
      this.asksForCheck = false;
      this.playthrough.noteAction();
      this.keep();
    }
    this.speed.actionTaken(this.playthrough, changes);
  }

  private hasActionEnded(): boolean {
    const { nowUs } = this.store.playback.getState();
    return (
      this.action !== undefined &&
      nowUs > this.action.atUs + EFFECT_US &&
      !isTerminalBusy(this.store.transcript.getState())
    );
  }

  /** Returns whether the wait is over, because the next step was reached or can't be. */
  private approach(): boolean {
    if (this.setup.delays(this.playthrough)) return false;
    const approach = this.playthrough.approach(viewOf(this.store));
    if (approach.state === 'reached') this.enter(this.state.getState().answers);
    if (approach.state !== 'stuck') return approach.state === 'reached';
    this.setup.noteStuck(this.visits.at(-1));
    this.state.setState({ ...stepStart, stuck: approach.failure });
    this.speed.rest();
    return true;
  }

  private watchTask(): void {
    const judgment = this.playthrough.judge(viewOf(this.store));
    // A task doesn't end while the learner is still moving its slider.
    if (judgment.isDone && !this.store.playback.getState().sliding) return this.complete();
    const { conditions } = judgment;
    if (conditions.join() !== this.state.getState().conditions.join()) this.state.setState({ conditions });
    this.tests?.update(this.playthrough, judgment);
    // After an Apply that failed, the editor says what is wrong.
    if (this.action?.changes && this.hasActionEnded() && !this.state.getState().apply) this.asksForCheck = true;
    const [before, feedback] = [this.state.getState().feedback, feedbackOf(judgment, this.asksForCheck)];
    if (identityOf(feedback) === identityOf(before)) return;
    this.state.setState({ feedback });
    if (feedback?.kind === 'settling') this.speed.skip(this.playthrough);
    else if (before?.kind === 'settling') this.speed.settlingEnded(this.playthrough);
  }

  /** A goal waits for Next. */
  private complete(): void {
    if (!this.tests || !isGoal(this.lesson, this.playthrough.index)) return this.next();
    this.state.setState({ isSolved: true, feedback: undefined });
    this.speed.rest();
  }
}
