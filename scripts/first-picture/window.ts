// Gives the built page enough of a browser to render once. The build can't rely on a real one being installed.
import { JSDOM } from 'jsdom';
import type { Size } from '../../src/app/kit/look/geometry.ts';

const sizes = { window: { width: 0, height: 0 }, stage: { width: 0, height: 0 } };
const resizeListeners = new Set<() => void>();

/** Sets the sizes that the page sees, in CSS pixels. jsdom has no layout, so one doesn't follow from the other. */
export function resize(window: Size, stage: Size): void {
  Object.assign(sizes, { window, stage });
  Object.assign(globalThis, { innerWidth: window.width, innerHeight: window.height });
  for (const listener of new Set(resizeListeners)) listener();
}

function matchMedia(query: string): object {
  const [, side, limit] = /^\(max-(width|height): (\d+)px\)$/.exec(query) ?? [];
  return {
    matches: side ? sizes.window[side as keyof Size] <= Number(limit) : query.includes('reduced-motion'),
    addEventListener: (_type: string, listener: () => void) => side && resizeListeners.add(listener),
    removeEventListener: (_type: string, listener: () => void) => resizeListeners.delete(listener),
  };
}

const isStage = (element: Element): boolean => element.classList.contains('cluster-view');

class StageObserver {
  private readonly listener: () => void;

  constructor(listener: () => void) {
    this.listener = listener;
  }

  observe(element: Element): void {
    if (isStage(element)) resizeListeners.add(this.listener);
  }

  unobserve(): void {}

  disconnect(): void {
    resizeListeners.delete(this.listener);
  }
}

type Listener = (event: { readonly data: unknown }) => void;

/** Runs the built worker in this thread. Its clock never starts, and the page gets only its first frame. */
class StillWorker {
  onmessage: Listener | undefined;
  private readonly scope: Promise<{ onmessage?: Listener }>;

  constructor(url: string) {
    let frames = 0;
    const scope = {
      onmessage: undefined as Listener | undefined,
      postMessage: (message: { readonly type: string }) => {
        // A slow build isn't a hang, so the watchdog gets no heartbeat to start from.
        if (message.type === 'heartbeat' || (message.type === 'frame' && frames++ > 0)) return;
        setImmediate((data) => this.onmessage?.({ data }), structuredClone(message));
      },
    };
    Object.assign(globalThis, { self: scope });
    this.scope = import(url).then(() => scope);
  }

  postMessage(data: { readonly type: string }): void {
    if (data.type !== 'clock') void this.scope.then(({ onmessage }) => onmessage!({ data }));
  }

  terminate(): void {
    throw new Error('the simulation stopped');
  }
}

/** Accepts every drawing call. The picture leaves canvases out. */
const blankDrawing = (): object => new Proxy({}, { get: () => () => ({ width: 0 }) });

/** Makes a jsdom window this process's global scope. */
export function installWindow(): void {
  const { window } = new JSDOM('<div id="root"></div>', { url: 'http://localhost/', pretendToBeVisual: true });
  const replaced = /^(\w*Event|EventTarget|Abort\w+|navigator|\w+Storage)$/;
  for (const name of Object.getOwnPropertyNames(window))
    if (replaced.test(name) || !(name in globalThis))
      Object.defineProperty(globalThis, name, { value: Reflect.get(window, name), configurable: true, writable: true });
  const added = { matchMedia, ResizeObserver: StageObserver, Worker: StillWorker };
  Object.assign(window, added);
  Object.assign(globalThis, added, {
    addEventListener: window.addEventListener.bind(window),
    removeEventListener: window.removeEventListener.bind(window),
  });
  Object.assign(Element.prototype, { scrollTo() {}, scrollIntoView() {} });
  Object.assign(HTMLCanvasElement.prototype, { getContext: blankDrawing });
  for (const [name, side] of [
    ['clientWidth', 'width'],
    ['clientHeight', 'height'],
  ] as const)
    Object.defineProperty(HTMLElement.prototype, name, {
      get(this: Element) {
        return isStage(this) ? sizes.stage[side] : 0;
      },
    });
  // A lazy module waits for its style sheet.
  new MutationObserver((changes) => {
    for (const { addedNodes } of changes) for (const link of addedNodes) link.dispatchEvent(new Event('load'));
  }).observe(document.head, { childList: true });
}
