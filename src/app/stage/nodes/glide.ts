import { isStill } from '../../state/index.ts';

/** An element that is already at its final position, and the offset that its animation starts from. */
export interface Way {
  readonly what: HTMLElement;
  readonly x: number;
  readonly y: number;
  /** Whether it fades in at its final position instead. */
  readonly fades: boolean;
}

const GLIDE_MS = 240;
/**
 * Caps the progress per frame, so that on a busy page the animation slows down instead of jumping. A native animation
 * can't do that, and would also need a compositor layer for each element.
 */
const LONGEST_STEP_MS = 34;

function move({ what: { style }, x, y, fades }: Way, left: number): void {
  if (fades) style.opacity = left === 0 ? '' : String(1 - left);
  else style.translate = left === 0 ? '' : `${x * left}px ${y * left}px`;
}

/** Returns a function that puts every element in its place at once. `onEnd` is still called. */
export function glide(ways: readonly Way[], onEnd: () => void): () => void {
  let [goneMs, drawnMs] = [0, 0];
  const finish = (): void => {
    goneMs = GLIDE_MS;
    for (const way of ways) move(way, 0);
  };
  if (isStill()) return (onEnd(), finish);
  const draw = (nowMs: number): void => {
    goneMs += Math.min(LONGEST_STEP_MS, nowMs - drawnMs);
    drawnMs = nowMs;
    const left = Math.max(0, 1 - goneMs / GLIDE_MS) ** 3;
    for (const way of ways) move(way, left);
    if (left === 0) onEnd();
    else requestAnimationFrame(draw);
  };
  for (const way of ways) move(way, 1);
  // The first frame shows every element at its old position.
  requestAnimationFrame((nowMs) => {
    drawnMs = nowMs;
    requestAnimationFrame(draw);
  });
  return finish;
}
