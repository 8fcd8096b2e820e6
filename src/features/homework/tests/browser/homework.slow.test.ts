import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { examplePath } from '../../../../../tests/harness/lessons.ts';
import { says } from '../../../lesson/tests/browser/lesson-steps.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { command } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

const button = (within: Page | Locator, name: string): Locator => within.getByRole('button', { name, exact: true });

const openLink = (page: Page, link: string): Promise<void> =>
  page.evaluate((hash) => void (location.hash = hash), new URL(link).hash);

test('homework is handed out, started, reloaded, handed in, graded in a worker and downloaded as CSV', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true });
  await page.getByRole('tab', { name: 'Teach' }).click();
  await page.getByRole('list', { name: 'Running order' }).getByText('Homework').click();
  await button(page, 'Hand out').click();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Open a lesson file').click()]);
  await chooser.setFiles(examplePath);
  await openLink(page, await page.getByRole('textbox', { name: 'Homework link' }).inputValue());

  await page.getByRole('textbox', { name: 'Your name' }).fill('Bo');
  await button(page.getByRole('dialog'), 'Start').click();
  await says(page, 'Get the pods running');
  await command(page, { type: 'kubectl', line: 'set image deployment/bakery web=nginx:1.27' });
  await command(page, { type: 'speed', speed: 20 });
  await says(page, 'Will customers get an answer now?');
  await page.reload();
  await says(page, 'Will customers get an answer now?');
  await button(page, 'Hand in').click();
  await openLink(page, await page.getByRole('textbox', { name: 'Hand-in link' }).inputValue());

  await page.getByRole('row', { name: /^Bo.*1 of 2/ }).waitFor();
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download CSV').click()]);
  expect(readFileSync(await file.path(), 'utf8')).toMatch(/^\uFEFF.*\r\n"?Bo"?,1,/);
  expect(complaints).toEqual([]);
});
