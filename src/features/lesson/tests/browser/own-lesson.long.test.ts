import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { lesson, press, says } from './lesson-steps.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { command, isReady } from '../../../../../tests/browser/steps.ts';

const example = readFileSync(new URL('../example.md', import.meta.url), 'utf8');

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('the example lesson, saved on Windows, is dropped on the page and solved', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  const dataTransfer = await page.evaluateHandle(
    (text) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([text], 'bakery.md'));
      return transfer;
    },
    `\uFEFF${example.replaceAll('\n', '\r\n')}`,
  );
  await page.getByRole('banner').dispatchEvent('drop', { dataTransfer });

  await says(page, 'Get the pods running');
  await command(page, { type: 'kubectl', line: 'set image deployment/bakery web=nginx:1.27' });
  await says(page, 'Will customers get an answer now?');
  await lesson(page).getByRole('radio', { name: 'No', exact: true }).check();
  await press(page, 'Check');
  await press(page, 'Next');
  await says(page, 'Connect the Service to the pods');
  await command(page, { type: 'kubectl', line: 'set selector service bakery app=bakery' });
  await lesson(page).getByText('Lesson complete, with 1 of 1 correct').waitFor({ timeout: 90_000 });
  expect(complaints).toEqual([]);
}, 240_000);
