// Imported first, so that each module's styles override the base styles.
import './app/ui/tokens.css';
import './app/ui/base.css';
import './app/ui/parts.css';
import './app/ui/controls.css';
import { StrictMode } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { keepAsNext, prefetch, simulationWorker } from './simulation-worker.ts';
import { App } from './app/App.tsx';
import { changeLanguage } from './app/i18n/index.ts';
import { afterFrame, beforeFrame, nextFrame } from './app/ui/frames.ts';
import { replaceAddress } from './app/shell/history/address.ts';
import { followHistory } from './app/shell/history/index.ts';
import { embedIn, embedSettings } from './app/shell/links/embed.ts';
import { linkOptionsIn, showLinkedView, withoutLinkOptions } from './app/shell/links/link-options.ts';
import { givenBefore, shop } from './protocol/index.ts';
import { openScripting } from './app/scripting.ts';
import {
  browserSessions,
  withFrameTiming,
  memorySessions,
  socketPort,
  underPicture,
  withWatchdog,
  workerPort,
  type Connect,
} from './app/state/session/index.ts';
import { keepWaitingCommands } from './app/state/commands/act.ts';
import { warnAboutEviction } from './app/state/storage/eviction.ts';
import { createAppStore, keep, kept } from './app/state/index.ts';
import { createServerFeed, withServerFeed } from './app/state/activities/server-feed.ts';
import { restWhenUnattended } from './app/state/time/rest.ts';
import { expectFirstPicture } from './app/ui/first-picture.ts';
import { styleNonce } from './app/ui/style-nonce.ts';
import { loadTypefaces } from './app/ui/typefaces.ts';
import { applyTheme } from './app/theme.ts';
import { contributions, registerFeatures } from './app/feature-api/index.ts';
import { openAddress } from './app/shell/links/open-address.ts';
import { admitsSession, sessionOf } from './app/shell/links/sessions.ts';
import { onFailedDownload } from './app/ui/lazy.tsx';
import { serverTag } from './app/ui/server-tags.ts';
import { features } from './features/registry.ts';

registerFeatures(features);

// Where Radix's scroll lock looks for the nonce of the styles that it adds.
Object.assign(globalThis, { __webpack_nonce__: styleNonce });

/** Set if the page should show the server's cluster. */
const served = serverTag('served');

function viewerAddress(path: string): string {
  const url = new URL(path, location.href);
  url.protocol = url.protocol.replace('http', 'ws');
  url.hash = '';
  url.search = 'compact';
  return url.href;
}

const toWorker: Connect = (listener) => workerPort(simulationWorker(), listener, keepAsNext, import.meta.env.DEV);
// In development a silent worker is probably at a breakpoint.
const connect = import.meta.env.DEV ? toWorker : withWatchdog(toWorker);
const frameCallbacks = { beforeFrame, afterFrame };
const isCovered = (): boolean => document.getElementById('first-picture') !== null;
const embed = embedIn(location.search);
// In a class, the page asks for frames once it knows that it shows the cluster, and not the activity.
const feed = createServerFeed(serverTag('class') !== undefined && !embed);
const toServer: Connect = (listener) => socketPort(viewerAddress(served!), listener);
const store = createAppStore({
  connect: withFrameTiming(underPicture(connect, isCovered), frameCallbacks, shop),
  connectUnseen: connect,
  ...(served ? { attach: withFrameTiming(withServerFeed(toServer, feed), frameCallbacks), feed } : {}),
  // An embedded stage belongs to the page around it, not to the reader's own sessions.
  saved: embed ? memorySessions() : browserSessions(window, kept('kubeglass.visited') !== undefined),
  embedded: embed !== undefined,
  named: sessionOf,
  admits: admitsSession,
  prefetch,
  loadSlidePlayer: contributions('loadSlidePlayer')[0],
  openWorker: simulationWorker,
  first: shop,
  givenBefore,
  nextFrame,
  storage: { getItem: (key) => kept(key) ?? null, setItem: keep },
  languages: navigator.languages,
  wishes: { ...embedSettings(embed), ...linkOptionsIn(location.search) },
});
// The next visit continues a saved session, so `first-script.ts` must not show the demo shop's picture.
if (!embed) keep('kubeglass.visited', '');
showLinkedView(store);
/** A page in a frame shares its history with the page around it. Exported for component tests, like `reactRoot`. */
export const stopHistory = embed || parent !== window ? undefined : followHistory();
const { theme, motion, language } = store.settings.getState();
applyTheme(theme, motion);
const texts = changeLanguage(language);
const pictured = expectFirstPicture();
const stopWaiting = store.playback.subscribe(({ ready }) => {
  if (!ready) return;
  stopWaiting();
  nextFrame(() => afterFrame(pictured));
});
openScripting(store);
restWhenUnattended(store);
warnAboutEviction(store);
keepWaitingCommands(store);
onFailedDownload(() =>
  store.tell({ tone: 'error', key: 'page-download-failed', params: {}, reloads: () => location.reload() }),
);

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no #root');

// If the user overrides a link option such as the language, remove it from the URL so the choice survives a reload.
store.settings.subscribe((settings) => {
  const search = withoutLinkOptions(location.search, settings);
  if (search !== location.search) replaceAddress(location.pathname + search + location.hash);
});

// A hidden page may never be shown again, and on a phone no other event fires before the page is discarded.
addEventListener('pagehide', () => store.session.saveAtOnce());
document.addEventListener('visibilitychange', () => void (document.hidden && store.session.saveAtOnce()));
addEventListener('hashchange', () => void openAddress('hashchange'));
void openAddress('load');

async function render(container: HTMLElement): Promise<Root> {
  const isFramed = embed && parent !== window;
  if (isFramed) (await import('./app/shell/links/parent-input.ts')).shareInputWithParent();
  // The translations and the typefaces load while the worker starts.
  await Promise.all([texts, loadTypefaces()]);
  const created = createRoot(container);
  created.render(
    <StrictMode>
      <App />
    </StrictMode>,
  );
  if (isFramed) void import('./app/shell/links/notify-parent.ts').then(({ notifyParent }) => notifyParent());
  return created;
}

/** Exported for component tests. A top-level `await` would stop the bundler from merging chunks. */
export const reactRoot = render(root);
