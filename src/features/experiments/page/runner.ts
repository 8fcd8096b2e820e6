import { createStore } from 'zustand';
import { commandMayWrite, isPast, type Store, wordsOf } from '../../../app/state/index.ts';
import type { Turn } from '../../../app/state/commands/queue.ts';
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

type Log = readonly LoggedCommand[];

const arrives = (replay: Turn): Promise<boolean> =>
  replay.ended({ done: () => true, canceled: () => false, failed: () => false });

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
    if (!(await arrives(store.branches.forkHere()))) return;
    const { [id]: _, ...results } = this.results;
    const earlier = earlierAnswers(state.getState(), situationOf(store));
    if (!(await this.undo())) return;
    const [first] = pulledParts(store);
    if (first && this.needsSample(id)) {
      const replicas = Math.min(MAX_SAMPLE_REPLICAS, store.world.machinesByRole.count('worker'));
      if (!(await this.replay((log) => withSample(log, first.sinceUs, replicas), true))) return;
    }
    state.setState({ situation: situationOf(store), results, earlier });
    const trial = experiments[id](this.scene);
    if (trial) return this.watch({ id, trial, startUs: this.scene.nowUs });
    const why = id === 'noticed' ? 'noNode' : id === 'users' ? 'noUsers' : 'noPod';
    this.finish(id, { works: undefined, why, values: {} });
  }

  /** Takes the last experiment out of the session. Whatever the user did since then stays. False if that didn't happen. */
  async undo(): Promise<boolean> {
    this.cancel();
    const { commands } = await this.store.session.whole();
    const { leftover } = this;
    if (!leftover) return true;
    const index = this.store.session.file.commands.indexOf(leftover);
    return this.replay((log) => without(log, log[index]!), leftover.atUs < commands.at(-1)!.atUs);
  }

  private async replay(edit: (log: Log) => SavedBranch, keepsPresent: boolean): Promise<boolean> {
    // Both would be planned for the log as it is now.
    if (question.getState().isRewinding) return false;
    const settled = (log: Log): SavedBranch => {
      const { commands, toUs } = edit(log);
      const stop = commands.findLast(({ command }) => command.type === 'fault' && command.fault === 'stop');
      return { commands, toUs: Math.max(toUs, (stop?.atUs ?? 0) + ELECTION_US) };
    };
    question.setState({ isRewinding: true });
    const isDone = await arrives(this.store.branches.rewrite(settled, keepsPresent));
    question.setState({ isRewinding: false });
    return isDone;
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
