import type { Container } from 'kubernetes-types/core/v1.d.ts';
import type { PodObject } from '../../simulation/components/kube-controller-manager/pod-state.ts';
import { DryRun, type DryRunCluster, staticListers } from '../../simulation/components/kube-scheduler/dry-run.ts';
import type { Trial } from './trial.ts';

/** Whether a scheduler's message says that at least one node lacks resources. */
export const lacksCapacity = (message: string): boolean => /Insufficient |Too many pods/.test(message);

export const dryRunCluster = (trial: Trial): DryRunCluster => ({
  nodes: trial.nodes(),
  listers: staticListers((resource) => trial.cluster.objects(resource)),
  config: trial.cluster.topology.kubeScheduler ?? {},
  nowUs: trial.nowUs,
});

const withoutResources = ({ resources, ...container }: Container): Container => container;

/**
 * For each pod, the node that it would get if the nodes had room. The scheduler's message can't tell: it names only the
 * first reason for each node, so "Insufficient cpu" may hide an anti-affinity rule or a spread constraint.
 */
export function nodesIfRoom(trial: Trial, pods: readonly PodObject[]): (string | undefined)[] {
  if (pods.length === 0) return [];
  const cluster = dryRunCluster(trial);
  const nodes = cluster.nodes.map((node) => ({
    ...node,
    status: { ...node.status, allocatable: { ...node.status?.allocatable, pods: '100000' } },
  }));
  const placed = trial.pods().filter(({ spec }) => spec!.nodeName);
  const dryRun = new DryRun({ ...cluster, nodes }, placed);
  return pods.map((pod) => {
    const { overhead, initContainers, containers, ...spec } = pod.spec!;
    return dryRun.find({ ...pod, spec: { ...spec, containers: containers.map(withoutResources) } }).node;
  });
}
