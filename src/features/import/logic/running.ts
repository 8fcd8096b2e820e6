import type { NodeSpec } from '../../../protocol/scenarios/topology.ts';
import { isReady, isTrue } from '../../../read-cluster/objects.ts';
import { hasFinished } from '../../../read-cluster/pods.ts';
import { controllerOf, type KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { isKind, POD_OWNERS } from '../../../simulation/cluster/commands/import-objects.ts';
import { WAS_RUNNING } from '../../../simulation/cluster/policies/imported-pods.ts';
import type { Inventory } from './objects.ts';

/** A readiness gate that nothing sets. It keeps a pod from becoming Ready, but not the pod that replaces it. */
export const NOT_READY_GATE = 'kubeglass.dev/was-not-ready';

function isNotRunning(object: KubeObject): boolean {
  const { annotations = {}, deletionTimestamp } = object.metadata;
  const hook = annotations['helm.sh/hook'];
  if (deletionTimestamp || (hook !== undefined && !/install|upgrade/.test(hook))) return true;
  if (isKind(object, 'Job')) return isTrue(object, 'Complete') || isTrue(object, 'Failed');
  return isKind(object, 'Pod') && hasFinished(object);
}

/** Whether the object is only history, or a controller of the copy makes its own. */
function isUnneeded(object: KubeObject, inventory: Inventory): boolean {
  const [owner, { namespace, name = '', labels, uid }] = [controllerOf(object), object.metadata];
  if (isKind(object, 'Endpoints')) {
    const service = inventory.get('Service', namespace, name);
    return uid !== undefined && (!service || service.spec?.selector !== undefined);
  }
  if (isKind(object, 'EndpointSlice'))
    return /\.k8s\.io$/.test(labels?.['endpointslice.kubernetes.io/managed-by'] ?? '') || name === 'kubernetes';
  if (!owner) return false;
  if (isKind(object, 'ReplicaSet')) return object.spec?.replicas === 0;
  return isKind(object, 'PersistentVolumeClaim') && isKind(owner, 'Pod');
}

/** Leaves out what isn't running, and reports the pods that depend on an operator. */
export function keepRunning(inventory: Inventory): void {
  for (const object of inventory.objects) {
    if (!isKind(object, object.kind)) continue;
    const owner = controllerOf(object);
    if (isUnneeded(object, inventory)) inventory.delete(object);
    else if (isNotRunning(object)) {
      inventory.delete(object);
      if (!owner || owner.kind !== 'Job') inventory.limit('not-running', object);
    } else if (isKind(object, 'Pod') && owner && !isKind(owner, owner.kind))
      inventory.limit('operator', object, owner.kind);
  }
}

/**
 * Keeps each dumped pod on its node, in the state it had. If the copy doesn't have the node, a controller and the
 * scheduler place the pod again.
 */
export function placePods(inventory: Inventory, nodes: readonly NodeSpec[]): void {
  const byName = new Map(nodes.map((node) => [node.name, node]));
  for (const pod of inventory.ofKind('Pod')) {
    if ((pod.metadata.uid ?? pod.status?.phase) === undefined || !pod.spec) continue;
    const [node, owner] = [byName.get(pod.spec.nodeName), controllerOf(pod)];
    if (!node && pod.spec.nodeName && pod.status && !isReady(pod)) inventory.limit('pod-not-ready', pod, 'replaced');
    if (node) keepState(pod, node, inventory);
    else if (owner && isKind(owner, 'Node', 'Job', ...POD_OWNERS)) inventory.delete(pod);
    else delete pod.spec.nodeName;
  }
}

function keepState(pod: KubeObject, { labels = {} }: NodeSpec, inventory: Inventory): void {
  const { spec, status } = pod;
  // A stand-in exits at once in a pod that is meant to finish, which would free capacity that the real pod still holds.
  spec.restartPolicy = 'Always';
  delete spec.activeDeadlineSeconds;
  // The image is on the node already, and the kubelet would read these Secrets at every sync.
  delete spec.imagePullSecrets;
  Object.assign(pod.metadata, { annotations: { ...pod.metadata.annotations, [WAS_RUNNING]: 'true' } });
  // A node may lose a label while a pod keeps running, but its kubelet would refuse to start the pod now.
  if (Object.entries(spec.nodeSelector ?? {}).some(([key, value]) => labels[key] !== value)) delete spec.nodeSelector;
  if (!status || isReady(pod)) return;
  spec.readinessGates = [{ conditionType: NOT_READY_GATE }];
  inventory.limit('pod-not-ready', pod);
}
