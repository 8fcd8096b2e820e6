import { Workbox } from 'workbox-window';

/** How often an open page checks for a new build. */
const LOOK_MS = 3_600_000;

/**
 * Caches the page for offline use. Calls `onNewer` when a new build is ready, passing a function that switches to it.
 * Nothing changes until that function is called.
 */
export async function keepOffline(onNewer: (activateUpdate: () => void) => void): Promise<void> {
  const workbox = new Workbox('./service-worker.js');
  const { serviceWorker } = navigator;
  let current = serviceWorker.controller;
  const registered = workbox.register();
  const offer = (): void => onNewer(() => void registered.then(reloadIntoNewest));
  workbox.addEventListener('waiting', offer);
  // Another tab may have switched to the new build, which removes the files that this tab hasn't loaded yet.
  serviceWorker.addEventListener('controllerchange', () => {
    if (current !== null && current !== serviceWorker.controller) offer();
    current = serviceWorker.controller;
  });
  const registration = await registered;
  // After a hard reload, there is an active worker that doesn't control this tab.
  current ??= registration?.active ?? null;
  setInterval(() => void workbox.update().catch(() => undefined), LOOK_MS);
}

/** Activates the waiting build, unless another tab already has, and then reloads. */
function reloadIntoNewest(registration: ServiceWorkerRegistration | undefined): void {
  const waiting = registration?.waiting;
  if (waiting?.state !== 'installed') return location.reload();
  // It either becomes active or is replaced by an even newer build.
  waiting.addEventListener('statechange', () => reloadIntoNewest(registration), { once: true });
  waiting.postMessage({ type: 'SKIP_WAITING' });
}
