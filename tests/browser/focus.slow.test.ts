import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Kubeglass } from './page.ts';
import { command, isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

/** Holds back a lazily loaded module until the returned function is called. */
async function holdBack(page: Page, module: string): Promise<() => void> {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(`**/${module}-*.js`, (route) => released.then(() => route.continue()));
  return release;
}

/** The accessible name of the focused element, after pending effects have run. */
const focused = (page: Page): Promise<string | null | undefined> =>
  page.evaluate(async () => {
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    return document.activeElement?.getAttribute('aria-label');
  });

/** Moves the focus to a node with the keyboard, lets a view load, and expects the focus to stay. */
async function expectFocusToStay(page: Page, view: string, release: () => void): Promise<void> {
  await page.keyboard.press('Tab');
  await page.getByRole('group', { name: 'node-2', exact: true }).focus();
  expect(await page.locator(view).count(), view).toBe(0);
  release();
  await page.locator(view).waitFor();
  expect(await focused(page), view).toBe('node-2');
}

test('views that load slowly lose no keys, and leave the focus where the user has put it since', async () => {
  const { page } = await kubeglass.open({ reducedMotion: true }, 'favicon.svg');
  const [palette, terminal, presenter, story] = await Promise.all(
    ['Palette', 'TerminalTabs', 'Present', 'Story'].map((module) => holdBack(page, module)),
  );
  await page.goto(`${kubeglass.address}#start=shop`, { waitUntil: 'commit' });
  await isReady(page);
  await command(page, { type: 'pause' });

  // Letters that are typed before the palette has loaded reach it, and aren't shortcuts of the page.
  await page.keyboard.press('Control+k');
  await page.keyboard.type('node-3');
  palette();
  const dialog = page.getByRole('dialog', { name: 'Command palette' });
  await expect.poll(() => dialog.getByRole('combobox').inputValue()).toBe('node-3');
  await dialog.getByRole('option', { selected: true }).filter({ hasText: 'node-3' }).waitFor();
  await page.keyboard.press('Enter');
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await inspector.getByRole('tab', { name: 'Overview', selected: true }).waitFor();
  await inspector.getByRole('button', { name: 'Close' }).click();

  await page.keyboard.press('`');
  await expectFocusToStay(page, '.xterm', terminal);
  await page.keyboard.press('`');
  await page.locator('.xterm textarea:focus').waitFor({ state: 'attached' });
  await page.getByRole('button', { name: 'Close the panel' }).click();

  await page.getByRole('button', { name: 'Present', exact: true }).click();
  expect(await page.evaluate(() => document.activeElement?.id)).toBe('stage');
  await expectFocusToStay(page, '.presenter', presenter);
  await page.getByRole('button', { name: /Stop presenting/ }).click();

  await page
    .getByRole('button', { name: /^shop-/ })
    .first()
    .click();
  await page.locator('.inspector__tell').click();
  await expectFocusToStay(page, '.guide__count', story);
});
