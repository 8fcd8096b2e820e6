// A cluster that the user opens from the page is a place to go back from, until they do something in it.
import { createStore } from 'zustand/vanilla';
import type { SessionFile } from '../../protocol/index.ts';
import { markCluster, type OpenCluster } from './activity.ts';
import type { Store } from './store.ts';

interface Visit {
  readonly from: OpenCluster;
  readonly to: SessionFile;
}

/** The visits of this page, by the seed of the cluster that was opened. */
const visits = createStore<Readonly<Record<string, Visit | undefined>>>()(() => ({}));

const isUnchanged = (now: SessionFile, before: SessionFile): boolean =>
  now.seed === before.seed &&
  now.commands.length === before.commands.length &&
  now.futures?.length === before.futures?.length &&
  now.bookmarks?.length === before.bookmarks?.length;

/** Call this just before `to` is started. */
export function noteVisit(store: Store, to: SessionFile): void {
  const { seed } = store.session.file;
  if (!store.session.isServed && seed !== to.seed) visits.setState({ [to.seed]: { from: markCluster(store), to } });
}

/** The seed of the open cluster, if it's visited and the user hasn't done anything in it. */
export function currentVisit({ session: { wanted } }: Store): string | undefined {
  const visit = visits.getState()[wanted.seed];
  return visit && isUnchanged(wanted, visit.to) ? wanted.seed : undefined;
}

/** Goes forward to the visit with this seed, or else back from the current one. It never leaves work behind. */
export async function moveToVisit(store: Store, seed: string | undefined): Promise<void> {
  const [next, current] = [seed, currentVisit(store)].map((one) => visits.getState()[one ?? '']);
  if (next && isUnchanged(store.session.wanted, next.from.session)) return store.start(next.to);
  if (!current) return;
  store.forget(({ key }) => key === 'session-kept');
  // The visited cluster may still be starting.
  if (store.session.saved.present === current.from.place) return store.session.cancel();
  const { returnToCluster } = await import('./activity-switch.ts');
  await returnToCluster(store, current.from);
}
