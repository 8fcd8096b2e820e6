import { isPressedIn, takesKey, useKeyBindings } from '../../../../app/ui/index.ts';
import { walk } from '../presenter/walk.ts';
import type { PointerLook } from './Pointer.tsx';

/** An overflow of up to this many pixels is only padding. */
const PADDING = 12;

/** Scrolls to the part of a step's text that didn't fit. Returns false if all of it has been shown. */
function showRestOfStep(): boolean {
  const body = document.querySelector('.guide__document:has(.guide__next) .guide__body');
  if (!body || body.scrollHeight - body.scrollTop - body.clientHeight <= PADDING) return false;
  body.scrollTop += body.clientHeight * 0.8;
  return true;
}

/** Some clickers send arrow keys. They go wherever Page Up and Page Down go. */
const sendAs = (key: string) => (event: KeyboardEvent) =>
  !takesKey(event) &&
  !event.shiftKey &&
  void document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));

/** The keys for a clicker, the pointers and the QR code, and Escape. */
export function usePresenterKeys(onEscape: () => void, toggle: (look: PointerLook) => void, onCode: () => void): void {
  useKeyBindings('presenting', {
    s: () => toggle('spotlight'),
    l: () => toggle('laser'),
    q: onCode,
    PageDown: () => walk(1),
    PageUp: () => walk(-1),
    Escape: onEscape,
  });
  useKeyBindings('overlay', {
    PageDown: (event) => !takesKey(event) && showRestOfStep(),
    ArrowRight: sendAs('PageDown'),
    ArrowDown: sendAs('PageDown'),
    ArrowLeft: sendAs('PageUp'),
    ArrowUp: sendAs('PageUp'),
    // A clicker's start button must not reload the page, wherever the focus is.
    F5: () => true,
    // The terminal would keep Escape for itself.
    Escape: (event) => {
      if (!isPressedIn(event, '.xterm')) return false;
      onEscape();
      document.getElementById('stage')?.focus();
      return true;
    },
  });
}
