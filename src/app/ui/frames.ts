const HIDDEN_MS = 100;
/** Frames go on for this long after the page's last change, which covers its transitions and fades. */
const STILL_MS = 2_000;
/** What can change a canvas without changing an element. */
const INPUT = ['pointermove', 'pointerdown', 'keydown', 'wheel', 'resize', 'scroll'];

/** Notified when each frame begins, with its time in real ms, and after the browser has rendered it. */
export interface FrameWatcher {
  /** True if it needs frames even from a page that is still. */
  readonly isAwake: boolean;
  begun(nowMs: number): void;
  done(): void;
  /** No frame follows until the page changes. */
  stopped(): void;
}

/** The four phases of a browser frame: state changes, `nextFrame` callbacks, drawing, and work deferred until after. */
const first: (() => void)[] = [];
const waiting: (() => void)[] = [];
const drawers = new Set<(nowMs: number) => void>();
const behind: (() => void)[] = [];
let watcher: FrameWatcher | undefined;
let isAsked = false;
let isDrawing = false;
/** A message posted on this channel during a frame arrives after that frame. */
let channel: MessageChannel | undefined;
/** Notices the next change of a still page. */
let changes: MutationObserver | undefined;
let changedMs = 0;

/** Asks for frames, because something has changed. */
export function wakeFrames(): void {
  changedMs = performance.now();
  if (isAsked) return;
  isAsked = true;
  requestAnimationFrame(frame);
  changes?.disconnect();
  if (channel) return;
  changes = new MutationObserver(wakeFrames);
  for (const type of INPUT) addEventListener(type, wakeFrames, { capture: true, passive: true });
  channel = new MessageChannel();
  channel.port1.onmessage = done;
  document.addEventListener('visibilitychange', callWaiting);
}

function frame(nowMs: number): void {
  watcher?.begun(nowMs);
  channel!.port2.postMessage(null);
  isAsked = watcher?.isAwake === true || performance.now() - changedMs < STILL_MS;
  if (isAsked) requestAnimationFrame(frame);
  else {
    watcher?.stopped();
    changes!.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
  }
  isDrawing = true;
  callWaiting();
  for (const draw of drawers) call(() => draw(nowMs));
  isDrawing = false;
}

function done(): void {
  watcher?.done();
  behind.splice(0).forEach(call);
}

function callWaiting(): void {
  first.splice(0).forEach(call);
  waiting.splice(0).forEach(call);
}

/** Reports an error instead of throwing it, so that the other callbacks still run. */
function call(callback: () => void): void {
  try {
    callback();
  } catch (error) {
    reportError(error);
  }
}

/** Calls back at the start of the next frame. If the page is or becomes hidden, calls back immediately. */
export function beforeFrame(callback: () => void): void {
  if (document.hidden) return callback();
  first.push(callback);
  wakeFrames();
}

/**
 * Calls back in the next frame, or in the same frame if called from `beforeFrame`. A hidden page has no frames but must
 * keep working, so the callback also runs soon if the page is or becomes hidden.
 */
export function nextFrame(callback: () => void): void {
  if (document.hidden) return void setTimeout(callback, HIDDEN_MS);
  waiting.push(callback);
  wakeFrames();
}

/** During a frame, calls back after the browser has rendered it. Otherwise calls back immediately. */
export function afterFrame(callback: () => void): void {
  if (isDrawing) behind.push(callback);
  else callback();
}

/**
 * Calls `draw` in every frame, after `beforeFrame` and `nextFrame` callbacks, with the frame's time in real ms. A page
 * that is still has no frames. Returns a function that stops it.
 */
export function everyFrame(draw: (nowMs: number) => void): () => void {
  drawers.add(draw);
  wakeFrames();
  return () => void drawers.delete(draw);
}

/** Sets the single watcher that measures frames for the lifetime of the page. */
export function watchFrames(told: FrameWatcher): void {
  watcher = told;
  wakeFrames();
}
