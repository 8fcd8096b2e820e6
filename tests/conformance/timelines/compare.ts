import { assign } from './assign.ts';
import { differencesOf, NEXT_PASS_MS, type Terms } from './align.ts';
import type { TimelineCase, TimelineEvent } from './case.ts';
import { compareEvents } from './compare-events.ts';
import { compareKubectl } from './compare-kubectl.ts';
import { isCutOff } from './cut-off.ts';
import { crashLoopDifferences, crashLoopStartMs } from './crash-loop.ts';
import { replicasOf } from './replica.ts';
import { orderOfRollout, orderRules } from './order.ts';
import { spreadDifferences } from './spread.ts';
import { type Life, livesOf } from './tracks.ts';
import { lateFromMs, warp } from './warp.ts';

/** The base tolerance, which covers machine load and the lack of ordering between watches. */
const NOISE_MS = 2_000;
/** In the recordings, a starting kubelet took up to 3.1 s to report Ready, and its pods took as long again. */
const STARTING_MS = 3_500;
const STARTING_FOR_MS = 9_000;
/** Several kubelets that start at once share the recording machine's two cores. */
const STARTING_TOGETHER_MS = 5_000;
const LATE_MOUNT_MS = 2_500;
/** Machine load slows down sequences of many short steps, such as the waves of a rollout. */
const STRETCH = 0.15;
const STRETCHED_FOR_MS = 15_000;

/** Returns one line for each difference between our timeline and the recorded one. The list is empty if they match. */
export function differences(
  one: TimelineCase,
  ourEvents: readonly TimelineEvent[],
  leases: ReadonlyMap<string, number>,
): string[] {
  const { events: ours, complaints } = warp(one, ourEvents, leases);
  const crashMs = crashLoopStartMs(one.events);
  const horizonMs = Math.min(one.durationMs, crashMs);
  const cut = isCutOff(one);
  const terms: Terms = { tolerance: toleranceOf(one), horizonMs, cut, inside: crashMs < one.durationMs };
  const theirs = one.events.filter(({ tMs }) => tMs >= 0);
  return [
    ...complaints,
    ...compareLives(one, livesOf(theirs), livesOf(ours), terms),
    ...compareEvents(theirs, ours, terms),
    ...compareKubectl(theirs, ours),
    ...spreadDifferences(one, theirs, ours),
    ...orderOfRollout(theirs, ours),
    ...orderRules(
      ours,
      new Set(
        one.setup.objects
          .filter(({ spec }) => spec?.podManagementPolicy === 'Parallel')
          .map(({ metadata }) => metadata.name!),
      ),
    ),
    ...(Number.isFinite(crashMs) ? crashLoopDifferences(theirs, ours, one.durationMs) : []),
  ];
}

function toleranceOf(one: TimelineCase): (tMs: number) => number {
  const steps = one.events.filter(({ kind }) => kind === 'Step');
  const starts = steps.filter(({ what }) => what.startsWith('start kubelet')).map(({ tMs }) => tMs);
  const kills = steps.some(({ what }) => what.startsWith('SIGKILL'));
  // A kubelet that can't mount a volume yet retries after about half a second, and then after a second.
  const noise = one.events.some(({ kind, what }) => kind === 'Event' && what.includes('FailedMount'))
    ? LATE_MOUNT_MS
    : NOISE_MS;
  const lateMs = lateFromMs(one);
  const usual = (tMs: number): number => {
    const starting = starts.filter((startMs) => tMs >= startMs && tMs <= startMs + STARTING_FOR_MS).length;
    if (starting > 0) return starting > 1 ? STARTING_TOGETHER_MS : STARTING_MS;
    const sinceMs = tMs - (steps.filter((step) => step.tMs <= tMs).at(-1)?.tMs ?? 0);
    return !kills && sinceMs <= STRETCHED_FOR_MS ? noise + Math.round(STRETCH * sinceMs) : noise;
  };
  return (tMs) => (tMs >= lateMs ? Math.max(usual(tMs), NEXT_PASS_MS) : usual(tMs));
}

function compareLives(
  one: TimelineCase,
  theirs: ReadonlyMap<string, Life>,
  ours: ReadonlyMap<string, Life>,
  terms: Terms,
): string[] {
  const found: string[] = [];
  const groups = new Map<string, { theirs: Life[]; ours: Life[] }>();
  const put = (side: 'theirs' | 'ours', life: Life): void => {
    const key = groupOf(one, life);
    const group = groups.get(key) ?? { theirs: [], ours: [] };
    group[side].push(life);
    groups.set(key, group);
  };
  for (const life of theirs.values()) put('theirs', life);
  for (const life of ours.values()) put('ours', life);
  for (const group of groups.values()) found.push(...compareGroup(group.theirs, group.ours, terms));
  return found;
}

/** Returns the key of an object's group. Interchangeable replicas share a group, and every other object has its own. */
function groupOf(one: TimelineCase, { kind, name, tracks }: Life): string {
  const replica = kind === 'Pod' ? replicasOf(name) : undefined;
  if (!replica) return `${kind}/${name}`;
  const created = tracks.get('life')?.changes.find(({ value }) => value.startsWith('created'));
  if (created) return `${replica} ${created.value}`;
  // A pod's node matters only if a Step affects a node or names the pod.
  const placed =
    one.events.some(({ kind: k, what }) => k === 'Step' && /node-/.test(what)) ||
    one.events.some(({ kind: k, what }) => k === 'Step' && what.includes(name));
  const node = one.setup.pods.find((pod) => pod.name === name)?.node;
  const named = one.events.some(({ kind: k, what }) => k === 'Step' && new RegExp(`\\b${name}\\b`).test(what));
  return named ? name : `${replica} from before${placed ? ` on ${node}` : ''}`;
}

function compareGroup(theirs: readonly Life[], ours: readonly Life[], terms: Terms): string[] {
  const nothing = (life: Life): Life => ({ kind: life.kind, name: life.name, tracks: new Map() });
  if (theirs.length <= 1 && ours.length <= 1) {
    const [a, b] = [theirs[0] ?? nothing(ours[0]), ours[0] ?? nothing(theirs[0])];
    return differencesOf(a, b, terms);
  }
  const lines = theirs.map((a) => ours.map((b) => differencesOf(a, b, terms)));
  const missing = theirs.map((a) => differencesOf(a, nothing(a), terms));
  const extra = ours.map((b) => differencesOf(nothing(b), b, terms));
  const columns = Math.max(ours.length, theirs.length);
  const cost = theirs.map((a, i) =>
    Array.from({ length: columns }, (_, j) =>
      j < ours.length ? lines[i][j].length * 1e7 + distance(a, ours[j]) : missing[i].length * 1e7,
    ),
  );
  // Pad the cost matrix to a square, with rows for the objects that exist only in our run.
  for (let k = theirs.length; k < columns; k++)
    cost.push(Array.from({ length: columns }, (_, j) => (j < ours.length ? extra[j].length * 1e7 : 0)));
  const pairs = assign(cost, columns);
  return pairs.flatMap((j, i) => {
    if (i >= theirs.length) return j < ours.length ? extra[j] : [];
    return j < ours.length ? lines[i][j] : missing[i];
  });
}

/** Returns how far apart two histories are in time. It breaks ties between pairings with equally many differences. */
function distance(a: Life, b: Life): number {
  let sum = 0;
  for (const [property, { changes }] of a.tracks) {
    const other = b.tracks.get(property)?.changes[0];
    if (other && changes[0]) sum += Math.abs(changes[0].tMs - other.tMs);
  }
  return sum;
}
