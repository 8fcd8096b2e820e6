import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Kubeglass } from './page.ts';
import { advanceTo, command, isReady, state } from './steps.ts';
import { textUnder } from './text-sizes.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

async function openShop(): Promise<Page> {
  const { page } = await kubeglass.open(
    { first: true, reducedMotion: true, size: { width: 1280, height: 720 } },
    '#start=demo@1.37',
  );
  await isReady(page);
  await command(page, { type: 'pause' });
  return page;
}

const wait = async (page: Page, seconds: number) =>
  advanceTo(page, Math.ceil((await state(page)).nowMs) + seconds * 1_000);
const boxOf = async (page: Page, name: string, role: 'group' | 'button' = 'group') =>
  (await page.getByRole(role, { name, exact: true }).boundingBox())!;

test('the first screen has large text and straight wires, and no gesture moves it', async () => {
  const page = await openShop();
  await expect.poll(() => page.locator('.endpoint-line').count()).toBe(3);
  expect(await textUnder(page, 14, '.shell')).toEqual([]);
  const sizesOf = (selector: string) =>
    page
      .locator(selector)
      .evaluateAll((paths) =>
        paths.map((path) => (path as SVGPathElement).getBBox()).map(({ width, height }) => ({ width, height })),
      );
  // Only kubectl's wire is horizontal, and a branch leaves its trunk just far enough to reach its socket.
  const sideways = (await sizesOf('.wires path:not(.wire__reach)')).filter(({ width }) => width > 0);
  expect(sideways).toMatchObject([{ height: 0 }]);
  expect((await sizesOf('.pod-lines path')).map(({ width }) => width < 16)).toEqual([true, true, true]);
  const before = await boxOf(page, 'node-1');
  await page.mouse.move(before.x + 200, before.y - 10);
  await page.mouse.wheel(0, 500);
  await page.mouse.down();
  await page.mouse.move(before.x + 300, before.y + 200, { steps: 5 });
  await page.mouse.up();
  expect(await boxOf(page, 'node-1')).toEqual(before);
});

test.each([
  ['shop', 8],
  ['cart', 7],
])('five clicks in one place add five %s pods', async (name, replicas) => {
  const page = await openShop();
  const box = await boxOf(page, `Scale ${name} up`, 'button');
  for (let click = 0; click < 5; click++) {
    await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
    await wait(page, 2);
    expect(await boxOf(page, `Scale ${name} up`, 'button')).toEqual(box);
  }
  const row = page.getByRole('group', { name: `Deployment ${name}` });
  await expect.poll(() => row.getAttribute('aria-description')).toContain(`of ${replicas} ready`);
});

test("the shop's pods keep their size through a node failure and a rollout", async () => {
  const page = await openShop();
  const sizes = new Set<string>();
  const watch = async (steps: number, seconds: number): Promise<void> => {
    for (let step = 0; step < steps; step++) {
      // Finds and measures in one step, because a pod that is removed in between has no size.
      const now = await page.evaluate(() =>
        [...document.querySelectorAll('.node-card .pod__place')].map(
          ({ clientWidth, clientHeight }) => `${clientWidth}×${clientHeight}`,
        ),
      );
      for (const size of now) sizes.add(size);
      await wait(page, seconds);
    }
  };
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-2' });
  await watch(10, 40);
  const rollout = command(page, { type: 'kubectl', line: 'set image deployment/shop *=nginx:1.28' });
  await watch(40, 1);
  expect(await rollout).toMatchObject({ exitCode: 0 });
  expect([...sizes]).toHaveLength(1);
});

test('a layer that the user turns on stays after a reload', async () => {
  const page = await openShop();
  expect(await page.locator('.bars').count()).toBe(0);
  await page.getByRole('button', { name: 'Layers' }).click();
  await page.getByRole('menuitemcheckbox', { name: 'CPU and memory' }).click();
  await page.reload();
  await expect.poll(() => page.locator('.bars').count()).toBe(3);
});

test("a node that reaches into the tray is powered off, even if the pointer doesn't", async () => {
  const page = await openShop();
  const { x, y } = await boxOf(page, 'node-2');
  await page.mouse.move(x + 60, y + 14);
  await page.mouse.down();
  await page.mouse.move(x + 60, y + 104, { steps: 12 });
  await page.mouse.up();
  await expect.poll(() => page.getByRole('group', { name: 'node-2 (powered off)' }).count()).toBe(1);
});
