import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Locator, Page } from 'playwright-core';
import { Finger, middleOf, settled, type Spot } from './finger.ts';
import { Kubeglass, phone } from './page.ts';
import { advanceTo, command, isReady, nodesAre, openMenu, state } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

const node = (page: Page, name: string): Locator => page.getByRole('group', { name, exact: true });
const pods = (page: Page): Locator => page.getByRole('button', { name: /^web-/ });
/** The notice that shows a command line. */
const told = (page: Page, line: string): Locator => page.locator('.notice__code', { hasText: line });
const below = ({ x, y }: Spot, by: number): Spot => ({ x, y: y + by });

/** Three pods on three nodes, and a clock that runs. */
async function withPods(page: Page): Promise<void> {
  await isReady(page);
  await command(page, { type: 'speed', speed: 20 });
  await command(page, { type: 'kubectl', line: 'create deployment web --image=nginx --replicas=3' });
  await advanceTo(page, 60_000);
  await command(page, { type: 'speed', speed: 1 });
  await command(page, { type: 'play' });
}

async function mouseDrag(page: Page, from: Spot, to: Spot): Promise<void> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 6 });
  await page.mouse.up();
}

test('with a mouse', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true });
  await withPods(page);
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await node(page, 'kube-scheduler').dblclick();
  await inspector.getByRole('tab', { name: 'Inside', selected: true }).waitFor();

  await node(page, 'node-1').click({ button: 'right', position: { x: 60, y: 12 } });
  await page.getByRole('menu').getByRole('menuitem', { name: 'Drain' }).waitFor();
  await page.keyboard.press('Escape');

  const name = await pods(page).first().getAttribute('aria-label');
  const pod = await middleOf(pods(page).first());
  // Back inside: nothing happened.
  await mouseDrag(page, pod, below(pod, 20));
  expect(await page.getByText(/^kubectl delete/).count()).toBe(0);
  await mouseDrag(page, pod, below(pod, 300));
  await told(page, `kubectl delete pod ${name} --wait=false`).waitFor();

  await page.getByRole('group', { name: 'node-3', exact: true }).press('p');
  const lying = node(page, 'node-3 (powered off)');
  const plug = await settled(lying);
  await mouseDrag(page, { x: plug.x + 12, y: plug.y + 12 }, { x: plug.x, y: plug.y - 200 });
  await lying.waitFor({ state: 'detached' });

  // What is dropped is applied; a file of another kind says so.
  const stage = page.getByRole('main');
  const drop = async (file: string, text: string): Promise<void> => {
    const transfer = await page.evaluateHandle(
      ([called, content]) => {
        const data = new DataTransfer();
        data.items.add(new File([content!], called!));
        return data;
      },
      [file, text],
    );
    await stage.dispatchEvent('dragover', { dataTransfer: transfer });
    await page.getByText('Drop to apply').waitFor();
    await stage.dispatchEvent('drop', { dataTransfer: transfer });
  };
  await drop('blue.yaml', 'apiVersion: v1\nkind: Namespace\nmetadata: {name: blue}\n');
  await told(page, 'cat blue.yaml | kubectl apply -f -').waitFor();
  expect((await command(page, { type: 'kubectl', line: 'get namespace blue -o name' }))?.stdout).toBe(
    'namespace/blue\n',
  );

  const line = (await page.getByRole('slider', { name: 'Timeline' }).locator('..').locator('..').boundingBox())!;
  await mouseDrag(page, { x: line.x + line.width - 4, y: line.y + 40 }, { x: line.x + line.width / 2, y: line.y + 40 });
  await expect.poll(async () => (await state(page)).playheadMs).not.toBeNull();
  await page.getByRole('button', { name: 'Back to now' }).click();
  await expect.poll(async () => (await state(page)).playheadMs).toBeNull();

  // A scenario or a session is no manifest: it begins.
  await drop('two.yaml', 'nodes: 2\nhollow: true\n');
  await nodesAre(page, 3);
  expect(complaints).toEqual([]);
});

test('in the demo shop, a node is dragged above the tray and dropped on the Users bar', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '#start=shop');
  await isReady(page);
  await command(page, { type: 'pause' });
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await node(page, 'node-3').hover({ position: { x: 30, y: 14 } });
  await page.mouse.down();
  const { x, y } = (await page
    .getByRole('group', { name: 'Users' })
    .getByRole('slider', { name: 'Recent requests' })
    .boundingBox())!;
  await page.mouse.move(x + 100, y + 10, { steps: 8 });
  const isInHand = (card: Element, at: number[]) => card.contains(document.elementFromPoint(at[0]!, at[1]!));
  expect(await node(page, 'node-3').evaluate(isInHand, [x + 100, y + 10])).toBe(true);
  await page.mouse.up();
  await node(page, 'node-3 (powered off)').waitFor();
  expect(await page.locator('.users__chosen').count()).toBe(0);
  expect(await inspector.count()).toBe(0);

  // The inspector takes no room from the stage.
  const stage = page.getByRole('region', { name: 'Stage' });
  const before = await stage.boundingBox();
  await node(page, 'node-1').locator('.node-card__name').dblclick();
  await inspector.getByRole('tab', { name: 'Inside', selected: true }).waitFor();
  expect(await stage.boundingBox()).toEqual(before);
  expect(complaints).toEqual([]);
});

