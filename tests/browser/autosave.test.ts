import type { Route } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Kubeglass } from './page.ts';
import { namespaces, reloadAfter } from './reloads.ts';
import { command, isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

/** Animations would keep both cores busy, and have no part in saving. */
const still = { reducedMotion: true };

test('a reload right after a command loses nothing, even if the command validator loads slowly', async () => {
  const validator = /assets\/commands\.shared-[^/]*\.js$/;
  let delayed = 0;
  const delay = async (route: Route): Promise<void> => {
    // Only the first load is slow.
    if (delayed++ === 0) await new Promise((resolve) => setTimeout(resolve, 1_500));
    await route.continue().catch(() => undefined);
  };
  const { page, complaints } = await kubeglass.open({ ...still, before: (blank) => blank.route(validator, delay) });
  await isReady(page);
  expect(delayed).toBeGreaterThan(0);
  for (const afterMs of [0, 100, 500]) await reloadAfter(page, `create namespace after-${afterMs}`, afterMs);
  expect(await namespaces(page)).toEqual(['after-0', 'after-100', 'after-500']);
  expect(complaints).toEqual([]);
});

test('if another tab blocks the database, the page starts, says that it cannot save, and still loses nothing', async () => {
  const { page: other, context } = await kubeglass.open(still, 'favicon.svg');
  await other.evaluate(async () => {
    const finished = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(new Error(request.error?.message));
      });
    await finished(indexedDB.deleteDatabase('kubeglass'));
    // An open connection to an older version blocks the upgrade.
    Object.assign(globalThis, { kept: await finished(indexedDB.open('kubeglass', 1)) });
  });
  const page = await context.newPage();
  await page.goto(kubeglass.address);
  await isReady(page);
  await page.getByRole('alert').filter({ hasText: 'cannot be saved in this browser' }).waitFor();
  await reloadAfter(page, 'create namespace kept', 0);
  expect(await namespaces(page)).toEqual(['kept']);
});

test('each of two tabs reloads its own session', async () => {
  const { page: one, context } = await kubeglass.open(still);
  await isReady(one);
  await command(one, { type: 'speed', speed: 10 });
  await command(one, { type: 'kubectl', line: 'create namespace common' });
  const two = await context.newPage();
  await two.goto(kubeglass.address);
  await isReady(two);
  await reloadAfter(one, 'create namespace one', 0);
  await reloadAfter(two, 'create namespace two', 0);
  await reloadAfter(one, 'create namespace one-more', 0);
  expect(await namespaces(one)).toEqual(['common', 'one', 'one-more']);
  expect(await namespaces(two)).toEqual(['common', 'two']);
});
