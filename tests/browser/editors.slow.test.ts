import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { Kubeglass } from './page.ts';
import { command, isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

/** Pastes repeated text into the focused element. */
const paste = (page: Page, text: string, times: number): Promise<void> =>
  page.evaluate(
    ({ text, times }) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', text.repeat(times));
      const event = { clipboardData, bubbles: true, cancelable: true };
      document.activeElement!.dispatchEvent(new ClipboardEvent('paste', event));
    },
    { text, times },
  );

/** CPU time of the page's main thread so far, which other work on the machine doesn't affect. */
async function workMeter(page: Page): Promise<() => Promise<number>> {
  const inspector = await page.context().newCDPSession(page);
  await inspector.send('Performance.enable', { timeDomain: 'threadTicks' });
  return async () => {
    const { metrics } = await inspector.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'ThreadTime')!.value * 1000;
  };
}

test('typing stays fast in a manifest of seven million characters', async () => {
  const { page } = await kubeglass.open();
  await isReady(page);
  await command(page, { type: 'pause' });
  await page.getByRole('tab', { name: 'Manifest' }).click();
  await page.getByRole('textbox', { name: 'Manifest' }).click();
  const workMs = await workMeter(page);
  const idle = await workMs();
  await paste(page, 'key: value\n', 640_000);
  const pasteMs = (await workMs()) - idle;
  // The editor keeps parsing for a moment.
  await page.waitForTimeout(3_000);
  const before = await workMs();
  for (const letter of 'abcdefghij') await page.keyboard.type(letter);
  await page.getByRole('textbox', { name: 'Manifest' }).getByText('abcdefghij').waitFor();
  // The paste reads the whole text once, which makes it a baseline on any machine.
  expect(((await workMs()) - before) / 10).toBeLessThan(pasteMs / 2);
});

test('a chosen folder is copied, and vi keys edit its files without trapping the keyboard', async () => {
  const root = mkdtempSync(join(tmpdir(), 'kubeglass-files-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, 'course/ch1'), { recursive: true });
  writeFileSync(join(root, 'course/ch1/a.txt'), 'one\ntwo\n');
  const { page, complaints } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  await page.getByRole('tab', { name: 'Terminal' }).click();
  // After a click on its tab, keys go to the terminal and aren't shortcuts of the page.
  await page.locator('.xterm textarea:focus').waitFor({ state: 'attached' });
  await page.keyboard.type('kubectl get nodes');
  expect(await page.getByRole('dialog').count()).toBe(0);
  await page.getByRole('region', { name: 'Stage' }).waitFor();
  await page.keyboard.press('Control+u');
  await page.getByRole('button', { name: 'Add files' }).click();
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Choose a folder' }).click();
  await (await chooser).setFiles(join(root, 'course'));
  await page.getByRole('dialog').getByRole('button', { name: 'Open the terminal' }).click();
  await page.locator('.xterm textarea:focus').waitFor({ state: 'attached' });
  await page.keyboard.type('vi course/ch1/a.txt\n');
  const dialog = page.getByRole('dialog', { name: 'Edit course/ch1/a.txt' });
  await dialog.locator('.cm-content:focus').waitFor();
  await page.keyboard.type('ggddA!');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  expect(await dialog.locator('button:focus').textContent()).toBe('Save and close');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.type(':wq\n');
  await dialog.waitFor({ state: 'detached' });
  await page.locator('.xterm textarea:focus').waitFor({ state: 'attached' });
  const cat = await command(page, { type: 'terminal', terminal: 'test', input: 'cat course/ch1/a.txt\n' });
  expect(cat?.stdout).toBe('two!\n');
  expect(complaints).toEqual([]);
});
