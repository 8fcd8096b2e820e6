import type { CommandResult, SimulationCommand } from '../../src/protocol/index.ts';
import type { Tab } from './tab.ts';

export interface ClusterTab {
  /** Runs kubectl and resolves to its standard output, whatever its exit code. */
  readonly kubectl: (line: string) => Promise<string>;
  /** Applies a manifest. Rejects if that fails. */
  readonly apply: (manifest: string) => Promise<void>;
  /** Runs any command, such as a fault, and resolves to its result. */
  readonly run: (command: SimulationCommand) => Promise<CommandResult>;
  /** Lets virtual seconds pass. */
  readonly wait: (seconds: number) => Promise<void>;
}

/** Drives a tab's cluster with the clock paused, so that a test decides exactly how much time passes. */
export function openCluster({ store, until }: Tab): ClusterTab {
  store.clock({ type: 'pause' });
  const wait = (seconds: number): Promise<void> => {
    const toUs = store.playback.getState().nowUs + Math.round(seconds * 1_000_000);
    store.clock({ type: 'advance', toUs });
    return until(() => store.playback.getState().nowUs >= toUs);
  };
  const run = async (command: SimulationCommand) => {
    const progress = { done: false };
    const result = store.act(command).finally(() => (progress.done = true));
    while (!progress.done) await wait(0.02);
    return result;
  };
  return {
    run,
    wait,
    kubectl: async (line) => (await run({ type: 'kubectl', line })).stdout,
    apply: async (manifest) => {
      const { exitCode, stderr } = await run({ type: 'apply', manifest });
      if (exitCode !== 0) throw new Error(stderr);
    },
  };
}
