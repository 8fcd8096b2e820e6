import type { StoreApi } from 'zustand/vanilla';
import type { Store } from '../../../../app/state/index.ts';
import type { SessionFile } from '../../../../protocol/index.ts';
import type { Playthrough } from '../../logic/playthrough.ts';
import { untilFailure, untilSuccess } from '../../logic/task-tests/measurement.ts';
import type { TestResult } from '../../logic/task-tests/result.ts';
import type { PlayerState, Side, Watched, WatchedRun } from '../player/player-state.ts';
import { ShownCopy } from './shown-copy.ts';
import { TestClock } from './test-clock.ts';

/** A test's result, and the session that its copy was made from. */
export interface TestedSession {
  readonly session: SessionFile;
  readonly result: TestResult;
}

interface Played extends Pick<Watched, 'index' | 'holdsVerdict'> {
  readonly yours: TestedSession;
  readonly before?: TestedSession | undefined;
}

/** How often the state of a copy's processes is recorded during a test, apart from the ends of its steps. */
const SAMPLES = 40;

/** Puts tests on the stage, and keeps the copies that it draws ready, so that a test starts without a wait. */
export class TestPlayback {
  private readonly store: Store;
  private readonly player: StoreApi<PlayerState>;
  /** Follows the learner's cluster, and becomes the copy of the next test that is played. */
  private standby: ShownCopy | undefined;
  private readonly opened = new Map<Side, { readonly result: TestResult; readonly copy: ShownCopy }>();

  constructor(store: Store, player: StoreApi<PlayerState>) {
    this.store = store;
    this.player = player;
  }

  /** Gets a copy ready for a test of this session. */
  follow(session: SessionFile): void {
    if (this.standby?.runOn(session)) return;
    this.standby?.close();
    this.standby = new ShownCopy(this.store, session);
  }

  /** The store that has a run, or will soon. It replaces the previous one of that side. */
  open(side: Side, { session, result }: TestedSession): Store {
    const previous = this.opened.get(side);
    if (previous?.result === result) return previous.copy.store;
    previous?.copy.close();
    const standby = side === 'yours' && this.standby?.runOn(session) ? this.standby : undefined;
    if (standby) this.standby = undefined;
    const copy = standby ?? new ShownCopy(this.store, session);
    const { fromUs, endUs, steps, commands } = result;
    const stopsUs = steps.map((step) => step.endUs - 1);
    for (let at = 0; at < SAMPLES; at++) stopsUs.push(fromUs + Math.floor(((endUs - fromUs) * at) / SAMPLES));
    copy.runOn({ ...session, commands: [...session.commands, ...commands], playheadUs: endUs }, stopsUs);
    this.opened.set(side, { result, copy });
    return copy.store;
  }

  /**
   * Plays one of the latest step's tests, beside its run `before` the learner's change if the change fixed it. Does
   * nothing if the learner has left that step.
   */
  play({ lesson, index: at }: Playthrough, { index, yours, before, holdsVerdict }: Played): void {
    const { waiting, at: shown } = this.player.getState();
    if (waiting !== 'no' || shown !== at) return;
    const { tests } = lesson.steps[at]!;
    const runOf = (side: Side, tested: TestedSession, result = tested.result): WatchedRun => ({
      side,
      result,
      open: () => this.open(side, tested),
    });
    const test = tests[index]!;
    const telling = () => (before ? untilSuccess(test, before.result, yours.result) : untilFailure(test, yours.result));
    // A test that the learner has selected plays whole.
    const runs = [runOf('yours', yours, holdsVerdict ? telling() : yours.result)];
    if (before?.result.failure) runs.unshift(runOf('before', before));
    const clock = new TestClock(runs.map(({ result }) => result).reverse());
    const stop = clock.state.subscribe(({ hasEnded }) => {
      const { watched } = this.player.getState();
      if (!hasEnded || watched?.clock !== clock) return;
      stop();
      this.player.setState({ watched: { ...watched, holdsVerdict: false } });
      // The learner may select another test next.
      if (tests.length > 1) this.follow(yours.session);
    });
    this.open('yours', yours);
    this.player.setState({ watched: { index, runs, clock, holdsVerdict } });
  }

  close(): void {
    for (const copy of [this.standby, ...[...this.opened.values()].map((one) => one.copy)]) copy?.close();
    this.standby = undefined;
    this.opened.clear();
  }
}
