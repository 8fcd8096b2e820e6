import { afterAll, beforeAll, expect, test } from 'vitest';
import { lesson, says, skipTo } from './lesson-steps.ts';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { isReady } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('Run leaves the focus in the step, and Ctrl+K and Escape lead out of the terminal', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '#lesson=pod-dies');
  const [inStep, inTerminal] = [lesson(page).locator(':focus'), page.locator('.xterm textarea:focus')];
  await says(page, 'What does a replacement keep?');
  for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
  await inStep.filter({ hasText: 'Run' }).waitFor();
  await page.keyboard.press('Enter');
  await page.locator('.xterm-rows', { hasText: /deleted/ }).waitFor();
  expect(await inStep.getAttribute('class')).toContain('guide__next');
  await skipTo(page, 'A new pod took its place');

  await page.keyboard.press('`');
  await inTerminal.waitFor({ state: 'attached' });
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog', { name: 'Command palette' }).waitFor();
  await page.keyboard.press('Escape');
  await inTerminal.waitFor({ state: 'attached' });
  await page.keyboard.press('Escape');
  await inStep.filter({ hasText: 'Next' }).waitFor();
  expect(complaints).toEqual([]);
});

test('a lesson can be played from the list to its end with the keyboard alone', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '');
  await isReady(page);
  await page.getByRole('tab', { name: 'Learn' }).focus();
  await page.keyboard.press('Enter');
  await page
    .getByRole('region', { name: 'Course' })
    .getByRole('button', { name: /^When a node fails/ })
    .focus();
  const keys = async (...names: string[]): Promise<void> => {
    for (const name of names) await page.keyboard.press(name);
  };
  await keys('Enter');
  await says(page, 'When will a replacement pod start?');
  await keys('ArrowDown', 'ArrowDown', 'Enter');
  await says(page, 'Power off node-2');
  await keys('Enter');
  await skipTo(page, 'The heartbeats stop');
  await keys('Enter');
  await skipTo(page, 'node-2 is marked NotReady');
  await keys('Enter');
  await says(page, 'The pod may stay');
  await keys('Enter');
  await says(page, 'Why have the requests stopped failing?');
  await keys('ArrowDown', 'Enter');
  await lesson(page).getByText('Correct', { exact: true }).waitFor();
  await keys('Enter');
  await skipTo(page, /^After 3\d\d seconds, the pod is replaced$/);
  await lesson(page).getByText('Your prediction was correct.').waitFor();
  await keys('Enter');
  await skipTo(page, 'Goal: recover within two minutes');
  for (const name of ['Hint', 'Hint', 'Show the solution'])
    await lesson(page).getByRole('button', { name, exact: true }).press('Enter');
  await page.getByRole('button', { name: 'Put it in the editor' }).press('Enter');
  await lesson(page).getByRole('button', { name: 'Apply', exact: true }).press('Enter');
  await says(page, /^Solved/);
  await keys('Enter');
  await says(page, 'Which wait hurts the users?');
  await keys('ArrowDown', 'Enter');
  await skipTo(page, /^This time it took \d\d seconds$/);
  await keys('Enter');
  await says(page, 'Summary');
  await keys('Enter');
  await says(page, 'Lesson complete');
  await page.getByRole('region', { name: 'Kubernetes in an hour' }).waitFor();
  expect(await findings(page)).toEqual([]);
  await page.getByRole('tab', { name: 'Learn' }).click();
  await page
    .getByRole('region', { name: 'Course' })
    .getByRole('button', { name: /^When a node fails.*Completed$/ })
    .waitFor();
  expect(complaints).toEqual([]);
}, 300_000);
