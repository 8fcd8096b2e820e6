import type { StoreApi } from 'zustand/vanilla';
import type { LoggedCommand, SessionFile, SimulationCommand } from '../../../../protocol/index.ts';
import { JobRunner, type RunnerOptions } from '../../../../session/jobs/runner.ts';
import { commandMayWrite, isTerminalBusy, type Store } from '../../../../app/state/index.ts';
import { TEST_DELAY_US, type Judgment, type Playthrough } from '../../logic/playthrough.ts';
import { isGoal } from '../../logic/goal.ts';
import type { TestReply, TestRequest, TestResult } from '../../logic/task-tests/result.ts';
import type { PlayerState, TestsState } from '../player/player-state.ts';
import { TestPlayback, type TestedSession } from './test-playback.ts';
import { UnchangedRuns } from './unchanged-runs.ts';

/** How often the copies catch up with the learner's cluster, in real time. */
const PREPARE_MS = 2_000;
/** Up to this many, there are copies for two runs, so that a quick second attempt doesn't wait for new ones. */
const MAX_COPIES = 6;
/** For one request. A test that runs for hours of virtual time, or a worker without memory, ends here. */
const TIME_LIMIT_MS = 60_000;

/** A line that starts by reading can go on to write, as in `kubectl get … | kubectl apply -f -`. */
const mayChange = (command: SimulationCommand): boolean =>
  commandMayWrite(command) || (command.type === 'terminal' && /[;&\n]|\|.*\bk(ubectl)? /.test(command.input.trim()));

/** `kubectl replace` reads a goal's manifest from its input. */
const isApply = ({ command }: LoggedCommand): boolean =>
  command.type === 'apply' || (command.type === 'kubectl' && command.stdin !== undefined);

/** The session that reproduces the learner's cluster at a time, without what they keep beside it. */
export function copyOf({ session }: Store, playheadUs: number): SessionFile {
  const { version, seed, naming, revision, topology, commands } = session.file;
  return {
    version,
    seed,
    naming,
    revision,
    topology,
    playheadUs,
    commands: commands.filter(({ atUs }) => atUs <= playheadUs),
  };
}

export const runnerOptions = (store: Store): RunnerOptions => ({
  openWorker: () => store.options.openWorker!(),
  maxWorkers: 1,
  timeLimitMs: TIME_LIMIT_MS,
});

/** Runs a lesson's tests in a worker when they are due, keeps copies of the cluster ready for them, and plays one. */
export class TaskTests {
  private readonly store: Store;
  private readonly player: StoreApi<PlayerState>;
  /** Called when the playthrough has new results to judge. */
  private readonly onResults: () => void;
  private readonly runner: JobRunner<TestRequest, TestReply>;
  private readonly playback: TestPlayback;
  private unchanged: UnchangedRuns | undefined;
  /** The latest failure: its test, its step, and the Apply that it followed. */
  private playedFailure = '';
  /** The learner has pressed Check, and the tests haven't ended since. */
  private isAsked = false;
  /** Counts the runs that were started or given up. A result of an earlier one is ignored. */
  private runs = 0;
  /** How many commands the log had when it was last looked at. Undefined at the start of a step. */
  private logged: number | undefined;
  /** Nothing has happened in this step, so failing tests would be no news. */
  private isUntouched = true;
  /** A command that may change something is still running. */
  private isChanging = false;
  /** When to prepare the copies next, in real time. */
  private prepareAtMs = 0;

  constructor(store: Store, player: StoreApi<PlayerState>, onResults: () => void) {
    this.store = store;
    this.player = player;
    this.onResults = onResults;
    this.runner = new JobRunner('task-tests', runnerOptions(store));
    this.playback = new TestPlayback(store, player);
  }

