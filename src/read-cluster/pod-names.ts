import type { ObjectRecord } from '../protocol/index.ts';
import { nameIn } from './objects.ts';
import { controllerOf } from './owners.ts';
import type { World } from '../world/world.ts';

/** Splits a pod's name into its workload's name and the suffix that tells it from its siblings. */
export function nameParts(record: ObjectRecord): { readonly workload: string; readonly suffix: string } {
  const { name = '', labels } = record.object.metadata;
  const owner = controllerOf(record);
  // The kubelet adds its node's name to that of a static pod.
  if (owner?.kind === 'Node' && name.endsWith(`-${owner.name}`))
    return { workload: name.slice(0, -owner.name.length - 1), suffix: '' };
  const dash = name.lastIndexOf('-');
  if (!owner || dash < 1 || name.length - dash > 6) return { workload: name, suffix: '' };
  const hash = `-${labels?.['pod-template-hash']}`;
  const stem = name.slice(0, dash);
  return { workload: stem.endsWith(hash) ? stem.slice(0, -hash.length) : stem, suffix: name.slice(dash + 1) };
}

/** The name of a pod's workload, with its namespace if another workload has the same. */
export const workloadLabel = ({ filter }: Pick<World, 'filter'>, pod: ObjectRecord): string =>
  filter.labelOf(pod.object.metadata.namespace ?? '', nameParts(pod).workload);

/** Leaves the ReplicaSet's hash out of a pod's name: `shop-5d8c7b6f9d-m3x8q` becomes `shop-m3x8q`. */
export const shortPodName = (name: string): string => name.replace(/-[b-df-hj-np-tv-z2-9]{8,10}(?=-[a-z0-9]{5}$)/, '');

/** The end of a pod's name or key, which tells it from its siblings. */
export const suffixOf = (key: string): string => /[^/-]*$/.exec(key)![0];

/** A pod's random suffix, or its whole name if it has none. An ordinal such as a StatefulSet's says too little by itself. */
export const briefNameOf = (key: string): string => /-([b-df-hj-np-tv-z2-9]{5})$/.exec(key)?.[1] ?? nameIn(key);
