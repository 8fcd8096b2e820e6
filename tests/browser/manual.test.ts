import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { dist } from '../../scripts/fresh-build.mjs';
import { findings } from './accessibility.ts';
import { openManual } from './manual.ts';
import { Kubeglass } from './page.ts';
import { sharedBrowser } from './shared-browser.ts';
import { isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch({ basePath: '/some/where/' });
});
afterAll(() => kubeglass.close());

async function openSingleFile(): Promise<Page> {
  const context = await (await sharedBrowser()).newContext({ locale: 'en-US' });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  await page.goto(pathToFileURL(join(dist, 'kubeglass.html')).href);
  return page;
}

test.each([
  ['a hosted page', async () => (await kubeglass.open()).page],
  ['the single file', openSingleFile],
])('the manual of %s can be read and searched, and leads back to the app', async (_, openApp) => {
  const page = await openApp();
  await isReady(page);
  const manual = await openManual(page);
  await page.close();
  await manual.getByRole('complementary').getByRole('link', { name: 'Using the simulator' }).click();
  await manual.waitForFunction(() => document.querySelector('img')?.naturalWidth);
  expect(await findings(manual)).toEqual([]);
  // The app's styles would keep the page from scrolling.
  await manual.mouse.move(700, 400);
  await manual.mouse.wheel(0, 500);
  await manual.waitForFunction(() => scrollY === 500);

  await manual.getByRole('complementary').getByRole('link', { name: 'Homework', exact: true }).click();
  await manual.getByRole('heading', { level: 1, name: 'Homework' }).waitFor();
  await manual.goBack();
  await manual.waitForFunction(() => scrollY === 500);

  await manual.keyboard.press('/');
  await manual.keyboard.type('x');
  await manual.keyboard.press('Backspace');
  await manual.waitForFunction(() => scrollY === 500 && location.hash === '#features');
  await manual.keyboard.type('print a handout');
  await manual.keyboard.press('Enter');
  expect(await manual.locator('h2:focus').textContent()).toBe('Print a handout');
  await manual.goBack();
  await manual.getByRole('heading', { name: 'Search results' }).waitFor();
  await manual.goBack();
  await manual.waitForFunction(() => scrollY === 500);

  const opened = manual.context().waitForEvent('page');
  await manual.getByRole('link', { name: '#course=hour' }).click();
  await (await opened).getByRole('heading', { name: 'Kubernetes in an hour' }).waitFor();
});

test('the manual keeps the reading position, however soon one step follows another', async () => {
  const { page } = await kubeglass.open();
  await isReady(page);
  const manual = await openManual(page);
  await page.close();
  // No step waits for a frame, so the `scroll` events come late, as they do on a busy computer.
  const positions = await manual.evaluate(async () => {
    const field = document.querySelector('input')!;
    const follow = (link: string) => document.querySelector<HTMLElement>(`aside a${link}`)!.click();
    const type = (text: string) => Object.assign(field, { value: text }).dispatchEvent(new Event('input'));
    const back = () =>
      new Promise((resolve) => {
        addEventListener('popstate', resolve, { once: true });
        history.back();
      });
    follow('[href="#features"]');
    scrollTo(0, 500);
    follow('[href="#homework"]');
    const onAnotherPage = scrollY;
    await back();
    const afterBack = scrollY;
    type('x');
    type('');
    const afterSearch = scrollY;
    scrollTo(0, 600);
    follow('[href="#features/views"]');
    await back();
    return { onAnotherPage, afterBack, afterSearch, afterHeading: scrollY };
  });
  expect(positions).toEqual({ onAnotherPage: 0, afterBack: 500, afterSearch: 500, afterHeading: 600 });

  await manual.waitForFunction(() => (history.state as { top?: number }).top === 600);
  await manual.reload();
  await manual.getByRole('heading', { level: 1, name: 'Using the simulator' }).waitFor();
  expect(await manual.evaluate(() => scrollY)).toBe(600);
});
