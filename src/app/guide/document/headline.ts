import { useEffect, type RefObject } from 'react';
import { createStore } from 'zustand/vanilla';

const NONE = { stepId: '', title: '' };

/** The status's step and its title as plain text, for the link that stands in for a hidden guide. */
export const guideHeadline = createStore(() => NONE);

/** Keeps `guideHeadline` up to date. Without a `stepId`, the document has no headline to offer. */
export function useHeadline(root: RefObject<HTMLElement | null>, stepId: string | undefined): void {
  const isOffered = stepId !== undefined;
  useEffect(() => {
    if (stepId === undefined) return;
    const title = root.current?.querySelector('.guide__title')?.textContent ?? '';
    const shown = guideHeadline.getState();
    if (title !== '' && (title !== shown.title || stepId !== shown.stepId)) guideHeadline.setState({ stepId, title });
  });
  useEffect(() => (isOffered ? () => guideHeadline.setState(NONE) : undefined), [isOffered]);
}
