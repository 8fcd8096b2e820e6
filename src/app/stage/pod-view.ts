import type { ObjectRecord, PodFamily } from '../../protocol/index.ts';
import { controllerOf, templateOwnerOf } from '../../read-cluster/owners.ts';
import { selects } from '../../read-cluster/selectors.ts';
import { usesObject } from '../registry/attachments/index.ts';
import { store, type World } from '../state/index.ts';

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

/** Whether a pod is related to the selection, which can be its owner, a sibling pod or a Service that selects it. */
export function isRelated(record: ObjectRecord, selected: string, world = store().world): boolean {
  const [resource = '', namespace = '', name = ''] = selected.split('/');
  if (record.object.metadata.namespace !== namespace || name === '') return false;
  if (resource === 'replicasets') return controllerOf(record)?.name === name;
  if (resource === 'services') return selects(world.object(selected), record);
  if (resource === 'pods') {
    const chosen = world.object(selected);
    const owner = chosen && templateOwnerOf(world, chosen);
    return owner !== undefined && templateOwnerOf(world, record)?.key === owner.key;
  }
  if (!/^(deployments|statefulsets|daemonsets|jobs|cronjobs)$/.test(resource))
    return usesObject(world, record, selected);
  return templateOwnerOf(world, record)?.key === selected;
}

const OWNER_COLOURS = 8;

/** The color index of a pod in a large cluster, where only its family is known. */
export const stripeOfFamily = (family: PodFamily | undefined): number | undefined =>
  family === undefined || family.root === '' ? undefined : hash(family.root) % OWNER_COLOURS;

function hash(text: string): number {
  let value = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) value = Math.imul(value ^ text.charCodeAt(index), 0x01000193);
  return (value ^ (value >>> 15)) >>> 0;
}

/** Leaves the ReplicaSet's hash out of a pod's name: `shop-5d8c7b6f9d-m3x8q` becomes `shop-m3x8q`. */
export const shortPodName = (name: string): string => name.replace(/-[b-df-hj-np-tv-z2-9]{8,10}(?=-[a-z0-9]{5}$)/, '');

/** The end of a pod's name or key, which tells it from its siblings. */
export const suffixOf = (key: string): string => /[^/-]*$/.exec(key)![0];

/** A pod's random suffix, or its whole name if it has none. An ordinal such as a StatefulSet's says too little by itself. */
export const briefNameOf = (key: string): string =>
  /-([b-df-hj-np-tv-z2-9]{5})$/.exec(key)?.[1] ?? key.slice(key.lastIndexOf('/') + 1);
