import type { NodeSelectorTerm } from 'kubernetes-types/core/v1.d.ts';
import type { Cause, Failure, Finding } from './types.ts';
import {
  type HeadlessCluster,
  type KubeObject,
  matchesNodeSelectorTerms,
  objectKey,
  type PodObject,
} from '../../../session/index.ts';
import { allowsNothing, budgetsOf } from './budgets.ts';
import { lacksCapacity, nodesIfRoom } from './capacity.ts';
import type { Fix } from './change.ts';
import type { EndpointHistory } from './endpoints.ts';
import { budgetFix, deploymentFix, spareNodeFix } from './fixes.ts';
import { nodesFor, spreadFix, zoneOf } from './spread-fix.ts';
import type { StuckPods } from './stuck-pods.ts';
import { claimsOf, groupBy, idOf, isNodeBound, workloadOf } from './workloads.ts';

/** What one run of a failure showed. */
interface Evidence {
  readonly kind: Failure['kind'];
  readonly nodes: readonly string[];
  readonly podsBefore: readonly PodObject[];
  readonly budgetsBefore: readonly KubeObject[];
  readonly services: ReadonlyMap<string, EndpointHistory>;
  readonly stuck: readonly StuckPods[];
  /** The pods that a drain couldn't evict. */
  readonly kept: readonly PodObject[];
}

/** `workload` is the ID of the workload whose Services are affected, if that isn't `object`. */
interface Found {
  readonly cause: Cause;
  readonly object: string;
  readonly workload?: string;
  readonly fix?: Fix | undefined;
}

/** Why a Service had all of its pods on the failed nodes. */
function outageCauses(cluster: HeadlessCluster, { kind, nodes }: Evidence, pods: readonly PodObject[]): Found[] {
  if (!pods.every((pod) => nodes.includes(pod.spec!.nodeName!) && !isNodeBound(pod))) return [];
  const nodeCount = new Set(pods.map(({ spec }) => spec!.nodeName)).size;
  return [...groupBy(pods, (pod) => workloadOf(cluster, pod).id)].flatMap(([object, own]): Found[] => {
    const pod = own[0]!;
    const workload = workloadOf(cluster, pod);
    if (workload.isCustom) return [{ cause: 'operator', object }];
    if (workload.kind === 'Pod') return [{ cause: 'no-controller', object, fix: deploymentFix(cluster, pod) }];
    if (!workload.object) return [];
    const { replicas } = workload.object.spec;
    // With replicas that weren't Ready before, the placement isn't the clear cause.
    if (own.length < replicas) return [];
    const fix = spreadFix(cluster, workload.object, pod);
    const cause = pods.length === 1 ? 'one-replica' : nodeCount === 1 ? 'one-node' : 'one-zone';
    const zones = new Set(nodesFor(cluster, pod.spec!).map(zoneOf));
    const isPinned = kind === 'zone' && cause !== 'one-zone' && zones.size === 1 && nodeCount === 1;
    const hasOtherZone = nodesFor(cluster, { containers: [] }).some((node) => !zones.has(zoneOf(node)));
    return [{ cause, object, fix }, ...(isPinned && hasOtherZone ? [{ cause: 'one-zone', object, fix } as const] : [])];
  });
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

function volumeCauses(cluster: HeadlessCluster, evidence: Evidence): Found[] {
  return evidence.stuck.flatMap(({ workload: object, pods }) => {
    const pod = pods.find((one) => hasStrandedVolume(cluster, evidence, one));
    if (!pod) return [];
    // No change moves the volume. A second replica with a volume of its own keeps the Service up.
    const workload = workloadOf(cluster, pod).object;
    const fix = workload?.spec.replicas === 1 ? spreadFix(cluster, workload, pod) : undefined;
    return { cause: 'zonal-volume', object, fix };
  });
}

function budgetCauses(cluster: HeadlessCluster, { kept, budgetsBefore }: Evidence): Found[] {
  return kept.flatMap((pod) =>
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
  [...groupBy(findings, ({ cause, object }) => `${cause} ${object}`).values()].map((same) => ({
    ...same[0]!,
    services: [...new Set(same.flatMap(({ services }) => services))],
  }));

/** The causes that are clear from the objects and this run. */
export function findingsOf(cluster: HeadlessCluster, evidence: Evidence): Finding[] {
  const pods = new Map(evidence.podsBefore.map((pod) => [objectKey(pod), pod]));
  const services = [...evidence.services].map(([name, history]) => {
    const own = history.pods.flatMap((key) => pods.get(key) ?? []);
    const workloads = new Set(own.map((pod) => workloadOf(cluster, pod).id));
    return { name, pods: own, workloads, isOut: history.before > 0 && history.least === 0 };
  });
  const found = [
    ...services.flatMap((service) => (service.isOut ? outageCauses(cluster, evidence, service.pods) : [])),
    ...volumeCauses(cluster, evidence),
    ...budgetCauses(cluster, evidence),
    ...capacityCauses(cluster, evidence),
  ];
  return mergeFindings(
    found.map(({ cause, object, workload = object, fix }) => ({
      cause,
      object,
      services: services.filter(({ workloads }) => workloads.has(workload)).map(({ name }) => name),
      ...(fix && { fix }),
    })),
  );
}
