import { spring, supportsLinearEasing } from 'framer-motion';
import { useLayoutEffect, useRef, type RefObject } from 'react';
import { isPast, isStill, useAppStore } from '../state/index.ts';

/**
 * The stage's animations: keyframes, the seconds until they seem to be over, and a spring's bounce from 0 to 1. Each ends
 * where the style sheet has the element.
 */
const motions = {
  enter: [{ opacity: [0, 1], transform: ['scale(0.3)', 'none'] }, 0.3, 0.35],
  leave: [{ opacity: [1, 0], transform: ['none', 'scale(0.6)'] }, 0.2, 0],
  land: [{ transform: ['scale(0.85)', 'none'] }, 0.25, 0.5],
  nudge: [{ opacity: [0.4, 1], transform: ['translateY(4px)', 'none'] }, 0.25, 0],
  settle: [{ transform: ['scale(1.14)', 'none'] }, 0.3, 0.4],
  fillSlot: [{ transform: ['scale(1.9)', 'none'] }, 0.4, 0.3],
  fail: [{ transform: ['translateX(-6px)', 'none'] }, 0.12, 0.8],
  setOut: [{ opacity: [0.4, 1], transform: ['scale(0.5)', 'none'] }, 0.2, 0.35],
  arrive: [{ opacity: [1, 0], transform: ['none', 'scale(0.8)'] }, 0.12, 0],
  attach: [{ strokeDashoffset: [1, 0] }, 0.5, 0],
  detach: [{ strokeDashoffset: [0, 1] }, 0.5, 0],
} satisfies Record<string, [PropertyIndexedKeyframes, number, number]>;

export type Motion = keyof typeof motions;

const timings = new Map<Motion, KeyframeAnimationOptions>();

/** A spring as an easing that the browser runs, so that it costs no script per frame and an export can finish it. */
function timingOf(motion: Motion): KeyframeAnimationOptions {
  if (!timings.has(motion)) {
    const [, seconds, bounce] = motions[motion];
    const [, duration, easing] = /^(\d+)ms (.*)$/.exec(String(spring(seconds, bounce)))!;
    timings.set(motion, { duration: Number(duration), easing: supportsLinearEasing() ? easing! : 'ease-out' });
  }
  return timings.get(motion)!;
}

export const play = (element: Element, motion: Motion, fill: FillMode = 'none'): Animation =>
  element.animate(motions[motion][0], { ...timingOf(motion), fill });

/**
 * Animates an element when `state` changes. When the element is mounted, `before` is undefined. Nothing moves with
 * reduced motion or while the timeline is dragged. `motionFor` must be a stable function.
 */
export function useMotion<E extends Element, State>(
  state: State,
  motionFor: (state: State, before: State | undefined) => Motion | undefined,
): RefObject<E | null> {
  const { playback } = useAppStore();
  const element = useRef<E>(null);
  const running = useRef<Animation>(undefined);
  const last = useRef<State>(undefined);
  useLayoutEffect(() => {
    const before = last.current;
    last.current = state;
    const motion = before === state ? undefined : motionFor(state, before);
    const now = playback.getState();
    if (!motion || !element.current || now.scrubbing || (isPast(now) && before === undefined) || isStill()) return;
    running.current?.cancel();
    running.current = play(element.current, motion);
  }, [state, motionFor, playback]);
  return element;
}
