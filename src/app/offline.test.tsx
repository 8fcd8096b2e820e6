import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { keepOffline } from './offline.ts';

class FakeWorker extends EventTarget {
  readonly scriptURL = './service-worker.js';
  readonly postMessage = vi.fn<(message: unknown) => void>();
  state: ServiceWorkerState = 'installing';

  become(state: ServiceWorkerState): void {
    this.state = state;
    this.dispatchEvent(new Event('statechange'));
  }
}

/** Both `navigator.serviceWorker` and its registration. */
class FakeBrowser extends EventTarget {
  controller: FakeWorker | null = null;
  installing: FakeWorker | null = null;
  waiting: FakeWorker | null = null;
  active: FakeWorker | null = null;
  readonly register = (): Promise<this> => Promise.resolve(this);

  install(): FakeWorker {
    const [worker, replaced] = [new FakeWorker(), this.waiting];
    this.installing = worker;
    this.dispatchEvent(new Event('updatefound'));
    [this.installing, this.waiting] = [null, worker];
    worker.become('installed');
    replaced?.become('redundant');
    return worker;
  }

  activate(worker: FakeWorker): void {
    [this.waiting, this.active] = [null, worker];
    worker.become('activating');
    this.controller = worker;
    this.dispatchEvent(new Event('controllerchange'));
    worker.become('activated');
  }
}

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe.each(['a first visit', 'a later visit', 'a hard reload'])('after %s', (visit) => {
  const reload = vi.fn<() => void>();
  let browser: FakeBrowser;
  let offers: (() => void)[];
  const settle = () => vi.advanceTimersByTimeAsync(1_000);

  async function publish(): Promise<FakeWorker> {
    const worker = browser.install();
    await settle();
    return worker;
  }

  async function clickReload(): Promise<void> {
    offers.at(-1)!();
    await settle();
  }

  function expectSwitchTo(worker: FakeWorker): void {
    expect(worker.postMessage.mock.lastCall?.[0]).toEqual({ type: 'SKIP_WAITING' });
    expect(reload).not.toHaveBeenCalled();
    browser.activate(worker);
    expect(reload).toHaveBeenCalledOnce();
  }

  beforeEach(async () => {
    [browser, offers] = [new FakeBrowser(), []];
    reload.mockClear();
    vi.useFakeTimers();
    vi.stubGlobal('navigator', { serviceWorker: browser });
    vi.stubGlobal('location', { href: 'http://localhost/', pathname: '/', reload });
    if (visit !== 'a first visit') browser.activate(browser.install());
    if (visit === 'a hard reload') browser.controller = null;
    await keepOffline((activateUpdate) => offers.push(activateUpdate));
    if (visit === 'a first visit') browser.activate(browser.install());
    await settle();
  });

  test('nothing is offered without a new build', () => expect(offers).toEqual([]));

  test('Reload activates the new build first', async () => {
    const worker = await publish();
    await clickReload();
    expectSwitchTo(worker);
  });

  test.each(['before', 'after'])('Reload works if another tab switched %s the offer', async (order) => {
    browser.activate(order === 'before' ? browser.install() : await publish());
    await settle();
    expect(reload).not.toHaveBeenCalled();
    await clickReload();
    expect(reload).toHaveBeenCalledOnce();
  });

  test('Reload activates a build that arrived after another tab switched', async () => {
    browser.activate(await publish());
    const newest = await publish();
    await clickReload();
    expectSwitchTo(newest);
  });

  test('Reload activates a build that replaces the one it asked for', async () => {
    await publish();
    await clickReload();
    expectSwitchTo(await publish());
  });
});
