import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { press, says } from './lesson-steps.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { isReady, state } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('the tour is offered until it has been taken, and runs as a lesson', async () => {
  const { page, complaints } = await kubeglass.open();
  await isReady(page);
  const offer = page.getByRole('region', { name: 'Cluster status' }).getByRole('button', { name: 'Take a quick tour' });
  await offer.click();
  await says(page, 'Create a Deployment');
  expect(await findings(page)).toEqual([]);
  await press(page, 'Apply');
  await says(page, 'The pods are running');
  await press(page, 'Next');
  await press(page, 'Power off: node-2');
  await says(page, 'a replacement is running');
  // The grace period and the toleration really pass.
  expect((await state(page)).virtualTimeMs).toBeGreaterThan(350_000);
  await press(page, 'Next');
  await press(page, 'Power on: node-2');
  await press(page, 'Keep using this cluster');
  await page.getByRole('button', { name: 'Start the course' }).waitFor();
  expect(await offer.count()).toBe(0);
  await page.getByRole('tab', { name: 'Learn' }).click();
  await page.getByRole('region', { name: 'Course' }).getByRole('button', { name: 'Take a quick tour' }).waitFor();
  expect(complaints).toEqual([]);
});
