import { bindKeys } from '../../ui/index.ts';

/** A pointer position in client coordinates. */
export interface Spot {
  readonly clientX: number;
  readonly clientY: number;
}

/** Where a drag started, and with what type of pointer. */
export interface DragStart extends Spot {
  readonly pointerType?: string;
  /** Starts a touch drag without the usual hold, as on a drag handle. */
  readonly atOnce?: boolean;
  /** The drag threshold in screen pixels, if it isn't the usual one. */
  readonly slack?: number;
  readonly timeStamp: number;
}

export interface DragHandlers {
  readonly move: (at: Spot) => void;
  /** Called whenever the drag ends, even if it was canceled. */
  readonly drop: () => void;
  /** Called after `drop` if the pointer was released after moving. */
  readonly release?: (at: Spot) => void;
  /** Called after `drop` if the pointer was released without moving. */
  readonly tap?: () => void;
}

/** Drag threshold, in screen pixels. */
const SLACK = 6;
/** A touch must be held this long to start a drag. If it moves earlier, it pans the view. */
const LIFT_MS = 250;
/** A touch that is held this long without moving opens the context menu instead. */
export const LONG_PRESS_MS = 550;

/** Keeps the touch that is ending from also clicking the element under it. */
export function swallowTap(): void {
  const swallow = (event: TouchEvent): void => void (event.cancelable && event.preventDefault());
  // `touchend` fires right away, or never if the touched element was removed.
  window.addEventListener('touchend', swallow, {
    capture: true,
    passive: false,
    once: true,
    signal: AbortSignal.timeout(50),
  });
}

/** A mouse drag ends with a click on whatever is under it, even if Escape has canceled the drag. */
function swallowClick(): void {
  const swallow = (event: MouseEvent): void => event.stopPropagation();
  window.addEventListener('click', swallow, { capture: true, once: true, signal: AbortSignal.timeout(0) });
}

/** Tracks a pointer anywhere on the page until it is released. Escape or `pointercancel` cancels the drag. */
export function startDrag(from: DragStart, { move, drop, release, tap }: DragHandlers): void {
  const over = new AbortController();
  const { signal } = over;
  let moved = false;
  const isFinger = from.pointerType === 'touch';
  let held = !isFinger || from.atOnce === true;
  const end = (): void => {
    over.abort();
    drop();
  };
  const listen = <K extends keyof WindowEventMap>(type: K, listener: (event: WindowEventMap[K]) => void): void =>
    window.addEventListener(type, listener, { signal, capture: true, passive: false });
  listen('pointermove', (event) => {
    moved ||= Math.hypot(event.clientX - from.clientX, event.clientY - from.clientY) > (from.slack ?? SLACK);
    // Compare event timestamps, because the timer can fire late on a busy page.
    held ||= event.timeStamp - from.timeStamp >= LIFT_MS;
    if (moved && !held) end();
    else if (moved) move(event);
    if (moved && !isFinger) window.addEventListener('pointerup', swallowClick, { capture: true, once: true });
  });
  listen('pointerup', (event) => {
    end();
    if (!moved) return tap?.();
    if (isFinger) swallowTap();
    release?.(event);
  });
  listen('pointercancel', end);
  listen('selectstart', (event) => event.preventDefault());
  signal.addEventListener('abort', bindKeys('overlay', { Escape: end }));
  if (!isFinger) return;
  listen('touchmove', (event) => {
    if (!held) return;
    // Otherwise React Flow would pan too, and the browser would treat it as a fling.
    event.stopPropagation();
    if (event.cancelable) event.preventDefault();
  });
  // A second finger starts a pinch.
  listen('pointerdown', end);
  const timers = [
    ...(held ? [] : [setTimeout(() => ((held = true), move(from)), LIFT_MS)]),
    setTimeout(() => moved || end(), LONG_PRESS_MS),
  ];
  signal.addEventListener('abort', () => timers.forEach(clearTimeout));
}
