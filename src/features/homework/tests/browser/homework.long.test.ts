import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { HandIn } from '../../logic/hand-in.ts';
import { lessonFor } from '../../../lesson/logic/student.ts';
import { examplePath, lessonFrom } from '../../../../../tests/harness/lessons.ts';
import { lesson, press, says } from '../../../lesson/tests/browser/lesson-steps.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { command } from '../../../../../tests/browser/steps.ts';

const NAME = '=김민수 <b>';
const patiently = { timeout: 90_000 };

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

const button = (within: Page | Locator, name: string): Locator => within.getByRole('button', { name, exact: true });
const dialog = (page: Page): Locator => page.getByRole('dialog');

async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await file.path(), 'utf8');
}

async function handOut(): Promise<{ readonly link: string; readonly original: string }> {
  const { page, context, complaints } = await kubeglass.open({ reducedMotion: true });
  await page.getByRole('tab', { name: 'Learn' }).click();
  await button(page, 'Homework').click();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Open a lesson file').click()]);
  await chooser.setFiles(examplePath);
  const link = await page.getByRole('textbox', { name: 'Homework link' }).inputValue();
  const original = await download(page, 'Download the original');
  expect(complaints).toEqual([]);
  await context.close();
  return { link, original };
}

async function start(page: Page, name: string): Promise<void> {
  await dialog(page).getByRole('textbox').fill(name);
  await button(dialog(page), 'Start').click();
  await page.getByText(`Homework: ${name}`).waitFor(patiently);
  await says(page, 'Get the pods running');
}

async function fixImage(page: Page): Promise<void> {
  await command(page, { type: 'kubectl', line: 'set image deployment/bakery web=nginx:1.27' });
  await says(page, 'Will customers get an answer now?');
}

/** Two students share a browser. One stops early and sends a link, and the other finishes and sends a file. */
async function doHomework(link: string): Promise<{ readonly file: string; readonly partial: string }> {
  const { page, context, complaints } = await kubeglass.open({ reducedMotion: true }, new URL(link).hash);
  await start(page, NAME);
  await press(page, 'Hint');
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-3' });
  const warning = page.getByText("“power-off” isn't allowed").first();
  await warning.waitFor();
  await button(page, 'Undo it').click();
  await warning.waitFor({ state: 'detached' });
  await fixImage(page);

  await page.goto(link);
  await start(page, 'Bo');
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-1' });
  await command(page, { type: 'kubectl', line: 'get pods' });
  await button(page, 'Rewind to step 1').click();
  await warning.waitFor({ state: 'detached' });
  await command(page, { type: 'kubectl', line: 'get pods' });
  await fixImage(page);
  await button(page, 'Hand in').click();
  await page.getByText('Bo: 1 of 3 steps passed.').waitFor();
  const partial = await page.getByRole('textbox', { name: 'Hand-in link' }).inputValue();

  await page.goto(link);
  await button(page, `Continue as ${NAME}`).click();
  await page.getByText(`Homework: ${NAME}`).waitFor(patiently);
  await lesson(page).getByRole('radio', { name: 'No', exact: true }).check();
  await press(page, 'Check');
  await press(page, 'Next');
  await says(page, 'Connect the Service to the pods');
  await page.reload();
  await says(page, 'Connect the Service to the pods');
  await command(page, { type: 'kubectl', line: 'set selector service bakery app=bakery' });
  await button(lesson(page), 'Hand in').click(patiently);
  const file = await download(page, 'Download file');
  expect(complaints).toEqual([]);
  await context.close();
  return { file, partial };
}

async function drop(page: Page, files: Readonly<Record<string, string>>): Promise<void> {
  const dataTransfer = await page.evaluateHandle((all) => {
    const transfer = new DataTransfer();
    for (const [name, text] of Object.entries(all)) transfer.items.add(new File([text], name));
    return transfer;
  }, files);
  await dialog(page).dispatchEvent('drop', { dataTransfer });
}

test('homework goes from hand-out to CSV, with honest, partial, copied, tampered and damaged hand-ins', async () => {
  const { link, original } = await handOut();
  const { file, partial } = await doHomework(link);
  const honest = JSON.parse(file) as HandIn;
  const forged = (name: string, changes: Partial<HandIn> = {}): string =>
    JSON.stringify({ ...honest, name, seed: lessonFor(lessonFrom(original), name).session.seed, ...changes });

  const { page, complaints } = await kubeglass.open({ reducedMotion: true }, new URL(partial).hash);
  await page.getByText('Choose the original lesson above').waitFor();
  await drop(page, {
    'bakery.md': original,
    'honest.json': file,
    'copied.json': forged('Copy'),
    'tampered.json': forged('Tamper', { commands: [] }),
    'damaged.json': file.slice(0, -40),
  });
  await page.getByText('Graded 4 of 5').waitFor(patiently);
  const row = (source: string): Promise<string> =>
    page
      .getByRole('row')
      .filter({ has: page.getByText(source, { exact: true }) })
      .innerText();
  expect(await row('honest.json')).toMatch(
    /^=김민수 <b>\s+honest.json\s+3 of 3\s+1 of 1\s+1\s.*Complete\s+Same commands as Copy\.\s*$/s,
  );
  expect(await row('Link')).toMatch(/^Bo\s+Link\s+1 of 3.*Stopped at step 2: Will customers get an answer now\?\s*$/s);
  expect(await row('copied.json')).toContain(`Same commands as ${NAME}`);
  expect(await row('tampered.json')).toMatch(/0 of 3.*The replay doesn't confirm step 1/s);
  expect(await row('damaged.json')).toContain('damaged or cut off');

  await button(page, NAME).click();
  const replay = page.getByRole('region', { name: 'Replay' });
  const service = (endpoints: string) =>
    page.locator(`[aria-label="Service bakery"][aria-description^="${endpoints}"]`);
  await replay.getByRole('button', { name: 'kubectl set selector' }).waitFor(patiently);
  await service('0 of').waitFor();
  await replay.getByRole('button', { name: 'End of the lesson' }).click();
  await service('2 of 2').waitFor();
  await button(page, 'Back to the table').click();

  const csv = await download(page, 'Download CSV');
  expect(csv).toMatch(/^\uFEFF/);
  expect(csv.trim().split('\r\n')).toHaveLength(6);
  expect(csv).toMatch(/^"?'=김민수 <b>"?,3,/m);
  expect(complaints).toEqual([]);
}, 480_000);
