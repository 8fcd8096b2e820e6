import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { dist } from '../../scripts/fresh-build.mjs';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { startServer } from '../../src/hosts/node/server.ts';
import { plugins } from '../harness/server-plugins.ts';
import { findings } from './accessibility.ts';
import { coursePage } from './course-page.ts';
import { Kubeglass } from './page.ts';
import { isReady, state } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch({ framedBy: 'http://127.0.0.1:*' });
});
afterAll(() => kubeglass.close());

test('a course page of another host shows a stage, whose time stands still out of sight', async () => {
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

test('a teacher picks a lesson, a language and a theme under Share, and her page shows them', async () => {
  const { page, complaints } = await kubeglass.open();
  await isReady(page);
  await page.getByRole('button', { name: 'Share', exact: true }).first().click();
  await page.getByText('Embed in a web page').click();
  const pick = async (list: string, option: string): Promise<void> => {
    await page.getByRole('combobox', { name: list, exact: true }).click();
    await page.getByRole('option', { name: option }).click();
  };
  const html = page.getByRole('textbox', { name: 'HTML for your page' });
  await expect.poll(() => html.inputValue()).toContain('#z=');
  expect(await findings(page)).toEqual([]);
  await pick('Opens', 'Lesson: ReplicaSets and self-healing');
  await pick('Size', '640 × 420');
  await pick('Language', '한국어');
  await pick('Theme', 'dark');
  await page.getByRole('checkbox', { name: 'Timeline' }).check();
  const snippet = await html.inputValue();
  await pick('Step', 'only step 2:');
  expect(await html.inputValue()).toContain('#step=2&amp;lesson=pod-dies');
  await pick('Embed as', 'custom element with events');
  await pick('Opens', 'Story: How a pod is created');
  expect(await html.inputValue()).toBe(
    `<script src="${kubeglass.address}stage.js"></script>\n<kubeglass-stage story="birth" show="time timeline" lang="ko" theme="dark" width="640" height="420" title="How a pod is created"></kubeglass-stage>`,
  );
  expect(complaints).toEqual([]);
  await page.close();

  const port = await coursePage(new URL(kubeglass.address).origin, snippet);
  const course = await kubeglass.browser.newPage({ locale: 'en-US' });
  await course.goto(`http://127.0.0.1:${port}/`);
  const stage = course.frameLocator('iframe[width="640"]');
  await stage.getByRole('heading', { name: /파드/ }).waitFor({ timeout: 90_000 });
  expect(await stage.locator('html').getAttribute('data-theme')).toBe('dark');
  expect(await stage.locator('.timeline').isVisible()).toBe(true);
  await course.close();
}, 240_000);

test('a served page is shown in the frames of the sites that were named, and in no other', async () => {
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
