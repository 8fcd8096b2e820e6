import type { IDBPDatabase, IDBPTransaction } from 'idb';
import {
  SessionRepository,
  type SessionDatabase,
  type Drawer,
  type SavedSessions,
  type TabMemory,
} from './saved-sessions.ts';
import { requestPersistentStorage } from './persistence.ts';

/** The timeout for a storage operation. Another tab can block the database indefinitely. */
const PATIENCE_MS = 10_000;

function open(): Promise<IDBPDatabase> {
  return new Promise((resolve, reject) => {
    void import('idb')
      .then(({ openDB }) =>
        openDB('kubeglass', 2, {
          upgrade: (database, before) => {
            if (before < 1) database.createObjectStore('sessions');
            database.createObjectStore('about');
          },
          blocked: () => reject(new Error('another tab keeps the storage for itself')),
          // Close the database so that another page can upgrade it.
          blocking: (_from, _to, event) => (event.target as IDBDatabase).close(),
        }),
      )
      .then(resolve, reject);
  });
}

function inTime<T>(work: Promise<T>): Promise<T> {
  let timer: ReturnType<typeof setTimeout>;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error('the storage does not answer')), PATIENCE_MS);
  });
  return Promise.race([work, timeout]).finally(() => clearTimeout(timer));
}

type Work<M extends IDBTransactionMode> = IDBPTransaction<unknown, string[], M>;

function indexedDb(): SessionDatabase {
  let database: Promise<IDBPDatabase> | undefined;
  const within = <T>(what: (database: IDBPDatabase) => Promise<T>): Promise<T> =>
    inTime((database ??= open()).then(what)).catch((error: unknown) => {
      // Reopen the database on the next call, in case it failed to open or was closed externally.
      database = undefined;
      throw error as Error;
    });
  /**
   * Runs a transaction, whose requests `what` must make synchronously. It's committed at once, because a closing page
   * may not last until the auto-commit. In WebKit, a page in the back/forward cache would also block the next page.
   */
  const transact = <M extends IDBTransactionMode, T>(mode: M, what: (work: Work<M>) => Promise<T>): Promise<T> =>
    within(async (open) => {
      const work = open.transaction(['sessions', 'about'], mode);
      const done = Promise.all([what(work), work.done]);
      work.commit();
      return (await done)[0];
    });
  return {
    get: (drawer, key) => transact('readonly', (work) => work.objectStore(drawer).get(key)),
    all: (drawer) => transact('readonly', (work) => work.objectStore(drawer).getAll()),
    put: (entries) =>
      transact('readwrite', async (work) => {
        await Promise.all(entries.map(([drawer, key, value]) => work.objectStore(drawer).put(value, key)));
      }),
    touch: (key, about) =>
      transact('readwrite', async (work) => {
        const requests = [work.objectStore('sessions').getKey(key), work.objectStore('about').put(about, key)];
        return (await Promise.all(requests))[0] !== undefined;
      }),
    remove: (key) =>
      transact('readwrite', async (work) => {
        await Promise.all([work.objectStore('sessions').delete(key), work.objectStore('about').delete(key)]);
      }),
  };
}

/** The parts of a browser window that saving needs, apart from IndexedDB. Reading a storage may throw. */
export interface BrowserPage {
  readonly localStorage: Storage;
  readonly sessionStorage: Storage;
  readonly navigator: { readonly locks?: LockManager };
  addEventListener(type: 'pagehide' | 'pageshow', listener: (event: { readonly persisted: boolean }) => void): void;
}

/** The `kubeglass.*` keys of sessionStorage, as properties. If storage is blocked, they last as long as the page. */
function tabMemory(page: BrowserPage): TabMemory & { left?: string } {
  return new Proxy<Record<string, string>>(
    {},
    {
      get: (values, name: string) => {
        try {
          return values[name] ?? page.sessionStorage.getItem(`kubeglass.${name}`) ?? undefined;
        } catch {
          return undefined;
        }
      },
      set: (values, name: string, value: string) => {
        values[name] = value;
        try {
          page.sessionStorage.setItem(`kubeglass.${name}`, value);
        } catch {
          // After a reload, the page then opens what was saved last.
        }
        return true;
      },
    },
  );
}

