import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from './accessibility.ts';
import { Kubeglass } from './page.ts';
import { command, isReady, openMenu } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

async function open(width: number, height: number, hash = '#start=shop') {
  const size = { width, height };
  const visit = await kubeglass.open({ size, touch: width < 600, first: true, reducedMotion: true }, hash);
  await isReady(visit.page, hash === '#lesson=pod-dies' ? 3 : 4);
  return visit;
}

const stageBox = async (page: Page) => (await page.getByRole('region', { name: 'Stage' }).boundingBox())!;
const stageWidth = (page: Page) => expect.poll(async () => (await stageBox(page)).width);
const terminalRows = (page: Page) => expect.poll(() => page.locator('.xterm-rows > div').count());
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const openTab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true }).click();

async function hideGuide(page: Page): Promise<void> {
  await openMenu(page);
  await press(page, 'More');
  await page.getByRole('menuitem', { name: 'Hide the guide' }).click();
}

async function inspectNode(page: Page): Promise<void> {
  await page.getByRole('group', { name: 'node-1', exact: true }).press('Enter');
  await page.getByRole('complementary', { name: 'Inspector' }).getByRole('heading', { name: 'node-1' }).waitFor();
}

test('the column can be resized and collapsed, and a reload remembers it', async () => {
  const { page, complaints } = await open(1280, 720);
  await command(page, { type: 'pause' });
  const { width } = await stageBox(page);
  const splitter = page.getByRole('separator', { name: 'Width of the side column' });
  await splitter.press('ArrowRight');
  await stageWidth(page).toBe(width - 24);
  const { x } = (await splitter.boundingBox())!;
  await page.mouse.move(x + 4, 200);
  await page.mouse.down();
  await page.mouse.move(x - 76, 200);
  await page.mouse.up();
  await stageWidth(page).toBe(width + 56);

  await hideGuide(page);
  await page.reload();
  await isReady(page);
  await inspectNode(page);
  await stageWidth(page).toBe(1280);
  await page.getByRole('banner').getByRole('button', { name: 'Show the guide' }).click();
  await stageWidth(page).toBe(width + 56);
  expect(complaints).toEqual([]);
});

test('the terminal opens under the stage, wide enough for kubectl, and can be resized, maximized and closed', async () => {
  const { page, complaints } = await open(1280, 720);
  await command(page, { type: 'speed', speed: 20 });
  const boxOf = async (selector: string) => (await page.locator(selector).boundingBox())!;
  const mainHeight = () => expect.poll(async () => (await boxOf('main')).height);
  const [closed, guide, timeBar] = [await boxOf('main'), await boxOf('.guide'), await boxOf('.time-bar')];
  const tab = page.getByRole('tab', { name: 'Terminal' });
  expect((await tab.boundingBox())!.y).toBeGreaterThan(timeBar.y);

  await tab.click();
  await page.locator('.xterm.focus .xterm-rows', { hasText: '~ $' }).waitFor();
  await page.keyboard.type(`echo ${'x'.repeat(100)}\n`);
  await page.locator('.xterm-rows > div', { hasText: /^x{100}\s*$/ }).waitFor();
  await page.keyboard.type(`echo ${'y'.repeat(200)}\n`);
  const fullRow = page.locator('.xterm-rows > div', { hasText: /^y{101,}$/ }).first();
  expect(await fullRow.evaluate((row) => row.scrollWidth - row.clientWidth), 'The end of a full row').toBeLessThan(2);
  await terminalRows(page).toBeGreaterThanOrEqual(7);
  const opened = await boxOf('main');
  expect(await boxOf('.drawer')).toMatchObject({ x: opened.x, y: opened.y + opened.height, width: opened.width });
  expect(await boxOf('.guide')).toEqual(guide);

  await page.getByRole('separator', { name: 'Height of the panel' }).press('ArrowUp');
  await mainHeight().toBeCloseTo(opened.height - 24, 0);
  await press(page, 'Use the full height');
  await terminalRows(page).toBeGreaterThan(20);
  expect(await boxOf('.guide')).toEqual(guide);
  await hideGuide(page);
  await expect.poll(async () => (await boxOf('.drawer')).width).toBe(1280);
  await press(page, 'Close the panel');
  await mainHeight().toBe(closed.height - (await boxOf('.column-strip')).height);
  expect(await tab.evaluate((element) => element === document.activeElement)).toBe(true);
  expect(complaints).toEqual([]);
});

