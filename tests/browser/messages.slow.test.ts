import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Page } from 'playwright-core';
import { findings } from './accessibility.ts';
import { Finger, type Spot } from './finger.ts';
import { Kubeglass, phone } from './page.ts';
import { advanceTo, command, isReady, state } from './steps.ts';
import { switchView } from './switch-view.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

/** Runs a command and pauses while its first request is in flight. */
async function requestUnderWay(page: Page): Promise<void> {
  await command(page, { type: 'pause' });
  await page.evaluate(
    () =>
      void (globalThis as unknown as { kubeglass: { command(c: object): Promise<unknown> } }).kubeglass
        .command({ type: 'kubectl', line: 'create namespace blue' })
        .catch(() => undefined),
  );
  await command(page, { type: 'step' });
  await page.waitForTimeout(300);
}

const card = (page: Page) => page.locator('.token-card');

test('M catches a message, which can be traced to its command, exported and dropped', async () => {
  const { page, complaints } = await kubeglass.open();
  await isReady(page);
  await requestUnderWay(page);
  await page.locator('body').press('m');
  await card(page).getByText('create namespaces').waitFor();
  expect(await findings(page)).toEqual([]);
  await page.keyboard.press('Enter');
  const chain = page.getByRole('list', { name: 'Chain of causes' });
  await chain.getByRole('button', { name: /kubectl create namespace blue/ }).waitFor();
  await page.getByRole('button', { name: 'Go to its cause' }).click();
  expect(await chain.locator('[aria-current]').textContent()).toContain('kubectl create namespace blue');
  expect(await findings(page)).toEqual([]);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Export', exact: true }).click();
  await page.getByRole('menuitem', { name: 'All recorded traces' }).click();
  const trace = JSON.parse(await readFile(await (await download).path(), 'utf8')) as { traceEvents: unknown[] };
  expect(trace.traceEvents.length).toBeGreaterThan(1_000);
  await page.getByRole('button', { name: 'Stop following' }).click();
  await command(page, { type: 'seek', virtualTimeMs: 1e9 });
  await page.locator('body').press('m');
  await page.getByRole('button', { name: 'Drop it' }).click();
  await page
    .getByRole('region', { name: 'Notices' })
    .getByText('Dropped a message in transit (create namespaces).')
    .waitFor();
  // After the last message in flight, Next runs the clock until there is another.
  await page.locator('body').press('m');
  const told = await card(page).textContent();
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await expect.poll(() => card(page).textContent(), { timeout: 20_000 }).not.toBe(told);
  expect(complaints).toEqual([]);
}, 60_000);

/** Releases the caught message and returns its position. */
async function letGoOf(page: Page): Promise<Spot> {
  const held = await card(page).evaluate((element: HTMLElement) => ({
    x: parseFloat(element.style.left),
    y: parseFloat(element.style.top),
  }));
  const { x, y } = (await card(page).locator('..').boundingBox())!;
  await page.keyboard.press('Escape');
  return { x: x + held.x, y: y + held.y };
}

test('the mouse drops a message by dragging it off its wire, but not with a short drag, and a kind can be hidden', async () => {
  const { page, complaints } = await kubeglass.open();
  await isReady(page);
  await requestUnderWay(page);
  await page.locator('body').press('m');
  const at = await letGoOf(page);
  const drag = async (by: number): Promise<void> => {
    // The stage may still be taking back the room that the drawer had.
    await expect
      .poll(async () => {
        await page.mouse.move(at.x, at.y);
        await page.mouse.move(at.x + 1, at.y);
        return card(page).isVisible();
      })
      .toBe(true);
    await page.mouse.down();
    await page.mouse.move(at.x + by, at.y + by, { steps: 6 });
  };
  await page.mouse.click(at.x + 1, at.y);
  await page
    .getByRole('list', { name: 'Chain of causes' })
    .getByRole('button', { name: /kubectl create namespace blue/ })
    .waitFor();
  await page.getByRole('button', { name: 'Stop following' }).click();
  await page.getByRole('button', { name: 'Close the panel' }).click();
  await drag(20);
  await page.mouse.up();
  expect(
    await page
      .getByRole('region', { name: 'Notices' })
      .getByText(/^Dropped a message/)
      .count(),
  ).toBe(0);
  await page.mouse.move(at.x + 200, at.y + 200);
  await drag(90);
  await page.getByText('Release here to drop the message').waitFor();
  await page.mouse.up();
  await page
    .getByRole('region', { name: 'Notices' })
    .getByText(/^Dropped a message/)
    .waitFor();
  expect((await state(page)).branch).toBe(1);
  const heartbeats = page.getByRole('button', { name: 'heartbeat', exact: true });
  await heartbeats.click();
  expect(await heartbeats.getAttribute('aria-pressed')).toBe('false');
  expect(complaints).toEqual([]);
}, 60_000);

/** Pauses with a message on its wire, and returns its position. */
async function messageOnPhone(page: Page): Promise<Spot> {
  await isReady(page);
  await requestUnderWay(page);
  // Move the message onto its wire, because a tap on a component would select the component.
  await advanceTo(page, (await state(page)).nowMs + 0.05);
  await page.locator('body').press('m');
  return letGoOf(page);
}

test('the tap after a quick drag of a message is not lost', async () => {
  const { page } = await kubeglass.open({ size: phone, touch: true });
  const at = await messageOnPhone(page);
  await (await Finger.on(page)).flick(at, { x: at.x + 90, y: at.y + 90 });
  await page
    .getByRole('region', { name: 'Notices' })
    .getByText(/^Dropped a message/)
    .waitFor();
  await page.getByRole('button', { name: 'Messages', exact: true }).tap();
  await page.getByRole('button', { name: 'Catch one' }).waitFor();
});

test('on a phone, a tap catches a message, a drag drops it, and the legend catches one too', async () => {
  const { page, complaints } = await kubeglass.open({ size: phone, touch: true });
  const at = await messageOnPhone(page);
  const finger = await Finger.on(page);
  await finger.drag(at, at);
  await card(page).getByRole('button', { name: 'Follow its causes' }).waitFor();
  await card(page).getByRole('button', { name: 'Release it' }).tap();
  await finger.pull(at, { x: at.x + 90, y: at.y + 90 });
  await page.getByText('Release here to drop the message').waitFor();
  await finger.lift();
  await page
    .getByRole('region', { name: 'Notices' })
    .getByText(/^Dropped a message/)
    .waitFor();

  await switchView(page, { theme: 'dark', language: 'ko' });
  await page.getByRole('button', { name: '메시지', exact: true }).tap();
  await page.getByRole('button', { name: '메시지 잡기' }).tap();
  await page.getByRole('button', { name: '폐기' }).waitFor();
  expect(await findings(page)).toEqual([]);
  await page.getByRole('button', { name: '원인 따라가기' }).tap();
  await page.getByRole('list', { name: '원인 추적' }).getByRole('button').first().waitFor();
  expect(await findings(page)).toEqual([]);
  expect(complaints).toEqual([]);
}, 60_000);
