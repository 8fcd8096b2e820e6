import { deflateSync, strToU8 } from 'fflate';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { freshSession, workers } from '../../src/protocol/index.ts';
import { findings } from './accessibility.ts';
import { Finger } from './finger.ts';
import { Kubeglass, phone, type View } from './page.ts';
import { advanceTo, command } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

const topology = workers({
  count: 200,
  hollow: true,
  running: [{ name: 'web', image: 'nginx:1.14.2', replicas: 900 }],
});
const link = `#s=${Buffer.from(deflateSync(strToU8(JSON.stringify({ ...freshSession('fleet', topology), playheadUs: 30_000_000 })))).toString('base64url')}`;

const node = (page: Page, name: string) => page.getByRole('group', { name, exact: true });
const middle = async (page: Page, name: string): Promise<{ x: number; y: number; width: number }> => {
  const { x, y, width, height } = (await node(page, name).boundingBox())!;
  return { x: x + width / 2, y: y + height / 2, width };
};

/** Turns the wheel over a node until its cell is so wide. */
async function zoomIn(page: Page, name: string, width: number): Promise<void> {
  for (let turn = 0; turn < 80; turn++) {
    const at = await middle(page, name);
    if (at.width >= width) return;
    // Near its left edge, so that a node at the left of the stage stays in view.
    await page.mouse.move(at.x - 0.47 * at.width, at.y);
    await page.mouse.wheel(0, -100);
    await page.waitForTimeout(40);
  }
}

/** Opens the page on two hundred nodes that run nine hundred pods, with the clock paused. */
async function open(view: Partial<View> = {}): Promise<Awaited<ReturnType<Kubeglass['open']>>> {
  const visit = await kubeglass.open(view, link);
  const legend = visit.page.getByRole('region', { name: 'Legend' });
  await legend.waitFor({ timeout: 80_000 });
  await expect.poll(() => legend.textContent(), { timeout: 60_000 }).toContain('900 ready');
  await command(visit.page, { type: 'pause' });
  return visit;
}

async function dragNodeToTray(page: Page): Promise<void> {
  // When zoomed out, only a few nodes are elements.
  expect(await page.locator('.react-flow__node-fleet-cell').count()).toBeLessThan(12);
  await expect.poll(() => node(page, 'zone-a').textContent()).toContain('67 nodes');

  await zoomIn(page, 'node-1', 420);
  const pod = node(page, 'node-1').getByRole('button', { name: /^web-/ }).first();
  await pod.waitFor();
  const name = (await pod.getAttribute('aria-label'))!;
  await pod.click();
  await page.getByRole('complementary', { name: 'Inspector' }).getByRole('heading', { name }).waitFor();
  await page.getByRole('complementary', { name: 'Inspector' }).getByText('node-1', { exact: true }).first().waitFor();

  await page.getByRole('button', { name: 'Fit the stage' }).click();
  await page.waitForTimeout(300);
  // Beside its pods: in the middle one of them may be hit.
  const box = (await node(page, 'node-1').boundingBox())!;
  const at = { x: box.x + box.width * 0.75, y: box.y + box.height * 0.85 };
  await page.mouse.click(at.x, at.y);
  await page.getByRole('complementary', { name: 'Inspector' }).getByRole('heading', { name: 'node-1' }).waitFor();
  await page.mouse.move(at.x, at.y);
  await page.mouse.down();
  await page.mouse.move(at.x + 30, at.y + 30, { steps: 4 });
  const tray = (await page.getByRole('region', { name: 'Power-off tray' }).boundingBox())!;
  await page.mouse.move(tray.x + tray.width / 2, tray.y + tray.height / 2, { steps: 6 });
  await page.mouse.up();
  await page.getByRole('group', { name: 'node-1 (powered off)' }).waitFor();

  await advanceTo(page, 100_000);
  const answer = command(page, { type: 'kubectl', line: 'kubectl get node node-1 --no-headers' });
  await advanceTo(page, 101_000);
  expect((await answer)?.stdout).toMatch(/^node-1 +NotReady/);
  await expect.poll(() => node(page, 'node-1').textContent()).toContain('powered off');
  await expect.poll(() => node(page, 'zone-a').textContent()).toContain('66 of them Ready');
  await expect.poll(() => page.getByRole('region', { name: 'Legend' }).textContent()).toMatch(/[1-9] not ready/);
}

