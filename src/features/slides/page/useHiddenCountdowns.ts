import type { OwnBookmark } from '../../../protocol/index.ts';
import { usePageClass } from '../../../app/ui/index.ts';
import { contextOf } from './slide-context.ts';

/** Hides the stage's countdowns from a prediction until its answer, because they say what happens next, and when. */
export function useHiddenCountdowns(slides: readonly OwnBookmark[], at: number): void {
  usePageClass('awaits-answer', contextOf(slides, at).awaitsAnswer);
}
