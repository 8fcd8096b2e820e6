import type { TimelineCase, TimelineEvent } from './case.ts';

/** Source: kubernetes v1.32 pkg/controller/podgc/gc_controller.go, gcCheckPeriod and quarantineTime. */
const PERIOD_MS = 20_000;
const QUARANTINE_MS = 40_000;
const LOAD_MS = 500;
/**
 * Our collector's passes can be aligned with the recording only to within half a node monitor period, because the node
 * monitor's passes must keep their phase.
 */
const BESIDE_MS = 2_500;

const isStep = ({ kind }: TimelineEvent): boolean => kind === 'Step';
const isCollected = ({ kind, what }: TimelineEvent): boolean =>
  kind === 'Pod' && (what.includes('DeletionByPodGC') || what === 'phase=Failed');

/** A Step that leaves pods for the pod garbage collector, and when the first of them was collected in each timeline. */
export interface Collection {
  readonly step: string;
  readonly deleted: boolean;
  readonly theirs: { readonly atMs: number; readonly waitedMs: number };
  readonly ours: { readonly atMs: number; readonly waitedMs: number };
}

/** Finds the pod garbage collections that follow the deletion of a Node or its out-of-service taint. */
export function collectionsOf(one: TimelineCase, ours: readonly TimelineEvent[]): Collection[] {
  const [theirSteps, ourSteps] = [one.events.filter(isStep), ours.filter(isStep)];
  return theirSteps.flatMap(({ what }, i) => {
    const deleted = /^delete Node/.test(what);
    if (!deleted && !/^taint \S+ \S*out-of-service/.test(what)) return [];
    const [a, b] = [firstAfter(one.events, theirSteps, i), firstAfter(ours, ourSteps, i)];
    return a && b ? [{ step: what, deleted, theirs: a, ours: b }] : [];
  });
}

function firstAfter(events: readonly TimelineEvent[], steps: readonly TimelineEvent[], i: number) {
  const [step, next] = [steps[i], steps[i + 1]];
  if (!step) return undefined;
  const found = events.find(
    (event) => event.tMs >= step.tMs && event.tMs <= (next?.tMs ?? Infinity) && isCollected(event),
  );
  return found && { atMs: found.tMs, waitedMs: found.tMs - step.tMs };
}

/**
 * Returns how long to delay the Steps so that the collector's passes have the same phase as in the recording. The delay
 * is a whole number of node monitor periods.
 */
export function collectorShiftMs(one: TimelineCase, ours: readonly TimelineEvent[], monitorPeriodMs: number): number {
  const [first] = collectionsOf(one, ours);
  if (!first) return 0;
  const late = Math.round((first.ours.waitedMs - first.theirs.waitedMs) / monitorPeriodMs) * monitorPeriodMs;
  return ((late % PERIOD_MS) + PERIOD_MS) % PERIOD_MS;
}

/**
 * Checks that the recorded wait is within Kubernetes' bounds, and that ours is close to it. With the same phase, the
 * waits should be equal.
 */
export function collectorComplaints({ step, deleted, theirs, ours }: Collection): string[] {
  const [least, most] = deleted ? [QUARANTINE_MS, QUARANTINE_MS + 2 * PERIOD_MS] : [0, PERIOD_MS];
  const found: string[] = [];
  if (theirs.waitedMs < least || theirs.waitedMs > most + LOAD_MS)
    found.push(`pod garbage collection recorded ${theirs.waitedMs} ms after "${step}", should be ${least} to ${most}`);
  if (Math.abs(ours.waitedMs - theirs.waitedMs) > BESIDE_MS + LOAD_MS)
    found.push(`pod garbage collection ${ours.waitedMs} ms after "${step}", recorded after ${theirs.waitedMs} ms`);
  return found;
}
