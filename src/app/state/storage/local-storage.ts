import type { StateKey, WorkKey } from './storage-keys.ts';

/** `local` is shared by all tabs. `tab` belongs to one tab and survives its reloads. */
type Scope = 'local' | 'tab';

const storageOf = (scope: Scope): Storage => (scope === 'tab' ? sessionStorage : localStorage);

/** Reads a stored text. Returns undefined if there is none or storage is blocked. */
export function kept(key: StateKey | WorkKey, scope: Scope = 'local'): string | undefined {
  try {
    return storageOf(scope).getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Stores a text, or removes it if `text` is undefined. Returns false if storage is full or blocked. */
export const keep: (key: StateKey, text: string | undefined, scope?: Scope) => boolean = writeItem;

/** Like `keep`, for any key. Only `stored-work.ts` calls this. */
export function writeItem(key: StateKey | WorkKey, text: string | undefined, scope: Scope = 'local'): boolean {
  try {
    if (text === undefined) storageOf(scope).removeItem(key);
    else storageOf(scope).setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** The keys that all tabs share, including those of other pages on this origin. */
export function storedKeys(): readonly string[] {
  try {
    return Object.keys(localStorage);
  } catch {
    return [];
  }
}
