import { useLayoutEffect, useRef, type RefObject } from 'react';
import { useAppStore } from '../registry/components/use-app-store.ts';
import { isPast, isStill } from '../state/index.ts';

/** The stage's animations, as keyframes and a duration in seconds. Each ends where the style sheet has the element. */
const motions = {
  enter: [{ opacity: [0, 1], transform: ['scale(0.3)', 'scale(1.08)', 'none'] }, 0.45],
  nudge: [{ opacity: [0.4, 1], transform: ['translateY(4px)', 'none'] }, 0.3],
  settle: [{ transform: ['none', 'scale(1.14)', 'none'] }, 0.5],
  fillSlot: [{ transform: ['none', 'scale(1.9)', 'none'] }, 0.7],
  fail: [{ transform: ['none', 'translateX(-4px)', 'translateX(4px)', 'translateX(-3px)', 'none'] }, 0.4],
  attach: [{ strokeDashoffset: [1, 0] }, 0.6],
  detach: [{ strokeDashoffset: [0, 1] }, 0.6],
} satisfies Record<string, [PropertyIndexedKeyframes, number]>;

export type Motion = keyof typeof motions;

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
    const [keyframes, duration] = motions[motion];
    running.current?.cancel();
    running.current = element.current.animate(keyframes, { duration: duration * 1_000, easing: 'ease-out' });
  }, [state, motionFor, playback]);
  return element;
}
