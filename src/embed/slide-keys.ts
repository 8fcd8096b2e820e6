/** The keys that move through a slide deck, with the `keyCode` that many decks still read. */
export const slideKeyCodes: ReadonlyMap<string, number> = new Map([
  ['PageUp', 33],
  ['PageDown', 34],
  ['ArrowLeft', 37],
  ['ArrowRight', 39],
]);

/** The event for one of those keys, as if it was pressed in the page around an embed. */
export function slideKeyEvent(key: string): KeyboardEvent {
  const keyCode = slideKeyCodes.get(key);
  const init = { key, code: key, keyCode, which: keyCode, bubbles: true, cancelable: true, composed: true };
  return new KeyboardEvent('keydown', init);
}
