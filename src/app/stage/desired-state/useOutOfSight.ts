import { useLayoutEffect, useRef, useState, type RefObject } from 'react';

/** An item is in sight if this many pixels of its top are. */
const READABLE = 15;

interface OutOfSight {
  /** For the list, which must be its items' offset parent. */
  readonly ref: RefObject<HTMLDivElement | null>;
  readonly count: number;
  readonly measure: () => void;
}

/** Counts the items that a scrolling list hides, whenever its `shape` changes. A new `first` item is scrolled into sight. */
export function useOutOfSight(shape: string, first: string | undefined): OutOfSight {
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
    if (ref.current) ref.current.scrollTop = 0;
  }, [first]);
  // Showing the count narrows the list, which can hide more.
  const isCounted = count > 0;
  useLayoutEffect(measure, [shape, isCounted]);
  return { ref, count, measure };
}
