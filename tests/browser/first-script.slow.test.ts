import { afterAll, beforeAll, expect, test } from 'vitest';
import { Kubeglass } from './page.ts';
import { isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

/** Opens the page anew while one of its files does not come; answers how to let it. */
async function without(file: RegExp) {
  const { page, complaints } = await kubeglass.open({ first: true }, '');
  let arrive = (): void => undefined;
  const arrived = new Promise<void>((resolve) => (arrive = resolve));
  await isReady(page);
  await page.route(file, (route) => arrived.then(() => route.continue()));
  await page.reload({ waitUntil: 'commit' });
  return { page, complaints, arrive };
}

test("the shop is begun before the page's own code is there, in the one worker that the page then takes", async () => {
  const { page, complaints, arrive } = await without(/\/page-[\w-]+\.js$/);
  const names = () => Promise.all(page.workers().map((worker) => worker.evaluate(() => self.name).catch(() => '')));
  await page.waitForFunction(() => Reflect.get(window, 'kubeglassWorker') instanceof Worker);
  await expect.poll(names, { timeout: 20_000 }).toEqual(['first visit']);
  arrive();
  await isReady(page);
  expect(await names()).toEqual(['first visit']);
  expect(complaints).toEqual([]);
});

test('if the first script fails to load, the page starts its own worker and removes the picture', async () => {
  const { page } = await kubeglass.open({ before: (it) => it.route(/\/first-script-/, (route) => route.abort()) });
  await isReady(page);
  expect(page.workers()).toHaveLength(1);
  expect(await page.locator('#first-picture').count()).toBe(0);
});
