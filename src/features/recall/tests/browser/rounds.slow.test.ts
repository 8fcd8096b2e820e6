import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { desktop, Kubeglass, phone } from '../../../../../tests/browser/page.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test.each([
  ['a laptop', desktop, 'light'],
  ['a phone', phone, 'dark'],
] as const)('on %s, a lost node is asked without a give-away, and Learn stays in reach', async (_, size, theme) => {
  const view = { size, theme, first: true, reducedMotion: true, touch: size === phone };
  const { page, complaints } = await kubeglass.open(view, '#recall=lost-node');
  const round = page.getByRole('region', { name: 'Who acts next?' });
  const press = (name: string) => round.getByRole('button', { name, exact: true }).click();
  await press('Start');
  await press('Scheduler');
  await round.getByText('No pod is waiting for a node.').waitFor();
  expect(await page.locator('.countdown:visible').count()).toBe(0);
  expect(await page.getByRole('slider', { name: 'Timeline' }).count()).toBe(0);
  expect(await findings(page)).toEqual([]);

  for (let step = 0; step < 3; step++) await press('Show the answer');
  await round.getByText('ReplicaSet controller creates', { exact: false }).first().waitFor();
  expect(await page.locator('.pending .pod:visible').count()).toBe(0);
  for (let step = 0; step < 5; step++) await press('Show the answer');
  await round.getByRole('heading', { name: '0 of 8 without a miss' }).waitFor();
  expect(await findings(page)).toEqual([]);

  if (size === phone) await page.locator('#phone-menu').click();
  await page.getByRole('tab', { name: 'Learn' }).click();
  await page.getByRole('button', { name: /^Review/ }).waitFor();
  expect(complaints).toEqual([]);
});
