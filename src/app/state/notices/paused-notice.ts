import type { Store } from '../store.ts';

/** If a command is pending for this long in real time while the clock is paused, it needs the clock to run. */
const PATIENCE_MS = 350;

/** Commands complete in virtual time. If the clock is paused, this shows a notice until `over` is called. */
export function notifyIfPaused({ playback, notices, queue }: Store, code: string): { over(): void } {
  let told: number | undefined;
  const timer = setInterval(() => {
    const { clock, isLocked, loading } = playback.getState();
    const key = isLocked ? 'teacher.paused' : 'paused';
    if (told === undefined && clock.paused && !loading && queue.entries.getState().length === 0)
      told = notices.getState().tell({ tone: 'info', key, params: {}, code, plays: !isLocked });
  }, PATIENCE_MS);
  return {
    over: () => {
      clearInterval(timer);
      if (told !== undefined) notices.getState().dismiss(told);
    },
  };
}
