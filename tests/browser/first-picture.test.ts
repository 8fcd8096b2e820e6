import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { textWidth } from '../../src/app/kit/look/text-width.ts';
import { Kubeglass, type View } from './page.ts';
import { isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

/** Opens a first visit without the page's own code, which `start` then runs. */
async function openPicture(view: Partial<View> = {}, link = '') {
  const before = (page: Page) =>
    page.route(/\/index-[\w-]+\.js$/, (route) => route.fulfill({ contentType: 'text/javascript' }));
  const { page, complaints } = await kubeglass.open({ first: true, before, ...view }, link);
  const picture = page.locator('#first-picture');
  const start = async () => {
    await page.evaluate('void import(document.querySelector("script[type=module]").src + "?start")');
    await picture.waitFor({ state: 'detached' });
  };
  return { page, picture, complaints, start };
}

const edgesIn = (page: Page, root: string) =>
  page
    .locator(`${root} :is(.kubectl, .component, .api-server, .node-card, .pod, .service, .guide button):visible`)
    .evaluateAll((all) =>
      all.map((one) => one.getBoundingClientRect()).flatMap(({ x, y, right, bottom }) => [x, y, right, bottom]),
    );

test.each([
  [1366, 650, 'en', 'light'],
  [1440, 900, 'ko', 'dark'],
  [1024, 700, 'en', 'dark'],
  [820, 1100, 'en', 'light'],
  [390, 844, 'en', 'light'],
  [390, 720, 'ko', 'dark'],
  [390, 719, 'en', 'light'],
  [390, 664, 'ko', 'light'],
  [360, 640, 'en', 'light'],
] as const)('at %i×%i (%s, %s), nothing jumps when the page takes over', async (width, height, language, theme) => {
  const { page, complaints, start } = await openPicture({
    size: { width, height },
    language,
    theme,
    reducedMotion: true,
  });
  const look = () =>
    page.locator('.guide:visible').evaluate((guide: HTMLElement) => [guide.innerText, getComputedStyle(guide).color]);
  const [drawn, looked] = [await edgesIn(page, '#first-picture'), await look()];
  await start();
  const live = await edgesIn(page, '#root');
  // A low phone only counts the cart's Service.
  expect([drawn.length, live.length]).toEqual(Array(2).fill(4 * (width < 600 && height < 720 ? 17 : 18)));
  expect(Math.max(...live.map((edge, index) => Math.abs(edge - drawn[index]!)))).toBeLessThan(3);
  expect(await look()).toEqual(looked);
  expect(complaints).toEqual([]);
});

test('the picture appears with its typeface, whose widths the layout knows', async () => {
  let arrive!: () => void;
  const arrived = new Promise<void>((resolve) => (arrive = resolve));
  const page = await (await kubeglass.browser.newContext({ serviceWorkers: 'block' })).newPage();
  onTestFinished(() => page.context().close());
  await page.route(/\/index-[\w-]+\.js$/, (route) => route.fulfill({ contentType: 'text/javascript' }));
  await page.route(/\.woff2$/, (route) => arrived.then(() => route.continue()));
  await page.goto(kubeglass.address, { waitUntil: 'domcontentloaded' });
  const opacity = () => page.locator('[data-screen]:visible').evaluate((screen) => getComputedStyle(screen).opacity);
  expect(await opacity()).toBe('0');
  arrive();
  await expect.poll(opacity).toBe('1');

  const names = ['kube-controller-manager', 'ImagePullBackOff', 'nginx:1.27', 'billing', 'www.example.com', 'node-10'];
  const widths = await page.evaluate((texts) => {
    const context = new OffscreenCanvas(1, 1).getContext('2d')!;
    Object.assign(context, { font: '600 12px Inter', textRendering: 'geometricPrecision' });
    return texts.map((text) => context.measureText(text).width);
  }, names);
  const ratios = names.map((name, at) => textWidth(name) / widths[at]!);
  expect(Math.min(...ratios)).toBeGreaterThanOrEqual(1);
  expect(Math.max(...ratios)).toBeLessThan(1.08);
});

test('without JavaScript, the shop is drawn in the system theme, with a link to the lessons', async () => {
  const context = await kubeglass.browser.newContext({ javaScriptEnabled: false, colorScheme: 'dark' });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  await page.goto(kubeglass.address);
  expect(await page.locator('.pod:visible').count()).toBe(5);
  expect(await page.evaluate(() => getComputedStyle(document.body).colorScheme)).toBe('dark');
  await page.locator('a[href="./lessons/"]').click();
  await page.waitForURL(/lessons/);
});

test.each([
  ['#lesson=pod-dies', false],
  ['#terminal', false],
  ['?embed=1', false],
  ['?view=network', false],
  ['?utm_source=news', true],
])('the link %s shows the picture: %s', async (link, isShown) => {
  expect(await (await openPicture({}, link)).picture.isVisible()).toBe(isShown);
});

test("a link's language and theme apply, an early click takes effect, and the next visit has no picture", async () => {
  const { page, picture, start } = await openPicture({}, '?lang=ko&theme=dark');
  expect(await page.locator('html').getAttribute('data-theme')).toBe('dark');
  await picture.locator('.guide .button--primary:visible').click();
  expect(await picture.getByRole('status').innerText()).toBe('시뮬레이션을 시작하는 중…');
  await start();
  await isReady(page);
  await page
    .getByRole('group', { name: /^node-2 \(/ })
    .first()
    .waitFor();
  await page.reload();
  expect(await picture.isVisible()).toBe(false);
});

test("the picture doesn't cover the error of a worker that can't load", async () => {
  const before = (page: Page) => page.context().route(/\/worker-/, (route) => route.abort());
  const { page } = await kubeglass.open({ first: true, before }, '');
  await page.getByRole('alert').first().waitFor();
  expect(await page.locator('#first-picture').count()).toBe(0);
});

test('on a slow connection, the picture stays until the cluster is there, and a drag on it takes effect', async () => {
  let arrive!: () => void;
  const arrived = new Promise<void>((resolve) => (arrive = resolve));
  const before = (page: Page) => page.context().route(/\/simulation-/, (route) => arrived.then(() => route.continue()));
  const { page } = await kubeglass.open({ first: true, before }, '');
  await page.locator('#root .shell').waitFor({ state: 'attached' });
  const node = page.locator('#first-picture .node-card__header:visible', { hasText: 'node-3' });
  await node.dragTo(page.locator('#first-picture .service:visible').first());
  await page.locator('#first-picture [data-sent]').waitFor();
  arrive();
  await page.getByRole('group', { name: 'node-3 (powered off)' }).waitFor();
});

test('the control plane in the picture can be dragged away by its header', async () => {
  const { page, picture, start } = await openPicture();
  await picture.locator('.control-plane__title:visible').dragTo(picture.locator('.users:visible'));
  await start();
  await page.getByRole('group', { name: 'control-plane (powered off)' }).waitFor();
});

test('a node in the picture follows the pointer, and the drag survives the start of the page', async () => {
  const { page, picture, start } = await openPicture();
  const header = picture.locator('.node-card__header:visible', { hasText: 'node-1' });
  const { x, y } = (await header.boundingBox())!;
  await page.mouse.move(x + 30, y + 8);
  await page.mouse.down();
  await page.mouse.move(x + 30, y + 128);
  expect((await header.boundingBox())!.y - y).toBeCloseTo(120, -0.5);
  const started = start();
  await page.locator('#root .pod').first().waitFor();
  await page.mouse.up();
  await started;
  await page.getByRole('group', { name: 'node-1 (powered off)' }).waitFor();
});
