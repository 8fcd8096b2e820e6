import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { store } from '../state/index.ts';
import { isSingleFile } from '../ui/single-file.ts';

/** Delay offline caching so that it doesn't compete with the first render. */
const PATIENCE_MS = 4_000;

/** Caches the page for offline use and announces new versions, except during a presentation. */
export function useNewer(presenting: boolean): void {
  const ready = useStore(store().playback, (state) => state.ready);
  const [activateUpdate, setActivateUpdate] = useState<(() => void) | null>(null);
  useEffect(() => {
    // A server-hosted cluster can't work offline, and the development server and the single file have no service worker.
    const hasServiceWorker = !import.meta.env.DEV && !isSingleFile() && 'serviceWorker' in navigator;
    if (!ready || store().session.isServed || !hasServiceWorker) return undefined;
    const keep = (): void =>
      void import('../offline.ts')
        .then(({ keepOffline }) => keepOffline((next) => setActivateUpdate(() => next)))
        .catch(() => undefined);
    const timer = setTimeout(keep, PATIENCE_MS);
    return () => clearTimeout(timer);
  }, [ready]);
  useEffect(() => {
    if (activateUpdate === null || presenting) return;
    store().tell({
      tone: 'info',
      key: store().session.keeper.hasFailed ? 'newer-unsaved' : 'newer',
      params: {},
      stays: true,
      reloads: () => void store().session.saveNow().then(activateUpdate),
    });
  }, [activateUpdate, presenting]);
}
