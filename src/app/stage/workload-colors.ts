import { createContext, useContext, useMemo, type CSSProperties } from 'react';
import { useStore } from 'zustand';
import type { ObjectRecord, WireChange } from '../../protocol/index.ts';
import { controllerOf, type World } from '../state/index.ts';

/** The number of `--owner-N` colors in tokens.css. */
export const WORKLOAD_COLORS = 10;
/** How many versions without pods keep their color, so that rewinding or rolling back shows the same one. */
const REMEMBERED = 200;

/** Color indexes by version. */
export type Colors = ReadonlyMap<string, number>;

/** Identifies one version of a workload: a ReplicaSet, a revision of a StatefulSet or DaemonSet, a Job or a bare pod. */
export function versionOf(pod: ObjectRecord): string {
  const { namespace, name, labels } = pod.object.metadata;
  const owner = controllerOf(pod) ?? { kind: 'Pod', name };
  const revision = labels?.['controller-revision-hash'];
  return `${namespace}/${owner.kind}/${owner.name}${revision === undefined ? '' : `@${revision}`}`;
}

/**
 * Gives each version in `live` a color that no other one has, as long as there are enough. Those that were `alreadyLive`
 * keep their colors, and one that returns gets its old color if that is free. Returns `before` if nothing changed.
 */
export function assignColors(before: Colors, live: readonly string[], alreadyLive: readonly string[]): Colors {
  const users = Array.from({ length: WORKLOAD_COLORS }, () => 0);
  const staying = new Set(alreadyLive);
  const fresh = live
    .toSorted((a, b) => Number(staying.has(b)) - Number(staying.has(a)))
    .filter((version) => {
      const color = before.get(version);
      const keeps = color !== undefined && (users[color] === 0 || live.length > WORKLOAD_COLORS);
      if (keeps) users[color]!++;
      return !keeps;
    });
  if (fresh.length === 0) return before;
  const alive = new Set(live);
  const stale = [...before.keys()].filter((version) => !alive.has(version)).slice(0, -REMEMBERED);
  const after = new Map(before);
  for (const version of [...stale, ...fresh]) after.delete(version);
  for (const version of fresh) {
    // Among the free colors, take the one that was given out longest ago.
    const history = [...after.values()];
    const cost = (color: number): number => users[color]! * (history.length + 1) + history.lastIndexOf(color);
    const color = users.reduce((best, _, index) => (cost(index) < cost(best) ? index : best), 0);
    users[color]!++;
    after.set(version, color);
  }
  return after;
}

const isOwnPod = (key: string): boolean => key.startsWith('pods/') && !key.startsWith('pods/kube-system/');

/** The version of each pod outside kube-system by its key, oldest first. */
function versionsIn(world: World): Map<string, string> {
  const pods = world.byResource.keys('pods').filter(isOwnPod);
  const createdOf = (key: string): string => world.object(key)!.object.metadata.creationTimestamp ?? '';
  const order = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
  const sorted = pods.sort((a, b) => order(createdOf(a), createdOf(b)) || order(a, b));
  return new Map(sorted.map((key) => [key, versionOf(world.object(key)!)]));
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
export function colorsOf(world: World): Colors {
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

/** The CSS color of a version. System pods are gray. */
export const cssColor = (color: number | undefined): string =>
  color === undefined ? 'var(--done)' : `var(--owner-${color})`;

/** A style that sets `--workload` to a version's color. */
export function useWorkloadStyle(version: string): CSSProperties {
  const color = useContext(ColorsContext).get(version);
  return useMemo(() => ({ '--workload': cssColor(color) }) as CSSProperties, [color]);
}
