// Runs the lazy scenario at the given index with no module preloaded, and prints its digest and the modules it loaded.
import type { LazyModule } from '../../src/simulation/cluster/required-modules.ts';
import { RunningSession } from '../../src/simulation/cluster/running-session.ts';
import { lazyScenarios } from './lazy-scenarios.ts';
import { digestOf } from './scenarios.ts';

async function main(index: number): Promise<void> {
  const { seed, topology, commands, untilUs } = lazyScenarios[index];
  const run = new RunningSession({ seed, topology });
  const wanted = new Set<LazyModule>();
  run.cluster.engine.onMissingModule = (module) => void wanted.add(module);
  const log = commands.map(([atUs, command]) => ({ atUs, command }));
  for (const _ of run.replay(log, untilUs))
    for (const module of wanted) if (!module.ready) module.provide(await module.download());
  console.log(JSON.stringify({ digest: digestOf(run.cluster), loaded: [...wanted].map(({ name }) => name) }));
}

// A top-level await would block the modules that import from this bundle.
void main(Number(process.argv[2]));
