import * as fakeIndexedDb from 'fake-indexeddb';
import { onTestFinished, vi } from 'vitest';
import { InProcessWorker } from './worker.ts';

/** In CSS pixels. */
export interface Size {
  readonly width: number;
  readonly height: number;
}

// These stay after a test, because its last save may still be on its way.
Object.assign(globalThis, Object.fromEntries(Object.entries(fakeIndexedDb).filter(([name]) => name.startsWith('IDB'))));

const frameCallbacks = new Map<number, FrameRequestCallback>();
let lastFrameId = 0;

/** Calls the callbacks that are waiting for an animation frame. */
export function runAnimationFrame(): void {
  for (const [id, callback] of new Map(frameCallbacks)) if (frameCallbacks.delete(id)) callback(performance.now());
}

/** Replaces a property until the test ends. */
function replace(owner: object, name: string, descriptor: PropertyDescriptor): void {
  const before = Object.getOwnPropertyDescriptor(owner, name);
  Object.defineProperty(owner, name, { configurable: true, ...descriptor });
  onTestFinished(() => {
    if (before) Object.defineProperty(owner, name, before);
    else Reflect.deleteProperty(owner, name);
  });
}

function replaceValues(owner: object, values: Record<string, unknown>): void {
  for (const [name, value] of Object.entries(values)) replace(owner, name, { value, writable: true });
}

async function replaceAnimationFrames(): Promise<void> {
  const request = requestAnimationFrame;
  // The page requests a frame only if none is pending, so a callback must never be lost between tests.
  onTestFinished(() => {
    for (const callback of frameCallbacks.values()) request(callback);
    frameCallbacks.clear();
  });
  replaceValues(globalThis, {
    requestAnimationFrame: (callback: FrameRequestCallback) => (
      frameCallbacks.set(++lastFrameId, callback),
      lastFrameId
    ),
    cancelAnimationFrame: (id: number) => frameCallbacks.delete(id),
  });
  await new Promise(request);
}

/** Reports each element's size once, in the next frame. React Flow draws edges only between measured nodes. */
class OneTimeResizeObserver {
  private readonly callback: (entries: object[]) => void;
  private readonly pending = new Set<HTMLElement>();

  constructor(callback: (entries: object[]) => void) {
    this.callback = callback;
  }

  observe(element: HTMLElement): void {
    this.pending.add(element);
    requestAnimationFrame(() => {
      const entries = [...this.pending].map((target) => ({
        target,
        contentRect: new DOMRect(0, 0, target.offsetWidth, target.offsetHeight),
      }));
      this.pending.clear();
      if (entries.length > 0) this.callback(entries);
    });
  }

  unobserve(element: HTMLElement): void {
    this.pending.delete(element);
  }

  disconnect(): void {
    this.pending.clear();
  }
}

const FULL_SIZE = '.cluster-view, .test-stage, .drawn-view, .react-flow, .react-flow__renderer, .requests__scroll';

/** The stage, the graphs and virtual lists fill the window, graph nodes have their inline size, and everything else has none. */
function replaceLayout(size: Size, moves: boolean): void {
  for (const [side, names] of [
    ['width', ['clientWidth', 'offsetWidth']],
    ['height', ['clientHeight', 'offsetHeight']],
  ] as const)
    for (const name of names)
      replace(HTMLElement.prototype, name, {
        get(this: HTMLElement) {
          if (this.classList.contains('react-flow__node')) return Number.parseFloat(this.style[side]) || 1;
          return this.matches(FULL_SIZE) ? size[side] : 0;
        },
      });
  const matches = (query: string): boolean => {
    const [, side, limit] = /^\(max-(width|height): (\d+)px\)$/.exec(query) ?? [];
    return side ? size[side as keyof Size] <= Number(limit) : !moves && query === '(prefers-reduced-motion: reduce)';
  };
  replaceValues(globalThis, {
    innerWidth: size.width,
    innerHeight: size.height,
    matchMedia: (media: string) =>
      Object.assign(new EventTarget(), { media, matches: matches(media), addListener() {}, removeListener() {} }),
    ResizeObserver: OneTimeResizeObserver,
    DOMMatrixReadOnly: class {
      m22 = 1;
    },
    scrollTo() {},
  });
  replaceValues(Element.prototype, { scrollTo() {}, hasPointerCapture: () => false, setPointerCapture() {} });
  replaceValues(Range.prototype, { getClientRects: () => [], getBoundingClientRect: () => new DOMRect() });
  replaceValues(document, { elementFromPoint: () => null, adoptedStyleSheets: [] });
}

class BlankImage {
  readonly data: Uint8ClampedArray;

  constructor(width: number, height: number) {
    this.data = new Uint8ClampedArray(4 * width * height);
  }
}

/** Accepts every drawing call and draws nothing. */
function blankDrawing(): object {
  const readers = {
    measureText: () => ({ width: 0 }),
    getImageData: (_x: number, _y: number, width: number, height: number) => new BlankImage(width, height),
  };
  return new Proxy(readers, { get: (own, name): unknown => Reflect.get(own, name) ?? (() => {}) });
}

/** React Flow starts a drag on `mousedown` and needs the event's `view`, which user-event leaves out. */
function preventDrags(): void {
  const stop = (event: MouseEvent): void => {
    if (!event.view && event.target instanceof Element && event.target.closest('.react-flow')) event.stopPropagation();
  };
  addEventListener('mousedown', stop, true);
  onTestFinished(() => removeEventListener('mousedown', stop, true));
}

/**
 * Until the test ends, adds the browser APIs that the whole page needs, and stops real time. Motion is reduced unless the
 * page `moves`, and animations end at once.
 */
export async function installBrowserApis(size: Size, locale: string, moves = false): Promise<void> {
  await replaceAnimationFrames();
  replaceLayout(size, moves);
  if (moves) replaceValues(Element.prototype, { animate: () => ({ cancel() {}, finished: Promise.resolve() }) });
  preventDrags();
  replaceValues(HTMLCanvasElement.prototype, { getContext: blankDrawing });
  replaceValues(navigator, { languages: [locale] });
  replaceValues(globalThis, {
    Worker: InProcessWorker,
    indexedDB: new fakeIndexedDb.IDBFactory(),
    ImageData: BlankImage,
    Path2D: function Path2D() {
      return blankDrawing();
    },
    reportError: (error: unknown) => console.error(error),
    // The page also updates from its own timers and promises, outside of `act`.
    IS_REACT_ACT_ENVIRONMENT: false,
    // Testing Library looks for this name to detect fake timers.
    jest: { advanceTimersByTime: (ms: number) => vi.advanceTimersByTime(ms) },
  });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
}
