import { useEffect, useEffectEvent } from 'react';
import { isStill, store } from '../../../app/state/index.ts';

/**
 * Holds the stage at a past time of `branch`, in virtual µs, whatever the time controls ask for. With `onArrival`, it
 * first plays the way there.
 */
export function useMoment(us: number, branch: number, onArrival: (() => void) | undefined): void {
  const plays = onArrival !== undefined;
  const arrive = useEffectEvent(() => onArrival?.());
  useEffect(() => {
    const { playback, replay, session } = store();
    const { topology } = playback.getState();
    let isPlaying = plays && !isStill();
    const hold = (): void => {
      const now = playback.getState();
      if (now.branch !== branch || now.topology !== topology) return;
      if (!now.clock.paused) session.clock({ type: 'pause' });
      if (isPlaying && (now.playheadUs ?? Infinity) < us) return;
      isPlaying = false;
      replay.pause();
      if (now.playheadUs !== us) store().seek(us);
      else if (plays) arrive();
    };
    const stop = playback.subscribe(hold);
    if (isPlaying) replay.play();
    hold();
    return () => (stop(), replay.pause());
  }, [us, branch, plays]);
}
