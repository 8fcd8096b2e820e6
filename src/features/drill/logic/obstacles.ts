import { controllerOf, type HeadlessCluster, type PodObject, ZONE_LABEL } from '../../../session/index.ts';
import { claimTemplateOf, databaseOf, sharesSingleWriterClaim, singleWriterClaimOf } from './single-instance.ts';
import { nodesFor, zoneCount, zoneOf } from './spread-fix.ts';
import type { DrillCause, Failure, Obstacle } from './types.ts';
import { workloadOf } from './workloads.ts';

/** The labels of the pods that a required pod affinity makes this one run beside. */
function affinityOf({ spec }: PodObject): string | undefined {
  const term = spec!.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.[0];
  if (!term) return undefined;
  const { matchLabels = {}, matchExpressions = [] } = term.labelSelector ?? {};
  return [
    ...Object.entries(matchLabels).map(([key, value]) => `${key}=${value}`),
    ...matchExpressions.map(({ key, operator, values = [] }) => `${key} ${operator} (${values.join(',')})`),
  ].join(',');
}

/** What stands in the way of running a workload's pods in more places. The most fundamental reason comes first. */
export function obstacleOf(
  cluster: HeadlessCluster,
  pods: readonly PodObject[],
  failure: Failure['kind'],
  cause: DrillCause,
): Obstacle | undefined {
  const pod = pods[0]!;
  const { object } = workloadOf(cluster, pod);
  const isAlone = pods.length === 1;
  const nodes = nodesFor(cluster, pod.spec!);
  const zones = zoneCount(nodes);
  const spreadsByZone = pod.spec!.topologySpreadConstraints?.some(
    ({ topologyKey, whenUnsatisfiable }) => topologyKey === ZONE_LABEL && whenUnsatisfiable === 'DoNotSchedule',
  );
  const unlabeled = nodes.flatMap((node) => (spreadsByZone && !zoneOf(node) ? node.metadata.name! : []));
  const template = claimTemplateOf(cluster, object);
  const hasOneDisk = isAlone || (object !== undefined && sharesSingleWriterClaim(cluster, object));
  const details: Record<Obstacle['kind'], string | false | undefined> = {
    managed: object && controllerOf(object)?.kind,
    database: isAlone && databaseOf(pod),
    'single-writer': hasOneDisk && !template && singleWriterClaimOf(cluster, pod),
    'pod-affinity': affinityOf(pod),
    'unlabeled-nodes': unlabeled.slice(0, 3).join(', '),
    'one-node-fits': nodes.length === 1 && nodes[0]!.metadata.name,
    'few-zones': failure === 'zone' && zones < (cause === 'uneven' ? 3 : 2) && String(zones),
    'own-disks': isAlone && template,
  };
  const [kind, detail] = Object.entries(details).find(([, value]) => value) ?? [];
  return detail ? { kind: kind as Obstacle['kind'], detail } : undefined;
}
