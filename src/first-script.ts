// The built page runs this first, as a separate classic script (see vite.config.ts). The simulation is on the critical
// path to the first render, and a worker can start only while the main thread is idle, which it isn't once the page's
// code has loaded. This file may import only types.
import type { WorkerName } from './protocol/index.ts';

/**
 * Where `simulation-worker.ts` finds the worker started here. It sets the field to null, because on a slow connection
 * this script may run too late.
 */
export interface Begun {
  kubeglassWorker?: Worker | null;
  /** The JSON of the demo shop's first frame, which the build computed. Empty if its download failed. */
  kubeglassFrame?: Promise<string>;
}

const { worker: address, frame } = document.currentScript?.dataset ?? {};
/** A served page shows a cluster that runs on the server. A link specifies its own session. */
const isServed = document.querySelector('meta[name="kubeglass-served"]') !== null;
const isLinked = /^#(s|z|start|lesson|story|storm|open)=/.test(location.hash);

/** Browsers load no modules from file://, so the page would stay blank. */
function explainFileAddress(): void {
  document.getElementById('root')!.replaceChildren(document.querySelector<HTMLTemplateElement>('#from-file')!.content);
}

if (location.protocol === 'file:') {
  if (document.readyState === 'loading') addEventListener('DOMContentLoaded', explainFileAddress);
  else explainFileAddress();
} else if (address && (window as Begun).kubeglassWorker !== null && (isLinked || !isServed)) {
  // Pass the hint as the worker's name, because a message would have to wait for the main thread.
  const worker = new Worker(address, { type: 'module', name: isLinked ? '' : ('first visit' satisfies WorkerName) });
  // Nothing handles errors yet. The next worker will fail too and report the error.
  worker.onerror = () => void ((window as Begun).kubeglassWorker = null);
  (window as Begun).kubeglassWorker = worker;
  if (frame && !isLinked)
    (window as Begun).kubeglassFrame = fetch(frame)
      .then((response) => response.text())
      .catch(() => '');
}

// Preload the translations that a first visit is likely to need.
const language = navigator.language.startsWith('ko') ? 'ko' : 'en';
const words = document.querySelector<HTMLTemplateElement>(`#words-${language}`);
if (words) document.head.append(words.content);
