// The built page runs this before it paints anything, as a separate classic script (see vite.config.ts). It chooses the
// first picture's language and theme, or hides it. It also starts the worker, which can start only while the main
// thread is idle, and it isn't once the page's code has loaded. Keep its imports tiny.
import { kept, storedKeys } from './app/state/storage/local-storage.ts';
import { preferredLanguage } from './app/state/storage/preferred-language.ts';
import { systemTheme } from './app/theme.ts';
import { isSingleFile } from './app/ui/single-file.ts';
import { loadTypefaces } from './app/ui/typefaces.ts';
import type { WorkerName } from './protocol/index.ts';

/** Where `simulation-worker.ts` finds the worker started here. */
export interface Begun {
  kubeglassWorker?: Worker | undefined;
}

const html = document.documentElement;
const query = new URLSearchParams(location.search);
const address = document.currentScript!.dataset['worker']!;
/** A served page shows a cluster that runs on the server. A link specifies its own session. */
const isServed = document.querySelector('meta[name="kubeglass-served"]') !== null;
const isLinked = /^#(s|z|start|lesson|story|recall|storm|open)=/.test(location.hash);
const isFile = location.protocol === 'file:' && !isSingleFile();

/** The value that the link or else the user's settings choose, if it's one of `values`. */
function chosen(parameter: string, setting: string, values: readonly string[]): string | undefined {
  const stored = new RegExp(`"${setting}":"(\\w+)"`).exec(kept('kubeglass.settings') ?? '')?.[1];
  return [query.get(parameter) ?? '', stored ?? ''].find((value) => values.includes(value));
}

/** Whether the page will open as the picture shows it. After an earlier visit, it continues a saved session. */
const isPictured = (): boolean =>
  !isFile &&
  !isServed &&
  location.hash === '' &&
  !['embed', 'view', 'join', 'manual', 'notes'].some((name) => query.has(name)) &&
  !storedKeys().some((key) => key.startsWith('kubeglass.'));

/** A node that is dragged this far down is powered off, in CSS pixels. */
const DRAG_DISTANCE = 60;

/**
 * Lets a node in the picture follow the pointer, and says that the simulation is still starting. It marks the last
 * clicked button and the dragged nodes for `useTakeover`.
 */
function answerPress({ target, clientX, clientY, button, isPrimary }: PointerEvent): void {
  if (!(target instanceof Element) || !target.closest('#first-picture') || button !== 0 || !isPrimary) return;
  html.dataset['picture'] = 'held';
  const card = target.closest<HTMLElement>('.node-card, .machine-card');
  const node = card?.closest<HTMLElement>('.react-flow__node');
  const zoom = card ? card.getBoundingClientRect().width / card.offsetWidth : 1;
  const gesture = new AbortController();
  const follow = (to: PointerEvent): void => {
    node?.style.setProperty('translate', `${(to.clientX - clientX) / zoom}px ${(to.clientY - clientY) / zoom}px`);
    node?.style.setProperty('z-index', '1000');
  };
  const release = (end: PointerEvent): void => {
    gesture.abort();
    html.dataset['picture'] = 'pressed';
    node?.style.removeProperty('translate');
    const used = end.clientY - clientY > DRAG_DISTANCE ? card : target.closest('button');
    if (!used || end.type === 'pointercancel') return;
    document.querySelector('button[data-used]')?.removeAttribute('data-used');
    used.setAttribute('data-used', '');
  };
  const { signal } = gesture;
  addEventListener('pointermove', follow, { signal });
  for (const type of ['pointerup', 'pointercancel'] as const) addEventListener(type, release, { signal });
}

/** Browsers load no modules from file://, so the page would stay blank. */
function explainFileAddress(): void {
  document.getElementById('root')!.replaceChildren(document.querySelector<HTMLTemplateElement>('#from-file')!.content);
}

function startWorker(): void {
  // Pass the hint as the worker's name, because a message would have to wait for the main thread.
  const worker = new Worker(address, { type: 'module', name: isLinked ? '' : ('first visit' satisfies WorkerName) });
  // Nothing handles errors yet. The next worker will fail too and report the error.
  worker.onerror = () => void ((window as Begun).kubeglassWorker = undefined);
  (window as Begun).kubeglassWorker = worker;
}

html.lang = chosen('lang', 'language', ['en', 'ko']) ?? preferredLanguage(navigator.languages);
html.dataset['theme'] = chosen('theme', 'theme', ['light', 'dark']) ?? systemTheme();
html.dataset['picture'] = isPictured() ? 'shown' : 'hidden';
addEventListener('pointerdown', answerPress);
// The picture waits for its typeface. The first frame comes after the style sheet that declares it.
html.dataset['typeface'] = 'loading';
requestAnimationFrame(() => void loadTypefaces(['Inter']).then(() => delete html.dataset['typeface']));

// The single file has no other files to load, and starts its worker once it has unpacked it.
if (isFile) addEventListener('DOMContentLoaded', explainFileAddress);
else if (!isSingleFile() && (isLinked || !isServed)) startWorker();

// Preload the translations.
document.head.append(document.querySelector<HTMLTemplateElement>(`#words-${html.lang}`)?.content ?? '');
