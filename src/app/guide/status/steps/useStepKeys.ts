import { useEffect, type RefObject } from 'react';
import { selectStep, showsMoments } from '../../../kit/steps/select-step.ts';
import { store } from '../../../state/index.ts';
import { useKeyBindings } from '../../../ui/index.ts';
import type { StepList } from '../model.ts';

/**
 * Keeps the `selected` step in view. In free play, it also gets the focus, the arrow keys select its neighbors, and
 * Escape returns to the present. A lesson needs the arrow keys for its own steps.
 */
export function useStepKeys(
  list: RefObject<HTMLOListElement | null>,
  { action, steps }: Pick<StepList, 'action' | 'steps'>,
  selected: string | undefined,
): void {
  useEffect(() => {
    const button = list.current!.querySelector<HTMLElement>('[aria-pressed=true]');
    button?.parentElement!.scrollIntoView({ block: 'nearest' });
    if (showsMoments(store())) button?.focus({ preventScroll: true });
  }, [list, selected]);
  const move = (by: 1 | -1) => (event: KeyboardEvent) => {
    const target = event.target as Element;
    const focused = [...list.current!.children].findIndex((item) => item.contains(target));
    // With the guide hidden, the focus is on the stage's number, or was until that disappeared.
    const hasFocus = focused >= 0 || (selected !== undefined && target.matches('body, .step-number, .step-bar *'));
    if (!hasFocus || !showsMoments(store())) return false;
    const next = steps[(selected === undefined ? focused : steps.findIndex(({ id }) => id === selected)) + by];
    return next && selectStep(store(), action, next.id, true);
  };
  useKeyBindings('guide', { ArrowDown: move(1), ArrowRight: move(1), ArrowUp: move(-1), ArrowLeft: move(-1) });
  useKeyBindings('page', {
    Escape: () => selected !== undefined && showsMoments(store()) && selectStep(store(), action, undefined),
  });
}
