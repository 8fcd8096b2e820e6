import { useLayoutEffect } from 'react';
import type { OwnBookmark } from '../../../protocol/index.ts';
import { contextOf } from './slide-context.ts';

/** Hides the stage's countdowns from a prediction until its answer, because they say what happens next, and when. */
export function useHiddenCountdowns(slides: readonly OwnBookmark[], at: number): void {
  const isHidden = contextOf(slides, at).awaitsAnswer;
  useLayoutEffect(() => {
    const { classList } = document.documentElement;
    classList.toggle('awaits-answer', isHidden);
    return () => classList.remove('awaits-answer');
  }, [isHidden]);
}
