import type { Store } from '../../../../app/state/index.ts';
import type { ServerFeed } from '../../../../app/state/activities/server-feed.ts';
import type { ClassView } from '../../../../protocol/index.ts';
import { classroomState } from '../state.ts';

export const shopsIn = (view: ClassView | undefined) => (view?.role === 'guest' ? undefined : view?.shops);

/** Switches between the activity's page and the usual one, which has the stage and the terminal. */
export const showShops = (wantsShops: boolean): void => classroomState.setState({ wantsShops });

/**
 * Opens the activity's page when the activity starts, but doesn't interrupt a private cluster. The page asks for frames
 * only while it shows the shared cluster.
 */
export function followShops(store: Store, feed: ServerFeed): void {
  const { session, playback } = store;
  const update = (): void => {
    const hasShops = shopsIn(feed.getState().class) !== undefined && session.isServed;
    if (hasShops !== classroomState.getState().hasShops) classroomState.setState({ hasShops, wantsShops: true });
    if (!feed.getState().class) return;
    const skipsFrames = !session.isServed || (hasShops && classroomState.getState().wantsShops);
    if (skipsFrames !== feed.getState().skipsFrames) feed.setState({ skipsFrames });
  };
  feed.subscribe(({ class: view }, before) => {
    if (view?.role === 'student' && !view.shops && shopsIn(before.class))
      store.tell({ tone: 'info', key: 'teacher.activityEnded', params: {} });
    update();
  });
  classroomState.subscribe(update);
  playback.subscribe(({ topology }, before) => topology !== before.topology && queueMicrotask(update));
  update();
}
