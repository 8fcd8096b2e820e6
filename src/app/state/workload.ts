import type { ObjectRecord } from '../../protocol/index.ts';
import { controllerOf, keyOf } from '../../read-cluster/objects.ts';
import type { World } from './world.ts';

/** The key of the workload that a pod belongs to, or the pod's own key. */
export function workloadOf(world: World, pod: ObjectRecord): string {
  const subjectKeyOf = (record: ObjectRecord | undefined): string | undefined => {
    const owner = record && controllerOf(record);
    return owner && `${owner.kind.toLowerCase()}s/${pod.object.metadata.namespace}/${owner.name}`;
  };
  const owner = subjectKeyOf(pod);
  return subjectKeyOf(world.object(owner ?? '')) ?? owner ?? keyOf(pod);
}
