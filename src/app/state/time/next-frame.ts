import type { Store } from '../store.ts';

/** A paused clock may send no further frame. */
const FRAME_TIMEOUT_MS = 500;

/** Waits for the next frame in which a condition holds. */
export const nextFrame = (
  { playback }: Store,
  timeoutMs = FRAME_TIMEOUT_MS,
  holds = (): boolean => true,
): Promise<void> =>
  new Promise((resolve) => {
    const end = (): void => {
      stop();
      clearTimeout(timer);
      resolve();
    };
    // Each frame brings a new `clock` object.
    const stop = playback.subscribe(({ clock }, before) => clock !== before.clock && holds() && end());
    const timer = setTimeout(end, timeoutMs);
  });
