import { useLayoutEffect, useRef, useState, type RefObject } from 'react';
import { clamp } from '../../kit/look/geometry.ts';

/** An item is in sight if this many pixels of its top are. */
const READABLE = 15;

interface OutOfSight {
  /** For the list, which must be its items' offset parent. */
  readonly ref: RefObject<HTMLDivElement | null>;
  readonly count: number;
  readonly measure: () => void;
}

/**
 * Counts the items that a scrolling list hides, whenever its `shape` changes.
 * The item at index `subject` is scrolled into sight, unless the pointer is on the list.
 */
export function useOutOfSight(shape: string, subject: number): OutOfSight {
  const ref = useRef<HTMLDivElement>(null);
  const [count, setCount] = useState(0);
  const measure = (): void => {
    if (!ref.current) return;
    const { children, scrollTop, clientHeight } = ref.current;
    const isHidden = ({ offsetTop: top, offsetHeight }: HTMLElement): boolean =>
      top + READABLE > scrollTop + clientHeight || top + offsetHeight - READABLE < scrollTop;
    setCount(clientHeight > 0 ? ([...children] as HTMLElement[]).filter(isHidden).length : 0);
  };
  useLayoutEffect(() => {
    const list = ref.current;
    const item = list?.children[subject] as HTMLElement | undefined;
    if (list && item && !list.matches(':hover'))
      list.scrollTop = clamp(list.scrollTop, item.offsetTop + item.offsetHeight - list.clientHeight, item.offsetTop);
    measure();
  }, [shape, subject]);
  return { ref, count, measure };
}
