const MODIFIERS = new Set(['Shift', 'Control', 'Alt', 'Meta']);

/**
 * Reports text that arrives without a key press or a composition, as from an emoji picker, dictation or some Korean
 * keyboards. xterm.js 6 ignores such text in screen reader mode (`_inputEvent` in CoreBrowserTerminal.ts).
 */
export function onInsertedText(textarea: HTMLTextAreaElement, insert: (text: string) => void): void {
  // xterm.js sends the text itself in both of these cases.
  let isKeyDown = false;
  let isEndingComposition = false;
  // A shortcut that opens a picker may never get its `keyup`. These capture, because xterm.js stops some events.
  const press = ({ key, metaKey }: KeyboardEvent): void => void (isKeyDown = !metaKey && !MODIFIERS.has(key));
  textarea.addEventListener('keydown', press, true);
  for (const type of ['keyup', 'blur']) textarea.addEventListener(type, () => (isKeyDown = false), true);
  textarea.addEventListener('compositionend', () => {
    isEndingComposition = true;
    setTimeout(() => (isEndingComposition = false));
  });
  textarea.addEventListener('input', (event) => {
    const { inputType, data, isComposing } = event as InputEvent;
    if (inputType === 'insertText' && data && !isComposing && !isKeyDown && !isEndingComposition) insert(data);
  });
}
