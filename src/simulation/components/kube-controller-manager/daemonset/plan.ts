import type { DaemonSet, DaemonSetStatus } from 'kubernetes-types/apps/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { timeToUs } from '../../../apimachinery/time.ts';
import { getScaledValueFromIntOrPercent } from '../../../apimachinery/int-or-string.ts';
import { POD_REVISION_LABEL } from '../history/revision.ts';
import type { NodeObject } from '../node-conditions.ts';
import { isPodAvailable, isPodReady, isPodTerminating, type PodObject } from '../pod-state.ts';
import { daemonFits, daemonTolerations } from './placement.ts';

export type DaemonSetObject = Typed<DaemonSet>;

/** The result of one pass: the nodes that need a pod, and the pods to delete with the reason. */
export interface DaemonPlan {
  readonly create: string[];
  readonly remove: {
    readonly pod: PodObject;
    readonly reason: 'node' | 'failed' | 'succeeded' | 'surplus' | 'update';
  }[];
}

type PodsByNode = ReadonlyMap<string, readonly PodObject[]>;

/**
 * Returns the node that a daemon pod is on or is targeted at. Source: kubernetes v1.32 pkg/controller/daemon/util,
 * GetTargetNodeName.
 */
export function targetNode(pod: PodObject): string {
  if (pod.spec?.nodeName) return pod.spec.nodeName;
  const terms =
    pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  for (const term of terms)
    for (const field of term.matchFields ?? []) if (field.key === 'metadata.name') return field.values?.[0] ?? '';
  return '';
}

export const hashOf = (pod: PodObject): string => pod.metadata.labels?.[POD_REVISION_LABEL] ?? '';

/**
 * Plans the missing pods to create and the excess pods to delete. `hash` is the current template's hash. Source:
 * kubernetes v1.32 pkg/controller/daemon/daemon_controller.go, manage and podsShouldBeOnNode.
 */
export function manage(
  set: DaemonSetObject,
  nodes: Iterable<NodeObject>,
  known: (name: string) => boolean,
  pods: PodsByNode,
  hash: string,
  nowUs: number,
): DaemonPlan {
  const plan: DaemonPlan = { create: [], remove: [] };
  const surplus = maySurge(set)
    ? (living: readonly PodObject[]) => surplusOfSurge(set, living, hash, nowUs)
    : (living: readonly PodObject[]) => living.slice(1);
  const spec = set.spec!.template.spec!;
  const tolerations = daemonTolerations(spec);
  for (const node of nodes) {
    const name = node.metadata.name!;
    const present = pods.get(name);
    const { run, keep } = daemonFits(spec, tolerations, node);
    if (run && !present) plan.create.push(name);
    else if (present && keep) weed(plan, present, surplus);
    else if (present) for (const pod of present) if (!isPodTerminating(pod)) plan.remove.push({ pod, reason: 'node' });
  }
  // Delete unscheduled pods whose target node no longer exists.
  for (const [name, present] of pods)
    if (!known(name))
      for (const pod of present)
        if (!pod.spec?.nodeName && !isPodTerminating(pod)) plan.remove.push({ pod, reason: 'node' });
  return plan;
}

/** Plans the deletion of terminated pods. `surplus` gets the remaining pods, oldest first, and returns the excess. */
function weed(
  plan: DaemonPlan,
  present: readonly PodObject[],
  surplus: (living: readonly PodObject[]) => readonly PodObject[],
): void {
  const living: PodObject[] = [];
  for (const pod of present) {
    if (isPodTerminating(pod)) continue;
    if (pod.status?.phase === 'Failed') plan.remove.push({ pod, reason: 'failed' });
    else if (pod.status?.phase === 'Succeeded') plan.remove.push({ pod, reason: 'succeeded' });
    else living.push(pod);
  }
  if (living.length < 2) return;
  living.sort(
    (a, b) =>
      Number(!a.spec?.nodeName) - Number(!b.spec?.nodeName) ||
      born(a) - born(b) ||
      (a.metadata.name! < b.metadata.name! ? -1 : 1),
  );
  for (const pod of surplus(living)) plan.remove.push({ pod, reason: 'surplus' });
}

/** During a surge, the oldest old pod and the oldest new pod can coexist until the new one is available. */
function surplusOfSurge(set: DaemonSetObject, living: readonly PodObject[], hash: string, nowUs: number): PodObject[] {
  const fresh = living.find((pod) => hashOf(pod) === hash);
  const stale = living.find((pod) => hashOf(pod) !== hash);
  const surplus = living.filter((pod) => pod !== fresh && pod !== stale);
  if (fresh && stale && (!isPodReady(stale) || isAvailable(set, fresh, nowUs))) surplus.push(stale);
  return surplus;
}

const born = (pod: PodObject): number => timeToUs(pod.metadata.creationTimestamp) ?? 0;
const isAvailable = (set: DaemonSetObject, pod: PodObject, nowUs: number): boolean =>
  isPodAvailable(pod, set.spec!.minReadySeconds ?? 0, nowUs);

function maySurge({ spec }: DaemonSetObject): boolean {
  if (spec!.updateStrategy?.type === 'OnDelete') return false;
  const surge = spec!.updateStrategy?.rollingUpdate?.maxSurge ?? 0;
  return surge !== 0 && surge !== '0%';
}

/**
 * Returns a node's new and old non-terminating pod, or undefined if there are several of either. Source:
 * daemon/update.go, findUpdatedPodsOnNode.
 */
