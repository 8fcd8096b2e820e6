// The presenter window imports this file, so it must not import the store.
import { createStore } from 'zustand/vanilla';
import { kept, storedKeys, writeItem } from './local-storage.ts';
import { requestPersistentStorage } from '../session/persistence.ts';
import type { WorkKind } from '../session/user-work.ts';
import { isWorkKey, type WorkKey } from './storage-keys.ts';

/** The texts that storage refused, by key. They last until the page closes. */
export const unsavedWork = createStore<Readonly<Record<string, string>>>()(() => ({}));

/** A text as this page last wrote it, even if storage refused it. */
export const workText = (key: WorkKey): string | undefined => unsavedWork.getState()[key] ?? kept(key);

/** Whether storage takes writes, and has all the work so far. Check this before telling the user that work is saved. */
export const canSaveWork = (): boolean =>
  Object.keys(unsavedWork.getState()).length === 0 &&
  writeItem('kubeglass.probe', '1') &&
  writeItem('kubeglass.probe', undefined);

/** The keys of all work in this browser, sorted. */
export const workKeys = (): WorkKey[] =>
  [...new Set([...storedKeys(), ...Object.keys(unsavedWork.getState())])].filter(isWorkKey).sort();

/**
 * Stores a text, or removes it if `text` is undefined, without checking for other tabs. Returns false if it is longer
 * than `maxLength`, or if storage is full or blocked.
 */
export function writeWork(key: WorkKey, text: string | undefined, maxLength = Infinity): boolean {
  const isStored = (text?.length ?? 0) <= maxLength && writeItem(key, text);
  const { [key]: _, ...others } = unsavedWork.getState();
  unsavedWork.setState(isStored || text === undefined ? others : { ...others, [key]: text }, true);
  return isStored;
}

/**
 * What to do with a text that another tab stored. Either `keep` receives it before this page overwrites it, or it
 * stays in place for as long as it `isAhead` of this page's text.
 */
type Guard = WorkKind<string> | { isAhead(stored: string, text: string): boolean };

/** `behind`: another tab's text is ahead, so nothing was written. */
type Outcome = 'stored' | 'failed' | 'behind';

/** A text in localStorage that holds a user's work, and that other tabs write too. */
export class StoredWork {
  private readonly key: WorkKey;
  private readonly guard: Guard;
  private readonly maxLength: number | undefined;
  /** What this page last read or wrote. */
  private seen: string | undefined;

  constructor(key: WorkKey, guard: Guard, maxLength?: number) {
    this.key = key;
    this.guard = guard;
    this.maxLength = maxLength;
  }

  read(): string | undefined {
    return (this.seen = kept(this.key));
  }

  /** Whether another tab or a restore has written since this page last read or wrote. */
  hasChanged(): boolean {
    return kept(this.key) !== this.seen;
  }

  remove(): void {
    writeWork(this.key, undefined);
    this.seen = undefined;
  }

  /** Stores what `next` returns after another tab's text was kept. If that fails, show a `StorageWarning`. */
  write(next: () => string): Outcome {
    const { key, guard } = this;
    const stored = kept(key);
    const other = stored === this.seen ? undefined : stored;
    if (other !== undefined && 'keep' in guard && guard.isWork(other)) guard.keep(other);
    const text = next();
    if (other !== undefined && 'isAhead' in guard && guard.isAhead(other, text)) return 'behind';
    const isStored = writeWork(key, text, this.maxLength);
    this.seen = isStored ? text : stored;
    if (isStored && ('isAhead' in guard || guard.isWork(text))) requestPersistentStorage();
    return isStored ? 'stored' : 'failed';
  }
}
