import { useEffect } from 'react';
import { store, isNews } from '../../../../app/state/index.ts';
import { Stillness } from './stillness.ts';

/**
 * Pauses the clock during a presentation while the cluster is idle, and resumes it on the next command. A fixed speed
 * is never paused automatically.
 */
export function useStillness(): void {
  useEffect(() => {
    const { playback, marks, session } = store();
    // Don't pause a shared cluster that other people are watching.
    if (session.isServed) return undefined;
    const stillness = new Stillness();
    return playback.subscribe((state, before) => {
      const type = stillness.next(state, before, marks.lastBefore(state.nowUs, isNews)?.atUs ?? 0);
      if (type === 'play') store().clock({ type });
      else if (type) session.clock({ type });
    });
  }, []);
}
