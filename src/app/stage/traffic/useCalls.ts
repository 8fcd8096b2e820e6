import { useMemo } from 'react';
import { useStore } from 'zustand';
import { topOwnerKeyOf } from '../../../read-cluster/owners.ts';
import { isFailingCall, type WorkloadCall, workloadCalls } from '../../state/queries/calls.ts';
import { type Store, useAppStore, useConcealed, viewUs } from '../../state/index.ts';
import { endpointsOf } from '../../../read-cluster/endpoints.ts';
import { failingShare, RECENT_US } from '../../kit/traffic/request-outcomes.ts';
import { useDetailedKey } from '../components/useActor.ts';

/** A call that the Cluster view draws, from each of `pods`. */
export type DrawnCall = Pick<WorkloadCall, 'from' | 'service' | 'host' | 'pods'> & { readonly fails: boolean };

export interface StageCalls {
  /** The calls that fail, and those with a selected end. */
  readonly drawn: readonly DrawnCall[];
  /** The Services that a behavior calls. The `quiet` ones need no card, as they work and their calls aren't drawn. */
  readonly called: readonly string[];
  readonly quiet: readonly string[];
}

/** Looking at more pods than this every second would slow the page down, and their lines would hide them. */
const MAX_PODS = 100;
const REFRESH_US = 500_000;

/** A container still reports a failed call for this long after it, while its other calls succeed. */
const REPORTED_US = 4_000_000;

type Source = Pick<Store, 'world' | 'tallies'>;

/**
 * A pod behind a Service calls only when it gets a request, so its last report can outlive an outage. Clears the
 * failures that belong to one that is over for the users.
 */
function currentCalls({ world, tallies }: Source, atUs: number): WorkloadCall[] {
  const recent = tallies.between(atUs - RECENT_US, atUs);
  const lastFailure = failingShare(recent, atUs) ? undefined : recent.findLast(({ failed }) => failed > 0);
  const serves = (pod: string): boolean =>
    world.byResource.keys('services').some((key) => endpointsOf(world, key).some((one) => one.pod === pod));
  return workloadCalls(world, atUs).map((call) =>
    lastFailure && isFailingCall(call) && call.atUs! <= lastFailure.atUs + REPORTED_US && call.pods.some(serves)
      ? { ...call, state: 'idle', failingPods: [] }
      : call,
  );
}

export function stageCalls({ world, tallies }: Source, atUs: number, selected = ''): StageCalls {
  const all = world.ownPods.count('') > MAX_PODS ? [] : currentCalls({ world, tallies }, atUs);
  const isSelectedPod = (key: string): boolean =>
    key === selected || (!!world.object(key) && topOwnerKeyOf(world, world.object(key)!) === selected);
  const isSelected = ({ pods, service = '-' }: WorkloadCall): boolean =>
    selected !== '' &&
    (service === selected || [...pods, ...endpointsOf(world, service).map(({ pod }) => pod)].some(isSelectedPod));
  const drawn = all
    .filter(({ from, service = from }) => world.filter.shows(from) && world.filter.shows(service))
    .filter((call) => call.isDeclared && (isFailingCall(call) || isSelected(call)))
    .map(({ from, service, host, pods, failingPods }) => {
      const fails = failingPods.length > 0;
      return { from, service, host, fails, pods: fails ? failingPods : pods.includes(selected) ? [selected] : pods };
    });
  const called = all.flatMap(({ isDeclared, guessedFrom, service }) => (isDeclared && !guessedFrom && service) || []);
  const quiet = called.filter(
    (key) => !drawn.some(({ service }) => service === key) && endpointsOf(world, key).some(({ ready }) => ready),
  );
  return { drawn, called, quiet };
}

/** Returns the same object until what is drawn changes. While faults are concealed, calls would give them away. */
export function useCalls(): StageCalls {
  const { world, tallies, playback } = useAppStore();
  const selected = useDetailedKey();
  const isConcealed = useConcealed();
  const select = useMemo(() => {
    let [moment, json] = ['', JSON.stringify({ drawn: [], called: [], quiet: [] })];
    return (state: ReturnType<typeof playback.getState>): string => {
      const now = `${state.revision} ${tallies.version.getState()} ${Math.floor(viewUs(state) / REFRESH_US)}`;
      if (now !== moment && !isConcealed)
        [moment, json] = [now, JSON.stringify(stageCalls({ world, tallies }, viewUs(state), selected))];
      return json;
    };
  }, [world, tallies, selected, isConcealed]);
  const json = useStore(playback, select);
  return useMemo(() => JSON.parse(json) as StageCalls, [json]);
}