function byRevision(
  present: readonly PodObject[],
  hash: string,
): { readonly fresh?: PodObject; readonly stale?: PodObject } | undefined {
  const living = present.filter((pod) => !isPodTerminating(pod));
  const fresh = living.filter((pod) => hashOf(pod) === hash);
  const stale = living.filter((pod) => hashOf(pod) !== hash);
  return fresh.length > 1 || stale.length > 1 ? undefined : { fresh: fresh[0], stale: stale[0] };
}

/**
 * Plans the next step of a rolling update: the old pods to delete and, with maxSurge, the nodes that get a new pod
 * alongside the old one. Source: kubernetes v1.32 pkg/controller/daemon/update.go, rollingUpdate.
 */
export function rollingUpdate(
  set: DaemonSetObject,
  desired: number,
  pods: PodsByNode,
  hash: string,
  nowUs: number,
): DaemonPlan {
  const strategy = set.spec!.updateStrategy;
  if (strategy?.type === 'OnDelete') return { create: [], remove: [] };
  const surge = getScaledValueFromIntOrPercent(strategy?.rollingUpdate?.maxSurge ?? 0, desired, true) ?? 0;
  const unavailable = getScaledValueFromIntOrPercent(strategy?.rollingUpdate?.maxUnavailable ?? 1, desired, true) ?? 1;
  if (surge > 0) return updateBySurge(set, surge, pods, hash, nowUs);
  // If both maxSurge and maxUnavailable are 0, update one pod at a time.
  return updateByReplacement(set, unavailable === 0 ? 1 : unavailable, pods, hash, nowUs);
}

function updateByReplacement(
  set: DaemonSetObject,
  most: number,
  pods: PodsByNode,
  hash: string,
  nowUs: number,
): DaemonPlan {
  let unavailable = 0;
  const replace: PodObject[] = [];
  const candidates: PodObject[] = [];
  for (const present of pods.values()) {
    const { fresh, stale } = byRevision(present, hash) ?? {};
    if ((fresh === undefined) === (stale === undefined)) unavailable++;
    else if (fresh) unavailable += isAvailable(set, fresh, nowUs) ? 0 : 1;
    else if (isAvailable(set, stale!, nowUs)) candidates.push(stale!);
    else {
      unavailable++;
      replace.push(stale!);
    }
  }
  const left = Math.max(0, most - unavailable);
  return {
    create: [],
    remove: [...replace, ...candidates.slice(0, left)].map((pod) => ({ pod, reason: 'update' as const })),
  };
}

function updateBySurge(set: DaemonSetObject, most: number, pods: PodsByNode, hash: string, nowUs: number): DaemonPlan {
  let surging = 0;
  const plan: DaemonPlan = { create: [], remove: [] };
  const candidates: string[] = [];
  for (const [node, present] of pods) {
    const found = byRevision(present, hash);
    if (found === undefined) surging++;
    else if (found.stale === undefined) continue;
    else if (found.fresh === undefined) (isAvailable(set, found.stale, nowUs) ? candidates : plan.create).push(node);
    else if (isAvailable(set, found.fresh, nowUs)) plan.remove.push({ pod: found.stale, reason: 'update' });
    else surging++;
  }
  plan.create.push(...candidates.slice(0, Math.max(0, most - surging)));
  return plan;
}

/** Source: daemon_controller.go, updateDaemonSetStatus. */
export function statusOf(
  set: DaemonSetObject,
  nodes: Iterable<NodeObject>,
  pods: PodsByNode,
  hash: string,
  collisionCount: number | undefined,
  nowUs: number,
): DaemonSetStatus {
  const status = {
    observedGeneration: set.metadata.generation,
    currentNumberScheduled: 0,
    numberMisscheduled: 0,
    desiredNumberScheduled: 0,
    numberReady: 0,
    updatedNumberScheduled: 0,
    numberAvailable: 0,
    numberUnavailable: 0,
  };
  const spec = set.spec!.template.spec!;
  const tolerations = daemonTolerations(spec);
  for (const node of nodes) {
    const present = pods.get(node.metadata.name!);
    if (!daemonFits(spec, tolerations, node).run) {
      if (present) status.numberMisscheduled++;
      continue;
    }
    status.desiredNumberScheduled++;
    if (!present) continue;
    status.currentNumberScheduled++;
    const oldest = [...present].sort((a, b) => born(a) - born(b))[0];
    if (isPodReady(oldest)) status.numberReady++;
    if (isPodReady(oldest) && isPodAvailable(oldest, set.spec!.minReadySeconds ?? 0, nowUs)) status.numberAvailable++;
    if (hashOf(oldest) === hash) status.updatedNumberScheduled++;
  }
  status.numberUnavailable = status.desiredNumberScheduled - status.numberAvailable;
  return lean(status, collisionCount);
}

const ALWAYS = new Set([
  'currentNumberScheduled',
  'numberMisscheduled',
  'desiredNumberScheduled',
  'numberReady',
  'observedGeneration',
]);

/** Go leaves some zero counts out of JSON. */
function lean(status: DaemonSetStatus, collisionCount: number | undefined): DaemonSetStatus {
  const kept = Object.fromEntries(Object.entries(status).filter(([key, value]) => value !== 0 || ALWAYS.has(key)));
  return (collisionCount === undefined ? kept : { ...kept, collisionCount }) as unknown as DaemonSetStatus;
}
