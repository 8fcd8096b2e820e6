import { bindKeys } from '../../ui/index.ts';

let typed = '';
let unbind: (() => void) | undefined;

/** Collects what is typed between the key that opens the palette and the moment its code has loaded. */
export function bufferTyping(): void {
  if (unbind || document.querySelector('.palette')) return;
  typed = '';
  unbind = bindKeys('overlay', {
    '*': ({ key }) => void (typed += key.length === 1 ? key : ''),
    Backspace: () => void (typed = typed.slice(0, -1)),
    Escape: takeLetters,
  });
}

/** Returns what was typed and stops collecting. */
export function takeLetters(): string {
  unbind?.();
  unbind = undefined;
  const letters = typed;
  typed = '';
  return letters;
}
