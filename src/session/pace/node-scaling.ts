import type { ClusterAutoscalerInspection } from '../../protocol/index.ts';
import type { RunningSession } from '../../simulation/cluster/running-session.ts';

/** What the cluster autoscaler is busy with. `waiting`: for a back-off to end, or until a node may be removed. */
export function nodeScaling({ cluster }: RunningSession): 'growing' | 'waiting' | undefined {
  if (!cluster.topology.autoscaler) return undefined;
  const actor = [...cluster.assembly.actors.values()].find(({ component }) => component === 'cluster-autoscaler');
  const inside = actor?.inspect?.() as ClusterAutoscalerInspection | undefined;
  // One that is stopped, or isn't the leader yet, may have work when it is.
  if (!inside?.leader) return 'waiting';
  if (inside.coming.length > 0) return 'growing';
  const removes = inside.nodes.some(({ state, goesAtUs }) => goesAtUs > 0 || state === 'ScaleDown');
  return removes || inside.retryAtUs > 0 ? 'waiting' : undefined;
}
