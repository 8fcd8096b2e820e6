import { useEffect } from 'react';
import { store, isStill, type Scene } from '../../../app/state/index.ts';

/** The duration of a message's animation in real time, slow enough to follow. */
const FLIGHT_MS = 1_300;

/** Eases in and out (smoothstep). */
const ease = (share: number): number => share * share * (3 - 2 * share);

/**
 * Shows a scene on the stage. Seeks to when the message was sent, animates it if `flies` is set, and stops once the
 * receiver has handled it.
 */
export function useScene(scene: Scene, flies: boolean): void {
  useEffect(() => {
    const { message, untilUs } = scene;
    // Stay before the present, because the view can only be held at a past time.
    const look = (us: number): void => store().seek(Math.min(us, store().playback.getState().nowUs - 1));
    look(message.sentUs);
    store().storyPlayer.show(scene);
    if (isStill() || !flies) return look(untilUs);
    let [frame, startMs] = [0, 0];
    const move = (nowMs: number): void => {
      // A command has returned to the present.
      if (store().storyPlayer.state.getState().scene !== scene) return;
      startMs ||= nowMs;
      const share = Math.min(1, (nowMs - startMs) / FLIGHT_MS);
      look(share < 1 ? message.sentUs + ease(share) * (message.receivedUs - message.sentUs) : untilUs);
      if (share < 1) frame = requestAnimationFrame(move);
    };
    frame = requestAnimationFrame(move);
    return () => cancelAnimationFrame(frame);
  }, [scene, flies]);
}
