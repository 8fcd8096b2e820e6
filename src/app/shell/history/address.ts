import { createStore } from 'zustand/vanilla';

/** The query that the page wrote last. Older entries may have options that the user has overridden since. */
export const lastQuery = createStore<string | undefined>()(() => undefined);

/** Changes the URL of the history's current entry, and keeps its state. */
export function replaceAddress(url: string | URL): void {
  history.replaceState(history.state, '', url);
  lastQuery.setState(location.search, true);
}
