import type { Store } from '../store.ts';

/** Remembers, across visits, that the user has done these offers of the guide's "Try next". */
export function markTried({ settings }: Store, ids: readonly string[]): void {
  const { tried, change } = settings.getState();
  if (ids.some((id) => !tried.includes(id))) change({ tried: [...new Set([...tried, ...ids])] });
}
