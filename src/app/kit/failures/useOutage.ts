import { useMemo } from 'react';
import { type PlaybackState, type Store, useAppStore, viewUs, type World } from '../../state/index.ts';
import { controllerTiming } from '../../../read-cluster/timings.ts';
import { useThrottled } from '../../ui/index.ts';
import { isOfCloud, outagesOf, type Elections, type Outage } from '../../../read-cluster/outage.ts';
import type { NodeFailure } from '../../../read-cluster/node-failure.ts';
import { firstFailure, keeping, LOOK_MS, shared, useFirstNodeFailure } from './useNodeFailure.ts';

const electionsOf = (world: World, { topology }: PlaybackState): Elections => ({
  renewDeadlineUs: controllerTiming(world, topology, 'leaderElectRenewDeadlineMs') * 1_000,
});

const outages = shared(({ world }, state) => outagesOf(world, viewUs(state), electionsOf(world, state)));

function useFound(passes: (outage: Outage) => boolean): Outage | undefined {
  const store = useAppStore();
  const read = useMemo(() => keeping((state) => outages(store, state).find(passes)), [store, passes]);
  return useThrottled(store.playback, read, LOOK_MS);
}

/** The outage of a control plane process. Undefined while it is healthy. */
export const useOutage = (actor: string): Outage | undefined =>
  useFound(useMemo(() => (outage: Outage) => outage.actor === actor, [actor]));

const isSpare = ({ next }: Outage): boolean => next === 'spare';
const isMissed = (outage: Outage): boolean => !isSpare(outage);

const isAny = (): boolean => true;

/** Whether any control plane process has failed. */
export const useHasOutage = (): boolean => useFound(isAny) !== undefined;

const isWithoutQuorum = (outage: Outage): boolean => outage.component === 'etcd' && isMissed(outage);

/** The outage of etcd, if too few members are left for it to answer. */
export const useEtcdOutage = (): Outage | undefined => useFound(isWithoutQuorum);

export const useIsEtcdDown = (): boolean => useEtcdOutage() !== undefined;

const stopsApi = (outage: Outage): boolean => /^(etcd|kube-apiserver)$/.test(outage.component) && isMissed(outage);

/** The outage of the API server or etcd, which no other component can work without. */
export const useApiOutage = (): Outage | undefined => useFound(stopsApi);

/**
 * The most serious problem, which the page reports. A control plane outage comes first, because it also blocks node
 * recovery. A node failure comes next, and then an outage of a cloud component.
 */
export const useGravest = (): Gravest => gravestOf(useFound(isMissed), useFirstNodeFailure());

/** The outage that `useGravest` reports, and one of an instance whose work another instance is doing. */
export function readOutages(store: Store): {
  readonly outage: Outage | undefined;
  readonly standby: Outage | undefined;
} {
  const state = store.playback.getState();
  const all = outages(store, state);
  return { outage: gravestOf(all.find(isMissed), firstFailure(store, state)).outage, standby: all.find(isSpare) };
}

interface Gravest {
  readonly outage?: Outage | undefined;
  readonly failure?: NodeFailure | undefined;
}

function gravestOf(outage: Outage | undefined, failure: NodeFailure | undefined): Gravest {
  return outage && !(failure && isOfCloud(outage)) ? { outage } : { failure };
}