test('at 1280×720 a lesson, the inspector and the terminal are all in view, and Learn leaves the terminal alone', async () => {
  const { page, complaints } = await open(1280, 720, '#lesson=pod-dies');
  const lesson = page.getByRole('region', { name: 'Lesson' });
  // Until its first step, a lesson may still replace the cluster, and the terminal with it.
  await lesson.getByRole('group', { name: 'Prediction' }).waitFor();
  const lessonElement = await lesson.elementHandle();
  await openTab(page, 'Terminal');
  await page.locator('.xterm textarea:focus').waitFor({ state: 'attached' });
  await page.keyboard.type('echo unfinished');
  const typed = page.locator('.xterm-rows').getByText(/echo unfinished/);
  await typed.waitFor();
  const box = await stageBox(page);
  expect(box.width).toBeGreaterThanOrEqual(925);
  expect((await page.getByRole('main').boundingBox())!.height).toBeGreaterThanOrEqual(450);

  await inspectNode(page);
  expect(await stageBox(page)).toEqual(box);
  expect([await lesson.isVisible(), await typed.isVisible()]).toEqual([true, true]);
  expect(await findings(page)).toEqual([]);
  await openTab(page, 'Learn');
  await lesson.waitFor({ state: 'hidden' });
  expect(await page.locator('#stage').boundingBox()).toEqual(box);
  await press(page, 'Close Learn');
  await typed.waitFor();
  expect(await lessonElement!.isVisible()).toBe(true);
  expect(complaints).toEqual([]);
});

test('on a phone the guide is a sheet, and the terminal shows six lines above the keyboard', async () => {
  const { page, complaints } = await open(390, 664);
  await command(page, { type: 'pause' });
  const { height } = await stageBox(page);
  expect(height).toBeGreaterThanOrEqual(300);
  await hideGuide(page);
  await expect.poll(async () => (await stageBox(page)).height).toBeGreaterThan(530);
  await press(page, 'Show the guide');
  await openTab(page, 'Terminal');
  const expectSixLines = async (): Promise<void> => {
    const rows = page.locator('.xterm-rows > div');
    const countVisible = () =>
      rows.evaluateAll((all) => all.filter((row) => row.getBoundingClientRect().bottom <= 350).length);
    await expect.poll(countVisible).toBeGreaterThanOrEqual(6);
  };
  // Android resizes the page for its keyboard.
  await page.setViewportSize({ width: 390, height: 350 });
  await expectSixLines();
  await page.setViewportSize({ width: 390, height: 664 });
  await page.getByRole('region', { name: 'Stage' }).waitFor();
  // iOS resizes only the visual viewport.
  await page.evaluate(() => {
    Object.defineProperty(visualViewport, 'height', { value: 350 });
    visualViewport!.dispatchEvent(new Event('resize'));
  });
  await expectSixLines();
  expect(complaints).toEqual([]);
});

test("on a phone the sheet grows to show a question's choices, and gives the room back afterward", async () => {
  const { page } = await open(390, 664, '#lesson=pod-dies');
  const choice = page.getByRole('group', { name: 'Prediction' }).getByRole('listitem').last();
  const [last, body] = [(await choice.boundingBox())!, (await page.locator('.guide__body').boundingBox())!];
  expect(last.y + last.height).toBeLessThanOrEqual(body.y + body.height);
  const { height } = await stageBox(page);
  await choice.tap();
  await press(page, 'Check');
  await expect.poll(async () => (await stageBox(page)).height).toBeGreaterThan(height);
});

