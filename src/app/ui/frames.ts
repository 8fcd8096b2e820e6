const HIDDEN_MS = 100;

/** Who is told when each frame begins, with its time in real ms, and when the browser has handed it on. */
export interface FrameWatcher {
  begun(nowMs: number): void;
  done(): void;
}

/** One frame of the browser has four parts: what changes the state, what waits for it to be shown, who draws from it, and what can wait until it is done. */
const first: (() => void)[] = [];
const waiting: (() => void)[] = [];
const drawers = new Set<(nowMs: number) => void>();
const behind: (() => void)[] = [];
let watcher: FrameWatcher | undefined;
let isAsked = false;
let isDrawing = false;
/** What is sent through it from within a frame arrives after that. */
let channel: MessageChannel | undefined;

function ask(): void {
  if (isAsked) return;
  isAsked = true;
  requestAnimationFrame(frame);
  if (channel) return;
  channel = new MessageChannel();
  channel.port1.onmessage = done;
  document.addEventListener('visibilitychange', callWaiting);
}

function frame(nowMs: number): void {
  watcher?.begun(nowMs);
  channel!.port2.postMessage(null);
  isAsked = false;
  if (watcher || drawers.size > 0) ask();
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

/** As with callbacks of the browser's own, a mistake in one keeps no other from its turn. */
function call(callback: () => void): void {
  try {
    callback();
  } catch (error) {
    reportError(error);
  }
}

/** Calls back at the very beginning of the next frame; in a hidden page at once, or as soon as it is hidden. */
export function beforeFrame(callback: () => void): void {
  if (document.hidden) return callback();
  first.push(callback);
  ask();
}

/**
 * Calls back when the browser draws next, which from `beforeFrame` is the same frame. A hidden page draws nothing, but what it is told to do must not stop
 * there: then it is called soon, also when the page is hidden while it waits.
 */
export function nextFrame(callback: () => void): void {
  if (document.hidden) return void setTimeout(callback, HIDDEN_MS);
  waiting.push(callback);
  ask();
}

/** From within a frame: calls back when the browser has handed that on. From anywhere else at once. */
export function afterFrame(callback: () => void): void {
  if (isDrawing) behind.push(callback);
  else callback();
}

/** Calls in every frame, after `beforeFrame` and `nextFrame`, with the frame's time in real ms; answers how to stop. */
export function everyFrame(draw: (nowMs: number) => void): () => void {
  drawers.add(draw);
  ask();
  return () => void drawers.delete(draw);
}

/** For the one who measures frames, as long as the page lives. */
export function watchFrames(told: FrameWatcher): void {
  watcher = told;
  ask();
}
