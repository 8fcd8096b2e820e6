import type { ObjectRecord, PodFamily } from '../../protocol/index.ts';
import { usesObject } from '../registry/attachments/index.ts';
import { runsStandIn } from '../../read-cluster/containers.ts';
import { controllerOf, store, isReady, matches, type World } from '../state/index.ts';
import { statusTone, type Tone } from '../ui/index.ts';

/** What a pod's card shows. */
export interface PodView {
  readonly name: string;
  readonly phase: string;
  /** The STATUS column of `kubectl get pods`. */
  readonly status: string;
  readonly tone: Tone;
  readonly ready: boolean;
  readonly restarts: number;
  /** The image of its first container. */
  readonly image: ShortImage;
  /** Whether any of its containers is a stand-in. */
  readonly isStandIn: boolean;
  /** When taint eviction will delete it, in virtual µs; undefined when it will not. */
  readonly evictedAtUs: number | undefined;
}

const known = new WeakMap<ObjectRecord, PodView>();

/** The view of a pod, cached per record. */
export function podView(record: ObjectRecord): PodView {
  let view = known.get(record);
  if (!view) known.set(record, (view = makeView(record)));
  return view;
}

function makeView(record: ObjectRecord): PodView {
  const { object, pod } = record;
  const status = object['status'] ?? {};
  const phase: string = status.phase ?? 'Pending';
  const ready = isReady(record);
  const word = pod?.status ?? phase;
  return {
    name: object.metadata.name ?? '',
    phase,
    status: word,
    tone: statusTone(word, ready),
    ready,
    restarts: pod?.restarts ?? 0,
    isStandIn: runsStandIn(record),
    evictedAtUs: pod?.evictedAtUs,
    image: shortImage(object['spec']?.containers?.[0]?.image ?? ''),
  };
}

/** A pod's accessible description, which starts with its phase. */
export const describePod = ({ phase, status, ready }: PodView): string =>
  status !== phase ? `${phase}, ${status}` : phase === 'Running' && !ready ? `${phase}, not ready` : phase;

/** An image reference without its registry, path and digest. `tag` starts with its colon, or is empty. */
export interface ShortImage {
  readonly name: string;
  readonly tag: string;
}

export function shortImage(reference: string): ShortImage {
  const [, name = '', tag = ''] = /([^/:]*)(:[^/]*)?$/.exec(reference.split('@')[0]!) ?? [];
  return { name, tag };
}

/** Whether a pod is the API's mirror of a static pod. */
export const isStaticPod = (record: ObjectRecord): boolean => controllerOf(record)?.kind === 'Node';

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

/** The owner at the top of a pod's chain, as `namespace/kind/name`: a Deployment rather than its ReplicaSet. */
export function ownersOf(record: ObjectRecord, world = store().world): { readonly root: string } | undefined {
  const next = controllerOf(record);
  if (!next) return undefined;
  const namespace = record.object.metadata.namespace ?? '';
  const parent = next.kind === 'ReplicaSet' ? world.object(`replicasets/${namespace}/${next.name}`) : undefined;
  const root = (parent && controllerOf(parent)) ?? next;
  return { root: `${namespace}/${root.kind}/${root.name}` };
}

/** The name of a pod's top-level owner. Undefined if the pod's name doesn't start with it. */
export function appOf(record: ObjectRecord): string | undefined {
  const root = ownersOf(record)?.root;
  const app = root?.slice(root.lastIndexOf('/') + 1);
  return app !== undefined && record.object.metadata.name?.startsWith(`${app}-`) ? app : undefined;
}

const KINDS: Readonly<Record<string, string>> = {
  deployments: 'Deployment',
  statefulsets: 'StatefulSet',
  daemonsets: 'DaemonSet',
  jobs: 'Job',
  cronjobs: 'CronJob',
};

/** Whether a pod is related to the selection, which can be its owner, a sibling pod or a Service that selects it. */
export function belongsTo(record: ObjectRecord, selected: string, world = store().world): boolean {
  const [resource = '', namespace = '', name = ''] = selected.split('/');
  const { metadata } = record.object;
  if (metadata.namespace !== namespace || name === '') return false;
  if (resource === 'replicasets') return controllerOf(record)?.name === name;
  if (resource === 'services') {
    const matchLabels = world.object(selected)?.object['spec']?.selector;
    return matchLabels !== undefined && matches({ matchLabels }, metadata.labels ?? {});
  }
  if (resource === 'pods') {
    const chosen = world.object(selected);
    const root = chosen && ownersOf(chosen, world)?.root;
    return root !== undefined && ownersOf(record, world)?.root === root;
  }
  const kind = KINDS[resource];
  if (kind === undefined) return usesObject(world, record, selected);
  return ownersOf(record, world)?.root === `${namespace}/${kind}/${name}`;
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
