import { excusedFromMs, NEXT_PASS_MS, type Terms } from './align.ts';
import type { TimelineEvent } from './case.ts';
import { withoutChance } from './replica.ts';

/** Reasons whose count depends on timing. The comparison checks that they occur, but not how often. */
const UNCOUNTED = new Set([
  'Unhealthy',
  'BackOff',
  'NodeHasSufficientMemory',
  'NodeHasNoDiskPressure',
  'NodeHasSufficientPID',
  'NodeReady',
  'NodeNotReady of a Node',
  'ScalingReplicaSet',
  'FailedScheduling',
]);
/**
 * Reasons that may or may not occur, because of races in the real kubelet's startup or between controllers. Pulling
 * depends on whether the node already had the image.
 */
const UNSURE = new Set([
  'FailedMount',
  'FailedToUpdateEndpointSlices',
  'Pulling',
  'FailedScheduling',
  'NodeAllocatableEnforced',
  'InvalidDiskCapacity',
  'ImageGCFailed',
]);
/** The kubelet reports its node's conditions, and the related events, every 10 s. */
const REPORT_MS = 10_500;
const EVENT_MS = 3_500;
/** Events can arrive late, because they are sent by a separate client with its own rate limits. */
const EVENT_LAG_MS = 1_000;
/** An event recorder drops an object's events after the first 25. The recorded kubelet counted them per reason. */
const TALKATIVE = 20;

/** Compares core/v1 Events: which ones occurred, how often and when. */
export function compareEvents(
  theirs: readonly TimelineEvent[],
  ours: readonly TimelineEvent[],
  terms: Terms,
): string[] {
  const [a, b] = [timesByKey(theirs), timesByKey(ours)];
  const found: string[] = [];
  for (const key of new Set([...a.keys(), ...b.keys()])) {
    const reason = reasonOf(key);
    if (UNSURE.has(reason) || (reason.endsWith('Schedulable') && !isNoticed(theirs, key, terms.horizonMs))) continue;
    const toleranceMs = toleranceFor(key, a.get(key)?.[0] ?? 0, terms);
    const counted = !UNCOUNTED.has(reason) && !silenced(theirs, key);
    const line = compareTimes(a.get(key) ?? [], b.get(key) ?? [], toleranceMs, counted, terms);
    if (line) found.push(`Event ${key}: ${line}`);
  }
  return found;
}

function toleranceFor(key: string, firstMs: number, terms: Terms): number {
  if (reasonOf(key).includes('Schedulable')) return REPORT_MS;
  if (/Cancelling deletion|: Normal (Registered|Removing)Node/.test(key)) return NEXT_PASS_MS;
  return Math.max(EVENT_MS, terms.tolerance(firstMs) + EVENT_LAG_MS);
}

function compareTimes(
  theirs: readonly number[],
  ours: readonly number[],
  toleranceMs: number,
  counted: boolean,
  terms: Terms,
): string | undefined {
  const text = (list: readonly number[]): string =>
    list.length === 0 ? 'never' : `${list.length} times from ${list[0]}`;
  const certain = (list: readonly number[], side: 'theirs' | 'ours'): number =>
    list.filter((tMs) => tMs <= excusedFromMs(terms, side) - EVENT_LAG_MS).length;
  const differ = `recorded ${text(theirs)}, ours ${text(ours)}`;
  if (theirs.length === 0 || ours.length === 0)
    return certain(theirs, 'theirs') + certain(ours, 'ours') > 0 ? differ : undefined;
  if (!counted)
    return Math.abs(theirs[0] - ours[0]) > toleranceMs && theirs[0] < excusedFromMs(terms, 'theirs')
      ? differ
      : undefined;
  if (theirs.length < certain(ours, 'ours') || ours.length < certain(theirs, 'theirs')) return differ;
  const late = theirs.findIndex(
    (tMs, i) => i < ours.length && tMs < excusedFromMs(terms, 'theirs') && Math.abs(tMs - ours[i]) > toleranceMs,
  );
  return late < 0 ? undefined : `number ${late + 1} recorded at ${theirs[late]}, ours at ${ours[late]}`;
}

function timesByKey(events: readonly TimelineEvent[]): Map<string, number[]> {
  const found = new Map<string, number[]>();
  for (const event of events)
    if (event.kind === 'Event') found.set(keyOf(event), [...(found.get(keyOf(event)) ?? []), event.tMs]);
  return found;
}

/** Whether the node stayed cordoned or uncordoned long enough that its kubelet must have noticed. */
function isNoticed(events: readonly TimelineEvent[], key: string, horizonMs: number): boolean {
  const node = /^Node\/(\S+?):/.exec(key)?.[1];
  const changes = events.filter(
    ({ kind, name, what }) => kind === 'Node' && name === node && what.startsWith('unschedulable='),
  );
  const wanted = `unschedulable=${key.includes('NodeNotSchedulable')}`;
  return changes.some(({ what, tMs }, i) => what === wanted && (changes[i + 1]?.tMs ?? horizonMs) - tMs > REPORT_MS);
}

/** Whether an object of this kind had so many events that the recorder may have dropped later ones. */
function silenced(events: readonly TimelineEvent[], key: string): boolean {
  const [involved] = key.split(': ');
  const counts = new Map<string, number>();
  for (const { kind, name, what } of events)
    if (kind === 'Event' && what.includes('Unhealthy') && keyOf({ name, what }).startsWith(`${involved}: `))
      counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts.values()].some((count) => count >= TALKATIVE);
}

const reasonOf = (key: string): string => {
  const [, involved, reason] = /^(.*?): \w+ (\w+)/.exec(key)!;
  return involved.startsWith('Node/') && reason === 'NodeNotReady' ? 'NodeNotReady of a Node' : reason;
};

/** Returns the event's text without its random parts: counts, and the names of replicas, nodes and volumes. */
function keyOf({ name, what }: Pick<TimelineEvent, 'name' | 'what'>): string {
  const involved = withoutChance(name);
  const text = withoutChance(what)
    .replace(/ \(x\d+\)$/, '')
    .replace(/to node-\d+$/, 'to a node')
    .replace(/_demo\([-0-9a-f]+\)/g, '_demo')
    .replace(/(Successfully pulled image|Container image) ("[^"]+").*$/, 'Pulled $2')
    .replace(/(Scaled (?:up|down) replica set \S+) from \d+ to \d+/, '$1');
  return `${involved}: ${/ScalingReplicaSet/.test(text) ? text.replace('(combined from similar events): ', '') : text}`;
}
