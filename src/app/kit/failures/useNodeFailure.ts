import { type PlaybackState, type Store, useAppStore, viewUs, type World } from '../../state/index.ts';
import type { Source } from '../../ui/useThrottled.ts';
import { useMemo } from 'react';
import { controllerTiming } from '../../../read-cluster/timings.ts';
import { useThrottled } from '../../ui/index.ts';
import { nodeFailureOf, type NodeFailure } from '../../../read-cluster/node-failure.ts';
import { isWatched } from '../../../read-cluster/outage.ts';

/** The refresh interval. Countdowns show whole seconds, so this is frequent enough. */
export const LOOK_MS = 200;

const graceOf = (world: World, { topology }: PlaybackState): number =>
  controllerTiming(world, topology, 'nodeMonitorGracePeriodMs') * 1_000;

/** Wraps a selector so that it returns the same object until its content changes. */
export function keeping<T>(read: (state: PlaybackState) => T): (state: PlaybackState) => T {
  let [last, words]: [T | undefined, string | undefined] = [undefined, undefined];
  return (state) => {
    const found = read(state);
    const said = JSON.stringify(found);
    if (said !== words) [last, words] = [found, said];
    return last as T;
  };
}

/** Caches a selector's result for each playback state, so that several components can share it. */
export function shared<T>(read: (store: Store, state: PlaybackState) => T): typeof read {
  const known = new WeakMap<PlaybackState, { readonly found: T }>();
  return (store, state) => {
    const { found } = known.get(state) ?? { found: read(store, state) };
    known.set(state, { found });
    return found;
  };
}

/** A node's failure status. Undefined while it is healthy. */
export function useNodeFailure(node: string): NodeFailure | undefined {
  const store = useAppStore();
  const { source, read } = useMemo(() => watchMachine(store, node), [store, node]);
  return useThrottled(source, read, LOOK_MS);
}

/** Checks a failed node in every frame, and a healthy node only when one of its records changes. */
function watchMachine({ world, playback }: Store, node: string) {
  let isWell = false;
  const read = keeping((state) => {
    const failure = nodeFailureOf(world, node, graceOf(world, state));
    isWell = failure === undefined && world.linkFaults.count('') === 0;
    if (!failure || isWatched(world, viewUs(state))) return failure;
    const { untilUs: _, ...unwatched } = failure;
    return unwatched;
  });
  const subscribe = (listener: () => void): (() => void) => {
    const signs = [...signsOf(world, node), world.linkFaults.cell('')];
    const stops = [...signs.map((sign) => sign.subscribe(listener)), playback.subscribe(() => isWell || listener())];
    return () => stops.forEach((stop) => stop());
  };
  return { source: { getState: playback.getState, subscribe }, read };
}

/** With more worker nodes than this, individual failures aren't reported. */
const MANY = 60;

/** The node failure whose current phase started most recently. */
export const firstFailure = shared(({ world }, state): NodeFailure | undefined =>
  world.machinesByRole.count('worker') > MANY
    ? undefined
    : world.machinesByRole
        .keys('worker')
        .flatMap((node) => nodeFailureOf(world, node, graceOf(world, state)) ?? [])
        .sort((a, b) => b.fromUs - a.fromUs)[0],
);

/** The node failure that the page reports. */
export function useFirstNodeFailure(): NodeFailure | undefined {
  const store = useAppStore();
  const read = useMemo(() => keeping((state) => firstFailure(store, state)), [store]);
  return useThrottled(store.playback, read, LOOK_MS);
}

/** The records that `nodeFailureOf` reads for a healthy node. It stays healthy until they change or a link fails. */
const signsOf = (world: World, node: string): readonly Source<unknown>[] => [
  world.cell('machines', node),
  world.cell('actors', `${node}/kubelet`),
  world.cell('objects', `nodes/${node}`),
];
