import { useEffect } from 'react';
import { store } from '../../../app/state/index.ts';
import { NO_SLIDE, type SlideContext } from './slide-context.ts';

/** Tells the stage what to draw and highlight. */
export function useSubjects({
  shown,
  offered,
  explainsFromUs,
  previousSlideUs,
  awaitsAnswer = false,
}: SlideContext): void {
  useEffect(() => {
    const { highlight } = store();
    highlight.setState({ shown, offered, explainsFromUs, previousSlideUs, awaitsAnswer });
    return () => highlight.setState(NO_SLIDE);
  }, [shown, offered, explainsFromUs, previousSlideUs, awaitsAnswer]);
}

export function useComparison(isOpen: boolean): void {
  useEffect(() => (isOpen ? store().navigation.borrow({ mode: 'platforms' }) : undefined), [isOpen]);
}
