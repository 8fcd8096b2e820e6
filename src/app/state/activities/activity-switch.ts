/**
 * Takes the user from their own cluster to an activity's and back. `Session.start` saves the cluster that is left, under
 * its own ID, so no activity can overwrite it. This module isn't part of the first download.
 */
import type { SessionFile } from '../../../protocol/index.ts';
import { hasLesson, type Activity, type Entry } from './activity.ts';
import type { StartOptions } from '../session/index.ts';
import type { Store } from '../store.ts';
import { startSession, whenLoaded } from '../time/waiting.ts';

/** A cluster that the user can return to, as it was when they left it. */
export interface OpenCluster {
  readonly session: SessionFile;
  /** The ID that it's saved under. Undefined for a served cluster. */
  readonly place: string | undefined;
  readonly wasPlaying: boolean;
}

export interface EnterOptions {
  /** Keeps the activity's clock paused. */
  readonly paused?: boolean;
  /**
   * Makes leaving return to the cluster and the activity that are open now, instead of the user's own cluster.
   * `wasPlaying` says whether that cluster's clock then runs.
   */
  readonly nested?: { readonly wasPlaying: boolean };
}

/**
 * Opens an activity in a session of its own, which is private on a server and is kept only if the user works in it.
 * Resolves to false if the session didn't open.
 */
export async function enterActivity(
  store: Store,
  activity: Activity,
  session: SessionFile,
  { paused, nested }: EnterOptions = {},
): Promise<boolean> {
  const outer = nested && (await outerOf(store, activity, nested.wasPlaying));
  // A lesson would go on in a copy of its cluster.
  if (nested) store.activity.endLesson();
  const isLesson = hasLesson(activity);
  if (!(await startSession(store, session, { origin: isLesson ? 'lesson' : 'story', paused }))) return false;
  const entry = { ...entryHere(store, activity), outer };
  // A lesson reads the cluster's objects as it starts.
  if (isLesson) await whenLoaded(store);
  if (!entry.isOpen()) return false;
  store.activity.enter(entry);
  return true;
}

/** Enters an activity whose cluster is already open, for example through a link. */
export const enterOpenCluster = (store: Store, activity: Activity): void =>
  store.activity.enter(entryHere(store, activity));

function entryHere({ session }: Store, activity: Activity): Entry & { isOpen(): boolean } {
  const [{ seed }, { present }] = [session.file, session.saved];
  // Starting a lesson over opens another session with the same seed.
  const isOpen = hasLesson(activity) ? () => session.file.seed === seed : () => session.saved.present === present;
  return { activity, isOpen };
}

/** Going from one nested activity to another of its kind keeps the original way back. */
async function outerOf(store: Store, next: Activity, wasPlaying: boolean): Promise<Entry['outer']> {
  const { entry } = store.activity;
  if (entry?.outer && entry.activity.kind === next.kind) return entry.outer;
  return { entry, cluster: { ...markCluster(store), session: await store.session.whole(), wasPlaying } };
}

/**
 * Leaves the current activity. A nested one returns to where it was entered, and any other to the user's own cluster.
 * The activity's cluster stays in the list of sessions if it has work in it. Resolves to false if the user canceled.
 */
export async function leaveActivity(store: Store): Promise<boolean> {
  const outer = store.activity.entry?.outer;
  if (!outer) {
    store.activity.endLesson();
    await returnToOwnCluster(store);
    return true;
  }
  // Opening that session in the meantime would have ended the activity, so the copy in memory is up to date.
  if (!(await reopen(store, outer.cluster))) return false;
  store.activity.update(outer.entry ? [outer.entry] : []);
  return true;
}

/** Ends the activity and makes its cluster the user's own, so that leaving a later activity returns to it. */
export function stayInCluster({ activity, session }: Store): void {
  activity.update([]);
  session.saved.adopt();
  void session.saveNow();
}

/**
 * Opens the last cluster of the user's own that this tab had open, or else the one that they saved last. A user who has
 * no cluster yet keeps the open one.
 */
async function returnToOwnCluster(store: Store): Promise<void> {
  const { session } = store;
  // Under `kubeglass serve`, the user's cluster is the shared one.
  if (store.options.attach && !session.isServed) return store.open('');
  if (session.next?.origin === 'lesson' || session.next?.origin === 'story') session.cancel();
  if (session.isServed) return;
  const { saved } = session;
  const { present, own } = saved;
  if (own === present) return;
  const list = await saved.list().catch(() => []);
  // The user may have opened something else in the meantime.
  if (saved.present !== present || session.wanted.seed !== session.file.seed) return;
  const target =
    list.find(({ id }) => id === own) ??
    list.find(({ id, guided, origin }) => id !== present && !guided && origin?.kind !== 'backup');
  // The activity's cluster mustn't take the place of one that can't be read.
  if (own !== undefined && saved.readError && target?.id !== own)
    return store.showSessionNotice({ about: 'unread', error: saved.readError, retry: () => returnToOwnCluster(store) });
  if (!target || !(await session.startSaved(target.id, { immediate: true }))) stayInCluster(store);
}

/** Notes the open cluster for `returnToCluster`. */
export const markCluster = ({ session }: Store): OpenCluster => ({
  session: session.file,
  place: session.isServed ? undefined : session.saved.present,
  wasPlaying: true,
});

/** Returns to a cluster that was left earlier, including anything that the user has done in it since. */
export async function returnToCluster(store: Store, cluster: OpenCluster, options?: StartOptions): Promise<void> {
  const { session } = store;
  const { place } = cluster;
  if (place === undefined) return store.open('');
  // A session without any work in it isn't kept.
  const isKept = await session.saved.list().then(
    (list) => list.some(({ id }) => id === place),
    () => false,
  );
  if (!isKept || !(await session.startSaved(place, options))) session.start(cluster.session, options);
}

async function reopen(store: Store, { session, place, wasPlaying }: OpenCluster): Promise<boolean> {
  if (place !== undefined) return startSession(store, session, { place, paused: !wasPlaying });
  await store.open('');
  return true;
}