/**
 * The session ID that this tab's previous page just left, whose lock is about to be released. A duplicated tab also
 * remembers the original tab's ID, but that session is still open.
 */
function placeLeft(page: BrowserPage): string | undefined {
  const tab = tabMemory(page);
  const left = tab.left === 'yes' ? tab.place : undefined;
  tab.left = 'no';
  page.addEventListener('pagehide', () => (tab.left = 'yes'));
  page.addEventListener('pageshow', () => (tab.left = 'no'));
  return left;
}

/**
 * Browsers have no Web Locks on pages served over plain HTTP, so a key in localStorage marks the session as open. A key
 * left behind by a crash only makes the next page work on a copy.
 */
function claimWithoutLocks(page: BrowserPage, id: string): boolean {
  const key = `kubeglass.open.${id}`;
  try {
    if (page.localStorage.getItem(key) !== null) return false;
    page.localStorage.setItem(key, '');
  } catch {
    return false;
  }
  // A page in the back/forward cache can come back and save again.
  page.addEventListener('pagehide', ({ persisted }) => void (persisted || page.localStorage.removeItem(key)));
  return true;
}

/** Returns a function that locks a session ID until the page closes, so that two pages never write to one session. */
function claims(page: BrowserPage): (id: string) => Promise<boolean> {
  const mine = new Map<string, Promise<boolean>>();
  const left = placeLeft(page);
  const { locks } = page.navigator;
  const request = (id: string) =>
    new Promise<boolean>((resolve) => {
      if (!locks) return resolve(claimWithoutLocks(page, id));
      const options = id === left ? { signal: AbortSignal.timeout(PATIENCE_MS) } : { ifAvailable: true };
      locks
        .request(`kubeglass session ${id}`, options, (lock) => {
          resolve(lock !== null);
          return lock === null ? undefined : new Promise(() => undefined);
        })
        .catch((error: unknown) => resolve((error as Error).name !== 'TimeoutError'));
    });
  return async (id) => {
    // A second request would find the session locked by the first.
    const claim = mine.get(id) ?? request(id);
    mine.set(id, claim);
    if (!(await claim)) mine.delete(id);
    return claim;
  };
}

/** Saved sessions in IndexedDB. */
export const browserSessions = (page: BrowserPage = window, hasVisited = false): SavedSessions =>
  new SessionRepository(indexedDb(), {
    nowMs: () => Date.now(),
    freshId: () => `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 8)}`,
    claim: claims(page),
    pocket: {
      get: (key) => page.localStorage.getItem(key),
      put: (key, value) => page.localStorage.setItem(key, value),
      remove: (key) => page.localStorage.removeItem(key),
      keys: () => Object.keys(page.localStorage),
    },
    tab: tabMemory(page),
    hasVisited,
    onWork: requestPersistentStorage,
  });

/** In-memory saved sessions that last as long as the page. `current` is an already saved session. */
export function memorySessions(current?: unknown): SavedSessions {
  const drawers = {
    sessions: new Map<string, unknown>(current === undefined ? [] : [['current', current]]),
    about: new Map<string, unknown>(),
  } satisfies Record<Drawer, Map<string, unknown>>;
  let saved = 0;
  const sessionDatabase: SessionDatabase = {
    get: (drawer, key) => Promise.resolve(drawers[drawer].get(key)),
    all: (drawer) => Promise.resolve([...drawers[drawer].values()]),
    put: (entries) => Promise.resolve(entries.forEach(([drawer, key, value]) => drawers[drawer].set(key, value))),
    touch: (key, about) => Promise.resolve(drawers.sessions.has(key) && drawers.about.set(key, about) !== undefined),
    remove: (key) => Promise.resolve(void (drawers.sessions.delete(key), drawers.about.delete(key))),
  };
  return new SessionRepository(sessionDatabase, {
    nowMs: () => ++saved,
    freshId: () => `session-${++saved}`,
    claim: () => Promise.resolve(true),
  });
}
