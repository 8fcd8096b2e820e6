import { stormDayOf, voidsResult, type VoidingAction } from '../../../protocol/index.ts';
import { viewUs, type PlaybackState } from '../time/playback.ts';

/**
 * Selects whether the action, taken at the time that is shown, would turn the storm of the day into a practice run.
 * The page doesn't offer such an action.
 */
export const voidsStorm =
  (action: VoidingAction) =>
  (state: PlaybackState): boolean => {
    const { seed, topology } = state;
    if (!topology?.storm || stormDayOf({ seed, topology }) === undefined) return false;
    return voidsResult(topology.storm, action, viewUs(state));
  };