test('with fingers, on a phone', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true, size: phone, touch: true });
  await withPods(page);
  const finger = await Finger.on(page);
  const menu = page.getByRole('menu');
  const sheet = page.getByRole('complementary', { name: 'Inspector' });

  await node(page, 'kube-scheduler').tap();
  await sheet.getByRole('heading', { name: 'kube-scheduler' }).waitFor();
  await sheet.getByRole('button', { name: 'Close' }).tap();
  await sheet.waitFor({ state: 'detached' });

  // The drawing fits, so neither a swipe nor a pinch moves it.
  const home = await settled(node(page, 'node-1'));
  const client = await middleOf(node(page, 'kubectl'));
  await finger.drag(client, below(client, 120));
  const spread = await middleOf(node(page, 'node-1'));
  await finger.touch(spread, below(spread, 40));
  await finger.move(below(spread, -20), below(spread, 60));
  await finger.move(below(spread, -50), below(spread, 90));
  await finger.lift();
  expect(await settled(node(page, 'node-1'))).toEqual(home);

  // One that rests calls up the menu, and from there several can be chosen.
  const head = { x: home.x + 60, y: home.y + 16 };
  await finger.hold(head, menu);
  await menu.getByRole('menuitem', { name: /^Add to selection/ }).tap();
  const chosen = page.getByRole('region', { name: 'Selection' });
  await pods(page).first().tap();
  expect(await chosen.getByRole('status').innerText()).toBe('1 node, 1 pod');
  await chosen.getByRole('button', { name: 'Clear selection' }).tap();

  // One that rests a little and then moves takes what is under it.
  const take = async (from: Spot, what: Locator): Promise<void> => {
    await finger.touch(from);
    await page.waitForTimeout(300);
    await finger.move(below(from, 10));
    await what.waitFor();
  };
  const tray = page.getByRole('region', { name: 'Power-off tray' });
  await take(head, tray);
  await finger.move(below(head, 40));
  await finger.move(await middleOf(tray));
  await finger.lift();
  await node(page, 'node-1 (powered off)').waitFor();
  await node(page, 'node-1 (powered off)').getByRole('button', { name: 'Power on' }).tap();
  await node(page, 'node-1 (powered off)').waitFor({ state: 'detached' });
  const name = await pods(page).first().getAttribute('aria-label');
  await pods(page).first().tap();
  await sheet.waitFor();
  const held = await middleOf(pods(page).first());
  await take(held, page.getByText('Drag out of the node to delete'));
  await finger.move(below(held, -60));
  await finger.move({ x: held.x, y: 60 });
  await finger.lift();
  // The guide takes the sheet back, to list the steps.
  await sheet.waitFor({ state: 'detached' });
  const firstStep = page.getByRole('list', { name: 'What happened' }).getByRole('listitem').first();
  await firstStep.filter({ hasText: new RegExp(`deletes \\S*${name!.split('-').at(-1)}`) }).waitFor();

  // A row follows a finger on its name at once, and a slip doesn't power it off.
  await page.getByRole('button', { name: 'Control plane', expanded: true }).tap();
  const row = await settled(node(page, 'node-3'));
  const plate = { x: row.x + 40, y: row.y + row.height - 12 };
  await finger.pull(plate, { ...plate, x: plate.x + 20 });
  await expect.poll(async () => Math.round((await node(page, 'node-3').boundingBox())!.x - row.x)).toBe(20);
  await tray.getByText('Drop here to power off').waitFor();
  await page.waitForTimeout(150);
  await finger.lift();
  await tray.waitFor({ state: 'detached' });

  await openMenu(page);
  await page.getByRole('tab', { name: 'Build' }).tap();
  await page.getByRole('tabpanel').getByRole('button', { name: 'Node', exact: true }).tap();
  await node(page, 'node-4').waitFor();
  await page.getByRole('button', { name: 'Tempo, rewind and undo' }).tap();
  await page.getByRole('button', { name: 'Undo', exact: true }).tap();
  await node(page, 'node-4').waitFor({ state: 'detached' });

  await page.getByRole('button', { name: 'Pause' }).tap();
  const { nowMs } = await state(page);
  await page.getByRole('button', { name: 'Next event' }).tap();
  await expect.poll(async () => (await state(page)).nowMs).toBeGreaterThan(nowMs);
  const line = (await page.getByRole('slider', { name: 'Timeline' }).locator('..').locator('..').boundingBox())!;
  await finger.pull({ x: line.x + line.width - 4, y: line.y + 40 }, { x: line.x + line.width / 2, y: line.y + 40 });
  // The finger stops before it lifts. Otherwise the swipe is a fling, and Chromium uses the next tap to cancel it.
  await page.waitForTimeout(150);
  await finger.lift();
  await expect.poll(async () => (await state(page)).playheadMs).not.toBeNull();
  await page.getByRole('button', { name: 'Back to now' }).tap();
  await expect.poll(async () => (await state(page)).playheadMs).toBeNull();
  expect(complaints).toEqual([]);
});

