import type { Foresight } from './protocol/index.ts';

/** A served page shows a cluster that lives elsewhere; a link says which session it wants. */
const isServed = document.querySelector('meta[name="kubeglass-served"]') !== null;
const isLinked = /^#(s|z|start|lesson|story|storm|open)=/.test(location.hash);

/** So long a session waits in its worker for somebody to ask for it. */
const PATIENCE_MS = 60_000;

const open = (): Worker => new Worker(new URL('./hosts/worker/worker.ts', import.meta.url), { type: 'module' });

/** Opened before somebody needs it. */
let next: Worker | undefined;
let patience: ReturnType<typeof setTimeout> | undefined;

function openAhead(): Worker {
  const worker = open();
  // Nobody listens yet: the next one will fail too, and say so.
  worker.onerror = forget;
  return worker;
}

/**
 * Has a worker begin a session that is likely to be wanted next; absent: that of a first visit. Who starts it then finds it ready. Another one
 * foreseen takes its place.
 */
export function foresee(session?: Foresight['session']): void {
  next ??= openAhead();
  next.postMessage({ type: 'foresee', session } satisfies Foresight);
  clearTimeout(patience);
  patience = session && setTimeout(forget, PATIENCE_MS);
}

function forget(): void {
  next?.terminate();
  next = undefined;
}

// In the built page this file is a script of its own, the first: the simulation begins while the page's code is still on its way.
if (isLinked) next = openAhead();
else if (!isServed) foresee();
// So do the words that a first visit is likely to want.
const words = document.querySelector<HTMLTemplateElement>(
  `#words-${navigator.language.startsWith('ko') ? 'ko' : 'en'}`,
);
if (words) document.head.append(words.content);

/** A worker that no session has yet. */
export function simulationWorker(): Worker {
  const worker = next ?? open();
  next = undefined;
  clearTimeout(patience);
  return worker;
}
