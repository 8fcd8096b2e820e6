import { useEffect, type RefObject } from 'react';
import { afterResize } from '../../ui/watch-size.ts';

/** The pixels that the notices take from the end of a document's body. */
export const roomForNotices = (body: HTMLElement): number => parseFloat(getComputedStyle(body).marginBottom) || 0;

/** Tells the column the heights of the body and of the row with Back and Next, so that notices fit above that row. */
export function useBodyBounds(ref: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const body = ref.current!;
    const pane = body.closest('.column__guide');
    const column = body.closest<HTMLElement>('.column');
    if (!pane || !column) return undefined;
    return afterResize(body, () => {
      if (body.offsetWidth === 0) return;
      const { top, bottom } = body.getBoundingClientRect();
      const end = bottom + roomForNotices(body);
      column.style.setProperty('--guide-body-height', `${Math.round(end - top)}px`);
      column.style.setProperty('--guide-footer-height', `${Math.round(pane.getBoundingClientRect().bottom - end)}px`);
    });
  }, [ref]);
}
