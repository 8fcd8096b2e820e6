import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { nginxDeployment } from '../harness/manifests.ts';
import { Kubeglass, phone } from './page.ts';
import { advanceTo, command, isReady, state } from './steps.ts';
import { textUnder } from './text-sizes.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('a lesson with the terminal open has no stage text under 12 px, whatever is happening', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '#lesson=pod-dies');
  await page.getByRole('region', { name: 'Lesson' }).waitFor();
  await isReady(page);
  await page.getByRole('tab', { name: 'Terminal' }).click();
  const stage = page.getByRole('region', { name: 'Stage' });
  const check = async (): Promise<void> => {
    for (const size of [
      { width: 1280, height: 720 },
      { width: 1366, height: 768 },
      { width: 1440, height: 900 },
    ]) {
      await page.setViewportSize(size);
      // The layout has caught up when the control plane fills the stage's width again.
      const margin = async () =>
        (await stage.boundingBox())!.width -
        (await page.getByRole('group', { name: 'Control plane', exact: true }).boundingBox())!.width;
      await expect.poll(async () => Math.round((await margin()) / 4)).toBe(5);
      for (const name of ['node-1', 'node-3'])
        expect(await isWithin(page.getByRole('group', { name, exact: true }), stage)).toBe(true);
      expect(await textUnder(page, 12), JSON.stringify(size)).toEqual([]);
    }
  };
  await check();
  await command(page, { type: 'speed', speed: 10 });
  await command(page, { type: 'play' });
  await command(page, { type: 'apply', manifest: nginxDeployment(20, 'many') });
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-2' });
  await advanceTo(page, (await state(page)).nowMs + 70_000);
  await page.getByRole('group', { name: 'Really' }).waitFor();
  await check();
  expect(complaints).toEqual([]);
});

test('the stage draws the pods that kubectl lists, on their nodes, also in the past', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '#start=shop');
  await isReady(page);
  await command(page, { type: 'speed', speed: 10 });
  await command(page, { type: 'kubectl', line: 'create deployment broken --image=nginx:nope' });
  await command(page, { type: 'kubectl', line: 'create quota none --hard=pods=0' });
  await command(page, { type: 'kubectl', line: 'scale deployment shop --replicas=4' });
  await advanceTo(page, (await state(page)).nowMs + 30_000);
  await command(page, { type: 'play' });
  const columns = 'NODE:.spec.nodeName,NAME:.metadata.name,READY:.status.containerStatuses[0].ready';
  const { stdout } = (await command(page, {
    type: 'kubectl',
    line: `get pods --no-headers -o custom-columns=${columns}`,
  }))!;
  const listed = stdout
    .trim()
    .split('\n')
    .map((row) => row.trim().replace(/ +/g, ' '))
    .sort();
  await command(page, { type: 'pause' });
  const { nowMs } = await state(page);
  const drawn = () =>
    page
      .locator('.node-card .pod:not(.pod--gone)')
      .evaluateAll((pods) =>
        pods
          .map((pod) => `${pod.closest('[role=group]')!.ariaLabel} ${pod.ariaLabel} ${pod.matches('.tone--ok')}`)
          .sort(),
      );
  const shop = page
    .getByRole('group', { name: 'Control plane', exact: true })
    .getByRole('group', { name: 'Deployment shop' });
  const check = async (): Promise<void> => {
    await expect.poll(drawn).toEqual(listed);
    await expect.poll(() => shop.getAttribute('aria-description')).toBe('3 of 4 ready');
    await expect.poll(() => shop.locator('.slot--missing').count()).toBe(1);
    await expect.poll(() => page.locator('[data-endpoint]').count()).toBe(3);
  };
  await check();
  await command(page, { type: 'play' });
  await command(page, { type: 'kubectl', line: 'scale deployment shop --replicas=0' });
  await advanceTo(page, (await state(page)).nowMs + 40_000);
  await page.locator('.request-failure').waitFor();
  await command(page, { type: 'seek', virtualTimeMs: nowMs - 1 });
  await check();
  expect(complaints).toEqual([]);
});

test("a pod that fits nowhere gets the scheduler's verdict on each node", async () => {
  const { page } = await kubeglass.open({ first: true, reducedMotion: true }, '#start=shop');
  await isReady(page);
  const manifest =
    '---\n{apiVersion: v1, kind: Pod, metadata: {name: big}, spec: {containers: [{name: c, image: nginx, resources: {requests: {cpu: 3950m}}}]}}';
  await command(page, { type: 'speed', speed: 10 });
  await command(page, { type: 'apply', manifest });
  await advanceTo(page, (await state(page)).nowMs + 3_000);
  await page.getByRole('group', { name: 'kube-scheduler' }).getByText('No node fits').waitFor();
  await expect.poll(() => page.locator('.node-label').getByText('Filtered: Insufficient cpu').count()).toBe(3);
  expect(await page.locator('.bars__row--overflows').count()).toBe(3);
});

test('dropping a node on the Users bar powers it off and opens nothing', async () => {
  const { page } = await kubeglass.open({ first: true, reducedMotion: true }, '#start=shop');
  await isReady(page);
  await page.getByRole('group', { name: 'node-3', exact: true }).hover({ position: { x: 30, y: 14 } });
  await page.mouse.down();
  const { x, y } = (await page.getByRole('group', { name: 'Users' }).getByRole('slider').boundingBox())!;
  await page.mouse.move(x + 100, y + 10, { steps: 8 });
  await page.mouse.up();
  await page.getByRole('group', { name: 'node-3 (powered off)' }).waitFor();
  expect(await page.locator('.users__chosen').count()).toBe(0);
  expect(await page.getByRole('complementary', { name: 'Inspector' }).count()).toBe(0);
});

