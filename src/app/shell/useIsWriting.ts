import { useEffect, useState } from 'react';

const focusedEditor = (): HTMLElement | null =>
  document.querySelector('.column .cm-content[contenteditable=true]:focus');

/**
 * Whether one of the column's editors has the focus, if that `matters`. A tap outside the editor ends it, and so does
 * closing the keyboard. The value changes only between taps, so that nothing moves under a finger.
 */
export function useIsWriting(matters: boolean, hasKeyboard: boolean): boolean {
  const [isWriting, setWriting] = useState(false);
  useEffect(() => void (hasKeyboard || !matters || focusedEditor()?.blur()), [hasKeyboard, matters]);
  useEffect(() => {
    if (!matters) return undefined;
    const listening = new AbortController();
    let isPressed = false;
    const onEvent = ({ type, target }: Event): void => {
      if (type.startsWith('pointer')) isPressed = type === 'pointerdown';
      if (type === 'click' && !(target as Element).closest('.editor')) focusedEditor()?.blur();
      setTimeout(() => isPressed || setWriting(focusedEditor() !== null), 50);
    };
    for (const type of ['pointerdown', 'pointerup', 'pointercancel', 'click', 'focusin', 'focusout'])
      document.addEventListener(type, onEvent, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [matters]);
  return matters && isWriting;
}
