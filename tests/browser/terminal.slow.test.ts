import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from './accessibility.ts';
import { Kubeglass } from './page.ts';
import { command, isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

async function shows(page: Page, what: RegExp): Promise<void> {
  const text = async (): Promise<string> => (await page.locator('.xterm-rows').innerText()).replaceAll('\u00a0', ' ');
  await expect.poll(text).toMatch(what);
}

/** At the prompt: nothing runs, and the line is empty. */
const prompted = (page: Page): Promise<void> => shows(page, /\$ ?\s*$/);

async function openTerminal(page: Page): Promise<void> {
  await isReady(page);
  await command(page, { type: 'speed', speed: 20 });
  await page.keyboard.press('Backquote');
  await page.getByRole('textbox', { name: 'Terminal' }).waitFor();
  await prompted(page);
}

async function enter(page: Page, line: string): Promise<void> {
  await page.keyboard.type(line);
  await page.keyboard.press('Enter');
}

async function watchesAndInterrupts(page: Page): Promise<void> {
  await enter(page, 'kubectl apply -f examples/deployment.yaml && k get pods -w');
  await shows(page, /web-\S+ +1\/1 +Running/);
  await page.getByRole('button', { name: /^web-/ }).first().waitFor();
  // A name in the output links to its object.
  const row = page.locator('.xterm-rows > div', { hasText: /web-\S+ +1\/1 +Running/ }).last();
  const { x, y } = (await row.boundingBox())!;
  await page.mouse.move(x + 20, y + 8);
  await page.mouse.move(x + 30, y + 8);
  await page.locator('.xterm-cursor-pointer').waitFor();
  await page.mouse.click(x + 30, y + 8);
  await page.getByRole('complementary', { name: 'Inspector' }).getByText(/^web-/).first().waitFor();
  await page.getByRole('textbox', { name: 'Terminal' }).focus();
  await page.keyboard.press('Control+c');
  await shows(page, /\^C\s*\n\s*~ \$/);
  await enter(page, 'echo status $?');
  // Screen readers get the output too.
  await page.locator('.xterm-accessibility-tree').getByText('status 130').waitFor();
  expect(await findings(page)).toEqual([]);
}

async function completes(page: Page): Promise<void> {
  await prompted(page);
  await page.keyboard.type('k get nodes n');
  await page.keyboard.press('Tab');
  await page.getByRole('list', { name: 'Completions' }).waitFor();
  expect(await findings(page)).toEqual([]);
  await page.keyboard.press('Control+c');
}

async function edits(page: Page): Promise<void> {
  await prompted(page);
  await enter(page, 'k edit deployment web');
  const dialog = page.getByRole('dialog', { name: 'Edit' });
  await dialog
    .locator('.cm-line', { hasText: /^\s+replicas:/ })
    .first()
    .click();
  await page.keyboard.press('End');
  await page.keyboard.press('Backspace');
  await page.keyboard.type('1');
  expect(await findings(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Save and close' }).click();
  await shows(page, /deployment.apps\/web edited/);
}

test('the terminal watches, links names, interrupts, completes and opens an editor, and passes axe', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true });
  await openTerminal(page);
  await watchesAndInterrupts(page);
  await completes(page);
  await edits(page);
  expect(complaints).toEqual([]);
});
