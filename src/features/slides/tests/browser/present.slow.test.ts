import type { BrowserContext, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { command, isReady, state } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

async function pointsAtStage(page: Page): Promise<void> {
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
}

async function drivesFromNotes(page: Page, context: BrowserContext): Promise<void> {
  const [notes] = await Promise.all([
    context.waitForEvent('page'),
    page.getByRole('button', { name: 'Notes in a second window' }).click(),
  ]);
  await notes.getByRole('timer', { name: 'Virtual time' }).waitFor();
  // The new window may end full screen, but not the presentation.
  await page.getByRole('region', { name: 'Presenting' }).waitFor();
  await notes.getByRole('button', { name: 'Next event' }).click();
  const { virtualTimeMs } = await state(page);
  await notes.getByRole('button', { name: 'Play' }).click();
  await notes.getByRole('button', { name: 'Pause' }).waitFor();
  await expect.poll(async () => (await state(page)).virtualTimeMs).toBeGreaterThan(virtualTimeMs);
  await command(page, { type: 'kubectl', line: 'create namespace told' });
  await notes.getByText(/kubectl create namespace told/).waitFor();
  await notes.getByRole('button', { name: 'QR code for the class' }).click();
  await page.getByRole('region', { name: 'QR code for the link' }).waitFor();
  await notes.getByRole('textbox', { name: 'Your notes' }).fill('Ask first: who restarts it?');
  expect(await findings(notes)).toEqual([]);
  await notes.reload();
  expect(await notes.getByRole('textbox', { name: 'Your notes' }).inputValue()).toBe('Ask first: who restarts it?');
  await notes.getByRole('button', { name: 'QR code for the class', pressed: true }).waitFor();
  await notes.getByRole('button', { name: 'QR code for the class' }).click();
  await page.getByRole('region', { name: 'QR code for the link' }).waitFor({ state: 'detached' });
  await notes.close();
}

test('presenting enlarges the text, follows a clicker and the pointer, and is driven from the notes window', async () => {
  const { page, context, complaints } = await kubeglass.open({ reducedMotion: true });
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

  await pointsAtStage(page);
  await page.keyboard.press('Escape');
  await bar.waitFor({ state: 'detached' });
  expect(await page.getByRole('banner').isVisible()).toBe(true);
  // Leaving full screen takes a moment, and it would also end a presentation that starts before then.
  await page.waitForFunction(() => document.fullscreenElement === null);
  await page.waitForTimeout(500);
  await page.keyboard.press('f');
  await drivesFromNotes(page, context);
  await bar.getByRole('button', { name: /Stop presenting/ }).click();
  await bar.waitFor({ state: 'detached' });
  expect(complaints).toEqual([]);
});
