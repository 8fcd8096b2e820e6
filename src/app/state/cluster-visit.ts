// A cluster that the user opens from the page is a place to go back from.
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

/** The seed of the open cluster, if the user came to it from another one and hasn't gone back yet. */
export const currentVisit = ({ session: { wanted } }: Store): string | undefined =>
  visits.getState()[wanted.seed]?.to.seed;

/**
 * Goes forward to the visit with this seed, or else back from the current one. A cluster with new work in it stays
 * open, because leaving it would look like undoing that work. A notice then offers the way back.
 */
export async function moveToVisit(store: Store, seed: string | undefined): Promise<void> {
  const { session } = store;
  const [next, current] = [seed, currentVisit(store)].map((one) => visits.getState()[one ?? '']);
  if (next && isUnchanged(session.wanted, next.from.session)) return store.start(next.to);
  if (!current) return;
  store.forget(({ key }) => key === 'session-kept');
  // The visited cluster may still be starting.
  if (session.saved.present === current.from.place) return session.cancel();
  const { returnToCluster } = await import('./activity-switch.ts');
  const goBack = (): Promise<void> => returnToCluster(store, current.from, { immediate: true });
  // Saving makes it the user's own cluster again, before a lesson can take its place.
  if (isUnchanged(session.wanted, current.to)) return goBack().then(() => session.saveNow());
  visits.setState({ [current.to.seed]: undefined });
  store.tell({
    tone: 'info',
    key: 'cluster-stays',
    params: {},
    action: { label: 'openPrevious', run: () => void goBack() },
  });
}
