import { useLayoutEffect, useRef, type RefObject } from 'react';
import { completeFocusRequest, isIdleFrame } from '../../ui/pending-focus.ts';

const TYPING = 'input:not([type="radio"]), textarea, [contenteditable="true"], [role="dialog"], [role="menu"]';

/** Whether the focus was last in the guide. It outlives a document, because one source replaces another. */
let hadFocus = false;

/** Spread these on the guide's root element. React sends no blur event when it removes the focused element. */
export const focusTracking = { onFocus: () => void (hadFocus = true), onBlur: () => void (hadFocus = false) };

/** The next thing to do in a document. */
export const targetIn = (root: HTMLElement): HTMLElement | null =>
  root.querySelector('[data-focus]:not(:disabled)') ??
  root.querySelector('.guide__next') ??
  root.querySelector('.guide__body');

/**
 * Keeps the focus on the next thing to do. Any document recovers the focus when its focused control disappears. With
 * `leads`, a new step also takes it from the stage, but never from someone who is typing.
 */
export function useFocus(ref: RefObject<HTMLElement | null>, stepId: string, leads: boolean): void {
  const lastStep = useRef<string>(undefined);
  useLayoutEffect(() => {
    const root = ref.current!;
    const active = document.activeElement ?? document.body;
    const isFirst = lastStep.current === undefined;
    const isNew = leads && lastStep.current !== stepId;
    if (leads) lastStep.current = stepId;
    const isLost = active === document.body || active.matches(':disabled');
    if (!isNew && !(hadFocus && (isLost || active.matches('.guide__body[data-fallback]')))) return;
    if (isIdleFrame()) return;
    if (active.closest(TYPING) && active.checkVisibility?.() !== false) return;
    const target = targetIn(root);
    if (!target || target === active) return;
    target.toggleAttribute('data-fallback', target.matches('.guide__body'));
    if (isNew && isFirst) return completeFocusRequest(target);
    const follows = root.contains(active) ? !active.matches('.guide__back') : active.closest('#stage, .xterm');
    if (!isLost && !follows) return;
    const focus = (): void => target.focus({ preventScroll: true });
    focus();
    // A new slider's thumb is hidden until it has rendered a second time, which follows at once.
    if (document.activeElement !== target) queueMicrotask(focus);
  });
}