  /** Call this with each judgment of a task. */
  update(playthrough: Playthrough, { holds, isSettling, needsTests }: Judgment): void {
    const { length } = playthrough.lesson.steps[playthrough.index]!.tests;
    if (length === 0) return;
    const hasChanged = this.hasChanged();
    if (hasChanged || !(holds || isSettling) || playthrough.visits.at(-1)!.acted) this.isUntouched = false;
    if (hasChanged) playthrough.retestAt(this.store.playback.getState().nowUs + TEST_DELAY_US);
    if (hasChanged) this.isAsked = false;
    const isIdle = this.state.running === undefined && !this.state.hasCrashed;
    if (hasChanged || !holds) this.supersede();
    else if (needsTests && isIdle && (this.isAsked || !(this.isUntouched || this.isRefused)))
      void this.run(playthrough);
    // Preparing would take the processor from a test that is playing.
    const isBusy = this.state.running !== undefined || this.player.getState().watched?.holdsVerdict;
    if (!isBusy && performance.now() >= this.prepareAtMs)
      void this.prepare(playthrough, Math.max(length, Math.min(2 * length, MAX_COPIES)));
  }

  /** Has the tests run again as soon as the conditions hold, unless they are running. */
  ask(playthrough: Playthrough): void {
    this.isAsked = true;
    if (this.state.running !== undefined) return;
    playthrough.retestAt(0);
    this.supersede();
  }

  /** Plays a test that has ended. */
  async watch(playthrough: Playthrough, index: number): Promise<void> {
    const { session, results } = this.state;
    const before = results[index]?.failure ? undefined : await this.runUnchanged(playthrough).runs[index];
    if (session && results[index] && this.state.session === session)
      this.playback.play(playthrough, {
        index,
        yours: { session, result: results[index] },
        before,
        holdsVerdict: false,
      });
  }

  /** Starts the runs without the learner's changes, once in a step. Only a goal has any. */
  private runUnchanged(playthrough: Playthrough): UnchangedRuns {
    const { lesson, values, index } = playthrough;
    return (this.unchanged ??= new UnchangedRuns(
      this.runner,
      copyOf(this.store, playthrough.untouchedUs(index)),
      isGoal(lesson, index) ? lesson.steps[index]!.tests : [],
      { values, startUs: lesson.session.playheadUs },
    ));
  }

  /** Forgets the results, for another step or after a rewind. */
  reset(playthrough: Playthrough): void {
    this.forget();
    [this.logged, this.isUntouched, this.isChanging, this.isAsked] = [undefined, true, false, false];
    playthrough.retestAt(0);
    if (playthrough.lesson.steps.slice(playthrough.index).every(({ tests }) => tests.length === 0)) this.close();
  }

  /** Ends the worker and its copies. A later task opens a new one. */
  close(): void {
    this.forget();
    this.runner.close();
    this.prepareAtMs = 0;
  }

  private forget(): void {
    this.runs++;
    this.unchanged?.cancel();
    [this.unchanged, this.playedFailure] = [undefined, ''];
    this.playback.close();
  }

  /** The learner's latest command that may change something. */
  private get lastChange(): LoggedCommand | undefined {
    return this.store.session.file.commands.findLast(({ command }) => mayChange(command));
  }

  /** Whether that is an Apply which hasn't succeeded, and has written nothing. */
  private get isRefused(): boolean {
    const last = this.lastChange;
    const writtenUs = this.store.world.userWrites.at(-1)?.atUs ?? -1;
    return last !== undefined && isApply(last) && last.exitCode !== 0 && writtenUs <= last.atUs;
  }

  /** Whether the learner has given or undone a command that may change something, or such a command has ended. */
  private hasChanged(): boolean {
    const { commands } = this.store.session.file;
    const { logged = commands.length, isChanging } = this;
    const isNew = commands.length < logged || commands.slice(logged).some(({ command }) => mayChange(command));
    this.logged = commands.length;
    this.isChanging = (isNew || isChanging) && isTerminalBusy(this.store.transcript.getState());
    return isNew || (isChanging && !this.isChanging);
  }

