import { useLayoutEffect, useRef, type RefObject } from 'react';
import { isStill } from '../../state/index.ts';

const PARTS = ':scope > .guide__text, :scope > .guide__text > .guide__paragraph, :scope > .status__place';
const TIMING = { duration: 200, easing: 'ease-out', composite: 'add' } as const;

/**
 * Slides the parts of a status to their new places when the text above them gains or loses a line, so that the reader
 * can follow the step that they were on. They are measured when `content` changes. On a phone, they scroll instead.
 */
export function useGlide(ref: RefObject<HTMLElement | null>, content: string): void {
  const before = useRef({ width: 0, tops: new Map<HTMLElement, number>() });
  useLayoutEffect(() => {
    const main = ref.current!;
    if (isStill() || main.closest('.shell--phone')) return void before.current.tops.clear();
    const topOf = (part: HTMLElement): number =>
      part.offsetTop - (part.parentElement === main ? 0 : part.parentElement!.offsetTop);
    const tops = new Map([...main.querySelectorAll<HTMLElement>(PARTS)].map((part) => [part, topOf(part)]));
    // At another width, the old text had already moved.
    const earlier = before.current.width === main.offsetWidth ? before.current.tops : tops;
    before.current = { width: main.offsetWidth, tops };
    for (const [part, top] of tops) {
      const distance = (earlier.get(part) ?? top) - top;
      if (distance === 0) continue;
      // The margin keeps the body's lower edge in place, so that no scrollbar appears meanwhile.
      const margin = part.matches('.status__place') && { marginBottom: [`${distance}px`, '0'] };
      part.animate({ translate: [`0 ${distance}px`, '0'], ...margin }, TIMING);
    }
  }, [ref, content]);
}
