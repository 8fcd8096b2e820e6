import type { StoreApi } from 'zustand/vanilla';
import type { SessionFile, SimulationCommand } from '../../../../protocol/index.ts';
import { JobRunner, type RunnerOptions } from '../../../../session/jobs/runner.ts';
import { commandMayWrite, isTerminalBusy, type Store } from '../../../../app/state/index.ts';
import { TEST_DELAY_US, type Judgment, type Playthrough } from '../../logic/playthrough.ts';
import { untilSuccess } from '../../logic/task-tests/measurement.ts';
import type { TestReply, TestRequest, TestResult } from '../../logic/task-tests/result.ts';
import type { PlayerState, TestsState } from '../player/player-state.ts';

/** How often the copies catch up with the learner's cluster, in real time. */
const PREPARE_MS = 2_000;
/** Up to this many, there are copies for two runs, so that a quick second attempt doesn't wait for new ones. */
const MAX_COPIES = 6;
/** For one request. A test that runs for hours of virtual time, or a worker without memory, ends here. */
const TIME_LIMIT_MS = 60_000;

/** A line that starts by reading can go on to write, as in `kubectl get … | kubectl apply -f -`. */
const mayChange = (command: SimulationCommand): boolean =>
  commandMayWrite(command) || (command.type === 'terminal' && /[;&\n]|\|.*\bk(ubectl)? /.test(command.input.trim()));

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

/** Runs a lesson's tests in a worker when they are due, and keeps copies of the cluster ready for them. */
export class TaskTests {
  private readonly store: Store;
  private readonly player: StoreApi<PlayerState>;
  /** Called when the playthrough has new results to judge. */
  private readonly onResults: () => void;
  private readonly runner: JobRunner<TestRequest, TestReply>;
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
  }

  /** Call this with each judgment of a task. */
  update(playthrough: Playthrough, { holds, isSettling, needsTests }: Judgment): void {
    const { length } = playthrough.lesson.steps[playthrough.index]!.tests;
    if (length === 0) return;
    const hasChanged = this.hasChanged();
    if (hasChanged || !(holds || isSettling) || playthrough.visits.at(-1)!.acted) this.isUntouched = false;
    if (hasChanged) playthrough.retestAt(this.store.playback.getState().nowUs + TEST_DELAY_US);
    if (hasChanged || !holds) this.supersede();
    else if (needsTests && !this.isUntouched && this.state.running === undefined && !this.state.hasCrashed)
      void this.run(playthrough);
    if (this.state.running === undefined && performance.now() >= this.prepareAtMs)
      void this.prepare(Math.max(length, Math.min(2 * length, MAX_COPIES)));
  }

  /** Has the tests run again as soon as the conditions hold, unless they are running. */
  ask(playthrough: Playthrough): void {
    if (this.state.running !== undefined) return;
    this.isUntouched = false;
    playthrough.retestAt(0);
    this.supersede();
  }

  /** Plays a test that has ended. For a solved goal, it also runs the test without the learner's changes. */
  watch(playthrough: Playthrough, index: number): void {
    const { session, results, before } = this.state;
    if (!session || !results[index]) return;
    if (this.player.getState().isSolved && !before?.results[index]) void this.runUnchanged(playthrough, index);
    this.player.setState({ watched: { index, session, result: results[index] } });
  }

  /**
   * Plays the first test that the learner's changes made pass. A test that passed anyway only guards against a fake
   * solution, so without any other the stage stays on the learner's cluster.
   */
  async showSuccess(playthrough: Playthrough): Promise<void> {
    const { runs } = this;
    for (const index of this.state.results.keys()) {
      await this.runUnchanged(playthrough, index);
      const { watched, waiting, at } = this.player.getState();
      if (runs !== this.runs || watched || waiting !== 'no' || at !== playthrough.index) return;
      const { session, results, before } = this.state;
      if (!session || !before?.results[index]?.failure) continue;
      const result = untilSuccess(playthrough.lesson.steps[at]!.tests[index]!, before.results[index], results[index]!);
      return this.player.setState({ watched: { index, session, result } });
    }
  }

  private async runUnchanged(playthrough: Playthrough, index: number): Promise<void> {
    const { runs } = this;
    const { lesson, values, index: at } = playthrough;
    const { before = { session: copyOf(this.store, playthrough.untouchedUs(at)), results: {} } } = this.state;
    this.show({ ...this.state, before, isComparing: true });
    const setting = { values, startUs: lesson.session.playheadUs, runsToEnd: true };
    let result: TestResult | null | undefined;
    while (result === undefined) {
      const outcome = await this.runner.run({
        session: before.session,
        test: lesson.steps[at]!.tests[index]!,
        setting,
      });
      if (runs !== this.runs) return;
      result = 'result' in outcome ? outcome.result.result : null;
    }
    this.show({
      ...this.state,
      isComparing: false,
      before: { ...before, results: { ...this.state.before?.results, [index]: result } },
    });
  }

  /** Forgets the results, for another step or after a rewind. */
  reset(playthrough: Playthrough): void {
    this.runs++;
    [this.logged, this.isUntouched, this.isChanging] = [undefined, true, false];
    playthrough.retestAt(0);
    if (playthrough.lesson.steps.slice(playthrough.index).every(({ tests }) => tests.length === 0)) this.close();
  }

  /** Ends the worker and its copies. A later task opens a new one. */
  close(): void {
    this.runs++;
    this.runner.close();
    this.prepareAtMs = 0;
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
    let results: readonly TestResult[] = [];
    while (results.length < tests.length) {
      if (this.state.running !== results.length) this.show({ session, results, running: results.length });
      const outcome = await this.runner.run({ session, test: tests[results.length]!, setting });
      if (run !== this.runs) return;
      if (!('result' in outcome)) return this.show({ results: [], hasCrashed: true });
      if (outcome.result.result) results = [...results, outcome.result.result];
    }
    this.show({ session, results });
    playthrough.recordTests({ atUs: session.playheadUs, results });
    // The tests have used up the copies.
    this.prepareAtMs = 0;
    this.onResults();
  }

  private async prepare(copies: number): Promise<void> {
    this.prepareAtMs = Infinity;
    const { runs } = this;
    // A command that isn't logged yet has the present as its provisional time.
    const session = copyOf(this.store, this.store.playback.getState().nowUs - 1);
    let outcome = await this.runner.run({ session, copies });
    while ('result' in outcome && !outcome.result.isFinished && runs === this.runs)
      outcome = await this.runner.run({ session, copies });
    // After a crash, the next run of the tests tries again and tells the learner.
    if ('result' in outcome) this.prepareAtMs = performance.now() + PREPARE_MS;
  }

  private get state(): TestsState {
    return this.player.getState().tests;
  }

  private show(tests: TestsState): void {
    this.player.setState({ tests });
  }
}
