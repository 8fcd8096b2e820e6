import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { command, isReady, state } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('presenting hides the chrome and enlarges the type; a clicker walks; spotlight and laser follow; Escape leaves', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  await command(page, { type: 'pause' });
  const caption = page.getByRole('status', { name: 'Caption' });
  const size = (): Promise<number> =>
    caption
      .locator('p')
      .first()
      .evaluate((element) => parseFloat(getComputedStyle(element).fontSize));
  const before = await size();
  await page.getByRole('button', { name: 'Present' }).click();
  const bar = page.getByRole('region', { name: 'Presenting' });
  await bar.waitFor();
  expect(await size()).toBeGreaterThanOrEqual(Math.max(20, 1.3 * before));
  expect(await page.getByRole('banner').isVisible()).toBe(false);
  expect(await page.getByRole('navigation', { name: 'Rail' }).isVisible()).toBe(false);
  expect(await findings(page)).toEqual([]);

  const at = async (): Promise<number> => (await state(page)).virtualTimeMs;
  const start = await at();
  await page.keyboard.press('PageDown');
  await expect.poll(at).toBeGreaterThan(start);
  await page.keyboard.press('PageUp');
  await expect.poll(async () => (await state(page)).playheadMs).not.toBeNull();
  expect(await at()).toBeLessThan(start);

  await page.keyboard.press('s');
  await page.mouse.move(300, 200);
  const dot = page.locator('[data-look="spotlight"] > div');
  expect(await dot.evaluate((element) => element.style.transform)).toBe('translate(300px, 200px)');
  await page.keyboard.press('l');
  await page.locator('[data-look="laser"]').waitFor();
  await page.getByRole('group', { name: 'node-1', exact: true }).focus();
  expect(await page.locator('[data-look="laser"] > div').evaluate((element) => element.style.transform)).not.toContain(
    '300px',
  );
  await page.keyboard.press('l');
  expect(await page.locator('[data-look]').count()).toBe(0);
  await page.keyboard.press('Escape');
  await bar.waitFor({ state: 'detached' });
  expect(await page.getByRole('banner').isVisible()).toBe(true);
  // Leaving the full screen takes its time, and what is entered before that is left with it.
  await page.waitForFunction(() => document.fullscreenElement === null);
  await page.waitForTimeout(500);
  await page.keyboard.press('f');
  await bar.getByRole('button', { name: /Stop presenting/ }).click();
  await bar.waitFor({ state: 'detached' });
  expect(complaints).toEqual([]);
});

test('while presenting a wait can be skipped', async () => {
  const { page } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  await page.getByRole('button', { name: 'Present' }).click();
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-3' });
  const before = (await state(page)).nowMs;
  await page.getByRole('button', { name: 'Skip the wait' }).click();
  await expect.poll(async () => (await state(page)).nowMs).toBeGreaterThan(before + 30_000);
});
