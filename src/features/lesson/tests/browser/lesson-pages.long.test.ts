import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { isReady } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch({ basePath: '/some/where/' });
});
afterAll(() => kubeglass.close());

test("the service worker leaves a lesson's static page alone, and the page leads into the lesson", async () => {
  const { page, complaints } = await kubeglass.open({ offline: true, reducedMotion: true });
  await isReady(page);
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, undefined, { timeout: 120_000 });
  const cached = await page.evaluate(async () => {
    const lists = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
    return lists.flat().map(({ url }) => new URL(url).pathname);
  });
  expect(cached).toContain('/some/where/index.html');
  expect(cached.filter((path) => path.includes('/lessons/'))).toEqual([]);

  await page.goto(`${kubeglass.address}ko/lessons/pod-dies`);
  expect(await page.locator('script').count()).toBe(0);
  expect(await findings(page)).toEqual([]);
  const title = await page.getByRole('heading', { level: 1 }).innerText();
  await page.getByRole('link', { name: '레슨 시작' }).first().click();
  await page.getByRole('region', { name: '레슨' }).getByText(title).first().waitFor();
  expect(complaints).toEqual([]);
}, 300_000);
