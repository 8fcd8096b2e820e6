import { notifySessionEvent } from './session-notices.ts';
import type { SessionNotice } from '../session/index.ts';
import { hasWork } from '../session/user-work.ts';
import type { Store } from '../store.ts';
import { when } from '../time/waiting.ts';

/** Shows that a saved session is being replayed, and afterward announces it, if it has work and is still open. */
export async function announceRestore(store: Store, notice: SessionNotice): Promise<void> {
  const { activity, playback, session, storyPlayer } = store;
  const { present } = session.saved;
  const isWork = hasWork(session.file);
  playback.setState({ loading: 'restoring' });
  await when(store, ({ loading }) => loading !== 'restoring');
  // An activity or a story that continues shows where the user is, and may have a cluster of its own.
  const isGuided = (): boolean => activity.entry !== undefined || storyPlayer.state.getState().story !== null;
  if (session.saved.present !== present || isGuided() || !isWork) return;
  notifySessionEvent(notice, store);
  const stops = [activity.state, storyPlayer.state].map((source) =>
    source.subscribe(() => {
      if (!isGuided()) return;
      for (const stop of stops) stop();
      store.forget(({ key }) => key === 'restored');
    }),
  );
}
