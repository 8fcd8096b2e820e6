import { afterAll, beforeAll, expect, test } from 'vitest';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { advanceTo, isReady, state } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('the story of an old pod is replayed from the log in a second worker, and leaving returns to the present', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '');
  await isReady(page);
  await advanceTo(page, 5_400_000);
  await page
    .getByRole('button', { name: /^shop-/ })
    .first()
    .click();
  await page.getByRole('button', { name: 'Tell its story' }).click();
  const story = page.getByRole('region', { name: 'Story' });
  await story.getByText('1 of 9').waitFor();
  await expect.poll(async () => (await state(page)).playheadMs).toBeLessThan(10_000);
  for (let press = 0; press < 3; press++) await page.keyboard.press('PageDown');
  await story.getByRole('button', { name: /^Why node-\d\? See the scores/ }).waitFor();
  await page.keyboard.press('Escape');
  await story.waitFor({ state: 'detached' });
  await expect.poll(async () => (await state(page)).playheadMs).toBeNull();
  expect(complaints).toEqual([]);
});
