import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { configMaps } from '../harness/config-maps.ts';
import { Kubeglass } from './page.ts';
import { command, isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

const SIZES = [
  [1440, 900],
  [1280, 720],
  [844, 390],
  [667, 375],
  [390, 664],
  [320, 568],
] as const;

/** Drops a manifest on the stage and waits for its error notice. */
async function drop(page: Page, name: string, text: string): Promise<void> {
  const dataTransfer = await page.evaluateHandle(
    (file) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([file.text], file.name));
      return transfer;
    },
    { name, text },
  );
  await page.getByRole('main').dispatchEvent('drop', { dataTransfer });
  await page.getByRole('alert').filter({ hasText: name }).waitFor();
}

/** Runs in the page. Lists what is wrong with the position of each displayed notice. */
function layoutProblems(): string[] {
  const top = document.querySelector('.shell > header')!.getBoundingClientRect().bottom;
  const notices = [...document.querySelectorAll('.notice')].filter((notice) => notice.checkVisibility());
  const overlaps = (a: DOMRect, selector: string): boolean =>
    [...document.querySelectorAll(selector)]
      .map((element) => element.getBoundingClientRect())
      .some((b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1);
  if (notices.length === 0) return ['no notice is displayed'];
  return notices.flatMap((notice, index) => {
    const box = notice.getBoundingClientRect();
    const close = notice.querySelector('[aria-label="Close"]')!;
    const { x, y, width, height } = close.getBoundingClientRect();
    const body = notice.querySelector('.notice__body')!;
    return Object.entries({
      'covers the top bar': box.top < top,
      'covers the stage': overlaps(box, 'main'),
      'covers a button of the guide': overlaps(box, '.guide__back, .guide__next, .status__footer > .button'),
      'leaves the window': box.left < 0 || box.right > innerWidth || box.bottom > innerHeight,
      'hides its Close button': !close.contains(document.elementFromPoint(x + width / 2, y + height / 2)),
      'scrolls sideways': body.scrollWidth > body.clientWidth,
    }).flatMap(([problem, occurs]) => (occurs ? [`notice ${index} ${problem}`] : []));
  });
}

async function expectFitAt(page: Page, [width, height]: readonly [number, number]): Promise<void> {
  await page.setViewportSize({ width, height });
  await expect
    .poll(() => page.evaluate(layoutProblems), { message: `${width}×${height}`, timeout: 10_000 })
    .toEqual([]);
}

test('notices fit every window with their Close buttons visible, and Escape closes them', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true, first: true, touch: true });
  await isReady(page);
  await command(page, { type: 'speed', speed: 10 });
  await page.keyboard.press('`');
  await page.locator('.xterm textarea:focus').waitFor({ state: 'attached' });
  await drop(page, 'word.yaml', `apiVersion: v1\nkind: ${'X'.repeat(200)}\nmetadata: {name: a}`);
  await drop(page, 'huge.yaml', `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${'X'.repeat(5_000)}}`);
  await drop(page, 'long-name.yaml', configMaps(1, 'n'.repeat(63)));
  await drop(page, 'shop.yaml', configMaps(40, 'shop'));
  await page.getByText('Details', { exact: true }).last().click();
  for (const size of SIZES) await expectFitAt(page, size);

  const hasAlerts = (count: number) =>
    expect.poll(() => page.getByRole('alert', { includeHidden: true }).count(), { timeout: 10_000 }).toBe(count);
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.locator('.xterm textarea').press('Escape');
  await hasAlerts(3);

  // A window in full screen can't be resized.
  await page.evaluate(() => void (Element.prototype.requestFullscreen = () => Promise.resolve()));
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await page.locator('.presenter').waitFor();
  await drop(page, 'shop.yaml', configMaps(40, 'shop'));
  await page.getByRole('alert').filter({ hasText: 'shop.yaml' }).getByText('Details', { exact: true }).click();
  for (const size of SIZES) await expectFitAt(page, size);
  await page.keyboard.press('Escape');
  await page.getByRole('alert').filter({ hasText: 'shop.yaml' }).waitFor({ state: 'detached' });
  expect(await page.locator('.presenter').count()).toBe(1);
  expect(complaints).toEqual([]);
});

test.each([
  [1024, 768],
  [390, 664],
])('at %i×%i, a notice moves neither the stage nor a lesson’s buttons', async (width, height) => {
  const { page, complaints } = await kubeglass.open(
    { size: { width, height }, reducedMotion: true, first: true },
    '#lesson=pod-dies',
  );
  await page.getByRole('group', { name: 'Prediction' }).waitFor();
  await command(page, { type: 'speed', speed: 10 });
  const boxes = () => Promise.all(['main', '.guide__next'].map((selector) => page.locator(selector).boundingBox()));
  const before = await boxes();
  await drop(page, 'one.yaml', configMaps(2, 'one'));
  await drop(page, 'two.yaml', configMaps(2, 'two'));
  await expectFitAt(page, [width, height]);
  expect(await boxes()).toEqual(before);
  expect(complaints).toEqual([]);
});
