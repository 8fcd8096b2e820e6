import { useCallback, useEffect, useLayoutEffect, useRef, type RefObject } from 'react';
import { watchSize } from '../../ui/watch-size.ts';

/** The space kept above the latest addition, in pixels. */
const MARGIN = 8;

/**
 * Shows a new step from its top. If it doesn't fit and its `content` changes, as with a hint or an answer, scrolls
 * toward its end without passing the latest addition.
 */
export function useScroll(ref: RefObject<HTMLElement | null>, stepId: string, content: string): void {
  const shown = useRef({ stepId: '', hasGrown: false });
  const scroll = useCallback(() => {
    const body = ref.current;
    const added = shown.current.hasGrown && [...(body?.querySelectorAll('[data-reveal]') ?? [])].at(-1);
    if (body && added) body.scrollTop += added.getBoundingClientRect().top - body.getBoundingClientRect().top - MARGIN;
  }, [ref]);
  useLayoutEffect(() => {
    shown.current = { stepId, hasGrown: shown.current.stepId === stepId };
    if (!shown.current.hasGrown) ref.current!.scrollTop = 0;
    scroll();
  }, [ref, scroll, stepId, content]);
  // Another pane can open below the guide and take part of its height.
  useEffect(
    () =>
      watchSize(ref.current!, () => {
        scroll();
        // So can the notice with a slider's command.
        ref.current?.querySelector('.guide__slider:focus-within')?.scrollIntoView({ block: 'nearest' });
      }),
    [ref, scroll],
  );
}
