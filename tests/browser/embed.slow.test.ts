import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { dist } from '../../scripts/fresh-build.mjs';
import { embedSnippet } from '../../src/features/share/page/embed-snippet.ts';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { startServer } from '../../src/hosts/node/server.ts';
import { plugins } from '../harness/server-plugins.ts';
import { coursePage } from './course-page.ts';
import { Kubeglass } from './page.ts';
import { state } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch({ framedBy: 'http://127.0.0.1:*' });
});
afterAll(() => kubeglass.close());

test('a page on another host embeds a stage, which pauses while it is out of view', async () => {
  const port = await coursePage(
    new URL(kubeglass.address).origin,
    `<iframe title="Stage" src="${kubeglass.address}?embed=1&amp;show=time#start=shop" width="800" height="520"></iframe>${'<p>Text</p>'.repeat(200)}`,
  );
  const page = await kubeglass.browser.newPage({ locale: 'en-US' });
  await page.goto(`http://127.0.0.1:${port}/`);
  const stage = page.frameLocator('iframe');
  await stage.getByRole('group', { name: 'node-1', exact: true }).waitFor({ timeout: 90_000 });
  await stage.getByRole('button', { name: 'Pause' }).waitFor();
  expect(await stage.getByRole('navigation', { name: 'Rail' }).isVisible()).toBe(false);
  expect(await stage.getByRole('tab', { name: 'Terminal' }).isVisible()).toBe(false);
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  // Nothing is drawn out of sight, so the simulation itself is asked whether it goes on.
  const frame = page.frames()[1]!;
  const hash = async (): Promise<string> => (await state(frame)).stateHash;
  const moves = async (): Promise<boolean> => {
    const before = await hash();
    await page.waitForTimeout(2_000);
    return (await hash()) !== before;
  };
  await expect.poll(moves, { timeout: 30_000 }).toBe(false);
  await page.evaluate(() => scrollTo(0, 0));
  await expect.poll(moves, { timeout: 30_000 }).toBe(true);
  await page.close();
}, 240_000);

test('a figure shows one step, and leaves the focus, the wheel and the keys to a deck on another origin', async () => {
  const { origin } = new URL(kubeglass.address);
  const port = await coursePage(
    origin,
    `<script src="${kubeglass.address}stage.js"></script><input autofocus aria-label="Search">
<kubeglass-stage lesson="pod-dies" step="3" show="terminal" width="800"></kubeglass-stage>${'<p>Text</p>'.repeat(200)}`,
    origin,
  );
  const page = await kubeglass.browser.newPage({ locale: 'en-US', viewport: { width: 900, height: 400 } });
  onTestFinished(() => page.close());
  // Many browsers block storage in a frame from another site.
  await page.addInitScript(() => {
    const get = (): never => {
      throw new DOMException('Access is denied for this document.', 'SecurityError');
    };
    if (parent !== window)
      for (const name of ['localStorage', 'sessionStorage', 'indexedDB']) Object.defineProperty(window, name, { get });
  });
  await page.goto(`http://127.0.0.1:${port}/`);
  const stage = page.frameLocator('iframe');
  const figure = stage.getByRole('region', { name: 'Figure' });
  await figure.getByRole('link', { name: 'Open the whole lesson' }).waitFor({ timeout: 120_000 });
  await stage.getByRole('textbox', { name: 'Terminal' }).waitFor({ state: 'attached' });
  expect(await figure.getByRole('heading').textContent()).toBe('A new pod took its place');
  expect(await figure.getByRole('button', { name: 'Next' }).count()).toBe(0);
  expect(await page.evaluate(() => [document.activeElement!.tagName, scrollY])).toEqual(['INPUT', 0]);

  await page.evaluate(() =>
    document.addEventListener('keydown', (event) => {
      event.preventDefault();
      document.title += ` ${event.key}`;
    }),
  );
  await figure.getByRole('heading').click({ position: { x: 1, y: 1 } });
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => page.title()).toBe('Course ArrowRight');
  await stage.getByRole('textbox', { name: 'Terminal' }).focus();
  await page.keyboard.press('PageDown');
  await expect.poll(() => page.title()).toBe('Course ArrowRight PageDown');
  await page.keyboard.press('n');
  await expect.poll(() => page.title()).toBe('Course ArrowRight PageDown n');

  await page.evaluate(() => scrollTo(0, 0));
  await page.mouse.move(540, 350);
  await page.mouse.wheel(0, 120);
  await expect.poll(() => page.evaluate(() => scrollY), { timeout: 20_000 }).toBeGreaterThan(0);
}, 240_000);

test('the embed code shows its lesson in the chosen language and theme', async () => {
  const snippet = embedSnippet(kubeglass.address, { lesson: 'pod-dies' }, '레플리카셋과 자가 치유', {
    form: 'iframe',
    size: 'small',
    language: 'ko',
    theme: 'dark',
    parts: ['time', 'timeline'],
  });
  const port = await coursePage(new URL(kubeglass.address).origin, snippet);
  const course = await kubeglass.browser.newPage({ locale: 'en-US' });
  await course.goto(`http://127.0.0.1:${port}/`);
  const stage = course.frameLocator('iframe[width="640"]');
  await stage.getByRole('heading', { name: /파드/ }).waitFor({ timeout: 90_000 });
  expect(await stage.locator('html').getAttribute('data-theme')).toBe('dark');
  expect(await stage.locator('.timeline').isVisible()).toBe(true);
  await course.close();
}, 240_000);

test('a served page can be framed only by the sites in --framed-by', async () => {
  const server = await startServer(parseServeOptions(['--port', '0', '--framed-by', 'http://localhost:*']), {
    appFolder: dist,
    plugins,
    onCrash: (error) => {
      throw error;
    },
  });
  onTestFinished(() => server.close());
  const port = await coursePage(server.url, `<iframe title="Stage" src="${server.url}/?embed=1"></iframe>`);
  const page = await kubeglass.browser.newPage({ locale: 'en-US' });
  const node = page.frameLocator('iframe').getByRole('group', { name: 'node-1', exact: true });
  const refused = page.waitForEvent('console', (message) => message.text().includes('frame-ancestors'));
  await page.goto(`http://127.0.0.1:${port}/`);
  await refused;
  expect(await node.count()).toBe(0);
  await page.goto(`http://localhost:${port}/`);
  await node.waitFor({ timeout: 90_000 });
  await page.close();
}, 240_000);
