import type { ViewName } from '../../protocol/teaching/views.ts';
import { LARGE_STAGE } from '../kit/look/viewport.ts';
import { store } from '../state/index.ts';
import { nextFrame } from '../ui/frames.ts';
import { stageElement } from './picture.ts';

/** Parts of the stage refresh up to 300 ms after a seek, and pods take several frames to move. */
const SETTLE_MS = 350;
const SETTLE_FRAMES = 10;
/** The widths that a saved diagram tries in turn, in CSS pixels. The first is a laptop's stage. */
const DIAGRAM_WIDTHS = [930, 1_500, 2_400];

/** Whether the current view's code is still downloading. */
const isLoading = (): boolean =>
  (stageElement() as Element | null) === null ||
  document.querySelector('.stage figure:empty, .drawn-view__content:empty') !== null;

/** Waits until the page has rendered the time that is shown. Throws if aborted. */
export async function waitForPaint(signal?: AbortSignal): Promise<void> {
  const settled = new Promise((resolve) => setTimeout(resolve, SETTLE_MS));
  const paint = () => new Promise<void>((resolve) => nextFrame(resolve));
  for (let count = 0; count < SETTLE_FRAMES && !signal?.aborted; count++) await paint();
  await settled;
  await paint();
  signal?.throwIfAborted();
}

/** Waits until the stage has caught up with the view and the time, and ends its animations. Throws if aborted. */
export async function settleStage(signal: AbortSignal): Promise<void> {
  await waitForPaint(signal);
  while (isLoading()) await waitForPaint(signal);
  for (const animation of stageElement().getAnimations({ subtree: true }))
    if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
}

/** Shows a view of the stage while `capture` runs, even in text mode. The Explore view is captured as it is. */
export async function withStage<T>(name: ViewName, signal: AbortSignal, capture: () => Promise<T>): Promise<T> {
  const { view, mode, subject } = store().navigation.current;
  if (mode === 'explore' || (mode === 'stage' && name === view && !isLoading())) return capture();
  const giveBack = store().navigation.borrow({ mode: 'stage', view: name, subject });
  try {
    await settleStage(signal);
    return await capture();
  } finally {
    giveBack();
  }
}

/** Runs `capture` while an application's diagram has room for all its workloads, however small the screen is. */
export async function withWholeDiagram<T>(signal: AbortSignal, capture: () => Promise<T>): Promise<T> {
  const view = document.querySelector<HTMLElement>('.drawn-view:has(.diagram)');
  try {
    for (const width of DIAGRAM_WIDTHS) {
      if (!view || (view.clientWidth >= LARGE_STAGE.width && !view.querySelector('.fitted__more'))) break;
      view.style.cssText = `position: fixed; opacity: 0; width: ${width}px; height: ${(width * 2) / 3}px`;
      await settleStage(signal);
    }
    return await capture();
  } finally {
    view?.removeAttribute('style');
  }
}
