import type { ObjectRecord, SchedulingDecision } from '../../../protocol/index.ts';
import { GPU } from '../../../read-cluster/nodes.ts';
import { hasFinished, isActive, isOwnPod, isStaticPod, nodeNameOf } from '../../../read-cluster/pods.ts';
import { DryRun, staticListers, type DryRunCluster, type PodObject } from '../../../simulation/cluster/objects.ts';
import { isRelated } from '../../kit/attachments/related.ts';
import type { World } from '../../state/index.ts';
import { keyOf, objectOf, objectsOf } from '../../../read-cluster/objects.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import {
  containerRequest,
  containersOf,
  desiredRequestOf,
  hasPodLevelRequest,
  quantityText,
  type Resource,
} from './resources.ts';

/** How long the scheduler's choice for a new pod stays on the picture. */
const RECENT_US = 20_000_000;

/** The user's pods that can be the view's subject: those without a node first, and then the newest. */
export function candidatesOf(world: World): ObjectRecord[] {
  const rank = (pod: ObjectRecord): string => `${nodeNameOf(pod) ? 0 : 1}${pod.object.metadata.creationTimestamp}`;
  return objectsOf(world, 'pods')
    .filter((pod) => isOwnPod(pod) && world.filter.shows(keyOf(pod)) && isActive(pod))
    .filter((pod) => !isStaticPod(pod))
    .sort((a, b) => (rank(a) > rank(b) ? -1 : rank(a) < rank(b) ? 1 : 0));
}

export interface Candidate {
  readonly pod: ObjectRecord;
  /** Whether to show where it fits without being asked: it is the subject, has no node, or has just got one. */
  readonly isInQuestion: boolean;
}

export function candidateOf({
  world,
  marks,
  subjects,
  changed,
  atUs,
  isSolved,
  shown = [],
  offered = [],
}: Snapshot): Candidate | undefined {
  const all = candidatesOf(world);
  const podOf = (key: string): ObjectRecord[] => {
    const found = all.filter((pod) => (key.startsWith('pods/') ? keyOf(pod) === key : isRelated(pod, key, world)));
    return found.slice(0, 1);
  };
  const named = subjects.filter((key) => !offered.includes(key)).flatMap(podOf);
  const pool = named.length > 0 ? named : [...changed.flatMap(podOf), ...all];
  const pod = pool.find((one) => !nodeNameOf(one)) ?? pool[0];
  if (!pod) return undefined;
  const isNew = marks
    .about(keyOf(pod))
    .some(
      (mark) => mark.method.startsWith('kube-scheduler.bound') && mark.atUs <= atUs && atUs - mark.atUs < RECENT_US,
    );
  // In a step, the verdicts for a pod that it doesn't name would seem to answer its question.
  const isAsked = named.length > 0 || (isNew && shown.length === 0);
  return { pod, isInQuestion: !nodeNameOf(pod) || (!isSolved && isAsked) };
}

/** The request that a pod's first container needs for the whole pod to request `total`. */
export function firstRequest(pod: ObjectRecord, resource: Resource, total: number): number {
  const others = desiredRequestOf(pod, resource) - containerRequest(containersOf(pod)[0]!, resource);
  return Math.max(0, total - others);
}

/** A pod's spec without its node, and with the total request changed if `total` is given. */
export function resizedSpec(pod: ObjectRecord, resource: Resource, total: number | undefined): object {
  const { nodeName: _, ...spec } = pod.object['spec'];
  if (total === undefined) return spec;
  if (hasPodLevelRequest(pod, resource)) {
    const requests = { ...spec.resources.requests, [resource]: quantityText(total, resource) };
    return { ...spec, resources: { ...spec.resources, requests } };
  }
  const [first, ...rest] = containersOf(pod);
  const amount = { [resource]: quantityText(firstRequest(pod, resource, total), resource) };
  const { requests, limits } = first!.resources ?? {};
  // The request for an extended resource must equal its limit.
  const resources = { requests: { ...requests, ...amount }, limits: { ...limits, ...(resource === GPU && amount) } };
  return { ...spec, containers: [{ ...first, resources }, ...rest] };
}

const INPUTS = ['nodes', 'pods', 'persistentvolumes', 'persistentvolumeclaims', 'storageclasses', 'services'];
const last = new WeakMap<World, { readonly inputs: readonly unknown[]; readonly decision?: SchedulingDecision }>();

/**
 * Asks the scheduler's own plugins where a pod would go if it were created at the time being viewed. The answer is
 * kept until an object that they read changes.
 */
export function decide(
  { world, topology, atUs }: Snapshot,
  pod: ObjectRecord,
  resource: Resource,
  total: number | undefined,
): SchedulingDecision | undefined {
  const inputs = [pod, resource, total, ...INPUTS.flatMap((input) => objectsOf(world, input))];
  const known = last.get(world);
  if (known?.inputs.length === inputs.length && inputs.every((input, at) => input === known.inputs[at]))
    return known.decision;
  const list = (name: string) => objectsOf(world, name).map(objectOf);
  const others = objectsOf(world, 'pods').filter((other) => other !== pod && nodeNameOf(other) && !hasFinished(other));
  const cluster = {
    nodes: list('nodes') as DryRunCluster['nodes'],
    listers: staticListers(list),
    config: topology?.kubeScheduler ?? {},
    nowUs: atUs,
  };
  const placed = others.map(({ object }) => object as PodObject);
  const decision = new DryRun(cluster, placed).explain({
    ...pod.object,
    // A trial is a new pod, to which the resources that the kubelet reports don't apply.
    ...(total !== undefined && { status: { ...pod.object['status'], resources: undefined, containerStatuses: [] } }),
    spec: resizedSpec(pod, resource, total),
  } as PodObject);
  last.set(world, { inputs, ...(decision && { decision }) });
  return decision;
}
