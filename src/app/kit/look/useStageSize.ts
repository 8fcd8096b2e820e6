import { useLayoutEffect, useState } from 'react';
import { watchSize } from '../../ui/watch-size.ts';
import type { Size } from './geometry.ts';

/** The size of an element in whole CSS pixels. Undefined until it has one. A hidden element keeps its last size. */
export function useStageSize(section: { readonly current: HTMLElement | null }): Size | undefined {
  const [size, setSize] = useState<Size>();
  useLayoutEffect(() => {
    const element = section.current!;
    const measure = (): void => {
      const { clientWidth: width, clientHeight: height } = element;
      if (width > 0 && height > 0)
        setSize((before) => (before?.width === width && before.height === height ? before : { width, height }));
    };
    measure();
    return watchSize(element, measure);
  }, [section]);
  return size;
}
