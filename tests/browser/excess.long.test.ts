import { type Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Kubeglass } from './page.ts';
import { command, isReady, nodesAre } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

/** Lets go of a file over something, as a hand does. */
const drop = (page: Page, selector: string, name: string, text: string): Promise<void> =>
  page.evaluate(
    ({ selector, name, text }) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], name));
      const event = { dataTransfer, bubbles: true, cancelable: true };
      document.querySelector(selector)!.dispatchEvent(new DragEvent('drop', event));
    },
    { selector, name, text },
  );

/** Pastes so many times the same text into what has the focus. */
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

const manifest = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;

test('what is too much for the editor or the terminal is refused in a sentence, and the page goes on', async () => {
  const { page, complaints } = await kubeglass.open();
  await isReady(page);
  await page.getByRole('tab', { name: 'Manifest' }).click();
  const editor = page.getByRole('textbox', { name: 'Manifest' });
  await editor.click();
  const before = await editor.textContent();
  await paste(page, '[', 50_000);
  await page.getByRole('alert').filter({ hasText: 'nested more than 1,000 deep' }).waitFor();
  await paste(page, 'key: value\n', 1_000_000);
  await page.getByRole('alert').filter({ hasText: 'longer than 8 million characters' }).waitFor();
  expect(await editor.textContent()).toBe(before);
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await page.getByRole('textbox', { name: 'Terminal' }).focus();
  await paste(page, 'echo\n', 1_000_000);
  await page.getByRole('alert').filter({ hasText: 'too long for the terminal' }).waitFor();
  await command(page, { type: 'speed', speed: 10 });
  const refused = command(page, { type: 'apply', manifest: `${manifest('deep')}data: ${'['.repeat(50_000)}` });
  await expect(refused).rejects.toThrow('nested too deep');
  expect(await command(page, { type: 'apply', manifest: manifest('small') })).toMatchObject({ exitCode: 0 });
  expect(complaints).toEqual([]);
});

/** Processor time of the page's main thread so far, which other work on the machine does not prolong. */
async function workMeter(page: Page): Promise<() => Promise<number>> {
  const inspector = await page.context().newCDPSession(page);
  await inspector.send('Performance.enable', { timeDomain: 'threadTicks' });
  return async () => {
    const { metrics } = await inspector.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'ThreadTime')!.value * 1000;
  };
}

test('in seven million characters one can still type', async () => {
  const { page } = await kubeglass.open();
  await isReady(page);
  await command(page, { type: 'pause' });
  await page.getByRole('tab', { name: 'Manifest' }).click();
  await page.getByRole('textbox', { name: 'Manifest' }).click();
  const workMs = await workMeter(page);
  const idle = await workMs();
  await paste(page, 'key: value\n', 640_000);
  const pasteMs = (await workMs()) - idle;
  // The editor goes on reading for a moment.
  await page.waitForTimeout(3_000);
  const before = await workMs();
  for (const letter of 'abcdefghij') await page.keyboard.type(letter);
  await page.getByRole('textbox', { name: 'Manifest' }).getByText('abcdefghij').waitFor();
  // Against going through the whole text once on this machine, whatever its speed.
  expect(((await workMs()) - before) / 10).toBeLessThan(pasteMs / 2);
});

test('a file let go over the stage is what it says it is: a manifest, a session, or nothing', async () => {
  const { page } = await kubeglass.open();
  await isReady(page);
  await drop(page, '.stage', 'made.yaml', manifest('made'));
  await page.getByText('cat made.yaml | kubectl apply -f -').waitFor();
  await drop(page, '.stage', 'empty.yaml', '\n');
  await page.getByRole('alert').filter({ hasText: 'empty.yaml is empty' }).waitFor();
  await nodesAre(page, 4);
  await drop(page, '.stage', 'five.yaml', 'nodes: 5\n');
  await nodesAre(page, 6);
});

test('a manifest opened under Sessions is applied to the cluster that is there', async () => {
  const { page } = await kubeglass.open();
  await isReady(page);
  await page.keyboard.press('Control+k');
  await page.locator('[cmdk-input]').fill('saved sessions');
  await page.locator('[cmdk-item]', { hasText: 'Saved sessions' }).first().click();
  const file = { name: 'web.yaml', mimeType: 'text/yaml', buffer: Buffer.from(manifest('web')) };
  await page.getByRole('dialog', { name: 'Sessions' }).locator('input[type=file]').setInputFiles(file);
  await page.getByText('cat web.yaml | kubectl apply -f -').waitFor();
  await nodesAre(page, 4);
});
