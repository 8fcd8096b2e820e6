import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from './accessibility.ts';
import { Kubeglass } from './page.ts';
import { advanceTo, command, isReady, state } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

const passesAxe = async (page: Page, view: string): Promise<void> => expect(await findings(page), view).toEqual([]);

async function selectionBar(page: Page): Promise<void> {
  const node = (name: string) => page.getByRole('group', { name, exact: true });
  await node('node-1').click({ modifiers: ['Shift'], position: { x: 60, y: 12 } });
  await node('node-3').press('Shift+Enter');
  const bar = page.getByRole('region', { name: 'Selection' });
  expect(await bar.getByRole('status').innerText()).toBe('2 nodes');
  await passesAxe(page, 'selection bar');
  await page.keyboard.press('Escape');
  await bar.waitFor({ state: 'detached' });
}

async function stageAsText(page: Page): Promise<void> {
  await page.locator('body').press('t');
  const text = page.getByRole('region', { name: 'The stage as text' });
  await text.getByRole('heading', { name: /node-2 Ready/ }).waitFor();
  await passesAxe(page, 'stage as text');
  await text.getByRole('button', { name: 'Back to the stage' }).click();
}

async function clusterEditor(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^Scenario/ }).click();
  await page.getByRole('menuitem', { name: 'Build a cluster …' }).click();
  const editor = page.getByRole('dialog', { name: 'Build a cluster' });
  await editor.getByText('Timings').click();
  const yaml = editor.getByRole('textbox', { name: 'YAML' });
  await yaml.press('Control+Home');
  await yaml.pressSequentially('# mine\nhollow: true\n');
  await expect.poll(() => editor.getByLabel(/^Hollow nodes/).isChecked()).toBe(true);
  await passesAxe(page, 'cluster editor');
  await editor.getByRole('button', { name: 'Close' }).first().click();
  await editor.waitFor({ state: 'detached' });
}

async function paletteComparisonAndRecovery(page: Page): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('option', { name: /Tempo: auto/ }).waitFor();
  await passesAxe(page, 'command palette');
  await page.getByRole('dialog').getByRole('combobox').fill('Docker Compose');
  await page.getByRole('option', { name: 'Compare with Docker Compose and a deploy script' }).click();
  await page.getByRole('button', { name: 'Power off node-2 in all three' }).click();
  await page.getByText('The same machine fails in all three.').waitFor();
  await advanceTo(page, (await state(page)).nowMs + 420_000);
  await page.getByRole('article', { name: 'Docker Compose' }).getByText('all requests fail').waitFor();
  await passesAxe(page, 'platform comparison');
  await page.keyboard.press('Escape');
  await page
    .getByRole('region', { name: 'Cluster status' })
    .getByRole('button', { name: 'Rewind and get it to zero' })
    .waitFor();
  await passesAxe(page, 'recovery summary');
}

/** Text that changes more than about once a second can't be read. */
async function paceIsReadable(page: Page): Promise<void> {
  const [changes, seconds] = await page.locator('.time__pace').evaluate(async (pace) => {
    const fromMs = performance.now();
    let count = 0;
    new MutationObserver(() => count++).observe(pace, { subtree: true, childList: true, characterData: true });
    await new Promise((resolve) => setTimeout(resolve, 2_500));
    return [count, (performance.now() - fromMs) / 1_000];
  });
  expect(changes).toBeLessThanOrEqual(seconds + 2);
}

test('the views and dialogs that load on demand pass axe, and the pace beside the clock can be read', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '');
  await isReady(page);
  await paceIsReadable(page);
  await command(page, { type: 'speed', speed: 1 });
  await selectionBar(page);
  await stageAsText(page);
  await clusterEditor(page);
  await paletteComparisonAndRecovery(page);
  expect(complaints).toEqual([]);
});