  /** The last failure stays, because the learner may be working on it. */
  private supersede(): void {
    const { running, results, hasCrashed, isOutdated } = this.state;
    if (running === undefined && !hasCrashed && (results.length === 0 || isOutdated)) return;
    this.runs++;
    this.show({ ...this.state, running: undefined, hasCrashed: false, isOutdated: true });
  }

  private async run(playthrough: Playthrough): Promise<void> {
    const run = ++this.runs;
    const { lesson, index, values } = playthrough;
    const session = copyOf(this.store, this.store.playback.getState().nowUs);
    const setting = { values, startUs: lesson.session.playheadUs };
    const { tests } = lesson.steps[index]!;
    const { acted, passedUs } = playthrough.visits.at(-1)!;
    // The conditions can come true by themselves, and nobody expects the tests to pass before they have done anything.
    const isNews = this.isAsked || acted;
    this.playback.follow(session);
    let results: readonly TestResult[] = [];
    while (results.length < tests.length) {
      if (this.state.running !== results.length) this.show({ session, results, running: results.length });
      const outcome = await this.runner.run({ session, test: tests[results.length]!, setting });
      if (run !== this.runs) return;
      if (!('result' in outcome)) return this.show({ results: [], hasCrashed: true });
      const { result } = outcome.result;
      if (result?.failure && isNews && !results.some(({ failure }) => failure))
        this.playFailure(playthrough, results.length, { session, result });
      if (result) results = [...results, result];
    }
    const hasFailed = results.some(({ failure }) => failure);
    const fixed = hasFailed ? undefined : await this.runUnchanged(playthrough).firstFailure();
    if (run !== this.runs) return;
    // A goal that was solved on an earlier visit says so at once.
    const holdsVerdict = passedUs === undefined;
    if (fixed)
      this.playback.play(playthrough, { ...fixed, yours: { session, result: results[fixed.index]! }, holdsVerdict });
    this.show(isNews || !hasFailed ? { session, results } : { results: [] });
    playthrough.recordTests({ atUs: session.playheadUs, results });
    // The tests have used up the copies.
    [this.prepareAtMs, this.isAsked] = [0, false];
    this.onResults();
  }

  /** A learner who is editing again keeps their own cluster, and so does one whose next command fails in the same way. */
  private playFailure(playthrough: Playthrough, index: number, yours: TestedSession): void {
    const last = this.lastChange;
    const failure = [index, yours.result.failure!.at, last && isApply(last) && last.atUs].join();
    const isEditing = this.player.getState().editedAfter === this.store.session.file.commands.length;
    if (this.isAsked || (failure !== this.playedFailure && !isEditing))
      this.playback.play(playthrough, { index, yours, holdsVerdict: true });
    this.playedFailure = failure;
  }

  private async prepare(playthrough: Playthrough, copies: number): Promise<void> {
    this.prepareAtMs = Infinity;
    const { runs } = this;
    // A command that isn't logged yet has the present as its provisional time.
    const session = copyOf(this.store, this.store.playback.getState().nowUs - 1);
    // The learner may still select a test of the latest run.
    this.playback.follow((!this.state.isOutdated && this.state.session) || session);
    let outcome = await this.runner.run({ session, copies });
    while ('result' in outcome && !outcome.result.isFinished && runs === this.runs)
      outcome = await this.runner.run({ session, copies });
    // After a crash, the next run of the tests tries again and tells the learner.
    if ('result' in outcome) this.prepareAtMs = performance.now() + PREPARE_MS;
    if (runs !== this.runs || this.player.getState().watched) return;
    const fixed = await this.runUnchanged(playthrough).firstFailure();
    if (fixed && runs === this.runs && !this.player.getState().watched) this.playback.open('before', fixed.before);
  }

  private get state(): TestsState {
    return this.player.getState().tests;
  }

  private show(tests: TestsState): void {
    this.player.setState({ tests });
  }
}
