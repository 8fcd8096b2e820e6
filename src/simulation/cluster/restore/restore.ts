import type { Topology } from '../../../protocol/scenarios/topology.ts';
import type { Engine } from '../../engine/index.ts';
import type { LazyModule } from '../../loading/lazy-module.ts';
import type { Assembly } from '../assembly/assembly.ts';
import { Backup } from './backup.ts';
import { examplesOf, type RunningNode, RunningNodes } from './nodes.ts';
import { Patterns } from './patterns.ts';
import { Placement } from './placement.ts';
import { rehearse } from './rehearsal.ts';
import { putSets, RunningPods } from './workloads.ts';

/** The age of the restored objects. */
const AGE_US = 90 * 24 * 3_600 * 1_000_000;
/** The number of nodes or pods that one step restores. */
const PIECE = 100;

/** For progress reports: restoring a node takes as long as restoring this many pods. */
const PODS_PER_NODE = 2;

/**
 * Fills etcd's disk and the machines with workloads that have run for months, as if the control plane had been restored
 * from a backup. The components start afterward and find everything in place. Each step does a bounded amount of work
 * and yields the fraction done, which is below 1, or a module that must be loaded before the next step.
 */
export function* restore(engine: Engine, assembly: Assembly, topology: Topology): Generator<number | LazyModule> {
  const rehearsal = yield* rehearse(engine, topology, examplesOf(topology.nodes));
  const patterns = new Patterns(rehearsal.assembly, topology, rehearsal.endUs + AGE_US);
  const backup = new Backup(engine, assembly);
  const restoring = new RunningNodes(engine, assembly, topology, backup, patterns);
  for (const [key, object] of patterns.common()) {
    backup.put(key, object.kind === 'Node' ? restoring.occupy(object) : object);
  }
  const nodes: RunningNode[] = [];
  const all =
    topology.nodes.length * PODS_PER_NODE +
    (topology.running ?? []).reduce((sum, { replicas }) => sum + replicas, 0) +
    1;
  for (const spec of topology.nodes) {
    nodes.push(restoring.add(spec));
    if (nodes.length % PIECE === 0) yield (nodes.length * PODS_PER_NODE) / all;
  }
  for (const pods of restoreWorkloads(topology, patterns, backup, nodes))
    yield (nodes.length * PODS_PER_NODE + pods) / all;
  backup.spread();
}

/** Yields the number of Pods so far. */
function* restoreWorkloads(
  { running = [] }: Topology,
  patterns: Patterns,
  backup: Backup,
  nodes: readonly RunningNode[],
): Generator<number, void, void> {
  const placement = new Placement(nodes.map(({ object }) => object));
  let count = 0;
  for (const workload of running) {
    const pattern = patterns.workload(workload);
    const { pod, record, machine } = pattern;
    const placed = pod && record && machine ? placement.place(workload) : [];
    putSets(backup, pattern, placed.length);
    if (!pod || !record || !machine) continue;
    const pods = new RunningPods(backup, { ...pattern, pod, record, machine });
    for (const node of placed) {
      pods.add(nodes[node]);
      if (++count % PIECE === 0) yield count;
    }
  }
}
