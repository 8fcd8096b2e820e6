import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Kubeglass, phone } from './page.ts';
import { advanceTo, command, isReady, state } from './steps.ts';
import { switchView } from './switch-view.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

/** The parts of the users' row that are cut or stick out of it. */
const cutParts = (page: Page): Promise<string[]> =>
  page.locator('.users').evaluate((row) => {
    const outer = row.getBoundingClientRect();
    const isCut = (part: Element): boolean => {
      const { right, height } = part.getBoundingClientRect();
      return part.scrollWidth > part.clientWidth || right > outer.right + 1 || height > outer.height + 1;
    };
    return [...row.querySelectorAll('.users__label, b, .users__status, .users__strip')]
      .filter(isCut)
      .map((part) => `${part.className}: ${part.textContent}`);
  });

async function checkSizes(page: Page): Promise<void> {
  for (const size of [{ width: 320, height: 640 }, phone, { width: 1280, height: 720 }, { width: 1024, height: 768 }]) {
    await switchView(page, { size });
    await expect.poll(() => cutParts(page), { message: `${size.width} px` }).toEqual([]);
  }
}

test.for(['en', 'ko'] as const)("the users' text is whole on phones, laptops and projectors (%s)", async (language) => {
  const { page } = await kubeglass.open({ first: true, language, reducedMotion: true }, '');
  await isReady(page);
  await checkSizes(page);
  const { nowMs: healthyAtMs } = await state(page);
  await command(page, { type: 'speed', speed: 1 });
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-2' });
  await advanceTo(page, (await state(page)).nowMs + 20_000);
  await page.locator('.users__trouble').waitFor();
  await checkSizes(page);

  await page.evaluate(() => void (document.documentElement.requestFullscreen = () => Promise.resolve()));
  await page.getByRole('button', { name: /^(Present|발표)/ }).click();
  await page.locator('.presenter').waitFor();
  await switchView(page, {});
  expect(await cutParts(page)).toEqual([]);
  await command(page, { type: 'seek', virtualTimeMs: healthyAtMs });
  await page.locator('.users__trouble').waitFor({ state: 'detached' });
  expect(await cutParts(page)).toEqual([]);
});
