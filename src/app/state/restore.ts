import { notifySessionEvent } from './session-notices.ts';
import type { SessionNotice } from './session/index.ts';
import type { Store } from './store.ts';
import { when } from './waiting.ts';

/** Shows that a saved session is being replayed, and announces it afterward, unless another cluster has opened. */
export async function announceRestore(store: Store, notice: SessionNotice): Promise<void> {
  const { playback, session } = store;
  const { present } = session.saved;
  playback.setState({ loading: 'restoring' });
  await when(store, ({ loading }) => loading !== 'restoring');
  if (session.saved.present === present) notifySessionEvent(notice, store);
}
