import { bindKeys } from './keys.ts';

let typed = '';
let unbind: (() => void) | undefined;

function stop(): void {
  unbind?.();
  unbind = undefined;
}

/**
 * Collects what is typed until a text field's code has loaded and calls `takeLetters`, or until the user clicks. Those
 * keys would otherwise be lost, or act as shortcuts.
 */
export function bufferTyping(): void {
  if (unbind) return;
  typed = '';
  addEventListener('pointerdown', stop, { capture: true, once: true });
  unbind = bindKeys('overlay', {
    '*': ({ key }) => key.length === 1 && void (typed += key),
    Enter: () => void (typed += '\n'),
    Backspace: () => void (typed = typed.slice(0, -1)),
    Escape: takeLetters,
  });
}

/** Returns what was typed, with a newline for each Enter, and stops collecting. */
export function takeLetters(): string {
  stop();
  const letters = typed;
  typed = '';
  return letters;
}
