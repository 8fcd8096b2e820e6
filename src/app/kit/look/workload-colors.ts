import { createContext, useContext, useMemo, type CSSProperties } from 'react';
import { useStore } from 'zustand';
import type { ObjectRecord, WireChange } from '../../../protocol/index.ts';
import { controllerOf } from '../../../read-cluster/owners.ts';
import type { World } from '../../state/index.ts';

/** The number of `--owner-N` colors in tokens.css. */
export const HUES = 8;
/**
 * The looks of a workload's versions: how much of the hue is in a pod's fill, how much of that is in a chart (both in
 * percent), and the sides of the pod that have a stripe. Successive versions take turns with the first two.
 * The third is for three at once.
 */
const SHADES = [
  { fill: 100, tint: 42, sides: [] },
  { fill: 58, tint: 82, sides: ['left'] },
  { fill: 79, tint: 62, sides: ['left', 'right'] },
];
/** The hues that are easiest to tell apart: teal, purple, magenta, blue and slate. */
const DISTINCT_HUES = [2, 1, 7, 0, 3];
/** How many versions without pods keep their color, so that rewinding or rolling back shows the same one. */
const REMEMBERED = 200;

/** Colors by version. A color is the index of its hue, plus `HUES` times the index of its shade. */
export type Colors = ReadonlyMap<string, number>;

/** Identifies one version of a workload: a ReplicaSet, a revision of a StatefulSet or DaemonSet, a Job or a bare pod. */
export function versionOf(pod: ObjectRecord): string {
  const { namespace, name, labels } = pod.object.metadata;
  const owner = controllerOf(pod) ?? { kind: 'Pod', name };
  const revision = labels?.['controller-revision-hash'];
  return `${namespace}/${owner.kind}/${owner.name}${revision === undefined ? '' : `@${revision}`}`;
}

/** What the versions of a workload have in common: without a template's hash, a CronJob's time or a revision. */
const workloadOf = (version: string): string =>
  version.replace(/(?<=\/ReplicaSet\/.+)-[^-aeiou]{5,10}$|(?<=\/Job\/.+)-\d{8}$|@.*/, '');

const hueOf = (color: number): number => color % HUES;
const shadeOf = (color: number): number => Math.floor(color / HUES);

/** The choice from 0 to `count - 1` that the fewest use now, and among those the one that was made longest ago. */
function leastUsed(count: number, used: readonly number[], history: readonly number[]): number {
  const costs = Array.from(
    { length: count },
    (_, choice) => used.filter((one) => one === choice).length * (history.length + 1) + history.lastIndexOf(choice),
  );
  return costs.indexOf(Math.min(...costs));
}

/**
 * Gives each workload in `live` its own hue, and each of its versions its own shade, as long as there are enough. Those
 * that were `alreadyLive` keep their colors, and one that returns gets its old color if that is free. Returns `before`
 * if nothing changed.
 */
export function assignColors(before: Colors, live: readonly string[], alreadyLive: readonly string[]): Colors {
  const isCrowded = new Set(live.map(workloadOf)).size > HUES;
  const given = new Map<string, number[]>();
  const hues = (): number[] => [...given.values()].map(([color]) => hueOf(color!));
  const give = (workload: string, color: number): unknown =>
    given.set(workload, [...(given.get(workload) ?? []), color]);
  const isFree = (workload: string, color: number, own = given.get(workload)): boolean =>
    own
      ? hueOf(own[0]!) === hueOf(color) && (!own.includes(color) || own.length >= SHADES.length)
      : isCrowded || !hues().includes(hueOf(color));
  const staying = new Set(alreadyLive);
  const fresh = live
    .toSorted((a, b) => Number(staying.has(b)) - Number(staying.has(a)))
    .filter((version) => {
      const color = before.get(version);
      const keeps = color !== undefined && isFree(workloadOf(version), color);
      if (keeps) give(workloadOf(version), color);
      return !keeps;
    });
  if (fresh.length === 0) return before;
  const alive = new Set(live);
  const stale = [...before.keys()].filter((version) => !alive.has(version)).slice(0, -REMEMBERED);
  const after = new Map(before);
  for (const version of [...stale, ...fresh]) after.delete(version);
  for (const version of fresh) {
    const workload = workloadOf(version);
    const earlier = [...after]
      .filter(([one]) => one.startsWith(workload) && workloadOf(one) === workload)
      .map(([, color]) => color);
    const kept = given.get(workload)?.[0] ?? earlier.findLast((color) => isFree(workload, color));
    const hue = kept === undefined ? leastUsed(HUES, hues(), [...after.values()].map(hueOf)) : hueOf(kept);
    const used = (given.get(workload) ?? []).map(shadeOf);
    const color = hue + HUES * leastUsed(new Set(used).size < 2 ? 2 : SHADES.length, used, earlier.map(shadeOf));
    give(workload, color);
    after.set(version, color);
  }
  return after;
}

/** For a picture in which a workload has one color, whatever its version. */
export const withoutShades = (colors: Colors): Colors =>
  new Map([...colors].map(([version, color]) => [version, hueOf(color)]));

/**
 * For a picture that compares more versions of one workload than there are shades. The first two keep their colors, and
 * later ones borrow other hues in turn, skipping those that are `shown` already.
 */
