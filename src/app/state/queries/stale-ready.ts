import type { ObjectRecord } from '../../../protocol/index.ts';
import { isReady } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { store } from '../page.ts';

/**
 * Whether kubectl counts all of a pod's containers as ready although its NotReady node has made the pod not Ready. READY
 * comes from the kubelet's last report, and the node controller changes only the pod's Ready condition. False in a
 * challenge, where noticing this is the task.
 */
export function looksReady(record: ObjectRecord, world = store().world): boolean {
  const { pod } = record;
  if (pod?.status !== 'Running' || pod.ready < pod.total || isReady(record) || world.isConcealed) return false;
  const node = world.object(`nodes/${nodeNameOf(record)}`);
  return node !== undefined && !isReady(node);
}
