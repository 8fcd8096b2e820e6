/** The storage managers that were asked. Without one, the navigator stands in. */
const asked = new WeakSet<object>();
let onRefused = (): void => {};

/** Missing on pages that are served over plain HTTP. */
const storageManager = (): Partial<StorageManager> | undefined => globalThis.navigator?.storage;

/** Sets the function to call when work was saved, and the browser doesn't promise to keep it. */
export const onPersistenceRefused = (listener: () => void): void => void (onRefused = listener);

/**
 * Asks the browser not to evict this site's data. Call it whenever work is saved. It asks once per page and never in a
 * frame, because some browsers show a prompt.
 */
export function requestPersistentStorage(): void {
  const storage = storageManager();
  const owner = storage ?? (globalThis.navigator as Navigator | undefined);
  if (!owner || asked.has(owner) || globalThis.top !== globalThis.self) return;
  asked.add(owner);
  void Promise.resolve(storage?.persist?.())
    .catch(() => false)
    .then((isGranted) => void (isGranted || onRefused()));
}

/** Whether the browser has granted persistent storage. */
export const isStoragePersistent = async (): Promise<boolean> =>
  (await storageManager()
    ?.persisted?.()
    .catch(() => false)) === true;
