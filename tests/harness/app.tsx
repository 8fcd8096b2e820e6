// Runs the whole page, from src/main.tsx, in jsdom.
//
// Real time stands still. Each attempt of Testing Library's `findBy…` and `waitFor` runs one frame of 50 ms: timers,
// lazy imports, the simulation and rendering. So those two wait as they would in a browser, but deterministically.
// There is no CSS and no layout, and role queries include hidden elements. Scope them with `within` to keep them fast.
import { act, configure, getConfig, waitFor } from '@testing-library/react';
import { userEvent, type UserEvent } from '@testing-library/user-event';
import { format } from 'node:util';
import type { Root } from 'react-dom/client';
import { expect, inject, onTestFailed, onTestFinished, vi } from 'vitest';
import type { ScriptCommand, Scripting, ScriptState } from '../../src/app/scripting.ts';
import { store, type Language } from '../../src/app/state/index.ts';
import { when } from '../../src/app/state/time/waiting.ts';
import type { CommandResult } from '../../src/protocol/index.ts';
import { installBrowserApis, runAnimationFrame, type Size } from './app/browser-apis.ts';
import { resetModuleStores } from './app/module-stores.ts';
import { runWorkers, terminateWorkers } from './app/worker.ts';

export const desktop: Size = { width: 1440, height: 900 };
export const phone: Size = { width: 390, height: 844 };

const FRAME_MS = 50;
const MAIN = '../../src/main.tsx';

interface Main {
  readonly reactRoot: Promise<Root>;
  readonly stopHistory: (() => void) | undefined;
}

export interface AppOptions {
  /** The URL's query and fragment. The default is `#start=empty`. */
  readonly hash?: string;
  readonly language?: Language;
  readonly size?: Size;
  /** Opens the page as for a first visit. By default, the detailed view is on. */
  readonly first?: boolean;
  /** Shows travelers and other motion. By default, motion is reduced. */
  readonly moves?: boolean;
  /** Runs before the page loads, for example to fill the storage. */
  readonly before?: () => unknown;
}

declare const kubeglass: Scripting;

/** Runs a test's frames. A test that has timed out is still waiting, and must not disturb the next one. */
class Frames {
  private current: Promise<void> | undefined;
  private isStopped = false;

  /** Runs one frame. `advanceTimers` moves the fake clock. */
  run(advanceTimers: () => unknown): Promise<void> {
    return this.isStopped ? new Promise(() => {}) : (this.current = runFrame(advanceTimers));
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await this.current?.catch(() => {});
    // A download that is under way, such as the next lesson's, must end while the page still has its browser.
    await finishImports();
  }
}

const nextTask = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

async function runFrame(advanceTimers: () => unknown): Promise<void> {
  await act(async () => {
    await advanceTimers();
    runWorkers();
    runAnimationFrame();
  });
  await finishImports();
}

async function finishImports(): Promise<void> {
  await act(async () => {
    await vi.dynamicImportSettled();
    // Lets message channels and IndexedDB deliver.
    await nextTask();
  });
}

/** The open page. */
export class App {
  readonly user: UserEvent = userEvent.setup({ delay: null, pointerEventsCheck: 0 });
  /** Console errors and warnings, including React's, and uncaught errors. Any left at the end fail the test. */
  readonly errors: string[] = [];
  readonly frames = new Frames();
  private unload: (() => void) | undefined;

