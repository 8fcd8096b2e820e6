/** When a backup and this browser have different versions of some work, one is in use and the other waits here. */
import { OTHER_VERSION, isWorkKey, type WorkKey } from './storage-keys.ts';
import { workKeys, workText, writeWork } from './stored-work.ts';

export interface OtherVersion {
  /** Its own storage key. */
  readonly id: WorkKey;
  /** The storage key of the version that is in use. */
  readonly key: WorkKey;
  readonly text: string;
}

/** The key of the work that a storage key holds another version of, if it does. */
export function keyInUse(id: string): WorkKey | undefined {
  const key = id.slice(id.indexOf('/') + 1);
  return id.startsWith(OTHER_VERSION) && isWorkKey(key) ? key : undefined;
}

/** The oldest first. */
export const otherVersions = (): OtherVersion[] =>
  workKeys().flatMap((id) => {
    const key = keyInUse(id);
    return key ? { id, key, text: workText(id) ?? '' } : [];
  });

/** The storage key for another version: the one that already has this text, or else a new one. */
export const otherVersionKey = (key: WorkKey, text: string): WorkKey =>
  otherVersions().find((one) => one.key === key && one.text === text)?.id ??
  `${OTHER_VERSION}${Date.now()}.${Math.random().toString(36).slice(2, 8)}/${key}`;

/** Keeps the stored text as another version, before it's replaced. Returns false if storage refuses. */
export function keepVersion(key: WorkKey): boolean {
  const text = workText(key);
  return text === undefined || writeWork(otherVersionKey(key, text), text);
}

/**
 * Puts a version in use, and keeps the one that it replaces. Returns false if storage refuses. The version also keeps
 * its own key, because a tab that still has the replaced one open may write that again.
 */
export const switchTo = ({ key, text }: OtherVersion): boolean => keepVersion(key) && writeWork(key, text);

export const deleteVersion = ({ id }: OtherVersion): void => void writeWork(id, undefined);
