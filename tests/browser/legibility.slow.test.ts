import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { nginxDeployment } from '../harness/manifests.ts';
import { desktop, Kubeglass, phone } from './page.ts';
import { advanceTo, command, isReady, state } from './steps.ts';
import { switchView } from './switch-view.ts';
import { textUnder } from './text-sizes.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('a lesson with the terminal open has no stage text under 12 px, whatever is happening', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '#lesson=node-dies');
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
      await expect.poll(async () => Math.round((await margin()) / 4)).toBe(8);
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

/** Whether one element lies entirely inside another. */
async function isWithin(what: Locator, outer: Locator): Promise<boolean> {
  const [a, b] = [(await what.boundingBox())!, (await outer.boundingBox())!];
  return a.x >= b.x && a.y >= b.y && a.x + a.width <= b.x + b.width && a.y + a.height <= b.y + b.height;
}

test('on a phone the nodes stay in view above the terminal, and its edge can be dragged', async () => {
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

test('the timeline ends at the present despite a longer future, and at 200% zoom the power-off tray covers nothing', async () => {
  const { page } = await kubeglass.open({ reducedMotion: true });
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
  await page.getByRole('button', { name: 'Other futures: 1' }).waitFor();
  expect((await state(page)).nowMs).toBeLessThan(110_000);
  expect(await share(page.getByRole('slider', { name: 'Timeline' }))).toBeCloseTo(1, 1);

  await switchView(page, { size: { width: 720, height: 450 } });
  const tray = (await page.getByRole('region', { name: 'Power-off tray' }).boundingBox())!;
  for (const name of ['Control plane', 'node-1', 'node-2', 'node-3']) {
    const { y, height } = (await page.getByRole('group', { name, exact: true }).boundingBox())!;
    expect(y + height, name).toBeLessThanOrEqual(tray.y);
  }
});

test('at each size and in each language, the guide shows the status, and beside the stage the recovery step', async () => {
  const { page } = await kubeglass.open();
  await isReady(page);
  await Promise.all([command(page, { type: 'apply', manifest: nginxDeployment(6, 'web') }), advanceTo(page, 60_000)]);
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-1' });
  await advanceTo(page, 130_000);
  const title = page.locator('.guide__title');
  const guide = page.locator('.guide__body');
  for (const language of ['en', 'ko'] as const)
    for (const size of [desktop, { width: 1024, height: 768 }, phone]) {
      const message = `${language}, ${size.width} px`;
      await switchView(page, { size, language });
      await title.filter({ hasText: /NotReady/ }).waitFor();
      await expect.poll(() => isWithin(title, guide), { message }).toBe(true);
      expect(await guide.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth), message).toBe(0);
      if (size !== phone)
        await expect
          .poll(() => isWithin(page.locator('.account__steps [aria-current]'), guide), { message })
          .toBe(true);
    }
});

test('at 1280×720, seven steps fit in both languages, and the first result has three other controls', async () => {
  const { page } = await kubeglass.open({ first: true, size: { width: 1280, height: 720 } }, '');
  await isReady(page);
  const status = page.locator('.status');
  const expectSevenSteps = async (): Promise<void> => {
    for (const language of ['ko', 'en'] as const) {
      await switchView(page, { language });
      await expect.poll(() => status.getByRole('listitem').count()).toBe(7);
      const hidden = await page
        .locator('.status > .guide__body, .status__body')
        .evaluateAll((parts) => parts.map(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight));
      expect(hidden, language).toEqual([0, 0]);
    }
  };
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-2' });
  await advanceTo(page, 450_000);
  await expectSevenSteps();
  await status.getByRole('heading').hover();
  await expect
    .poll(() => status.locator('button:not(li *)').allTextContents())
    .toEqual(['Rewind and get it to zero', 'Start the course', '']);
  for (const [index, line] of [
    'set image deployment/shop shop=nginx:1.28',
    'scale deployment shop --replicas=16',
  ].entries()) {
    await Promise.all([command(page, { type: 'kubectl', line }), advanceTo(page, 520_000 + 60_000 * index)]);
    await status.getByText(line).waitFor();
    await expectSevenSteps();
  }
});
