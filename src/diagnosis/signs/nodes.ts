import { type ActorState, isWorker } from '../../protocol/index.ts';
import { parseTime, SECOND_US } from '../../protocol/time.ts';
import { isProxyDown, pressuresOf } from '../../read-cluster/nodes.ts';
import { isActive } from '../../read-cluster/pods.ts';
import { movablePods, nodeFailureOf, type NodeFailure } from '../../read-cluster/node-failure.ts';
import { conditionOf, createdUs, isReady, objectsOf } from '../../read-cluster/objects.ts';
import type { Moment, Signs } from './signs.ts';

export interface NodeSigns extends Signs {
  readonly failure: NodeFailure | undefined;
  readonly runtime: ActorState;
  /** Whether the container runtime has exited and is about to be restarted. */
  readonly isRestarting: boolean;
  readonly pressures: readonly string[];
  /** What the node is still short of. A pressure condition outlasts the shortage. */
  readonly shortages: readonly string[];
  /** Whether the node isn't Ready, although it has had time to start. */
  readonly isNotReady: boolean;
}

const STARTING_US = 60 * SECOND_US;

/** Returns what is recorded about a node, or undefined if it's healthy. */
function nodeSigns({ world, marks, atUs }: Moment, node: string): NodeSigns | undefined {
  const key = `nodes/${node}`;
  const record = world.object(key)!;
  const machine = world.get('machines', node);
  if (!machine) return undefined;
  const { runtime: runtimeName = 'containerd' } = machine;
  const stateOf = (process: string): ActorState => world.get('actors', `${node}/${process}`)?.state ?? 'running';
  const [runtime, hasNoProxy] = [stateOf(runtimeName), isProxyDown(world, node)];
  const failure = nodeFailureOf(world, node, 0);
  const pressures = pressuresOf(record);
  const isNotReady = !isReady(record) && atUs - createdUs(record) > STARTING_US;
  if (!failure && runtime === 'running' && !hasNoProxy && pressures.length === 0 && !isNotReady) return undefined;
  const pods = movablePods(world, node);
  const remaining = pods.filter(isActive).length;
  const faults = [node, ...world.actorsByMachine.keys(node)].flatMap(
    (about) => marks.about(about).findLast((mark) => mark.kind === 'fault' && mark.atUs <= atUs)?.atUs ?? [],
  );
  const condition = conditionOf(record, pressures[0] ?? 'Ready');
  const evicted = pods.filter(({ object }) => object['status']?.reason === 'Evicted');
  const { host } = world.get('actors', `${node}/kubelet`) ?? {};
  const shortages = (['disk', 'memory'] as const).filter((resource) => {
    const { usedBytes = 0, evictionBytes = 0 } = host?.[resource] ?? {};
    return usedBytes > evictionBytes || machine.filled?.includes(resource);
  });
  const phase = failure?.believed === 'Ready' ? 'unnoticed' : remaining > 0 ? 'waiting' : 'over';
  return {
    symptom: 'node',
    key,
    group: key,
    sinceUs: faults.length > 0 ? Math.max(...faults) : parseTime(condition?.lastTransitionTime),
    failure,
    runtime,
    isRestarting: world.get('actors', `${node}/${runtimeName}`)?.restart !== undefined,
    pressures,
    shortages,
    isNotReady,
    detail: isNotReady && !failure ? conditionOf(record, 'Ready')?.message : undefined,
    values: {
      name: node,
      node,
      runtime: runtimeName,
      proxy: stateOf('kube-proxy'),
      evicted: evicted.length,
      phase: failure && phase,
    },
  };
}

const PHASES: readonly unknown[] = ['unnoticed', 'waiting', 'over'];

/**
 * The nodes that are in trouble. If all worker nodes, or all of a zone's, have failed in the same way, they're one group,
 * which starts with the node whose recovery is furthest behind.
 */
export function troubledNodes(moment: Moment): NodeSigns[] {
  const { world } = moment;
  const names = objectsOf(world, 'nodes').map(({ object }) => object.metadata.name!);
  const found = new Map(names.map((name) => [name, nodeSigns(moment, name)]));
  const workers = names.filter((name) => isWorker(world.get('machines', name)));
  const zoneOf = (name: string) => world.get('machines', name)!.zone;
  const grouped = (name: string, signs: NodeSigns): NodeSigns => {
    if (!signs.failure || !workers.includes(name)) return signs;
    const isShared = (nodes: readonly string[]): boolean =>
      nodes.length > 1 && nodes.every((node) => found.get(node)?.failure?.cause === signs.failure!.cause);
    if (isShared(workers)) return { ...signs, group: 'nodes', values: { ...signs.values, extent: 'all' } };
    const zone = zoneOf(name);
    if (!zone || !isShared(workers.filter((node) => zoneOf(node) === zone))) return signs;
    return { ...signs, group: `zones/${zone}`, values: { ...signs.values, extent: 'zone', zone } };
  };
  return [...found]
    .flatMap(([name, signs]) => (signs ? grouped(name, signs) : []))
    .sort((a, b) => PHASES.indexOf(a.values['phase']) - PHASES.indexOf(b.values['phase']));
}
