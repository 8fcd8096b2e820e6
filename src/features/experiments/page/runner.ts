import { createStore } from 'zustand';
import { commandMayWrite, isPast, type Store, wordsOf } from '../../../app/state/index.ts';
import type { CommandResult, LoggedCommand, SavedBranch } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { experimentOf, SAMPLE, without, withSample } from '../logic/log.ts';
import { earlierAnswers, type EarlierAnswers } from './earlier-answers.ts';
import { experiments, type ExperimentId, type Result, type Trial } from './experiments.ts';
import { pulledParts, question, situationOf } from './pulled.ts';
import { savedResults, saveResults, type Results } from './saved-results.ts';
import { Scene } from './scene.ts';

export interface Running {
  readonly id: ExperimentId;
  readonly trial: Trial;
  readonly startUs: number;
}

interface RunnerState extends Results {
  readonly running: Running | undefined;
  readonly earlier?: EarlierAnswers;
}

/** A rewind ends at least this long after a stop, because a write fails while etcd elects a new leader. */
const ELECTION_US = 3_000_000;
const MAX_SAMPLE_REPLICAS = 6;

const isUsers = (entry: LoggedCommand): boolean => !experimentOf(entry) && commandMayWrite(entry.command);

/** Runs one experiment at a time in the page's cluster, and undoes each before the next. */
export class Runner {
  readonly state = createStore<RunnerState>()(() => ({ ...savedResults(), running: undefined }));
  readonly scene: Scene;
  private readonly store: Store;
  private stopWatching: (() => void) | undefined;

  constructor(store: Store) {
    this.store = store;
    this.scene = new Scene(store);
    this.state.subscribe(saveResults);
  }

  /** The results that still hold. Rewinding a change also takes back the results that came after it. */
  get results(): Results['results'] {
    const { situation, results } = this.state.getState();
    const holds = ({ changedUs }: Result): boolean =>
      changedUs === undefined || this.store.session.file.commands.some(({ atUs }) => atUs === changedUs);
    if (situation !== situationOf(this.store)) return {};
    return Object.fromEntries(Object.entries(results).filter(([, result]) => holds(result)));
  }

  /** The last experiment's command, if it ran since the components were stopped or has left a node without power. */
  get leftover(): LoggedCommand | undefined {
    const entry = this.store.session.file.commands.findLast(experimentOf);
    if (!entry) return undefined;
    const isOff = entry.command.type === 'fault' && this.nodesLeftOff.includes(String(entry.command.target));
    return isOff || entry.atUs >= (pulledParts(this.store)[0]?.sinceUs ?? Infinity) ? entry : undefined;
  }

  /** The nodes that are off because of an experiment, and not because the user chose them. */
  get nodesLeftOff(): string[] {
    const { session, world } = this.store;
    return world.poweredOff.keys('').filter((node) => {
      const entry = session.file.commands.findLast(
        ({ command }) =>
          command.type === 'fault' && command.fault === 'power-off' && [command.target].flat().includes(node),
      );
      return entry !== undefined && experimentOf(entry) !== undefined;
    });
  }

  /** Whether the experiment would add the sample app first. */
  needsSample(id: ExperimentId): boolean {
    const hasSample = this.store.session.file.commands.some(({ command }) => wordsOf(command).includes(` ${SAMPLE} `));
    return id !== 'noticed' && !hasSample && !experiments[id](this.scene);
  }

  /** Resolves once the experiment has started. Its result appears in `state`, unless the user changes the cluster. */
  async start(id: ExperimentId): Promise<void> {
    const { store, state } = this;
    if (question.getState().isRewinding) return;
    await store.branches.forkHere();
    const { [id]: _, ...results } = this.results;
    const earlier = earlierAnswers(state.getState(), situationOf(store));
    await this.undo();
    const [first] = pulledParts(store);
    if (first && this.needsSample(id)) {
      const replicas = Math.min(MAX_SAMPLE_REPLICAS, store.world.machinesByRole.count('worker'));
      await this.replay(withSample(store.session.file.commands, first.sinceUs, replicas), true);
    }
    state.setState({ situation: situationOf(store), results, earlier });
    const trial = experiments[id](this.scene);
    if (trial) return this.watch({ id, trial, startUs: this.scene.nowUs });
    const why = id === 'noticed' ? 'noNode' : id === 'users' ? 'noUsers' : 'noPod';
    this.finish(id, { works: undefined, why, values: {} });
  }

  /** Takes the last experiment out of the session. Whatever the user did since then stays. */
  async undo(): Promise<void> {
    this.cancel();
    const { commands } = await this.store.session.whole();
    const { leftover } = this;
    if (leftover && !question.getState().isRewinding)
      await this.replay(without(this.store.session.file.commands, leftover), leftover.atUs < commands.at(-1)!.atUs);
  }

  private async replay({ commands, toUs }: SavedBranch, keepsPresent: boolean): Promise<void> {
    const { branches, playback } = this.store;
    const stoppedUs =
      commands.findLast(({ command }) => command.type === 'fault' && command.fault === 'stop')?.atUs ?? 0;
    const future = { commands, toUs: Math.max(toUs, stoppedUs + ELECTION_US) };
    question.setState({ isRewinding: true });
    this.store.toPresent();
    try {
      await branches.rewrite(future, keepsPresent);
      // The replayed state arrives with the next frame.
      const { branch } = playback.getState();
      await new Promise<void>((resolve) => {
        const check = (state = playback.getState()): void => {
          if (state.nowUs < future.toUs && state.branch === branch) return;
          stop();
          resolve();
        };
        const stop = playback.subscribe(check);
        check();
      });
    } finally {
      question.setState({ isRewinding: false });
    }
  }

  private watch(running: Running): void {
    const { store } = this;
    const { id, trial, startUs } = running;
    const [{ branch }, logged] = [store.playback.getState(), store.session.file.commands.length];
    let output: CommandResult | undefined;
    this.cancel();
    this.state.setState({ running });
    this.stopWatching = store.playback.subscribe((state) => {
      if (state.branch !== branch || store.session.file.commands.slice(logged).some(isUsers)) return this.cancel();
      const isOver = state.nowUs >= startUs + trial.seconds * SECOND_US;
      const result = !isPast(state) && trial.judge({ startUs, output, isOver });
      if (result) this.finish(id, result);
    });
    if (trial.command)
      store.act({ ...trial.command, experiment: id }).then(
        (result) => (output = result),
        // A rewind has ended the command, or the session is full.
        () => this.state.getState().running === running && this.cancel(),
      );
    store.clock({ type: 'play' });
  }

  private finish(id: ExperimentId, result: Result): void {
    const changedUs = this.store.session.file.commands.findLast(isUsers)?.atUs ?? 0;
    const change = pulledParts(this.store).every(({ sinceUs }) => sinceUs < changedUs) && { changedUs };
    this.state.setState(({ results }) => ({ results: { ...results, [id]: { ...result, ...change } } }));
    this.cancel();
  }

  private cancel(): void {
    this.stopWatching?.();
    this.state.setState({ running: undefined });
  }
}
