import { useEffect, useRef } from 'react';
import { keyOf } from './key-of.ts';
import { commandLines, takesKey } from './takes-letters.ts';

/**
 * Who gets a key press, from first to last. Within a layer, the bindings that were added last come first.
 *
 * - `overlay`: before the focused element, even in text fields, dialogs and menus.
 * - `guide`: before the focused element, except for the arrow keys of a tab, slider, radio button or splitter.
 * - `presenting`, then `page`: only if the focused element did not handle the key.
 *
 * Only `overlay` gets the keys that a text field, a dialog, a menu or a command line needs: see `takesKey`.
 */
type KeyLayer = 'overlay' | 'guide' | 'presenting' | 'page';

/**
 * Handlers by key: a lowercase character (`'f'`, `'?'`, `' '`) or a key name (`'Escape'`), with the prefix `mod+` for
 * Ctrl or ⌘. `'*'` matches any key without a modifier. A handler returns `false` to pass the key on.
 */
export type KeyBindings = Readonly<Record<string, ((event: KeyboardEvent) => unknown) | undefined>>;

const BEFORE_TARGET: readonly KeyLayer[] = ['overlay', 'guide'];
const AFTER_TARGET: readonly KeyLayer[] = ['presenting', 'page'];

let registered: readonly { readonly layer: KeyLayer; readonly bindings: () => KeyBindings }[] = [];

function dispatch(layers: readonly KeyLayer[], event: KeyboardEvent): void {
  // Autofill sends keydown events that have no key.
  if (event.defaultPrevented || event.altKey || !event.key) return;
  const hasModifier = event.ctrlKey || event.metaKey;
  const name = `${hasModifier ? 'mod+' : ''}${keyOf(event)}`;
  for (const layer of layers.filter((candidate) => candidate === 'overlay' || !takesKey(event))) {
    for (const entry of registered.filter((candidate) => candidate.layer === layer)) {
      const bindings = entry.bindings();
      const handler = bindings[name] ?? (hasModifier ? undefined : bindings['*']);
      if (!handler || handler(event) === false) continue;
      event.preventDefault();
      event.stopPropagation();
      return;
    }
  }
}

function onCapture(event: KeyboardEvent): void {
  dispatch(BEFORE_TARGET, event);
  // A terminal stops every key from bubbling, including those that it has no use for.
  if (commandLines.has(event.target!)) dispatch(AFTER_TARGET, event);
}

const onBubble = (event: KeyboardEvent): void => dispatch(AFTER_TARGET, event);

function register(layer: KeyLayer, bindings: () => KeyBindings): () => void {
  const entry = { layer, bindings };
  registered = [entry, ...registered];
  // Adding the same listener again has no effect.
  window.addEventListener('keydown', onCapture, true);
  window.addEventListener('keydown', onBubble);
  return () => void (registered = registered.filter((other) => other !== entry));
}

/** Like `useKeyBindings`, for code outside React. Returns a function that removes the bindings. */
export const bindKeys = (layer: KeyLayer, bindings: KeyBindings): (() => void) => register(layer, () => bindings);

/**
 * Binds page-wide keys while the component is mounted. The bindings may change on every render. A key that is handled
 * reaches nothing else, and its default action is prevented.
 *
 * @example useKeyBindings('guide', { ArrowRight: next, PageDown: next, Escape: canLeave ? leave : undefined });
 */
export function useKeyBindings(layer: KeyLayer, bindings: KeyBindings): void {
  const latest = useRef(bindings);
  useEffect(() => void (latest.current = bindings));
  useEffect(() => register(layer, () => latest.current), [layer]);
}
