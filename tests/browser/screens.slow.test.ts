import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from './accessibility.ts';
import { Finger, middleOf } from './finger.ts';
import { Kubeglass, phone } from './page.ts';
import { command, isReady, openMenu } from './steps.ts';
import { switchView } from './switch-view.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

/** The names of the buttons and tabs around the stage whose center is off the screen or covered. */
const outOfReach = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    [
      ...document.querySelectorAll(
        '.phone-bar button, .top-bar button, .drawer .tabs__bar button, .time button, .timeline__tools button',
      ),
    ]
      .filter((button) => {
        const { x, y, width, height } = button.getBoundingClientRect();
        if (width === 0 || (button as HTMLButtonElement).disabled) return false;
        const top = document.elementFromPoint(x + width / 2, y + height / 2);
        return top === null || !button.contains(top);
      })
      .map((button) => button.getAttribute('aria-label') ?? button.textContent),
  );

const tablet = { width: 820, height: 1180 };
const SIZES = [
  { width: 1200, height: 720 },
  { width: 1024, height: 768 },
  tablet,
  { width: 844, height: 390 },
  { width: 390, height: 664 },
];
const touchScreen = { size: phone, touch: true, first: true, reducedMotion: true };

async function dragsNodeByItsHandle(page: Page): Promise<void> {
  await command(page, { type: 'pause' });
  const handle = page.getByText('Drag to power off');
  const finger = await Finger.on(page);
  const from = await middleOf(handle);
  await finger.pull(from, { x: from.x, y: from.y + 60 });
  const tray = page.getByRole('region', { name: 'Power-off tray' });
  await tray.waitFor();
  // As with a mouse, a node that is put back keeps its power.
  await finger.move(from);
  await finger.lift();
  await tray.waitFor({ state: 'detached' });
  await command(page, { type: 'play' });
  await handle.tap();
  await page.getByRole('group', { name: /powered off/ }).waitFor();
}

test('on small screens every control is in reach in both languages, and a finger drags a node by its handle', async () => {
  const { page, complaints } = await kubeglass.open(touchScreen, '#start=shop');
  await isReady(page);
  for (const language of ['ko', 'en'] as const) {
    await openMenu(page);
    await page.getByRole('button', { name: /^(Language|언어)$/ }).tap();
    await page.getByRole('tab', { name: language === 'ko' ? '터미널' : 'Terminal' }).waitFor();
    for (const size of SIZES) {
      await switchView(page, { size });
      await expect.poll(() => outOfReach(page), { message: `${language} ${size.width}×${size.height}` }).toEqual([]);
    }
  }
  await switchView(page, { size: tablet });
  await dragsNodeByItsHandle(page);
  expect(complaints).toEqual([]);
});

async function keepsUsersInView(page: Page): Promise<void> {
  const boxOf = async (selector: string) => (await page.locator(selector).first().boundingBox())!;
  const [stage, service, users, tray, credit] = await Promise.all(
    ['.stage', '.service', '.users', '.tray', '.react-flow__attribution'].map(boxOf),
  );
  expect(service.y).toBeGreaterThan(stage.y);
  expect(users.y + users.height).toBeLessThanOrEqual(Math.min(tray.y, credit.y));
  expect(tray.x + tray.width).toBeLessThanOrEqual(credit.x);
}

test("on a phone, a failed node's pods stay in place and the users stay in view", async () => {
  const { page, complaints } = await kubeglass.open({ ...touchScreen, reducedMotion: false }, '');
  await isReady(page);
  const node = page.getByRole('group', { name: 'node-2', exact: true });
  const podsTop = (): Promise<number> =>
    node.evaluate((element) => element.querySelector<HTMLElement>('.node-card__pods')!.offsetTop);
  const before = await podsTop();
  // Auto tempo would race through the wait that is checked here.
  await command(page, { type: 'speed', speed: 1 });
  await dragsNodeByItsHandle(page);
  await node.getByRole('group', { name: 'Really' }).getByText('off').waitFor();
  await expect
    .poll(() => node.getByRole('group', { name: 'Kubernetes believes' }).innerText())
    .toMatch(/^Believed\s+Ready/);
  expect(await podsTop()).toBe(before);

  await command(page, { type: 'speed', speed: 10 });
  await page.locator('.users__trouble').waitFor();
  await command(page, { type: 'pause' });
  for (const language of ['en', 'ko'] as const) {
    await switchView(page, { language });
    await keepsUsersInView(page);
  }
  expect(complaints).toEqual([]);
});

async function scrollsTablesAndOffersKeys(page: Page): Promise<void> {
  await page.getByRole('textbox', { name: 'Terminal' }).focus();
  await page.keyboard.type('kubectl get pods -o wide -w\n');
  const rows = page.locator('.xterm-rows');
  await rows
    .getByText(/shop-\S+ +1\/1 +Running .* node-\d/)
    .first()
    .waitFor();
  expect(
    await page.locator('.terminal__screen').evaluate((screen) => screen.scrollWidth - screen.clientWidth),
  ).toBeGreaterThan(200);
  const keys = page.getByRole('toolbar', { name: 'Keys' });
  await keys.getByRole('button', { name: 'Ctrl C: interrupt' }).tap();
  const text = async (): Promise<string> => (await rows.innerText()).replaceAll('\u00a0', ' ');
  await expect.poll(text).toMatch(/\^C\s*~ \$\s*$/);
  await keys.getByRole('button', { name: 'Previous command' }).tap();
  await expect.poll(text).toMatch(/\^C\s*~ \$ kubectl get pods -o wide -w\s*$/);
}

async function suggestsCommands(page: Page): Promise<void> {
  await page.getByRole('textbox', { name: '터미널' }).waitFor();
  const rows = page.locator('.xterm-rows');
  await rows.getByText('~ $').waitFor();
  expect(await findings(page)).toEqual([]);
  await page.getByRole('button', { name: 'kubectl get nodes' }).click();
  await rows.getByText(/node-3 +Ready/).waitFor();
}

async function showsRailAsSheet(page: Page): Promise<void> {
  await openMenu(page);
  await page.getByRole('tab', { name: '만들기' }).click();
  await page.getByRole('tabpanel').getByRole('button', { name: '디플로이먼트', exact: true }).waitFor();
  expect(await findings(page)).toEqual([]);
  await openMenu(page);
  await page.getByRole('tab', { name: '장애' }).click();
  await page.getByRole('button', { name: '노드 전원 끄기', exact: true }).click();
  await page.getByRole('button', { name: 'node-1', exact: true }).click();
  await page.getByRole('tabpanel', { name: '장애' }).waitFor({ state: 'detached' });
  await page.getByRole('group', { name: 'node-1 (' }).waitFor();
}

test('on a phone, a link opens the terminal, which scrolls tables and offers keys, and the rail is a sheet', async () => {
  const { page, complaints } = await kubeglass.open({ ...touchScreen, theme: 'dark', language: 'ko' }, '#terminal');
  await isReady(page);
  await command(page, { type: 'speed', speed: 20 });
  await suggestsCommands(page);
  await switchView(page, { language: 'en' });
  await scrollsTablesAndOffersKeys(page);
  await switchView(page, { language: 'ko' });
  await showsRailAsSheet(page);
  expect(complaints).toEqual([]);
});
