import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { dist } from '../../../../../scripts/fresh-build.mjs';
import { parseServeOptions } from '../../../../hosts/node/options.ts';
import { startServer } from '../../../../hosts/node/server.ts';
import { plugins } from '../../../../../tests/harness/server-plugins.ts';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass, phone } from '../../../../../tests/browser/page.ts';

const token = 'only the teacher';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('phones answer a slide, and the projected page counts the answers beside the question', async () => {
  const server = await startServer(parseServeOptions(['--port', '0', '--token', token]), {
    appFolder: dist,
    plugins,
    onCrash: (error) => {
      throw error;
    },
  });
  onTestFinished(() => server.close());
  const page = await kubeglass.browser.newPage({
    locale: 'en-US',
    reducedMotion: 'reduce',
    viewport: { width: 1024, height: 768 },
  });
  await page.goto(`${server.url}/?token=${encodeURIComponent(token)}`);
  await page.getByRole('group', { name: 'node-1', exact: true }).waitFor({ timeout: 90_000 });
  // The token has left the address bar, and a reload keeps the right to start a poll.
  expect(page.url()).toBe(`${server.url}/`);
  await page.reload();
  await page.getByRole('tab', { name: 'Teach' }).click();
  await page.getByText('Other slides').click();
  await page.getByRole('button', { name: 'Make slides' }).click();
  await page.getByRole('button', { name: 'Add the current view' }).click();
  await page.getByRole('textbox', { name: 'Slide title' }).fill('Who notices first?');
  await page.getByRole('textbox', { name: 'Answer choices' }).fill('The scheduler\n* The node controller');
  await page.getByRole('region', { name: 'Slides' }).getByRole('button', { name: 'Present from the start' }).click();
  await page.getByRole('region', { name: 'Slide 1 of 1' }).waitFor();
  await page.getByRole('button', { name: 'QR code' }).click();
  const code = page.getByRole('region', { name: 'QR code for the link' });
  await code.getByText('0 answers').waitFor();
  const address = (await code.getByRole('link').getAttribute('href'))!;

  // Without the token, a visitor can only watch and answer.
  for (const answer of ['The node controller', 'The scheduler', 'The node controller']) {
    const context = await kubeglass.browser.newContext({ viewport: phone, locale: 'en-US' });
    const student = await context.newPage();
    await student.goto(address);
    // A changed answer counts only once.
    await student.getByRole('button', { name: 'The scheduler' }).click();
    await student.getByRole('button', { name: 'Choose another answer' }).click();
    await student.getByRole('button', { name: answer }).click();
    await student.getByText('Your answer was counted.').waitFor();
    await context.close();
  }
  await code.getByText('3 answers').waitFor();
  const choices = page.getByRole('region', { name: 'Slide 1 of 1' }).getByRole('listitem');
  expect(await choices.getByTitle(/answer/).count()).toBe(0);
  await page.keyboard.press('PageDown');
  await choices.filter({ hasText: 'The scheduler' }).getByText('1', { exact: true }).waitFor();
  await choices.filter({ hasText: 'The node controller' }).getByText('2', { exact: true }).waitFor();
  const [question, card] = [await choices.last().boundingBox(), await code.boundingBox()];
  // The QR code is beside the question, not over it.
  expect(question!.x + question!.width).toBeLessThanOrEqual(card!.x);
  expect(await findings(page)).toEqual([]);
  await page.close();
}, 240_000);
