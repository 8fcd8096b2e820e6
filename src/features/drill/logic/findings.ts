import type { NodeSelectorTerm } from 'kubernetes-types/core/v1.d.ts';
import { isNodeBound } from '../../../read-cluster/pods.ts';
import type { DrillCause, Failure, Finding, Fix } from './types.ts';
import {
  type HeadlessCluster,
  type KubeObject,
  matchesNodeSelectorTerms,
  type PodObject,
} from '../../../session/index.ts';
import { allowsNothing, budgetsOf } from './budgets.ts';
import { lacksCapacity, nodesIfRoom } from './capacity.ts';
import { groupBy } from './collections.ts';
import { type EndpointHistory, servicesByWorkload } from './endpoints.ts';
import { budgetFix, deploymentFix, spareNodeFix } from './fixes.ts';
import { nodesFor, spreadFix, zoneOf } from './spread-fix.ts';
import type { StuckPods } from './stuck-pods.ts';
import { obstacleOf } from './obstacles.ts';
import type { WorkloadHistory } from './working-pods.ts';
import { claimsOf, idOf, workloadOf } from './workloads.ts';

/** What one run of a failure showed. */
interface Evidence {
  readonly kind: Failure['kind'];
  readonly nodes: readonly string[];
  readonly podsBefore: readonly PodObject[];
  readonly budgetsBefore: readonly KubeObject[];
  readonly workloads: ReadonlyMap<string, WorkloadHistory>;
  readonly services: ReadonlyMap<string, EndpointHistory>;
  readonly stuck: readonly StuckPods[];
  /** The pods that a drain couldn't evict. */
  readonly kept: readonly PodObject[];
}

/** `workload` defaults to `object`. */
interface Found {
  readonly cause: DrillCause;
  readonly object: string;
  readonly workload?: string;
  readonly fix?: Fix | undefined;
}

/** Why a workload had all of its working pods on the failed nodes. */
function outageCauses(cluster: HeadlessCluster, { kind, nodes }: Evidence, pods: readonly PodObject[]): Found[] {
  if (!pods.every((pod) => nodes.includes(pod.spec!.nodeName!))) return [];
  const pod = pods[0]!;
  const { id: object, ...workload } = workloadOf(cluster, pod);
  const nodeCount = new Set(pods.map(({ spec }) => spec!.nodeName)).size;
  if (workload.isCustom) return [{ cause: 'operator', object }];
  if (workload.kind === 'Pod') return [{ cause: 'no-controller', object, fix: deploymentFix(cluster, pod) }];
  if (!workload.object) return [{ cause: nodeCount === 1 ? 'one-node' : 'one-zone', object }];
  // With replicas that weren't Ready before, the placement isn't the clear cause.
  if (pods.length < workload.object.spec.replicas) return [];
  const fix = spreadFix(cluster, workload.object, pod);
  const cause = pods.length === 1 ? 'one-replica' : nodeCount === 1 ? 'one-node' : 'one-zone';
  const zones = new Set(nodesFor(cluster, pod.spec!).map(zoneOf));
  const isPinned = kind === 'zone' && cause !== 'one-zone' && zones.size === 1 && nodeCount === 1;
  const hasOtherZone = nodesFor(cluster, { containers: [] }).some((node) => !zones.has(zoneOf(node)));
  return [{ cause, object, fix }, ...(isPinned && hasOtherZone ? [{ cause: 'one-zone', object, fix } as const] : [])];
}

/** Why a workload kept some pods, but too few. */
function degradedCauses(cluster: HeadlessCluster, evidence: Evidence, { pods, floor }: WorkloadHistory): Found[] {
  const pod = pods[0]!;
  const { id, object } = workloadOf(cluster, pod);
  const lost = pods.filter(({ spec }) => evidence.nodes.includes(spec!.nodeName!)).length;
  if (floor!.rule === 'majority' && object?.spec.replicas === 2) return [{ cause: 'two-members', object: id }];
  const strict = lost > 0 ? budgetCauses(cluster, evidence, [pod]) : [];
  if (strict.length > 0 || lost < 2) return strict;
  return [{ cause: 'uneven', object: id, fix: object && spreadFix(cluster, object, pod) }];
}

