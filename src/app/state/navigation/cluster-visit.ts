// A cluster that the user opens from the page, such as a preset or a story's, is a place to go back from.
import { createStore } from 'zustand/vanilla';
import { shop, type SessionFile } from '../../../protocol/index.ts';
import type { Store } from '../store.ts';
import { when } from '../time/waiting.ts';

/** It's stored in the browser's history, as JSON. */
interface Visit {
  /** The seed of the cluster that was opened. */
  readonly seed: string;
  /** The ID that the previous cluster is saved under. */
  readonly place: string;
  /** What `workIn` gave for the previous cluster, and for the new one as it started. */
  readonly before: string;
  readonly after: string;
  /** Whether the previous cluster's clock was paused. */
  readonly paused?: boolean;
}

/** The visits as JSON, by their seed. */
const visits = createStore<Readonly<Record<string, string | undefined>>>()(() => ({}));
/** The sessions of both sides, by `workIn`, because one without work in it isn't saved. A reload forgets them. */
const sessions = createStore<Readonly<Record<string, SessionFile | undefined>>>()(() => ({}));
/** What else going back from a visit does, by the visit's seed. A reload forgets these too. */
const returns = createStore<Readonly<Record<string, (() => Promise<void>) | undefined>>>()(() => ({}));

/** Changes whenever the user does something in a session. */
export const workIn = ({ seed, commands, futures = [], bookmarks = [] }: SessionFile): string =>
  [seed, commands.length, futures.length, bookmarks.length].join();

/** Call this just before `to` is started. `onReturn` is called when the user is back and the cluster has loaded. */
export function noteVisit(
  { session: { file, saved, isServed }, playback }: Store,
  to: SessionFile,
  paused = playback.getState().clock.paused,
  onReturn?: () => Promise<void>,
): void {
  if (isServed || file.seed === to.seed) return;
  const visit: Visit = { seed: to.seed, place: saved.present, before: workIn(file), after: workIn(to), paused };
  returns.setState({ [to.seed]: onReturn });
  sessions.setState({ [visit.before]: file, [visit.after]: to });
  visits.setState({ [to.seed]: JSON.stringify(visit) });
}

/** Resolves when the cluster that has just been opened in place of another has sent its first frame. */
export const whenArrived = (store: Store): Promise<void> => when(store, (state) => !state.loading && !state.progress);

/** The visit to the open cluster, unless the user has gone back from it. */
export const currentVisit = ({ session }: Store): string | undefined => visits.getState()[session.wanted.seed];

/** Takes a visit from the browser's history, which outlasts a reload. */
export function recallVisit(text: string): Visit {
  const visit = JSON.parse(text) as Visit;
  visits.setState({ [visit.seed]: text });
  return visit;
}

/** Goes forward to a visit that began in the open cluster, or else back from the current one. */
export async function moveToVisit(store: Store, target: string | undefined): Promise<void> {
  const current = currentVisit(store);
  const next = target === undefined ? undefined : recallVisit(target);
  const to = next?.before === workIn(store.session.wanted) && sessions.getState()[next.after];
  if (to) store.start(to);
  else if (current !== undefined) await leaveVisit(store, JSON.parse(current) as Visit);
}

/** A cluster with new work in it stays open, because leaving it would look like undoing that work. */
async function leaveVisit(store: Store, { seed, place, before, after, paused }: Visit): Promise<void> {
  const { session } = store;
  store.forget(({ key }) => key === 'session-kept');
  // The visited cluster may still be starting.
  if (session.saved.present === place) return session.cancel();
  const { returnToCluster } = await import('../activities/activity-switch.ts');
  const previous = { place, session: sessions.getState()[before] ?? shop, wasPlaying: true };
  const goBack = async (): Promise<void> => {
    await returnToCluster(store, previous, { immediate: true, paused });
    void whenArrived(store).then(() => (workIn(session.wanted) === before ? returns.getState()[seed]?.() : undefined));
  };
  if (workIn(session.wanted) === after) {
    sessions.setState({ [after]: session.wanted });
    await goBack();
    // Saving makes it the user's own cluster again, before a lesson can take its place.
    return session.saveNow();
  }
  visits.setState({ [seed]: undefined });
  const action = { label: 'openPrevious', run: () => void goBack() } as const;
  store.tell({ tone: 'info', key: 'cluster-stays', params: {}, action });
}
