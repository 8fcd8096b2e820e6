import { type SharedInformer, byController, CONTROLLER_INDEX } from '../../client-go/index.ts';
import { isPodActive, isPodFinished, isPodReady, type PodObject } from './pod-state.ts';

/** A controller's number of active pods, and how many of those are ready and have the template's labels. */
export interface PodCounts {
  readonly active: number;
  readonly ready: number;
  readonly labelled: number;
  /** The pods that are being deleted and haven't finished. They aren't active. */
  readonly terminating: number;
}

interface Tally {
  pods: number;
  active: number;
  ready: number;
  labelled: number;
  terminating: number;
  labels: Labels;
}

type Labels = Readonly<Record<string, string>>;

const NO_LABELS: Labels = {};
const ORPHAN_INDEX = 'orphans';

/**
 * Counts the pods of each controller as they change, so that a sync of a thousand replicas reads three numbers instead of a
 * thousand pods.
 * Differs in cost only: pods are counted as they change. Kubernetes' syncReplicaSet lists and counts them on every
 * sync.
 */
export class ControlledPods {
  readonly informer: SharedInformer<PodObject>;
  private readonly tallies = new Map<string, Tally>();
  /** Each pod as it was counted, by UID. A deletion event may carry a later state than the counted one. */
  private readonly counted = new Map<string, PodObject>();

  constructor(informer: SharedInformer<PodObject>) {
    this.informer = informer;
    informer.addIndex(CONTROLLER_INDEX, byController);
    informer.addIndex(ORPHAN_INDEX, orphansByNamespace);
    informer.addHandler({ onWrite: (pod) => this.replace(pod), onDelete: (pod) => this.drop(pod) });
  }

  /** Counts for one owner; `labels` are those of its template. */
  counts(uid: string, labels: Labels): PodCounts {
    const tally = this.tallies.get(uid);
    if (!tally) return NO_PODS;
    if (tally.labels !== labels) this.relabel(uid, tally, labels);
    return tally;
  }

  /** The pods that an owner controls, by key. */
  of(uid: string): ReadonlyMap<string, PodObject> {
    return this.informer.store.byIndex(CONTROLLER_INDEX, uid);
  }

  /** Returns a namespace's pods that have no controller, by key. */
  orphans(namespace: string): ReadonlyMap<string, PodObject> {
    return this.informer.store.byIndex(ORPHAN_INDEX, namespace);
  }

  private replace(pod: PodObject): void {
    const uid = pod.metadata.uid!;
    const old = this.counted.get(uid);
    const before = old && ownerOf(old);
    const after = ownerOf(pod);
    if (before !== undefined) this.add(before, old!, -1);
    if (after !== undefined) {
      this.counted.set(uid, pod);
      this.add(after, pod, 1);
    } else if (before !== undefined) this.counted.delete(uid);
  }

  private drop(pod: PodObject): void {
    const old = this.counted.get(pod.metadata.uid!);
    if (!old) return;
    this.counted.delete(pod.metadata.uid!);
    this.add(ownerOf(old)!, old, -1);
  }

  private add(uid: string, pod: PodObject, sign: 1 | -1): void {
    let tally = this.tallies.get(uid);
    if (!tally)
      this.tallies.set(uid, (tally = { pods: 0, active: 0, ready: 0, labelled: 0, terminating: 0, labels: NO_LABELS }));
    tally.pods += sign;
    if (isPodActive(pod)) {
      tally.active += sign;
      if (isPodReady(pod)) tally.ready += sign;
      if (hasLabels(pod, tally.labels)) tally.labelled += sign;
    } else if (!isPodFinished(pod)) tally.terminating += sign;
    if (tally.pods === 0) this.tallies.delete(uid);
  }

  private rebuild(uid: string, tally: Tally): void {
    tally.pods = tally.active = tally.ready = tally.labelled = tally.terminating = 0;
    const pods = this.of(uid);
    if (pods.size === 0) this.tallies.delete(uid);
    for (const pod of pods.values()) this.add(uid, pod, 1);
  }

  private relabel(uid: string, tally: Tally, labels: Labels): void {
    const equal = sameLabels(tally.labels, labels);
    tally.labels = labels;
    if (!equal) this.rebuild(uid, tally);
  }
}

const NO_PODS: PodCounts = { active: 0, ready: 0, labelled: 0, terminating: 0 };

function ownerOf(pod: PodObject): string | undefined {
  const references = pod.metadata.ownerReferences;
  if (!references) return undefined;
  for (const reference of references) if (reference.controller === true) return reference.uid;
  return undefined;
}

function orphansByNamespace(pod: PodObject): readonly string[] {
  return ownerOf(pod) === undefined ? [pod.metadata.namespace ?? ''] : [];
}

function hasLabels(pod: PodObject, labels: Labels): boolean {
  const own = pod.metadata.labels;
  if (own === labels) return true;
  for (const key of Object.keys(labels)) if (own?.[key] !== labels[key]) return false;
  return true;
}

function sameLabels(a: Labels, b: Labels): boolean {
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => a[key] === b[key]);
}
