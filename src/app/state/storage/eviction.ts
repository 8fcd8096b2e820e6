import { keep, kept } from './local-storage.ts';
import { onPersistenceRefused } from '../session/persistence.ts';
import type { Store } from '../store.ts';

const KEY = 'kubeglass.eviction-notice';

/** Other browsers on iOS count too, because they use Safari's engine. */
const isSafari = (): boolean => /Safari\//.test(navigator.userAgent) && !/Chrom|Android/.test(navigator.userAgent);

/** When Safari first saves work without granting persistent storage, tells the user that it may delete that work. */
export function warnAboutEviction(store: Store): void {
  onPersistenceRefused(() => {
    if (!isSafari() || store.options.embedded || kept(KEY) !== undefined || !keep(KEY, 'shown')) return;
    const action = { label: 'backUp', run: () => store.navigate({ dialog: 'sessions' }) } as const;
    store.tell({ tone: 'info', key: 'eviction', params: {}, stays: true, action });
  });
}
