import type { Begun } from './first-script.ts';
import type { Foresight } from './protocol/index.ts';

/** How long a spare worker is kept. */
const PATIENCE_MS = 60_000;

const open = (): Worker => new Worker(new URL('./hosts/worker/worker.ts', import.meta.url), { type: 'module' });

/** A worker that was started ahead of time. */
let next = (window as Begun).kubeglassWorker;
let patience: ReturnType<typeof setTimeout> | undefined;
if (next) next.onerror = forget;

/** Starts a session that is likely to be opened next in a spare worker. Replaces any earlier prefetched session. */
export function prefetch(session: Foresight['session']): void {
  keepAsNext(next ?? open());
  next!.postMessage({ type: 'foresee', session } satisfies Foresight);
}

/** Keeps a worker for the next session, unless there is one. A worker that has run has its code loaded and compiled. */
export function keepAsNext(worker: Worker): void {
  if (next && next !== worker) return worker.terminate();
  next = worker;
  // Nothing handles errors yet. The next worker will fail too and report the error.
  next.onerror = forget;
  clearTimeout(patience);
  patience = setTimeout(forget, PATIENCE_MS);
}

function forget(): void {
  next?.terminate();
  next = undefined;
}

/** Returns the spare worker if there is one, or else a new worker. */
export function simulationWorker(): Worker {
  const worker = next ?? open();
  next = undefined;
  clearTimeout(patience);
  return worker;
}
