import type { TimelineCase, TimelineEvent } from './case.ts';
import { collectionsOf, collectorComplaints } from './collector.ts';
import { NEXT_PASS_MS } from './align.ts';

/** Source: the node monitor's 5 s period and 50 s grace period. */
const UNKNOWN_AFTER_LEASE_MS = [49_900, 55_400] as const;
/** A kubelet renews its Lease every 10 s, plus up to 4% jitter. */
const RENEWAL_MS = 10_200;

const TOGETHER_MS = 1_000;

interface Anchor {
  readonly oursMs: number;
  readonly theirsMs: number;
}

/**
 * Shifts our timeline to the recording's time. Randomly timed moments (when a node's failure is detected, and when the
 * pod garbage collector runs) are checked against their bounds and then aligned. The Steps that follow are aligned too.
 */
export function warp(
  one: TimelineCase,
  ours: readonly TimelineEvent[],
  leases: ReadonlyMap<string, number>,
): { events: TimelineEvent[]; complaints: string[] } {
  const complaints: string[] = [];
  const anchors = [
    ...stepAnchors(one, ours),
    ...unknownAnchors(one, ours, leases, complaints),
    ...collectorAnchors(one, ours, complaints),
  ]
    .sort((a, b) => a.oursMs - b.oursMs)
    // Keep only the first of several close anchors, so that shifting doesn't reorder an object's events.
    .reduce<Anchor[]>(
      (kept, anchor) =>
        kept.length > 0 && anchor.oursMs - kept.at(-1)!.oursMs < TOGETHER_MS ? kept : [...kept, anchor],
      [],
    );
  const events = ours.map((event) => {
    const anchor = anchors.filter(({ oursMs }) => oursMs <= event.tMs).at(-1);
    return anchor ? { ...event, tMs: event.tMs - anchor.oursMs + anchor.theirsMs } : event;
  });
  return { events, complaints };
}

function stepAnchors(one: TimelineCase, ours: readonly TimelineEvent[]): Anchor[] {
  const steps = ours.filter(({ kind }) => kind === 'Step');
  return one.events
    .filter(({ kind }) => kind === 'Step')
    .flatMap(({ tMs }, i) => (steps[i] ? [{ oursMs: steps[i].tMs, theirsMs: tMs }] : []));
}

const unknowns = (events: readonly TimelineEvent[]): TimelineEvent[] =>
  events.filter(({ kind, what }) => kind === 'Node' && what.startsWith('Ready=Unknown'));

function unknownAnchors(
  one: TimelineCase,
  ours: readonly TimelineEvent[],
  leases: ReadonlyMap<string, number>,
  complaints: string[],
): Anchor[] {
  const [least, most] = UNKNOWN_AFTER_LEASE_MS;
  const seen = new Set<string>();
  return unknowns(one.events).flatMap(({ name, tMs }) => {
    if (seen.has(name)) return [];
    seen.add(name);
    const mine = unknowns(ours).find((event) => event.name === name);
    const recordedLease = lastRenewal(one, name);
    if (!mine) return [];
    const [waited, recordedWait] = [
      mine.tMs - (leases.get(name) ?? NaN),
      recordedLease === undefined ? least : tMs - recordedLease,
    ];
    // One recording took an extra pass under load. Nothing may happen early.
    if (recordedWait < least - 500 || recordedWait > most + NEXT_PASS_MS)
      complaints.push(
        `Node ${name}: recorded as Unknown ${recordedWait} ms after its last Lease renewal, out of bounds`,
      );
    if (!(waited >= least && waited <= most))
      complaints.push(`Node ${name}: Unknown ${waited} ms after its last Lease renewal, should be ${least} to ${most}`);
    return Math.abs(mine.tMs - tMs) <= NEXT_PASS_MS ? [{ oursMs: mine.tMs, theirsMs: tMs }] : [];
  });
}

/**
 * Returns when the recorded node monitor first detected a node one pass late because of load, or Infinity if it never
 * did.
 */
export function lateFromMs(one: TimelineCase): number {
  const late = unknowns(one.events).find(
    ({ name, tMs }) => tMs - (lastRenewal(one, name) ?? tMs) > UNKNOWN_AFTER_LEASE_MS[1],
  );
  return late?.tMs ?? Infinity;
}

/** Estimates the last Lease renewal before the node was killed. Renewals after the first Step weren't recorded. */
function lastRenewal(one: TimelineCase, node: string): number | undefined {
  const found = one.events.find(
    (event) => event.kind === 'Lease' && event.name === node && event.what.includes('before trigger'),
  )?.tMs;
  const killed =
    one.events.find(({ kind, what }) => kind === 'Step' && what.startsWith('SIGKILL') && what.endsWith(` ${node}`))
      ?.tMs ?? 0;
  return found === undefined ? undefined : found + Math.floor((killed - found) / RENEWAL_MS) * RENEWAL_MS;
}

/** After a Node is deleted or tainted out-of-service, the collector's next pass can come at any point in its period. */
function collectorAnchors(one: TimelineCase, ours: readonly TimelineEvent[], complaints: string[]): Anchor[] {
  return collectionsOf(one, ours).map((collection) => {
    complaints.push(...collectorComplaints(collection));
    return { oursMs: collection.ours.atMs, theirsMs: collection.theirs.atMs };
  });
}
