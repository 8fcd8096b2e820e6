import type { TimelineCase, TimelineEvent } from './case.ts';
import { collectorShiftMs } from './collector.ts';
import { Drive, type OurRun, type Phases } from './drive.ts';

const PERIOD_MS = 5_000;
const GRACE_MS = 50_000;
/** The margin for the remaining difference between our Lease renewal times and the recorded ones. */
const MARGIN_MS = 120;
const LEASE_INTERVAL_MS = 10_000;
const KILL_AFTER_RENEWAL_MS = 1_000;
const CORRECTIONS = 3;
const RENEWAL_US = 8_000_000;
const LITTLE_US = 50_000;

const firstUnknown = (events: readonly TimelineEvent[]): number | undefined =>
  events.find(({ kind, what }) => kind === 'Node' && what.startsWith('Ready=Unknown'))?.tMs;

/**
 * Runs a case so that Lease renewals and node monitor passes have the recorded phase, and nodes that fail together are
 * tainted in the recorded order. All three are random in a real cluster.
 */
export function runInPhase(recorded: TimelineCase, seed: string): OurRun {
  const one = delayLateNodes(recorded);
  let phases: Phases = { startShiftUs: 0, restartShiftUs: new Map(), seed };
  const again = (change: Partial<Phases>): OurRun => new Drive(one, (phases = { ...phases, ...change })).run();
  const wanted = wantedUnknown(one);
  const beside = (run: OurRun): OurRun => {
    const shiftMs = collectorShiftMs(one, run.events, PERIOD_MS);
    return shiftMs === 0 ? run : again({ startShiftUs: phases.startShiftUs + shiftMs * 1000 });
  };
  let run = again({ untilUnknown: wanted !== undefined });
  if (wanted === undefined) return beside(run);
  const found = firstUnknown(run.events)!;
  // The passes happen at fixed times, so shift the first Step relative to them.
  const shift = (((found - wanted) % PERIOD_MS) + PERIOD_MS) % PERIOD_MS;
  run = again({ untilUnknown: false, startShiftUs: shift * 1000, restartShiftUs: shifts(one, run, phases) });
  for (let tries = 0; tries < CORRECTIONS && off(one, run); tries++)
    run = again({ restartShiftUs: shifts(one, run, phases) });
  const nodeOrder = orderFor(one, run);
  return beside(nodeOrder ? again({ nodeOrder }) : run);
}

/**
 * Keeps a node alive for one more pass of the node monitor if the recorded controller marked it Unknown a pass late, 60 s
 * after its last heartbeat instead of 50 to 55 s. That happens under load, and the simulation has no load. The node's
 * last heartbeat then comes one pass later, and its kill soon after that.
 */
function delayLateNodes(one: TimelineCase): TimelineCase {
  const late = new Map(
    [...recordedLeases(one)].filter(([node, leaseMs]) => {
      const silentMs = (firstUnknown(one.events.filter(({ name }) => name === node)) ?? 0) - leaseMs;
      return silentMs > GRACE_MS + 2 * PERIOD_MS && silentMs < GRACE_MS + 2 * PERIOD_MS + MARGIN_MS;
    }),
  );
  const events = one.events.map((event) => {
    if (event.kind === 'Lease' && event.tMs === late.get(event.name))
      return { ...event, tMs: event.tMs + PERIOD_MS - LEASE_INTERVAL_MS };
    const leaseMs = late.get(/^SIGKILL kubelet .*of (\S+)$/.exec(event.what)?.[1] ?? '');
    return leaseMs === undefined ? event : { ...event, tMs: leaseMs + PERIOD_MS + KILL_AFTER_RENEWAL_MS };
  });
  return late.size === 0 ? one : { ...one, events: events.sort((a, b) => a.tMs - b.tMs) };
}

/**
 * Returns when the first node should become Unknown in our run: the recorded time, clamped to the bounds of every
 * failed node. Real passes drift by their duration and ours don't, so without clamping a node whose Lease expired very
 * close to a pass could be detected by a different pass.
 */
function wantedUnknown(one: TimelineCase): number | undefined {
  const first = firstUnknown(one.events);
  if (first === undefined) return undefined;
  let [least, most] = [-Infinity, Infinity];
  for (const [node, leaseMs] of recordedLeases(one)) {
    const unknown = one.events.find(
      ({ kind, name, what }) => kind === 'Node' && name === node && what.startsWith('Ready=Unknown'),
    )?.tMs;
    if (unknown === undefined || unknown - leaseMs > 2 * PERIOD_MS + GRACE_MS) continue;
    const passesMs = Math.round((unknown - first) / PERIOD_MS) * PERIOD_MS;
    least = Math.max(least, leaseMs + GRACE_MS + MARGIN_MS - passesMs);
    most = Math.min(most, leaseMs + GRACE_MS + PERIOD_MS - MARGIN_MS - passesMs);
  }
  return least > most ? first : Math.min(Math.max(first, least), most);
}

function recordedLeases(one: TimelineCase): Map<string, number> {
  return new Map(
    one.events
      .filter(({ kind, what }) => kind === 'Lease' && what.includes('before trigger'))
      .map(({ name, tMs }) => [name, tMs]),
  );
}

const off = (one: TimelineCase, run: OurRun): boolean =>
  [...recordedLeases(one)].some(([node, tMs]) => Math.abs((run.before.get(node) ?? 0) - tMs) > 50);

function shifts(one: TimelineCase, run: OurRun, before: Phases): Map<string, number> {
  return new Map(
    [...recordedLeases(one)].map(([node, tMs]) => {
      const difference = (tMs - (run.before.get(node) ?? tMs)) * 1000;
      // If the intended renewal came just after the first Step, move it slightly earlier. The next attempt aligns it
      // exactly.
      const change = difference > RENEWAL_US ? -LITTLE_US : Math.abs(difference) < RENEWAL_US ? difference : 0;
      return [node, (before.restartShiftUs.get(node) ?? 0) + change];
    }),
  );
}

const unreachable = (events: readonly TimelineEvent[], effect: string): string[] => [
  ...new Set(
    events
      .filter(({ kind, what }) => kind === 'Node' && what === `taint added node.kubernetes.io/unreachable:${effect}`)
      .map(({ name }) => name),
  ),
];

/**
 * Returns the join order in which our nodes get the NoExecute taint in the recorded order. Undefined if they already
 * do.
 */
function orderFor(one: TimelineCase, run: OurRun): string[] | undefined {
  const all = one.setup.nodes.map(({ name }) => name);
  const full = (events: readonly TimelineEvent[]): string[] => [
    ...new Set([...unreachable(events, 'NoExecute'), ...unreachable(one.events, 'NoSchedule')]),
  ];
  const [theirs, ours] = [full(one.events), full(run.events)];
  if (theirs.length !== ours.length || theirs.every((name, i) => name === ours[i])) return undefined;
  const order = [...all];
  ours.forEach((name, i) => (order[all.indexOf(name)] = theirs[i]));
  return order;
}
