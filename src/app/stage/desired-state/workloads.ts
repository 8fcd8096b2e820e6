import type { ObjectRecord } from '../../../protocol/index.ts';
import { createdUs, isTerminating, keyOf } from '../../../read-cluster/objects.ts';
import { controllerOf } from '../../../read-cluster/owners.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { countsOf, podsOf, scaledBy } from '../../../read-cluster/workloads.ts';
import type { World } from '../../state/index.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';

/** `starting` also covers a pod that runs but isn't Ready. */
export type SlotState = 'ready' | 'starting' | 'failing' | 'done';

export interface SlotPod {
  readonly key: string;
  readonly state: SlotState;
  /** Selects its color. */
  readonly version: string;
}

/** The pods that one controller keeps running: a ReplicaSet, or a workload that owns its pods directly. */
export interface PodSet {
  readonly key: string;
  readonly name: string;
  readonly image: string;
  readonly desired: number;
  readonly ready: number;
  /** Oldest first, without those that are being deleted. */
  readonly pods: readonly SlotPod[];
}

export interface ListedWorkload {
  readonly key: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** Its name, with its namespace if another workload has the same. */
  readonly label: string;
  readonly desired: number;
  readonly ready: number;
  /** The first container of its template. */
  readonly container: { readonly name: string; readonly image: string };
  /** A Deployment's ReplicaSets that have or want pods, oldest first. Any other workload is its own only set. */
  readonly sets: readonly PodSet[];
  /** The HorizontalPodAutoscaler that scales it. `targets` is the column of `kubectl get hpa`. */
  readonly autoscaler?: {
    readonly key: string;
    readonly name: string;
    readonly range: string;
    readonly targets: string;
  };
  /** Whether its actual state differs from its desired state. */
  readonly changing: boolean;
}

const RESOURCES = ['deployments', 'statefulsets', 'daemonsets', 'replicasets', 'jobs', 'pods'];
const SYSTEM = /^[a-z]+\/kube-(system|flannel)\//;

/** What these own is listed under them, or is a static pod. Anything that a CronJob or a custom resource owns isn't. */
const LISTED_OWNER = /^(Deployment|StatefulSet|DaemonSet|ReplicaSet|Job|Node)$/;

const byAge = (a: ObjectRecord, b: ObjectRecord): number => {
  const [x = '', y = ''] = [a, b].map(({ object }) => object.metadata.creationTimestamp);
  return x < y ? -1 : x > y ? 1 : 0;
};

const positions = new WeakMap<ObjectRecord, number>();

/** Orders the objects that were created in the same second, as far as the history goes back. */
function positionOf(world: World, record: ObjectRecord): number {
  if (!positions.has(record)) {
    const [atUs, own] = [createdUs(record), keyOf(record)];
    positions.set(
      record,
      world.between(atUs - 1, atUs + 2_000_000).findIndex(({ key }) => key === own),
    );
  }
  return positions.get(record)!;
}

/** The user's own workloads and bare pods, oldest first. A large cluster has only counts, and no `pods`. */
export function listedWorkloads(world: World): ListedWorkload[] {
  const autoscalers = autoscalersByTarget(world);
  return RESOURCES.flatMap((resource) => world.byResource.keys(resource))
    .filter((key) => !SYSTEM.test(key) && world.filter.shows(key))
    .map((key) => world.object(key)!)
    .filter((record) => !LISTED_OWNER.test(controllerOf(record)?.kind ?? ''))
    .sort((a, b) => byAge(a, b) || positionOf(world, a) - positionOf(world, b))
    .map((record) => {
      const { kind, metadata } = record.object;
      const { namespace = '', name = '' } = metadata;
      const counts = countsOf(record);
      const sets = record.resource === 'deployments' ? replicaSetsOf(world, record) : [podSetOf(world, record)];
      const autoscaler = autoscalers.get(keyOf(record));
      const changing = counts.ready !== counts.desired || sets.length > 1;
      const container = containerOf(record);
      return {
        key: keyOf(record),
        kind,
        namespace,
        name,
        label: world.filter.labelOf(namespace, name),
        ...counts,
        container,
        sets,
        changing,
        ...(autoscaler && { autoscaler }),
      };
    });
}

function containerOf({ resource, object }: ObjectRecord): ListedWorkload['container'] {
  const spec = resource === 'pods' ? object['spec'] : object['spec']?.template?.spec;
  const { name = '', image = '' } = (spec?.containers?.[0] ?? {}) as Partial<ListedWorkload['container']>;
  return { name, image };
}

/** If no ReplicaSet has or wants pods, the newest one stands for the Deployment. */
function replicaSetsOf(world: World, deployment: ObjectRecord): PodSet[] {
  const sets = world.childrenOf(deployment).filter(({ resource }) => resource === 'replicasets');
  const all = sets.sort(byAge).map((record) => podSetOf(world, record));
  const active = all.filter(({ desired, ready, pods }) => desired + ready + pods.length > 0);
  return active.length > 0 ? active : all.slice(-1);
}

function podSetOf(world: World, record: ObjectRecord): PodSet {
  const owned = podsOf(world, record).sort(byAge);
  // A controller doesn't count a pod that is being deleted or has failed, and replaces it.
  const counted = owned.filter(
    (pod) => pod === record || (!isTerminating(pod) && pod.object.status?.phase !== 'Failed'),
  );
  return {
    key: keyOf(record),
    name: record.object.metadata.name ?? '',
    image: containerOf(record).image,
    ...countsOf(record),
    pods: counted.map(slotOf),
  };
}

export const slotOf = (pod: ObjectRecord): SlotPod => ({
  key: keyOf(pod),
  state: stateOf(pod),
  version: versionOf(pod),
});

function stateOf(pod: ObjectRecord): SlotState {
  const { ready, phase, tone } = podStatusOf(pod);
  if (ready) return 'ready';
  return phase === 'Succeeded' ? 'done' : tone === 'bad' ? 'failing' : 'starting';
}

/** The autoscalers, by the keys of the workloads that they scale. */
function autoscalersByTarget(world: World): Map<string, ListedWorkload['autoscaler']> {
  return new Map(
    world.byResource.keys('horizontalpodautoscalers').map((key) => {
      const { object, cells } = world.object(key)!;
      const { minReplicas = 1, maxReplicas } = object['spec'] ?? {};
      const { name = '' } = object.metadata;
      const autoscaler = { key, name, range: `${minReplicas}–${maxReplicas}`, targets: String(cells['Targets'] ?? '') };
      return [scaledBy(world.object(key)!), autoscaler];
    }),
  );
}

/** Whether a key is that of the workload, or of one of its ReplicaSets, pods or autoscalers. */
export const contains = ({ key, sets, autoscaler }: ListedWorkload, selected: string | undefined): boolean =>
  selected !== undefined &&
  (key === selected ||
    autoscaler?.key === selected ||
    sets.some((set) => set.key === selected || set.pods.some((pod) => pod.key === selected)));
