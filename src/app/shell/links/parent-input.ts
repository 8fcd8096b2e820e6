import type { FrameWord } from '../../../embed/frame.ts';
import { slideKeyCodes, slideKeyEvent } from '../../../embed/slide-keys.ts';
import { isPressedIn, takesKey } from '../../ui/takes-letters.ts';

/** These would zoom, pan or scroll back with the wheel. The terminal may, once the reader has focused it. */
const TAKES_WHEEL = '.react-flow, .timeline, .xterm:not(:focus-within)';

function onWheel(event: WheelEvent): void {
  const isZoom = event.ctrlKey || event.metaKey;
  if (!isZoom && event.target instanceof Element && event.target.closest(TAKES_WHEEL)) event.stopPropagation();
}

/** Gives the parent page the key and the focus, so that it also gets the keys that follow. */
function handOver(key: string): void {
  const word: FrameWord = { kubeglass: 'key', detail: key };
  // `<kubeglass-stage>` turns the message into an event. A plain frame can be reached only from the same origin.
  parent.postMessage(word, '*');
  const frame = window.frameElement;
  if (frame && frame.getRootNode() === frame.ownerDocument) frame.dispatchEvent(slideKeyEvent(key));
  parent.focus();
}

function onKey(event: KeyboardEvent): void {
  const { key, altKey, ctrlKey, metaKey, shiftKey } = event;
  if (!slideKeyCodes.has(key) || altKey || ctrlKey || metaKey || shiftKey || takesKey(event)) return;
  if (key.startsWith('Page')) {
    if (isPressedIn(event, '[role="slider"]')) return;
    event.stopImmediatePropagation();
    return handOver(key);
  }
  // Wait to see whether the stage or the guide uses the arrow.
  if (!isPressedIn(event, '.xterm')) setTimeout(() => void (event.defaultPrevented || handOver(key)));
}

/**
 * Leaves the scroll wheel, a clicker's keys and unused arrow keys to the page around an embed. Call it before any keys
 * are bound.
 */
export function shareInputWithParent(): void {
  addEventListener('wheel', onWheel, { capture: true, passive: true });
  addEventListener('keydown', onKey, true);
}
