import { useStore } from 'zustand';
import { inspectionOf, type TrafficMinute } from '../../../protocol/index.ts';
import { store, isPast, type PlaybackState } from '../../../app/state/index.ts';

export type Phase = 'none' | 'before' | 'during' | 'over';

function phaseOf(state: PlaybackState): Phase {
  const storm = state.topology?.storm;
  if (!storm || isPast(state)) return 'none';
  // The last minute is scored only after it ends.
  return state.nowUs < storm.fromUs ? 'before' : state.nowUs <= storm.toUs ? 'during' : 'over';
}

/** The phase of this cluster's storm. `none` while the user looks at the past. */
export const usePhase = (): Phase => useStore(store().playback, phaseOf);

/** The results of the storm's minutes so far. */
export function useMinutes(): readonly TrafficMinute[] {
  const users = useStore(store().world.cell('actors', 'users/traffic'));
  return inspectionOf(users, 'traffic')?.minutes ?? [];
}

/** Uses a real minus sign, which is easier to see than a hyphen. */
export const formatCoins = (coins: number): string => String(coins).replace('-', '−');
