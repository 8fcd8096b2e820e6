import type { Node, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { isNodeBound } from '../../../read-cluster/pods.ts';
import { parseSchedulerMessage } from '../../../read-cluster/scheduler-message.ts';
import {
  DryRun,
  type DryRunCluster,
  type HeadlessCluster,
  type PodObject,
  podRequests,
  resourcesOf,
  staticListers,
} from '../../../session/index.ts';

/** Whether a scheduler's message says that at least one node lacks resources. */
export const lacksCapacity = (message: string): boolean =>
  parseSchedulerMessage(message).reasons.some(({ kind }) => kind === 'resources');

export const dryRunCluster = (cluster: HeadlessCluster): DryRunCluster => ({
  nodes: cluster.nodes(),
  listers: staticListers((resource) => cluster.objects(resource)),
  config: cluster.topology.kubeScheduler ?? {},
  nowUs: cluster.nowUs,
});

/** How many such pods the resources of an empty node allow. */
export function podsPerNode(spec: PodSpec, node: Node): number {
  const [wanted, room] = [podRequests(spec), resourcesOf(node.status?.allocatable)];
  const fit = (amount: number, available: number): number => (amount > 0 ? Math.floor(available / amount) : Infinity);
  return Math.min(
    Number(node.status?.allocatable?.pods ?? 0),
    fit(wanted.milliCpu, room.milliCpu),
    fit(wanted.memoryBytes, room.memoryBytes),
    ...[...wanted.scalars].map(([name, amount]) => fit(amount, room.scalars.get(name) ?? 0)),
  );
}

function withoutRequests(pod: PodObject): PodObject {
  const { overhead, resources: _, initContainers, containers, ...spec } = pod.spec as PodSpec & { resources?: object };
  return { ...pod, spec: { ...spec, containers: containers.map(({ resources, ...container }) => container) } };
}

/**
 * For each pod, a node that it would get if the other workloads left it room. Pods share a node where they can. The
 * scheduler's message can't tell: it names only the first reason for each node, so "Insufficient cpu" may hide an
 * anti-affinity rule or a spread constraint.
 */
export function nodesIfRoom(cluster: HeadlessCluster, pods: readonly PodObject[]): (string | undefined)[] {
  if (pods.length === 0) return [];
  const snapshot = dryRunCluster(cluster);
  const nodes = snapshot.nodes.map((node) => ({
    ...node,
    status: { ...node.status, allocatable: { ...node.status?.allocatable, pods: '100000' } },
  }));
  const placed = cluster
    .pods()
    .flatMap((pod) => (!pod.spec!.nodeName ? [] : isNodeBound(pod) ? pod : withoutRequests(pod)));
  const dryRun = new DryRun({ ...snapshot, nodes }, placed);
  const chosen = new Set<string>();
  return pods.map((pod) => {
    // The scheduler tries a nominated node first.
    const fits = (name: string): boolean => dryRun.find({ ...pod, status: { nominatedNodeName: name } }).node === name;
    const node = [...chosen].find(fits) ?? dryRun.find(pod).node;
    if (node) chosen.add(node);
    return node;
  });
}
