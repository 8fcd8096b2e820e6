import { useEffect } from 'react';
import { store, isPast } from '../../../app/state/index.ts';

/** Closes the story when the user plays the simulation or moves the playhead. */
export function useAutoClose(): void {
  useEffect(() => {
    const { playback, replay, storyPlayer } = store();
    const stops = [
      playback.subscribe((state, before) => {
        if (state.scrubbing || (isPast(before) && !isPast(state) && storyPlayer.state.getState().scene))
          storyPlayer.over();
      }),
      replay.playing.subscribe((plays) => void (plays && storyPlayer.over())),
    ];
    return () => stops.forEach((stop) => stop());
  }, []);
}
