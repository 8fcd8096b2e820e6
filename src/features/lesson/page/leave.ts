import type { Lesson } from '../logic/lesson.ts';
import type { Store } from '../../../app/state/index.ts';

/** Makes the lesson's cluster the user's own, so that leaving a later lesson returns to it. */
export function stayInCluster({ session }: Store): void {
  session.saved.adopt();
  void session.saveNow();
}

/**
 * Goes back to the cluster that this tab had open before the lesson, or else to the one that the user saved last. A user
 * who has no cluster yet keeps the lesson's. The lesson's cluster stays in the list of sessions if it has work in it.
 */
export async function returnToOwnCluster(store: Store, lesson: Pick<Lesson, 'session'>): Promise<void> {
  const { session } = store;
  // Under `kubeglass serve`, the user's cluster is the shared one.
  if (store.options.attach && !session.isServed) return store.open('');
  const { seed } = lesson.session;
  if (session.wanted.seed === seed && session.file.seed !== seed) session.cancel();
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
  if (!target || !(await session.startSaved(target.id, { immediate: true }))) stayInCluster(store);
}
