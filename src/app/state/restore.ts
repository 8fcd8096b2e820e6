import { hasLesson } from './activity.ts';
import { notifySessionEvent } from './session-notices.ts';
import type { SessionNotice } from './session/index.ts';
import type { Store } from './store.ts';
import { when } from './waiting.ts';

/** Shows that a saved session is being replayed, and announces it afterward, unless another cluster has opened. */
export async function announceRestore(store: Store, notice: SessionNotice): Promise<void> {
  const { activity, playback, session } = store;
  const { present } = session.saved;
  playback.setState({ loading: 'restoring' });
  await when(store, ({ loading }) => loading !== 'restoring');
  if (session.saved.present !== present || hasLesson(activity.current)) return;
  notifySessionEvent(notice, store);
  // A lesson that continues shows where the learner is, and needs the room.
  const stop = activity.state.subscribe(() => {
    if (!hasLesson(activity.current)) return;
    stop();
    store.forget(({ key }) => key === 'restored');
  });
}