async function moveWithKeyboard(page: Page): Promise<void> {
  const focused = () =>
    page.evaluate(() =>
      (
        globalThis as unknown as { document: { activeElement: { getAttribute(name: string): string | null } } }
      ).document.activeElement.getAttribute('aria-label'),
    );
  const press = async (...keys: readonly string[]): Promise<string | null> => {
    for (const key of keys) await page.keyboard.press(key);
    return focused();
  };
  await node(page, 'zone-a').focus();
  expect(await press('ArrowRight')).toBe('zone-b');
  expect(await press('ArrowDown')).toBe('node-2');
  expect(await press('ArrowRight')).toBe('node-5');
  await node(page, 'node-5').getByRole('button').first().waitFor();
  expect(await press('Shift+ArrowDown')).toMatch(/^web-/);
  expect(await press('Shift+ArrowUp')).toBe('node-5');
  expect(await press('Shift+ArrowUp')).toBe('zone-b');
  expect(await findings(page)).toEqual([]);
}

async function powerOffInFrame(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Fit the stage' }).click();
  await page.waitForTimeout(300);
  const from = await middle(page, 'node-1');
  await page.keyboard.down('Shift');
  await page.mouse.move(from.x - from.width * 0.6, from.y - from.width * 0.6);
  await page.mouse.down();
  await page.mouse.move(from.x + from.width * 2.4, from.y + from.width * 0.4, { steps: 5 });
  await page.mouse.up();
  await page.keyboard.up('Shift');
  const picked = page.getByRole('region', { name: '3 nodes selected' });
  await picked.getByRole('button', { name: 'Power off' }).click();
  await page.getByRole('group', { name: 'node-1 (powered off)' }).waitFor();
  await page.getByRole('group', { name: 'node-7 (powered off)' }).waitFor();
}

test('zoom to a pod, drag a node to the tray, move with the keyboard, and power off the nodes in a frame', async () => {
  const { page, complaints } = await open();
  await dragNodeToTray(page);
  await command(page, { type: 'fault', fault: 'power-on', target: 'node-1' });
  await page.getByRole('group', { name: 'node-1 (powered off)' }).waitFor({ state: 'detached' });
  // An action on the stage puts the guide back in the inspector's place.
  await page.getByRole('region', { name: 'Cluster status' }).waitFor();
  await moveWithKeyboard(page);
  await powerOffInFrame(page);
  expect(complaints).toEqual([]);
}, 180_000);

test('with fingers, on a phone: swipe, pinch, and hold a node to drag it to the tray', async () => {
  const { page, complaints } = await open({ size: phone, touch: true });
  const finger = await Finger.on(page);
  const home = await middle(page, 'zone-a');
  await finger.drag({ x: home.x, y: home.y }, { x: home.x, y: home.y - 80 });
  await expect.poll(async () => (await middle(page, 'zone-a')).y).toBeLessThan(home.y - 60);
  await page.getByRole('button', { name: 'Fit the stage' }).tap();
  await expect.poll(async () => Math.round((await middle(page, 'zone-a')).y)).toBe(Math.round(home.y));

  for (let pinch = 0; pinch < 2; pinch++) {
    await finger.touch({ x: 180, y: home.y }, { x: 210, y: home.y });
    for (const apart of [30, 55, 80, 105])
      await finger.move({ x: 180 - apart, y: home.y }, { x: 210 + apart, y: home.y });
    await finger.lift();
  }
  await expect.poll(async () => (await middle(page, 'zone-a')).width).toBeGreaterThan(home.width * 6);
  // So near that a pod can be told from its node, and is chosen by a tap.
  await page.touchscreen.tap(110, home.y + 40);
  const sheet = page.getByRole('complementary', { name: 'Inspector' });
  await sheet.getByRole('heading', { name: /^(node|web)-/ }).waitFor();
  await sheet.getByRole('button', { name: 'Close' }).tap();
  await sheet.waitFor({ state: 'detached' });

  await page.getByRole('button', { name: 'Fit the stage' }).tap();
  await page.waitForTimeout(300);
  const at = { x: home.x, y: home.y };
  await finger.touch(at);
  await page.waitForTimeout(300);
  await finger.move({ x: at.x, y: at.y + 10 });
  const tray = page.getByRole('region', { name: 'Power-off tray' });
  await tray.waitFor();
  await page.waitForTimeout(300);
  const box = (await tray.boundingBox())!;
  await finger.move({ x: box.x + box.width / 2, y: box.y + box.height / 2 });
  await finger.lift();
  await page.getByRole('group', { name: /^node-\d+ \(powered off\)$/ }).waitFor();
  expect(complaints).toEqual([]);
});