export function distinctColors(colors: Colors, shown: readonly string[]): Colors {
  const [first = ''] = shown;
  const hue = hueOf(colors.get(first) ?? 0);
  const palette = [hue, hue + HUES, ...DISTINCT_HUES.filter((other) => other !== hue)];
  const given = new Map<string, number>();
  for (const [at, version] of [...colors.keys()].filter((one) => workloadOf(one) === workloadOf(first)).entries()) {
    const choices = [...palette.slice(at % palette.length), ...palette];
    if (shown.includes(version))
      given.set(version, choices.find((one) => ![...given.values()].includes(one)) ?? choices[0]!);
  }
  return new Map([...colors, ...given]);
}

const isOwnPod = (key: string): boolean => key.startsWith('pods/') && !key.startsWith('pods/kube-system/');

/** The version of each pod outside kube-system by its key, oldest first. */
function versionsIn(world: World): Map<string, string> {
  const keys = world.byResource.keys('pods').filter(isOwnPod);
  const pods = keys.map((key) => ({ key, created: world.object(key)!.object.metadata.creationTimestamp ?? '' }));
  const order = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
  const sorted = pods.sort((a, b) => order(a.created, b.created) || order(a.key, b.key));
  return new Map(sorted.map(({ key }) => [key, versionOf(world.object(key)!)]));
}

const distinct = (versions: ReadonlyMap<string, string>): string[] => [...new Set(versions.values())];

/** The colors after a world's history up to the change `last`. */
interface Replay {
  last: WireChange | undefined;
  readonly versions: Map<string, string>;
  colors: Colors;
}

/**
 * Assigns colors in the order in which the history created the versions, going on from `before` if the history still
 * includes it. That makes them independent of the moments that the page has shown, and so the same after a reload.
 */
function replay(world: World, before: Replay | undefined): Replay {
  const recent = before?.last ? world.between(before.last.atUs - 1, Infinity) : [];
  const next = before?.last ? recent.indexOf(before.last) + 1 : 0;
  const state = next > 0 ? before! : startReplay(world);
  for (const change of next > 0 ? recent.slice(next) : world.between(-1, Infinity)) {
    const { table, key, after } = change;
    state.last = change;
    if (table !== 'objects' || !isOwnPod(key) || (after !== null && state.versions.has(key))) continue;
    if (after === null) state.versions.delete(key);
    else {
      const [live, version] = [distinct(state.versions), versionOf(after as ObjectRecord)];
      state.versions.set(key, version);
      if (!live.includes(version)) state.colors = assignColors(state.colors, [...live, version], live);
    }
  }
  return state;
}

/** If the oldest history has been dropped, the pods that exist now stand in for it. */
function startReplay(world: World): Replay {
  const versions = world.earliestUs > 0 ? versionsIn(world) : new Map<string, string>();
  return { last: undefined, versions, colors: assignColors(new Map(), distinct(versions), []) };
}

const assigned = new WeakMap<
  World,
  { readonly pods: readonly string[]; readonly replayed: Replay; readonly colors: Colors }
>();

/** The colors for the moment that a world shows. The result changes only when a version needs a color. */
function colorsOf(world: World): Colors {
  const pods = world.byResource.keys('pods');
  const known = assigned.get(world);
  if (known?.pods === pods) return known.colors;
  const replayed = replay(world, known?.replayed);
  // A large cluster's pods aren't in the history, and in the past two versions can have had other colors.
  const colors = assignColors(replayed.colors, distinct(versionsIn(world)), []);
  assigned.set(world, { pods, replayed, colors });
  return colors;
}

/** A version's color, or the one that it will get with its first pod. */
export function colorFor(world: World, version: string): number | undefined {
  const colors = colorsOf(world);
  if (colors.has(version) || version.startsWith('kube-system/')) return colors.get(version);
  const live = distinct(versionsIn(world));
  return assignColors(colors, [...live, version], live).get(version);
}

export const useAssignedColors = (world: World): Colors =>
  useStore(world.byResource.cell('pods'), () => colorsOf(world));

export const ColorsContext = createContext<Colors>(new Map());

/** The CSS color of a version's workload, for lines. System pods are gray. */
export const cssHue = (color: number | undefined): string =>
  color === undefined ? 'var(--system)' : `var(--owner-${hueOf(color)})`;

const mix = (color: string, percent: number, other: string): string =>
  `color-mix(in srgb, ${color} ${percent}%, var(--${other}))`;

const lookOf = (color = 0): (typeof SHADES)[number] => SHADES[shadeOf(color)]!;

/** The CSS color that fills a version's pods. A line of it wouldn't stand out in the dark theme. */
export const cssColor = (color: number | undefined): string => mix(cssHue(color), lookOf(color).fill, 'blank');

/** A paler color for a version in a chart, so that pods stay the most saturated shapes. */
export const cssTint = (color: number | undefined): string => mix(cssColor(color), lookOf(color).tint, 'pale');

/** A style that sets `--hue`, `--workload` and `--stripes` to a version's look. */
export function workloadStyle(color: number | undefined): CSSProperties {
  const stripe = `${mix(cssHue(color), 55, 'on-color')} 4px, transparent 0`;
  const stripes = lookOf(color).sides.map((side) => `linear-gradient(${side === 'left' ? 90 : 270}deg, ${stripe})`);
  return {
    '--hue': cssHue(color),
    '--workload': cssColor(color),
    '--stripes': stripes.join() || 'none',
  } as CSSProperties;
}

export function useWorkloadStyle(version: string): CSSProperties {
  const color = useContext(ColorsContext).get(version);
  return useMemo(() => workloadStyle(color), [color]);
}
