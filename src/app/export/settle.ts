import { nextFrame } from '../ui/frames.ts';
import { stageElement } from './picture.ts';

/** Parts of the stage refresh up to 300 ms after a seek, and pods take several frames to move. */
const SETTLE_MS = 350;
const SETTLE_FRAMES = 10;

/** Waits until the stage has caught up with the time that is shown, and ends its animations. Throws if aborted. */
export async function settleStage(signal: AbortSignal): Promise<void> {
  const settled = new Promise((resolve) => setTimeout(resolve, SETTLE_MS));
  const paint = () => new Promise<void>((resolve) => nextFrame(resolve));
  for (let count = 0; count < SETTLE_FRAMES && !signal.aborted; count++) await paint();
  await settled;
  await paint();
  signal.throwIfAborted();
  for (const animation of stageElement().getAnimations({ subtree: true }))
    if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
}
