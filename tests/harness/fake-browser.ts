import * as fakeIndexedDb from 'fake-indexeddb';
import { onTestFinished, vi } from 'vitest';
import { browserSessions, type BrowserPage } from '../../src/app/state/session/session-storage.ts';
import { Interrupted } from '../../src/app/state/session/index.ts';
import { createAppStore, type Store, type StoreOptions } from '../../src/app/state/index.ts';
import { unsavedWork } from '../../src/app/state/storage/stored-work.ts';
import { shop, givenBefore } from '../../src/protocol/index.ts';
import { FakeHost } from './fake-host.ts';

/** Web Storage. As in a browser, the stored keys are the object's own properties. */
export function fakeStorage(): Storage {
  const methods = {
    getItem: (key: string) => (Object.hasOwn(items, key) ? items[key] : null),
    setItem: (key: string, value: string) => void (items[key] = value),
    removeItem: (key: string) => void delete items[key],
  };
  const items = Object.create(methods) as Record<string, string>;
  return items as unknown as Storage;
}

/** Lets promises and IndexedDB requests run for this many turns of the event loop. */
export async function turns(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn++) await new Promise((resolve) => setImmediate(resolve));
}

/** A browser profile whose tabs run the page's real store and saving code. It lasts until the test ends. */
export class FakeBrowser {
  readonly localStorage = fakeStorage();
  /** Lock holders by name. Undefined on plain HTTP, where browsers have no Web Locks. */
  readonly locks: Map<string, FakePage> | undefined;
  readonly pages = new Set<FakePage>();
  readonly persist = vi.fn(() => Promise.resolve(true));

  constructor({ hasLocks = true } = {}) {
    this.locks = hasLocks ? new Map() : undefined;
    for (const [name, value] of Object.entries(fakeIndexedDb)) if (name.startsWith('IDB')) vi.stubGlobal(name, value);
    vi.stubGlobal('indexedDB', new fakeIndexedDb.IDBFactory());
    vi.stubGlobal('localStorage', this.localStorage);
    vi.stubGlobal('navigator', { storage: { persist: this.persist } });
    // The order of saves in different tabs must not depend on the speed of this machine.
    let nowMs = 0;
    const clock = vi.spyOn(Date, 'now').mockImplementation(() => (nowMs += 10));
    onTestFinished(async () => {
      for (const page of this.pages) page.close();
      await turns(50);
      clock.mockRestore();
      unsavedWork.setState({}, true);
      vi.unstubAllGlobals();
    });
  }

  /** Opens a new tab and waits for its cluster. */
  async open(hash = '', options: Partial<StoreOptions> = {}): Promise<FakePage> {
    return new FakePage(this, fakeStorage(), hash, options).settle();
  }

  /** Everything that a user could open from the list of sessions, as text. It takes no locks. */
  async savedText(): Promise<string> {
    const { localStorage } = this;
    const saved = browserSessions({
      localStorage,
      sessionStorage: fakeStorage(),
      navigator: {},
      addEventListener() {},
    });
    const list = await saved.list();
    return JSON.stringify(await Promise.all(list.map(({ id }) => saved.peek(id))));
  }
}

/**
 * One page load in a tab. Its hosts respond only during `step` and `settle`. `store()` returns the newest page's store.
 */
export class FakePage {
  readonly store: Store;
  readonly hosts: FakeHost[] = [];
  /** Resolves when the page has found its session. */
  readonly opened: Promise<void>;
  private readonly browser: FakeBrowser;
  private readonly sessionStorage: Storage;
  private readonly options: Partial<StoreOptions>;
  private readonly onHide: ((event: { persisted: boolean }) => void)[] = [];
  private isClosed = false;

  constructor(browser: FakeBrowser, sessionStorage: Storage, hash = '', options: Partial<StoreOptions> = {}) {
    this.browser = browser;
    this.sessionStorage = sessionStorage;
    this.options = options;
    browser.pages.add(this);
    this.store = createAppStore({
      saved: browserSessions(this.window()),
      first: shop,
      givenBefore,
      nextFrame: (callback) => callback(),
      connect: (listener) => this.hosts[this.hosts.push(new FakeHost(listener)) - 1]!,
      ...options,
    });
    this.opened = this.store.open(hash);
  }

  /** A closed page's code may still be running in this process, but it no longer reaches the browser. */
  private window(): BrowserPage {
    const { locks } = this.browser;
    const request = async (name: string, _: unknown, granted: (lock: object | null) => unknown): Promise<void> => {
      await Promise.resolve();
      const isFree = !this.isClosed && !locks!.has(name);
      if (isFree) locks!.set(name, this);
      await granted(isFree ? {} : null);
    };
    const whileOpen = (storage: Storage): Storage => {
      if (this.isClosed) throw new Error('The page is closed.');
      return storage;
    };
    const [local, session] = [() => whileOpen(this.browser.localStorage), () => whileOpen(this.sessionStorage)];
    return {
      get localStorage() {
        return local();
      },
      get sessionStorage() {
        return session();
      },
      navigator: locks ? { locks: { request } as unknown as LockManager } : {},
      addEventListener: (type, listener) => void (type === 'pagehide' && this.onHide.push(listener)),
    };
  }

  /** Sends a command without waiting for its result. */
  run(line: string): void {
    this.store.act({ type: 'kubectl', line }).catch((error: unknown) => {
      if (!(error instanceof Interrupted)) throw error as Error;
    });
  }

  addSlide(name: string): void {
    this.store.deck.add({ atUs: this.store.playback.getState().nowUs, name });
  }

  step(finishesReplay = true): void {
    for (const host of [...this.hosts]) host.step(finishesReplay);
  }

  /** Runs until the hosts have answered and everything is saved. */
  async settle(): Promise<this> {
    await this.opened;
    for (let round = 0; round < 4; round++) {
      this.step();
      await turns(20);
      await this.store.session.saveNow();
    }
    return this;
  }

  /** Closes the page as a browser does: `pagehide` runs, but the database write that it starts never finishes. */
  close(): void {
    const { session } = this.store;
    const never = () => new Promise<never>(() => {});
    Object.assign(session.saved, { save: never, remove: never });
    session.saveAtOnce();
    for (const listener of this.onHide) listener({ persisted: false });
    this.isClosed = true;
    session.close();
    const { locks, pages } = this.browser;
    for (const [name, holder] of locks ?? []) if (holder === this) locks!.delete(name);
    pages.delete(this);
  }

  /** Returns the next page of the same tab, which is still loading. */
  reload(hash = ''): FakePage {
    this.close();
    return new FakePage(this.browser, this.sessionStorage, hash, this.options);
  }
}
