import type { Store } from '../store.ts';

/** If a command is pending for this long in real time while the clock is paused, it needs the clock to run. */
const PATIENCE_MS = 350;

/** Commands complete in virtual time. If the clock is paused, this shows a notice until `over` is called. */
export function notifyIfPaused({ playback, notices }: Store, code: string): { over(): void } {
  let told: number | undefined;
  const timer = setTimeout(() => {
    const { clock, isLocked, loading } = playback.getState();
    const key = isLocked ? 'teacher.paused' : 'paused';
    if (clock.paused && !loading)
      told = notices.getState().tell({ tone: 'info', key, params: {}, code, plays: !isLocked });
  }, PATIENCE_MS);
  return {
    over: () => {
      clearTimeout(timer);
      if (told !== undefined) notices.getState().dismiss(told);
    },
  };
}
