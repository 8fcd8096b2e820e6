import { PNG } from 'pngjs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readCourse } from '../../../../../scripts/lesson-pages/course.ts';
import type { Recording } from '../../../../../scripts/lesson-pages/recording.ts';
import { takePreviews } from '../../../../../scripts/site/previews.ts';
import { record } from '../../../../../scripts/site/record.ts';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { isReady } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch({ basePath: '/some/where/' });
});
afterAll(() => kubeglass.close());

test("the service worker leaves a lesson's static page alone, and the page leads into the lesson", async () => {
  const { page, complaints } = await kubeglass.open({ offline: true, reducedMotion: true });
  await isReady(page);
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, undefined, { timeout: 120_000 });
  const cached = await page.evaluate(async () => {
    const lists = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
    return lists.flat().map(({ url }) => new URL(url).pathname);
  });
  expect(cached).toContain('/some/where/index.html');
  expect(cached.filter((path) => path.includes('/lessons/'))).toEqual([]);

  await page.goto(`${kubeglass.address}ko/lessons/pod-dies`);
  expect(await page.locator('#root').count()).toBe(0);
  expect(await findings(page)).toEqual([]);
  const title = await page.getByRole('heading', { level: 1 }).innerText();
  await page.getByRole('link', { name: '레슨에서 직접 해 보기' }).click();
  await page.getByRole('region', { name: '레슨' }).getByText(title).first().waitFor();
  expect(complaints).toEqual([]);
}, 300_000);

test('a figure runs in place, and only one at a time', async () => {
  const { page, complaints } = await kubeglass.open();
  await page.getByRole('tab', { name: 'Learn' }).click();
  const index = await page.getByRole('link', { name: 'Read the lessons as articles' }).getAttribute('href');
  await page.goto(kubeglass.address + index!);
  expect(await findings(page)).toEqual([]);
  await page.getByRole('link', { name: 'When a node fails' }).click();
  const [first, last] = [page.locator('figure').first(), page.locator('figure').last()];
  await first.locator('.play').click();
  await first.frameLocator('iframe').getByRole('group', { name: 'node-2', exact: true }).getByText('Really').waitFor();
  await last.locator('.play').click();
  await last.frameLocator('iframe').getByRole('button', { name: 'Step 7' }).waitFor({ timeout: 90_000 });
  expect(await page.locator('iframe').count()).toBe(1);
  await last.getByRole('link', { name: 'Stop' }).click();
  expect(await page.locator('iframe').count()).toBe(0);
  expect(complaints).toEqual([]);
}, 300_000);

test('a recorded figure is clean, follows the theme, and has the names of its run', async () => {
  const entry = readCourse('lessons').find(({ lesson }) => lesson.id === 'node-dies')!;
  const { steps, stills } = await record(kubeglass.browser, kubeglass.address, {
    ...entry,
    figures: entry.article!.figures,
  });
  const { wide, narrow } = stills['evicted.en']!;
  const { old } = steps.find(({ id }) => id === 'evicted')!.values;
  expect(wide.steps[0]).toBe('1. node-2 loses power');
  expect(stills['evicted.ko']!.wide.steps[0]).toContain('전원');
  const lines = [
    `${old}: Running, Terminating`,
    'Really: Powered off',
    'node-2: NotReady unreachable:NoExecute',
    'Deployment shop: 3 of 3 ready',
  ];
  expect(wide.text).toEqual(expect.arrayContaining(lines));
  expect(wide.text.join()).not.toContain('Press');
  for (const { svg } of [wide, narrow]) {
    expect(svg).toContain(String(old).slice(-5));
    expect(svg).toContain('fill="var(--ink,#101828)"');
    expect(svg).not.toMatch(/Capacity|Layers|Power on|React Flow|@font-face/);
  }
  expect(Number(/ width="(\d+)"/.exec(narrow.svg)![1])).toBeLessThan(390);
}, 300_000);

/** A recording whose cover is a black rectangle in each language: a wide one in English, and a tall one in Korean. */
function rectangles(step: string): Recording {
  const stills = Object.entries({ en: [290, 50], ko: [400, 1180] }).map(([language, [width, height]]) => {
    const size = `width="${width}" height="${height}"`;
    const svg = `<svg ${size} viewBox="0 0 ${width} ${height}"><rect ${size}/></svg>`;
    const still = { svg, caption: '', steps: [], text: [], isWhole: true, stageHeight: 520 };
    return [`${step}.${language}`, { wide: still, narrow: still }] as const;
  });
  return { steps: [], stills: Object.fromEntries(stills) };
}

/** A picture's size, the color of its first pixel, and the corners of its black rectangle. */
function measure(file: Uint8Array): Record<string, unknown> {
  const { width, height, data } = PNG.sync.read(Buffer.from(file));
  const pointAt = (offset: number): number[] => [Math.floor(offset / 4) % width, Math.floor(offset / 4 / width)];
  const [from, to] = [pointAt(data.indexOf(0)), pointAt(data.lastIndexOf(0))];
  return { width, height, background: data.toString('hex', 0, 3), from, to };
}

test("a link preview is the article's cover in its language, whole and centered on the theme's background", async () => {
  const course = readCourse('lessons');
  const [cover] = Object.keys(course.find(({ lesson }) => lesson.id === 'node-dies')!.article!.figures);
  const recordings = new Map([['node-dies', rectangles(cover!)]]);
  const previews = await takePreviews(kubeglass.browser, kubeglass.address, course, recordings);
  const frame = { width: 1200, height: 630, background: 'f5f7fa' };
  expect([...previews].map(([path, file]) => [path, measure(file)])).toEqual([
    ['lessons/node-dies/', { ...frame, from: [20, 215], to: [1179, 414] }],
    ['ko/lessons/node-dies/', { ...frame, from: [500, 20], to: [699, 609] }],
  ]);
}, 300_000);
