// A pod may have nowhere to go because its node is the only one in its zone. Whether that is the real cause shows only
// when the failure runs again with a second node.
import type { SessionFile } from '../../../protocol/index.ts';
import { type HeadlessCluster, ZONE_LABEL } from '../../../session/index.ts';
import { nodesFor, zoneOf } from './spread-fix.ts';
import type { FailureOutcome, SecondNode } from './types.ts';
import { workloadOf } from './workloads.ts';

/**
 * The workloads whose Pending pods may lack nothing but another node in the zone of the failed one. In the user's own
 * cluster, that is in doubt only after a power loss, when a volume may stay attached.
 */
export function lackingNodeIn(cluster: HeadlessCluster, outcome: FailureOutcome, isMadeUp: boolean): string[] {
  const { kind, target, pending, findings } = outcome;
  const node = kind === 'zone' ? undefined : cluster.object(`nodes/${target}`);
  const zone = node && zoneOf(node);
  if (!zone) return [];
  return pending.flatMap(({ workload, state }) => {
    const causes = findings.filter((one) => one.workload === workload).map(({ cause }) => cause);
    const isInDoubt = isMadeUp ? !causes.includes('no-capacity') : kind === 'node' && causes.includes('zonal-volume');
    if (state !== 'unschedulable' || !isInDoubt) return [];
    const pod = cluster.pods().find((one) => !one.spec!.nodeName && workloadOf(cluster, one).id === workload);
    const inZone = pod ? nodesFor(cluster, pod.spec!).filter((one) => zoneOf(one) === zone) : [];
    return inZone.length === 1 && inZone[0]!.metadata.name === target ? workload : [];
  });
}

/** Whether an import made up the node. A node from a dump has its zone among its own labels. */
export const isAssumed = ({ commands, topology }: SessionFile, node: string): boolean =>
  commands.some(({ command }) => command.type === 'import') &&
  topology.nodes.some(({ name, labels }) => name === node && !labels?.[ZONE_LABEL]);

/** What became of a workload's pods when the failure ran with the second node. */
export function resultFor(workload: string, { pending }: Pick<FailureOutcome, 'pending'>): SecondNode['result'] {
  const stuck = pending.find((one) => one.workload === workload);
  if (!stuck) return 'replaced';
  return stuck.message.includes('Volume is already') ? 'attached' : 'pending';
}
