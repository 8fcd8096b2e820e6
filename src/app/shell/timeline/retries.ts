import type { Bookmark } from '../../../protocol/index.ts';

/** Twice the longest wait between retries. After this, a failure is a new one. */
const RETRY_US = 600_000_000;

/** Keeps only the first bookmark of a pod that keeps crashing or keeps failing to be scheduled. */
export function withoutRetries(bookmarks: readonly Bookmark[]): Bookmark[] {
  const lastAtUs = new Map<string, number>();
  return bookmarks.filter(({ key, about, atUs }) => {
    if (key !== 'kubelet.back-off' && key !== 'kube-scheduler.failed') return true;
    const previousAtUs = lastAtUs.get(key + about) ?? -Infinity;
    lastAtUs.set(key + about, atUs);
    return atUs - previousAtUs > RETRY_US;
  });
}

/** Keeps only the first bookmark of a slider's drag. `laterUs` has the times of the commands that continued one. */
export const withoutDragSteps = (bookmarks: readonly Bookmark[], laterUs: ReadonlySet<number>): Bookmark[] =>
  bookmarks.filter(({ key, atUs }) => key !== 'command' || !laterUs.has(atUs));
