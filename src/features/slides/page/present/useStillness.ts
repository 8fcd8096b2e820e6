import { useEffect } from 'react';
import { isNews, isPast, store } from '../../../../app/state/index.ts';
import { Stillness } from './stillness.ts';

/**
 * Pauses the clock during a presentation while the cluster is idle, and resumes it on the next command or when the
 * presentation ends. A fixed speed is never paused automatically.
 */
export function useStillness(): void {
  useEffect(() => {
    const { playback, marks, session, deck } = store();
    // Don't pause a shared cluster that other people are watching.
    if (session.isServed) return undefined;
    const stillness = new Stillness();
    const stop = playback.subscribe((state, before) => {
      // The commands that lead up to a slide aren't the presenter's.
      if (deck.isMoving) return;
      const type = stillness.next(state, before, marks.lastBefore(state.nowUs, isNews)?.atUs ?? 0);
      if (type === 'play') store().clock({ type });
      else if (type) session.clock({ type });
    });
    return () => {
      stop();
      if (stillness.stands && !isPast(playback.getState())) session.clock({ type: 'play' });
    };
  }, []);
}