/** Whether the whole of it is inside of another. */
async function isWithin(what: Locator, outer: Locator): Promise<boolean> {
  const [a, b] = [(await what.boundingBox())!, (await outer.boundingBox())!];
  return a.x >= b.x && a.y >= b.y && a.x + a.width <= b.x + b.width && a.y + a.height <= b.y + b.height;
}

test('on a phone the nodes are in sight while somebody types, and the edge of the drawer can be dragged', async () => {
  const { page } = await kubeglass.open({ size: phone });
  await isReady(page);
  await page.getByRole('tab', { name: 'Terminal' }).click();
  const stage = page.getByRole('region', { name: 'Stage' });
  for (const node of ['node-1', 'node-2', 'node-3'])
    await expect.poll(() => isWithin(page.getByRole('group', { name: node, exact: true }), stage)).toBe(true);
  expect(await textUnder(page, 12)).toEqual([]);
  const drawer = page.getByRole('region', { name: 'Panels' });
  const before = (await drawer.boundingBox())!;
  await page.getByRole('separator', { name: 'Height of the guide and panels' }).hover();
  const { y } = (await page.getByRole('separator').boundingBox())!;
  await page.mouse.down();
  await page.mouse.move(before.x + before.width / 2, y + 112);
  await page.mouse.up();
  expect((await drawer.boundingBox())!.height).toBeCloseTo(before.height - 100, -1);
});

test('on a page at twice its size the tray covers nothing', async () => {
  const { page } = await kubeglass.open({ size: { width: 720, height: 450 }, reducedMotion: true });
  await isReady(page);
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-2' });
  const tray = (await page.getByRole('region', { name: 'Power-off tray' }).boundingBox())!;
  for (const name of ['kube-apiserver', 'node-1', 'node-2', 'node-3']) {
    const { y, height } = (await page.getByRole('group', { name, exact: true }).boundingBox())!;
    expect(y + height, name).toBeLessThanOrEqual(tray.y);
  }
});

test.each([
  { language: 'en' },
  { language: 'ko' },
  { language: 'en', size: phone },
  { language: 'ko', size: phone },
  { language: 'en', size: { width: 1024, height: 768 } },
  { language: 'ko', size: { width: 1024, height: 768 } },
] as const)('the guide shows the status, and beside the stage also the current recovery step: %o', async (view) => {
  const { page } = await kubeglass.open(view);
  await isReady(page);
  await command(page, { type: 'apply', manifest: nginxDeployment(6, 'web') });
  await advanceTo(page, 60_000);
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-1' });
  await advanceTo(page, 130_000);
  const title = page.locator('.guide__title');
  await title.filter({ hasText: /NotReady/ }).waitFor();
  const guide = page.locator('.guide__body');
  await expect.poll(() => isWithin(title, guide)).toBe(true);
  expect(await guide.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  if (!('size' in view) || view.size !== phone)
    await expect.poll(() => isWithin(page.locator('.guide__timeline [aria-current]'), guide)).toBe(true);
});

test('a node whose memory is full says neither 0 % nor more than there is', async () => {
  const { page } = await kubeglass.open();
  await isReady(page);
  await command(page, { type: 'fault', fault: 'fill-memory', target: 'node-1' });
  await advanceTo(page, 95_000);
  const memory = page.getByRole('group', { name: 'node-1', exact: true }).locator('.bars__value').last();
  await expect.poll(async () => parseInt((await memory.textContent()) ?? '', 10)).toBeGreaterThan(90);
  expect(parseInt((await memory.textContent())!, 10)).toBeLessThanOrEqual(100);
});

test('who clicks Terminal and types is typing into it, not pressing the page’s keys', async () => {
  const { page } = await kubeglass.open();
  await isReady(page);
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await expect.poll(() => page.evaluate(() => document.activeElement?.getAttribute('aria-label'))).toBe('Terminal');
  await page.keyboard.type('kubectl get nodes');
  expect(await page.getByRole('dialog').count()).toBe(0);
  await page.getByRole('region', { name: 'Stage' }).waitFor();
});

test('another future that came further is on the timeline to its end, beyond the present', async () => {
  const { page } = await kubeglass.open();
  await isReady(page);
  await advanceTo(page, 100_000);
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-1' });
  await advanceTo(page, 120_000);
  await command(page, { type: 'seek', virtualTimeMs: 90_000 });
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-2' });
  await command(page, { type: 'pause' });
  const field = (await page.locator('.timeline__lanes').boundingBox())!;
  const share = async (what: Locator): Promise<number> => {
    const box = (await what.boundingBox())!;
    return (box.x + box.width - field.x) / field.width;
  };
  await expect.poll(() => share(page.locator('.timeline__ghost').first())).toBeCloseTo(1, 1);
  const { nowMs } = await state(page);
  expect(nowMs).toBeLessThan(110_000);
  expect(await share(page.getByRole('slider', { name: 'Timeline' }))).toBeCloseTo(nowMs / 120_000, 1);
});
