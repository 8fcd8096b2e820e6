import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from './accessibility.ts';
import { Kubeglass } from './page.ts';
import { command, isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

async function pick(page: Page, example: string): Promise<void> {
  await page.getByRole('combobox', { name: 'Examples' }).click();
  await page.getByRole('option', { name: example }).click();
}

async function completesAndDocumentsFields(page: Page, editor: Locator): Promise<void> {
  await editor.click();
  await page.keyboard.press('Control+End');
  await page.keyboard.type('        imageP');
  await page.getByRole('option', { name: /imagePullPolicy/ }).waitFor();
  // CodeMirror ignores Enter for 75 ms after the list opens.
  await page.waitForTimeout(200);
  await page.keyboard.press('Enter');
  await page.keyboard.type('Ne');
  await page.getByRole('option', { name: 'Never' }).waitFor();
  await page.waitForTimeout(200);
  await page.keyboard.press('Enter');
  expect(await editor.innerText()).toContain('        imagePullPolicy: Never');
  expect(await findings(page)).toEqual([]);
  await editor.locator('.cm-line', { hasText: 'containerPort' }).hover({ position: { x: 100, y: 8 } });
  await page.getByText(/Number of port to expose on the pod's IP address/).waitFor();
}

async function marksProblems(page: Page, editor: Locator): Promise<void> {
  await pick(page, 'Broken: a field that does not exist');
  await editor.locator('.cm-lintRange-error').first().waitFor();
  await pick(page, 'Broken: a selector that does not match');
  await page
    .getByText(/selector.*does not match template.*labels/)
    .first()
    .waitFor();
  expect(await findings(page)).toEqual([]);
}

async function comparesWithCluster(page: Page, editor: Locator): Promise<void> {
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
  await page.getByText('deployment.apps/nginx-deployment created').waitFor();
  const replicas = editor.locator('.cm-line', { hasText: 'replicas: 3' });
  await replicas.click();
  await page.keyboard.press('End');
  await page.keyboard.press('Backspace');
  await page.keyboard.type('5');
  await page.getByRole('button', { name: 'Compare' }).click();
  const dialog = page.getByRole('dialog', { name: 'What applying would change' });
  const changed = dialog.locator('.cm-changedLine');
  await changed.first().waitFor();
  expect((await changed.allInnerTexts()).map((line) => line.trim())).toEqual(['replicas: 3', 'replicas: 5']);
  expect(await findings(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Back to the manifest' }).click();
}

async function keepsTextAcrossReload(page: Page, editor: Locator): Promise<void> {
  await page.getByRole('tab', { name: 'Events' }).click();
  await page.reload();
  await page.getByRole('tab', { name: 'Manifest' }).click();
  expect(await editor.innerText()).toContain('replicas: 5');
}

test('the manifest editor compares, survives a reload, completes fields and underlines problems', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  await command(page, { type: 'speed', speed: 20 });
  await page.getByRole('tab', { name: 'Manifest' }).click();
  const editor = page.getByRole('textbox', { name: 'Manifest' });
  await editor.waitFor();
  await comparesWithCluster(page, editor);
  await keepsTextAcrossReload(page, editor);
  await completesAndDocumentsFields(page, editor);
  await marksProblems(page, editor);
  expect(complaints).toEqual([]);
});
