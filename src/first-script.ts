// The built page runs this before anything else, as a plain script of its own (vite.config.ts): the simulation is the longest way to the first picture,
// and a worker gets under way only while the main thread is free, which it is not once the page's code has come. Nothing may be imported here but types.
import type { WorkerName } from './protocol/index.ts';

/** Where `simulation-worker.ts` finds the worker that was begun here. It leaves null: on a slow line this script may come too late. */
export interface Begun {
  kubeglassWorker?: Worker | null;
}

const address = document.currentScript?.dataset['worker'];
/** A served page shows a cluster that lives elsewhere; a link says which session it wants. */
const isServed = document.querySelector('meta[name="kubeglass-served"]') !== null;
const isLinked = /^#(s|z|start|lesson|story|storm|open)=/.test(location.hash);

if (address && (window as Begun).kubeglassWorker !== null && (isLinked || !isServed)) {
  // Said by its name: a message would wait for the main thread.
  const worker = new Worker(address, { type: 'module', name: isLinked ? '' : ('first visit' satisfies WorkerName) });
  // Nobody listens yet: the next one will fail too, and say so.
  worker.onerror = () => void ((window as Begun).kubeglassWorker = null);
  (window as Begun).kubeglassWorker = worker;
}

// The words that a first visit is likely to want come meanwhile too.
const language = navigator.language.startsWith('ko') ? 'ko' : 'en';
const words = document.querySelector<HTMLTemplateElement>(`#words-${language}`);
if (words) document.head.append(words.content);
