import type { Container } from 'kubernetes-types/core/v1.d.ts';
import type { PodObject } from '../../simulation/components/kube-controller-manager/pod-state.ts';
import type { StuckPods } from './stuck-pods.ts';
import { SECOND_US, type Trial } from './trial.ts';

/** Whether the scheduler turned down at least one node for lack of resources. */
export const lacksCapacity = ({ state, message }: StuckPods): boolean =>
  state === 'unschedulable' && /Insufficient |Too many pods/.test(message);

const withoutResources = ({ name, image, ports }: Container): Container => ({
  name,
  image: image!,
  ports: ports ?? [],
});

/**
 * For each pod, the node that it would get if it requested no resources. The scheduler's message can't tell: it names
 * only the first reason for each node, so "Insufficient cpu" may hide an anti-affinity rule or a spread constraint. This
 * asks the scheduler with a copy of each pod, and so changes the trial.
 */
export function nodesWithoutRequests(trial: Trial, pods: readonly PodObject[]): (string | undefined)[] {
  const { cluster } = trial;
  const copies = pods.map(({ metadata: { namespace, labels, uid }, spec }) => {
    // An owner keeps the workload's controller from adopting the copy.
    const owner = cluster.object(`namespaces/${namespace}`)!;
    const ownerReferences = [
      { apiVersion: 'v1', kind: 'Namespace', name: namespace, uid: owner.metadata.uid, controller: true },
    ];
    const containers = spec!.containers.map(withoutResources);
    return {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: `copy-${uid}`, namespace, labels, ownerReferences },
      spec: { ...spec, containers, initContainers: [] },
    };
  });
  if (copies.length === 0) return [];
  const stdin = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: copies });
  const call = trial.execute({ type: 'kubectl', line: 'create -f -', stdin });
  for (let seconds = 0; seconds < 30 && !call.result; seconds++) trial.advance(SECOND_US);
  trial.advance(SECOND_US / 2);
  return copies.map(({ metadata }) => cluster.object(`pods/${metadata.namespace}/${metadata.name}`)?.spec.nodeName);
}
