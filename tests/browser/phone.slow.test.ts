import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Finger, settled } from './finger.ts';
import { Kubeglass } from './page.ts';
import { PHONES } from './play/steps.ts';
import { survey } from './play/survey.ts';
import { command, isLoaded } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

const [SMALL] = PHONES;

async function open(size: (typeof PHONES)[number], hash = '', reducedMotion = false) {
  const visit = await kubeglass.open({ size, touch: true, first: true, reducedMotion }, hash);
  await isLoaded(visit.page);
  return visit;
}

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const faults = async (page: Page) => (await page.evaluate(survey)).faults;

/** Whether all of an element is on the screen, with nothing over it. */
const isInSight = (what: Locator): Promise<boolean> =>
  what.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return [y + 2, y + height - 2].every((at) => element.contains(document.elementFromPoint(x + width / 2, at)));
  });

/** The places of the nodes, the pods, the Services and the control plane's cards. */
const picture = (page: Page): Promise<string[]> =>
  page
    .locator('#stage :is(.react-flow__node, .pod, .control-plane__actor, .workload)')
    .evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));

test.each(PHONES)('at %o, the opening shows its headline, its step and its action', async (size) => {
  const { page, complaints } = await open(size);
  await expect.poll(() => faults(page)).toEqual([]);
  await button(page, 'Power off node-2').tap();
  const steps = page.getByRole('list', { name: 'What happened' }).getByRole('listitem');
  await expect.poll(() => isInSight(steps.filter({ hasText: 'will mark it NotReady' }))).toBe(true);
  expect(await isInSight(page.getByRole('img', { name: /node-2/ }).first())).toBe(true);
  await expect.poll(() => faults(page)).toEqual([]);
  const primary = button(page, 'Rewind and get it to zero');
  await primary.waitFor({ timeout: 120_000 });
  await expect.poll(() => isInSight(steps.last())).toBe(true);
  expect(await Promise.all([page.locator('.guide__title'), primary].map(isInSight))).toEqual([true, true]);
  await button(page, 'Earlier step').tap();
  await button(page, 'Back to now').waitFor();
  await expect.poll(() => isInSight(steps.nth(-2))).toBe(true);
  // A swipe moves the selection, so that the stage shows the step that is in sight.
  const { x, y, width } = await settled(steps.nth(-2));
  const finger = await Finger.on(page);
  // It goes well past half a step and rests, so that the result doesn't depend on the speed of a fling.
  await finger.pull({ x: x + 10, y: y + 20 }, { x: x + width * 0.9, y: y + 20 });
  await page.waitForTimeout(300);
  await finger.lift();
  await steps.nth(-3).getByRole('button', { pressed: true }).waitFor();
  await button(page, 'Later step').tap();
  await expect.poll(() => isInSight(steps.nth(-2))).toBe(true);
  await button(page, 'Later step').tap();
  await expect.poll(() => isInSight(steps.last())).toBe(true);
  await button(page, 'Later step').tap();
  await button(page, 'Back to now').waitFor({ state: 'detached' });
  expect(complaints).toEqual([]);
});

test('the sheet shows the current step, also while steps are added before the one that is awaited', async () => {
  const { page } = await open(SMALL);
  await button(page, 'Power off node-2').tap();
  const list = page.getByRole('list', { name: 'What happened' });
  const seen = await list.evaluate(async (row) => {
    const pairs = new Set<string>();
    while (row.hasAttribute('data-growing')) {
      const current = [...row.children].findIndex((step) => step.hasAttribute('aria-current'));
      if (current >= 0) pairs.add(`${current + 1} shows ${Math.round(row.scrollLeft / row.clientWidth) + 1}`);
      await new Promise(requestAnimationFrame);
    }
    return [...pairs];
  });
  expect(seen).toContain('5 shows 5');
  expect(seen.filter((pair) => !/^(\d) shows \1$/.test(pair))).toEqual([]);
});

test('selecting and pulling the sheet leave the picture in place, and a workload scales in the sheet', async () => {
  // Otherwise node-2 nods, to show that it can be dragged.
  const { page, complaints } = await open(SMALL, '', true);
  await page.locator('.pod').first().waitFor();
  await page.waitForTimeout(1_000);
  const before = await picture(page);
  await (await Finger.on(page)).drag({ x: 180, y: 470 }, { x: 180, y: 330 });
  await page.locator('.column--raised').waitFor();
  expect(await picture(page)).toEqual(before);
  await page.getByRole('separator').tap();
  await page.locator('.column--raised').waitFor({ state: 'detached' });
  for (const target of [page.locator('.pod').nth(1), page.getByRole('group', { name: 'Deployment shop' })]) {
    await target.tap();
    await page.getByRole('complementary', { name: 'Inspector' }).getByRole('tab', { name: 'Why' }).waitFor();
    await page.waitForTimeout(700);
    expect(await picture(page)).toEqual(before);
  }
  expect(await button(page, 'Scale shop up').boundingBox()).toMatchObject({ width: 44, height: 44 });
  await button(page, 'Scale shop up').tap();
  await expect
    .poll(async () => (await command(page, { type: 'kubectl', line: 'get deploy shop' }))?.stdout)
    .toMatch('/4');
  expect(complaints).toEqual([]);
});

test('a goal opens at the line to change, and keeps its task, its keys and Apply above the keyboard', async () => {
  const { page, complaints } = await open(SMALL, '#step=secret&lesson=settings');
  const line = page.locator('.cm-line', { hasText: 'password' });
  await expect.poll(() => isInSight(line), { timeout: 30_000 }).toBe(true);
  await line.tap({ position: { x: 300, y: 8 } });
  await page.setViewportSize({ width: 360, height: 340 });
  await page.locator('.shell--writing').waitFor();
  for (const name of ['Hyphen', 'Slash', 'Colon']) await button(page, name).tap();
  expect(await line.innerText()).toMatch(/password: \w+-\/:$/);
  const needed = [page.locator('.guide__title'), line, button(page, 'Colon'), button(page, 'Apply')];
  expect(await Promise.all(needed.map(isInSight))).toEqual([true, true, true, true]);
  await button(page, 'Apply').tap();
  await expect.poll(() => isInSight(page.locator('.goal-manifest__note'))).toBe(true);
  for (let count = 0; count < 3; count++) await page.keyboard.press('Backspace');
  await page.keyboard.insertText('YQ==');
  await button(page, 'Apply').tap();
  await page.getByRole('region', { name: 'Stage' }).waitFor();
  expect(complaints).toEqual([]);
});