test('on a phone the picture keeps 40% of the height, whatever the sheet shows', async () => {
  const { page, complaints } = await open(390, 664, '#lesson=pod-dies');
  const keepsRoom = async (shown: string): Promise<void> => {
    await page.locator(shown).first().waitFor();
    expect((await page.locator('#stage figure').boundingBox())!.height, shown).toBeGreaterThanOrEqual(0.4 * 664);
    expect(await findings(page)).toEqual([]);
  };
  await keepsRoom('.guide__question');
  await openTab(page, 'Terminal');
  await keepsRoom('.xterm');
  await openMenu(page);
  await keepsRoom('.rail');
  await openTab(page, 'Break');
  await keepsRoom('[data-breakage]');
  await page.getByRole('group', { name: 'node-1', exact: true }).press('Space');
  await keepsRoom('.inspector');
  await press(page, 'Tempo, rewind and undo');
  await keepsRoom('.timeline');
  expect(complaints).toEqual([]);
});

test('above the keyboard, a task and its buttons stay in sight', async () => {
  const { page, complaints } = await kubeglass.open(
    {
      size: { width: 390, height: 664 },
      touch: true,
      first: true,
      reducedMotion: true,
    },
    '#lesson=lost-label',
  );
  await page.getByRole('button', { name: 'Hint' }).waitFor();
  await openTab(page, 'Terminal');
  await page.locator('.terminal__screen').tap();
  await page.setViewportSize({ width: 390, height: 380 });
  await page.locator('.shell--typing').waitFor();
  const body = (await page.locator('.guide__body').boundingBox())!;
  const hint = (await page.getByRole('button', { name: 'Hint' }).boundingBox())!;
  expect(hint.y - body.y).toBeGreaterThanOrEqual(85);
  expect(hint.y + hint.height).toBeLessThanOrEqual(body.y + body.height);
  await terminalRows(page).toBeGreaterThanOrEqual(6);
  expect(complaints).toEqual([]);
});

test('at 200% zoom the stage keeps most of the height, and can have the full width', async () => {
  const { page, complaints } = await open(640, 360);
  await openTab(page, 'Terminal');
  await terminalRows(page).toBeGreaterThanOrEqual(6);
  const { width, height } = await stageBox(page);
  expect(width).toBeGreaterThanOrEqual(340);
  expect(height).toBeGreaterThanOrEqual(270);
  await hideGuide(page);
  await stageWidth(page).toBe(640);
  expect(complaints).toEqual([]);
});

test('on a phone the inspector leaves the stage as it is', async () => {
  const { page } = await open(390, 664);
  const { height } = await stageBox(page);
  await inspectNode(page);
  expect((await stageBox(page)).height).toBeCloseTo(height, 1);
  await openTab(page, 'YAML');
  expect((await stageBox(page)).height).toBeCloseTo(height, 1);
  expect((await page.locator('.inspector').boundingBox())!.height).toBeGreaterThan(300);
});

test('in a low window the list follows the current step, until the user scrolls away', async () => {
  const { page } = await open(900, 340, '');
  const body = page.locator('.status__body');
  const showsCurrent = () =>
    body.evaluate((element) => {
      const [box, current] = [element, element.querySelector('[aria-current]')].map((one) =>
        one?.getBoundingClientRect(),
      );
      return !!current && current.bottom <= box!.bottom + 1 && current.bottom > box!.top;
    });
  await press(page, 'Power off node-2');
  await expect.poll(showsCurrent).toBe(true);
  await press(page, 'Skip the wait');
  await body.getByText(/will evict/).waitFor();
  await expect.poll(showsCurrent).toBe(true);
  await body.hover();
  await page.mouse.wheel(0, -500);
  await expect.poll(showsCurrent).toBe(false);
  await press(page, 'Skip the wait');
  await body.getByText(/creates/).waitFor();
  await page.waitForTimeout(200);
  expect(await body.evaluate(({ scrollTop }) => scrollTop)).toBe(0);
});