test('on a phone, a flick takes a node by its pod, and etcd by its middle', async () => {
  const { page, complaints } = await kubeglass.open(
    { reducedMotion: true, size: phone, touch: true, first: true },
    '#start=demo',
  );
  await isReady(page);
  const finger = await Finger.on(page);
  for (const part of [node(page, 'etcd'), node(page, 'node-1').getByRole('button', { name: /^shop-/ })]) {
    const from = await middleOf(part);
    await finger.flick(from, below(from, 150));
    await node(page, 'What still works?').waitFor();
  }
  await node(page, 'node-1 (powered off)').waitFor();
  await page.getByRole('button', { name: 'Repair all' }).tap();
  await node(page, 'What still works?').waitFor({ state: 'detached' });
  expect(complaints).toEqual([]);
});

test("a pod that is dropped on another node is deleted, and the guide says that pods can't move", async () => {
  const { page } = await kubeglass.open({ reducedMotion: true }, '#start=demo');
  await isReady(page);
  const pod = await middleOf(node(page, 'node-1').getByRole('button', { name: /^cart-/ }));
  await mouseDrag(page, pod, await middleOf(node(page, 'node-3')));
  await page.getByText("Pods can't move between nodes").waitFor();
  expect(await page.getByRole('complementary', { name: 'Inspector' }).count()).toBe(0);
});

test('with the keyboard', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true });
  await withPods(page);
  const focused = (): Promise<string | null> => page.evaluate(() => document.activeElement!.getAttribute('aria-label'));
  await node(page, 'node-1').focus();
  await page.keyboard.press('ArrowRight');
  expect(await focused()).toBe('node-2');
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Cordon', exact: true }).waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('menu').waitFor({ state: 'detached' });
  expect(await focused()).toBe('node-2');
  await page.keyboard.press('p');
  await node(page, 'node-2 (powered off)').waitFor();

  const body = page.locator('body');
  const later = async (key: string): Promise<void> => {
    const { nowMs } = await state(page);
    await body.press(key);
    await expect.poll(async () => (await state(page)).nowMs).toBeGreaterThan(nowMs);
  };
  await page.evaluate(() => (document.activeElement as HTMLElement).blur());
  await body.press(' ');
  await page.getByRole('button', { name: 'Play' }).waitFor();
  await later('.');
  // 50 s of silence.
  await page.getByRole('button', { name: /Skip the wait/ }).waitFor();
  await later('w');
  await page.getByText(/^Skipped/).waitFor();
  await later(',');

  await page.getByRole('slider', { name: 'Timeline' }).focus();
  await page.keyboard.press('Shift+ArrowLeft');
  expect((await state(page)).playheadMs).not.toBeNull();
  await page.keyboard.press('End');
  await expect.poll(async () => (await state(page)).playheadMs).toBeNull();

  await command(page, { type: 'pause' });
  await body.press('?');
  const keyMap = page.getByRole('dialog', { name: 'Keyboard' });
  await keyMap.waitFor();
  await page.keyboard.press('Escape');
  await keyMap.waitFor({ state: 'detached' });
  // In the editor, ? and Space are text.
  await page.getByRole('tab', { name: 'Manifest' }).click();
  const editor = page.getByRole('textbox', { name: 'Manifest' });
  await editor.click();
  await page.keyboard.type('? ');
  expect(await editor.textContent()).toContain('? ');
  expect(await keyMap.count()).toBe(0);
  expect(await page.getByRole('button', { name: 'Play' }).count()).toBe(1);
  expect(complaints).toEqual([]);
});

test("a cluster that doesn't fit can be panned and pinched", async () => {
  const { page } = await kubeglass.open({ reducedMotion: true, size: phone, touch: true });
  await isReady(page);
  for (let at = 4; at <= 48; at++) await command(page, { type: 'fault', fault: 'add-node', target: `node-${at}` });
  await node(page, 'node-48').waitFor({ state: 'attached' });
  await command(page, { type: 'pause' });
  const [finger, first] = [await Finger.on(page), node(page, 'node-1')];
  const [home, middle] = [await settled(first), await middleOf(first)];
  await finger.drag(below(middle, 120), middle);
  await expect.poll(async () => (await first.boundingBox())!.y).toBeLessThan(home.y - 60);
  await finger.touch(middle, below(middle, 40));
  await finger.move(below(middle, -20), below(middle, 60));
  await finger.move(below(middle, -50), below(middle, 90));
  await finger.lift();
  await expect.poll(async () => (await first.boundingBox())!.width).toBeGreaterThan(home.width);
  await page.getByRole('button', { name: 'Fit the stage' }).tap();
  await expect.poll(() => first.boundingBox()).toEqual(home);
});
