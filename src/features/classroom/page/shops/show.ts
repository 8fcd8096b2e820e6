import type { Store } from '../../../../app/state/index.ts';
import type { ServerFeed } from '../../../../app/state/server-feed.ts';
import type { ClassView } from '../../../../protocol/index.ts';
import { classroomState } from '../state.ts';

export const shopsIn = (view: ClassView | undefined) => (view?.role === 'guest' ? undefined : view?.shops);

/** Switches between the activity's page and the usual one, which has the stage and the terminal. */
export const showShops = (wantsShops: boolean): void => classroomState.setState({ wantsShops });

/** Opens the activity's page when the activity starts, but doesn't interrupt a private cluster. */
export function followShops({ session, playback }: Store, feed: ServerFeed): void {
  const update = (): void => {
    const hasShops = shopsIn(feed.getState().class) !== undefined && session.isServed;
    if (hasShops !== classroomState.getState().hasShops) classroomState.setState({ hasShops, wantsShops: true });
  };
  feed.subscribe(update);
  playback.subscribe(({ topology }, before) => topology !== before.topology && queueMicrotask(update));
  update();
}
