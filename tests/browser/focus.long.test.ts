import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Kubeglass } from './page.ts';
import { isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

/** Opens the page and holds back one lazily loaded module until `release` is called. */
async function openWithout(module: string, hash = '#start=empty') {
  const { page } = await kubeglass.open({ reducedMotion: true }, 'favicon.svg');
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(`**/${module}-*.js`, (route) => released.then(() => route.continue()));
  await page.goto(kubeglass.address + hash, { waitUntil: 'commit' });
  await isReady(page);
  return { page, release };
}

/** The accessible name of the focused element, after pending effects have run. */
const focused = (page: Page): Promise<string | null | undefined> =>
  page.evaluate(async () => {
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    return document.activeElement?.getAttribute('aria-label');
  });

/** Moves the focus to a node with the keyboard. */
async function focusNode(page: Page): Promise<void> {
  await page.keyboard.press('Tab');
  await page.getByRole('group', { name: 'node-2', exact: true }).focus();
}

test('presenting focuses the stage at once, and leaves the focus alone when its code arrives', async () => {
  const { page, release } = await openWithout('Present');
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  expect(await page.evaluate(() => document.activeElement?.id)).toBe('stage');
  await focusNode(page);
  expect(await page.locator('.presenter').count()).toBe(0);
  release();
  await page.locator('.presenter').waitFor();
  expect(await focused(page)).toBe('node-2');
});

test('a terminal that loads slowly leaves the focus where the user has put it since', async () => {
  const { page, release } = await openWithout('TerminalTabs');
  await page.keyboard.press('`');
  await focusNode(page);
  expect(await page.locator('.xterm').count()).toBe(0);
  release();
  await page.locator('.xterm').waitFor();
  expect(await focused(page)).toBe('node-2');
  await page.keyboard.press('`');
  await page.locator('.xterm textarea:focus').waitFor({ state: 'attached' });
});

test('a story that loads slowly leaves the focus where the user has put it since', async () => {
  const { page, release } = await openWithout('Story', '');
  await page
    .getByRole('button', { name: /^shop-/ })
    .first()
    .click();
  await page.locator('.inspector__tell').click();
  await focusNode(page);
  release();
  await page.locator('.guide__count').waitFor();
  expect(await focused(page)).toBe('node-2');
});
