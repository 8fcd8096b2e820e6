import type { SessionFile } from '../../../protocol/index.ts';
import type { Store } from '../store.ts';
import type { Notice } from '../notices/notices.ts';
import { StorageWarning } from './storage-warning.ts';

/** Adds a session to the list of saved sessions and tells the user. If saving fails, offers it as a download. */
export function backUp(
  store: Store,
  session: SessionFile,
  key: 'slides-kept' | 'future-kept' | 'cluster-kept' | 'shared-kept',
  action?: Notice['action'],
): void {
  const download = { name: 'kubeglass-backup.json', content: () => JSON.stringify(session) };
  store.session.saved.backUp(session).then(
    () => store.tell({ tone: 'info', key, params: {}, action }),
    () => new StorageWarning((notice) => store.tell(notice)).report(true, { key: 'backup-failed', download }),
  );
}
