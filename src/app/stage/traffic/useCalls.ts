import { useMemo } from 'react';
import { useStore } from 'zustand';
import { type PlaybackState, useAppStore, useConcealed, viewUs } from '../../state/index.ts';
import { useDetailedKey } from '../components/useActor.ts';
import { entrancesOf, stageCalls, type StageCalls } from './service-calls.ts';

const REFRESH_US = 500_000;

/** Returns the same object until what is drawn changes. While faults are concealed, calls would give them away. */
export function useCalls(): StageCalls {
  const { world, tallies, session, playback } = useAppStore();
  const selected = useDetailedKey();
  const isConcealed = useConcealed();
  const read = useMemo(() => {
    let [moment, json] = ['', ''];
    const callsAt = (atUs: number): StageCalls =>
      isConcealed
        ? { calls: [], entrances: entrancesOf(world), failingPods: [], quiet: [], lacksDns: false }
        : stageCalls({ world, tallies, session }, atUs, selected);
    return (state: PlaybackState): string => {
      const now = `${state.revision} ${tallies.version.getState()} ${Math.floor(viewUs(state) / REFRESH_US)}`;
      if (now !== moment) [moment, json] = [now, JSON.stringify(callsAt(viewUs(state)))];
      return json;
    };
  }, [world, tallies, session, selected, isConcealed]);
  const json = useStore(playback, read);
  return useMemo(() => JSON.parse(json) as StageCalls, [json]);
}