/** Whether the pod has a volume in a zone where no working node is left for it. */
function hasStrandedVolume(cluster: HeadlessCluster, { nodes }: Evidence, pod: PodObject): boolean {
  const left = nodesFor(cluster, pod.spec!).filter(
    ({ metadata: { name } }) => !nodes.includes(name!) && !cluster.isDown(name),
  );
  return claimsOf(cluster, pod).some(({ spec }) => {
    const volume = cluster.object(`persistentvolumes/${spec.volumeName}`);
    const terms: NodeSelectorTerm[] = volume?.spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
    const isZonal = terms.some(({ matchExpressions }) => matchExpressions?.some(({ key }) => key.endsWith('zone')));
    return isZonal && !left.some((node) => matchesNodeSelectorTerms(terms, node));
  });
}

/** A pod that never leaves its failed node isn't waiting for another one. If its whole zone fails, it has both problems. */
function volumeCauses(cluster: HeadlessCluster, evidence: Evidence): Found[] {
  return evidence.stuck
    .filter(({ state }) => evidence.kind === 'zone' || (state !== 'terminating' && state !== 'not-evicted'))
    .filter(({ pods }) => pods.some((pod) => hasStrandedVolume(cluster, evidence, pod)))
    .map(({ workload }) => ({ cause: 'zonal-volume', object: workload }));
}

function budgetCauses(cluster: HeadlessCluster, { budgetsBefore }: Evidence, pods: readonly PodObject[]): Found[] {
  return pods.flatMap((pod) =>
    budgetsOf(budgetsBefore, pod)
      .filter(allowsNothing)
      .map((budget): Found => {
        const { id, object } = workloadOf(cluster, pod);
        return { cause: 'budget', object: idOf(budget), workload: id, fix: budgetFix(cluster, budget, object, pod) };
      }),
  );
}

function capacityCauses(cluster: HeadlessCluster, { stuck }: Evidence): Found[] {
  const short = stuck.filter(
    ({ state, message, pods }) => state === 'unschedulable' && lacksCapacity(message) && !isNodeBound(pods[0]!),
  );
  const nodes = nodesIfRoom(
    cluster,
    short.map(({ pods }) => pods[0]!),
  );
  const fitting = short.flatMap((pods, index) => (nodes[index] ? { ...pods, node: nodes[index] } : []));
  const podsFor = (node: string): PodObject[] => fitting.flatMap((own) => (own.node === node ? own.pods : []));
  return fitting.map(({ workload, node }) => ({
    cause: 'no-capacity',
    object: workload,
    fix: spareNodeFix(cluster, node, podsFor(node)),
  }));
}

/** Joins the findings with the same cause and object. */
export const mergeFindings = (findings: readonly Finding[]): Finding[] =>
  [...groupBy(findings, ({ cause, object, workload }) => `${cause} ${object} ${workload}`).values()].map((same) => ({
    ...same[0]!,
    services: [...new Set(same.flatMap(({ services }) => services))],
  }));

/** The causes that a second replica or a spread constraint could remove. */
const PLACEMENT: readonly DrillCause[] = ['no-controller', 'one-replica', 'one-node', 'one-zone', 'uneven', 'budget'];

/** The causes that are clear from the objects and this run. */
export function findingsOf(cluster: HeadlessCluster, evidence: Evidence): Finding[] {
  const found = [
    ...[...evidence.workloads.values()].flatMap((history) => {
      if (history.least === 0) return outageCauses(cluster, evidence, history.pods);
      return history.floor ? degradedCauses(cluster, evidence, history) : [];
    }),
    ...volumeCauses(cluster, evidence),
    ...budgetCauses(cluster, evidence, evidence.kept),
    ...capacityCauses(cluster, evidence),
  ];
  if (found.length === 0) return [];
  const services = servicesByWorkload(cluster, evidence.services, evidence.podsBefore);
  return mergeFindings(
    found.map(({ cause, object, workload = object, fix }) => {
      const pods = evidence.workloads.get(workload)?.pods ?? [];
      // A budget is in the way by itself, unless it protects a single replica.
      const isPlacement = PLACEMENT.includes(cause) && (cause === 'budget' ? pods.length === 1 : pods.length > 0);
      const obstacle = isPlacement && obstacleOf(cluster, pods, evidence.kind, cause);
      return {
        cause,
        object,
        workload,
        services: services.get(workload) ?? [],
        ...(obstacle && { obstacle }),
        ...(fix && { candidate: fix }),
      };
    }),
  );
}
