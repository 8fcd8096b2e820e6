import { controllerOf, type KubeObject } from '../../apimachinery/meta.ts';
import { type Inventory, isKind, POD_OWNERS } from './objects.ts';

const hasCondition = ({ status }: KubeObject, type: string): boolean =>
  (status?.conditions ?? []).some(
    (one: { type: string; status: string }) => one.type === type && one.status === 'True',
  );

function isNotRunning(object: KubeObject): boolean {
  const { annotations = {}, deletionTimestamp } = object.metadata;
  if (
    deletionTimestamp ||
    (/test|delete|rollback/.test(annotations['helm.sh/hook'] ?? '') && !/install/.test(annotations['helm.sh/hook']))
  )
    return true;
  if (isKind(object, 'Job')) return hasCondition(object, 'Complete') || hasCondition(object, 'Failed');
  if (!isKind(object, 'Pod')) return false;
  return 'kubernetes.io/config.mirror' in annotations || ['Succeeded', 'Failed'].includes(object.status?.phase);
}

/** Whether a controller of the copy makes this object again, or it's only history. */
function isReplaceable(object: KubeObject): boolean {
  const owner = controllerOf(object);
  if (!owner) return false;
  if (isKind(object, 'ReplicaSet')) return object.spec?.replicas === 0;
  return isKind(object, 'Pod') ? isKind(owner, 'Job') : isKind(object, 'PersistentVolumeClaim') && isKind(owner, 'Pod');
}

/** Leaves out what isn't running, and reports pods that will behave differently in the copy. */
export function keepRunning(inventory: Inventory): void {
  for (const object of inventory.objects) {
    if (!isKind(object, object.kind)) continue;
    if (isReplaceable(object)) inventory.delete(object);
    else if (isNotRunning(object)) {
      inventory.delete(object);
      inventory.limit('not-running', object);
    } else if (isKind(object, 'Pod')) {
      const owner = controllerOf(object);
      if (owner && !isKind(owner, ...POD_OWNERS)) inventory.limit('operator', object, owner.kind);
      if (object.spec?.nodeName && object.status && !hasCondition(object, 'Ready'))
        inventory.limit('pod-not-ready', object);
    }
  }
}

/** Leaves it to the controllers and the scheduler to place the pods whose nodes aren't in the copy. */
export function unbindPods(inventory: Inventory, nodeNames: ReadonlySet<string>): void {
  for (const pod of inventory.ofKind('Pod')) {
    const isDumped = pod.metadata.uid !== undefined;
    if (!isDumped || !pod.spec || nodeNames.has(pod.spec.nodeName)) continue;
    const owner = controllerOf(pod);
    if (owner && isKind(owner, ...POD_OWNERS)) inventory.delete(pod);
    else delete pod.spec.nodeName;
  }
}