  /** Runs frames until the promise settles. */
  async finish<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    const settle = (): void => void (isSettled = true);
    promise.then(settle, settle);
    await waitFor(() => expect(isSettled, 'the promise has settled').toBe(true));
    return promise;
  }

  /** Runs frames for this long in the page's own time. */
  async wait(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= FRAME_MS) await this.frames.run(() => vi.advanceTimersByTime(FRAME_MS));
  }

  /** `window.kubeglass.command`. An API request finishes only while the cluster's clock runs. */
  async command(command: ScriptCommand): Promise<CommandResult | undefined> {
    return this.finish(kubeglass.command(command));
  }

  /** `window.kubeglass.state`. */
  state(): Promise<ScriptState> {
    return this.finish(kubeglass.state());
  }

  /** Runs the cluster to a virtual time in a few frames, and leaves its clock paused. */
  async advanceTo(virtualTimeMs: number): Promise<void> {
    const toUs = Math.round(virtualTimeMs * 1_000);
    await this.command({ type: 'advance', toUs });
    await this.finish(kubeglass.when(({ nowMs }) => nowMs >= toUs / 1_000));
  }

  async advanceBy(ms: number): Promise<void> {
    await this.advanceTo((await this.state()).nowMs + ms);
  }

  /** Closes the page and opens it again with the same storage, at the same URL unless another is given. */
  async reload(hash = location.search + location.hash): Promise<void> {
    const state: unknown = hash === location.search + location.hash ? history.state : null;
    dispatchEvent(new Event('pagehide'));
    this.close();
    await this.load(hash, state);
  }

  /** Like `reload`, but as in a browser, where a closing page doesn't unmount and so doesn't leave its lesson. */
  async revisit(hash: string, where: 'same tab' | 'new tab'): Promise<void> {
    const state: unknown = history.state;
    dispatchEvent(new Event('pagehide'));
    const writes = (['setItem', 'removeItem'] as const).map((name) =>
      vi.spyOn(Storage.prototype, name).mockReturnValue(),
    );
    this.close();
    for (const write of writes) write.mockRestore();
    if (where === 'new tab') sessionStorage.clear();
    await this.load(hash, where === 'same tab' && hash === '' ? state : null);
  }

  /** Closes the page and opens it as a new visitor, with nothing stored. */
  async startOver(): Promise<void> {
    this.close();
    await this.wait(FRAME_MS);
    localStorage.clear();
    sessionStorage.clear();
    globalThis.indexedDB = new IDBFactory();
    this.errors.length = 0;
    await this.load('');
  }

  /** Presses the browser's Back or Forward button. */
  async go(button: 'back' | 'forward'): Promise<void> {
    history[button]();
    await this.wait(6 * FRAME_MS);
  }

  /** Loads the page and waits until its cluster is shown, or can't be read. A reload keeps the `state` of the history's entry. */
  async load(hash: string, state: unknown = null): Promise<void> {
    // A history step of the page that was closed takes two tasks, and must not land in the new one.
    for (let task = 0; task < 2; task++) await nextTask();
    history.replaceState(state, '', `/${hash}`);
    resetModuleStores();
    document.body.innerHTML = '<div id="root"></div>';
    const listeners = [window, document].map((target) => ({ target, spy: vi.spyOn(target, 'addEventListener') }));
    // The query makes the module run again.
    const { reactRoot: rendered, stopHistory } = (await import(
      /* @vite-ignore */ `${MAIN}?load=${nextLoad()}`
    )) as Main;
    const reactRoot = await rendered;
    const added = listeners.map(({ target, spy }) => ({ target, calls: [...spy.mock.calls] }));
    for (const { spy } of listeners) spy.mockRestore();
    this.unload = () => {
      stopHistory?.();
      act(() => reactRoot.unmount());
      store().session.close();
      for (const { target, calls } of added)
        for (const [type, listener] of calls)
          if (['pagehide', 'hashchange'].includes(type) || isPageListener(type, listener))
            target.removeEventListener(type, listener);
    };
    await this.finish(when(store(), ({ ready, loading }) => ready || loading === 'unread'));
    if (store().playback.getState().ready) await this.state();
    await this.wait(2 * FRAME_MS);
  }

  close(): void {
    this.unload?.();
    this.unload = undefined;
    terminateWorkers();
    vi.clearAllTimers();
    document.body.replaceChildren();
  }
}

/** Shared modules add their named listeners only once, so those must stay. */
const isPageListener = (type: string, listener: EventListenerOrEventListenerObject): boolean =>
  type === 'visibilitychange' && typeof listener === 'function' && listener.name === '';

function nextLoad(): number {
  const counter = globalThis as { pageLoads?: number };
  return (counter.pageLoads = (counter.pageLoads ?? 0) + 1);
}

function driveFramesFromQueries(frames: Frames): void {
  const before = { ...getConfig() };
  configure({
    defaultHidden: true,
    // The default prints the whole page for every failed attempt.
    getElementError: (message) => new Error(message?.slice(0, 2_000)),
    unstable_advanceTimersWrapper: (advanceTimers: () => unknown) => frames.run(advanceTimers),
  });
  onTestFinished(() => configure(before));
}

function collectErrors(errors: string[]): void {
  const collect = (...parts: unknown[]): void => void errors.push(format(...parts));
  const spies = (['error', 'warn'] as const).map((level) => vi.spyOn(console, level).mockImplementation(collect));
  const onError = (event: ErrorEvent): void => collect(event.error);
  addEventListener('error', onError);
  onTestFinished(() => {
    removeEventListener('error', onError);
    for (const spy of spies) spy.mockRestore();
    expect(errors, 'errors of the page').toEqual([]);
  });
}

/** Opens the page, once per test. Use `reload` to open another link. */
export async function openApp(options: AppOptions = {}): Promise<App> {
  // Its changes to the window would outlast the file, and fail other tests.
  if (!inject('isIsolated'))
    throw new Error('A test that opens the page needs its own process. Name it *-page.test.tsx.');
  const { hash = '#start=empty', language = 'en', size = desktop, first = false } = options;
  await installBrowserApis(size, language, options.moves);
  const app = new App();
  driveFramesFromQueries(app.frames);
  collectErrors(app.errors);
  let lastText = '';
  onTestFailed(() => console.log(`The page's text: ${lastText}`));
  onTestFinished(async () => {
    await app.frames.stop();
    lastText = document.body.textContent;
    app.close();
    localStorage.clear();
    sessionStorage.clear();
    resetModuleStores();
    history.replaceState(null, '', '/');
  });
  localStorage.setItem('kubeglass.settings', JSON.stringify({ instruments: !first }));
  await options.before?.();
  await app.load(hash);
  return app;
}
