import { useEffect, useRef } from 'react';
import { Icon } from '../../ui/index.ts';
import { watchSize } from '../../ui/watch-size.ts';

/** The least height of the strip that says that there is more, in pixels. */
const STRIP = 14;
/** Scrolling has ended after this long without a move. */
const SETTLED_MS = 120;

const SCROLLERS =
  '.guide__body, .shell--writing .guide__text, .inspector, .inspector .tabs__content, .rail__panel, [data-scrolls]';

/** The part of the column that has more text than room. */
export const scrollerIn = (column: Element): Element | undefined =>
  [...column.querySelectorAll(SCROLLERS)].find(({ scrollHeight, clientHeight }) => scrollHeight > clientHeight + 2);

/** The boxes of the lines of text and the buttons in `element` that the height `y` goes through. */
function linesAt(element: Element, y: number): DOMRect[] {
  const isCut = ({ top, bottom }: DOMRect): boolean => top < y - 1 && bottom > y + 1;
  const range = document.createRange();
  return [...element.childNodes].flatMap((node) => {
    if (node instanceof Element) {
      const box = node.getBoundingClientRect();
      if (node.matches('.button, label, p[class*=tone--]') && box.height < 64) return isCut(box) ? box : [];
      // A step's text overflows its box.
      return isCut(box) || node.matches('.guide__step') ? linesAt(node, y) : [];
    }
    range.selectNode(node);
    return [...range.getClientRects()].filter(isCut);
  });
}

/** Where text disappears: under a control that sticks to the scroller's edge, or at that edge. Undefined if none does. */
function endOf(scroller: Element): number | undefined {
  const parts = [...scroller.querySelectorAll(':scope > *, .guide__step > *')];
  const stuck = parts.find(
    (one) =>
      one.previousElementSibling &&
      getComputedStyle(one).position === 'sticky' &&
      getComputedStyle(one).bottom !== 'auto',
  );
  const top = stuck?.getBoundingClientRect().top ?? Infinity;
  if (stuck && top < stuck.previousElementSibling!.getBoundingClientRect().bottom - 1) return top;
  const isAtEnd = stuck === parts.at(-1) || scroller.scrollTop + scroller.clientHeight > scroller.scrollHeight - 3;
  return isAtEnd ? undefined : scroller.getBoundingClientRect().bottom;
}

function place(column: HTMLElement, upper: HTMLElement, lower: HTMLElement): void {
  const scroller = scrollerIn(column);
  const [start, end] = [scroller?.getBoundingClientRect().top ?? 0, scroller && endOf(scroller)];
  const origin = column.getBoundingClientRect().top + column.clientTop;
  const cover = ({ style }: HTMLElement, top: number, bottom: number): unknown =>
    Object.assign(style, { top: `${top - origin}px`, height: `${bottom - top}px` });
  [upper.hidden, lower.hidden] = [!scroller?.scrollTop, !end];
  if (scroller) cover(upper, start, Math.max(start, ...linesAt(scroller, start).map(({ bottom }) => bottom)));
  if (end) cover(lower, Math.min(end - STRIP, ...linesAt(scroller!, end - STRIP).map(({ top }) => top)), end);
}

/** Covers the lines that the edges of the column's scrolling text would slice. The lower strip scrolls on when tapped. */
export function SheetEdges() {
  const [upper, lower] = [useRef<HTMLDivElement>(null), useRef<HTMLDivElement>(null)];
  useEffect(() => {
    const edges = [upper.current!, lower.current!] as const;
    const column = edges[0].closest<HTMLElement>('.column')!;
    let timer = 0;
    const update = (): unknown => timer || place(column, ...edges);
    const onScroll = ({ target }: Event): void => {
      if (target !== scrollerIn(column)) return;
      clearTimeout(timer);
      for (const edge of edges) edge.hidden = true;
      timer = window.setTimeout(() => ((timer = 0), update()), SETTLED_MS);
    };
    const changes = new MutationObserver(update);
    changes.observe(column.querySelector('.column__panes')!, { subtree: true, childList: true, characterData: true });
    // A notice takes its room through a property of the column.
    changes.observe(column, { attributeFilter: ['style'] });
    const stops = [column, column.querySelector('.column__guide')!].map((box) => watchSize(box, update));
    column.addEventListener('scroll', onScroll, true);
    return () => (
      stops.forEach((stop) => stop()),
      changes.disconnect(),
      column.removeEventListener('scroll', onScroll, true)
    );
  }, [upper, lower]);
  const scrollOn = (): void => {
    const scroller = scrollerIn(lower.current!.closest('.column')!);
    const shown = lower.current!.getBoundingClientRect().top - (scroller?.getBoundingClientRect().top ?? 0);
    scroller?.scrollBy({ top: shown - STRIP, behavior: 'smooth' });
  };
  return (
    <>
      <div ref={upper} className="sheet-edge" hidden />
      {/* A keyboard and a screen reader scroll the text itself. */}
      <div ref={lower} className="sheet-edge" hidden aria-hidden="true" onClick={scrollOn}>
        <Icon name="chevronDown" size={14} />
      </div>
    </>
  );
}
