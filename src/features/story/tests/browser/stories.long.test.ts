import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Kubeglass, phone } from '../../../../../tests/browser/page.ts';
import { advanceTo, isReady, state } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

const sentence = (page: Page) => page.getByRole('region', { name: 'Story' }).getByRole('heading');
const isFaded = (page: Page, group: string): Promise<boolean> =>
  page.getByRole('group', { name: group, exact: true }).evaluate((element) => element.closest('.is-faded') !== null);

test('the story of a pod steps forward and back, and leaving it returns to the present', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '');
  await isReady(page);
  await page.getByRole('button', { name: 'How a pod is created, in nine steps' }).click();
  const story = page.getByRole('region', { name: 'Story' });
  await story.getByText('1 of 9').waitFor();
  await sentence(page).filter({ hasText: 'kube-controller-manager requests a new pod.' }).waitFor();
  await expect.poll(async () => (await state(page)).playheadMs).toBeLessThan(10_000);
  await expect.poll(() => isFaded(page, 'kube-controller-manager')).toBe(false);
  await expect.poll(() => isFaded(page, 'kube-scheduler')).toBe(true);

  for (let press = 0; press < 3; press++) await story.getByRole('button', { name: 'Next' }).click();
  await sentence(page)
    .filter({ hasText: /^The scheduler compares the nodes and chooses node-\d\.$/ })
    .waitFor();
  await expect.poll(() => isFaded(page, 'kube-scheduler')).toBe(false);
  await story.getByRole('button', { name: /^Why node-\d\? See the scores/ }).click();
  await page.getByRole('dialog').getByRole('table').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).last().click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });

  for (let press = 0; press < 9; press++) await page.keyboard.press('PageDown');
  await story.getByText('9 of 9').waitFor();
  await page.keyboard.press('ArrowLeft');
  await story.getByRole('button', { name: 'Back' }).click();
  await story.getByText('7 of 9').waitFor();
  await sentence(page).filter({ hasText: 'The kubelet tells containerd to start the container.' }).waitFor();

  await page.keyboard.press('Escape');
  await story.waitFor({ state: 'detached' });
  await expect.poll(async () => (await state(page)).playheadMs).toBeNull();
  expect(complaints).toEqual([]);
});

test('on a phone a pod tells its story from its inspector', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, size: phone, touch: true }, '');
  await isReady(page);
  await page
    .getByRole('button', { name: /^shop-/ })
    .first()
    .tap();
  await page.getByRole('button', { name: 'Tell its story' }).tap();
  const story = page.getByRole('region', { name: 'Story' });
  await story.getByText('1 of 9').waitFor();
  await story.getByRole('button', { name: 'Next' }).tap();
  await sentence(page).filter({ hasText: 'The pod is stored in etcd, with no node yet.' }).waitFor();
  await story.getByRole('button', { name: 'Leave the story' }).tap();
  await story.waitFor({ state: 'detached' });
  expect(complaints).toEqual([]);
});

test('Learn opens the story of a node failure on its own cluster', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '');
  await isReady(page);
  await page.getByRole('tab', { name: 'Learn' }).click();
  await page.getByRole('region', { name: 'What happens when a node fails' }).getByRole('button').click();
  const story = page.getByRole('region', { name: 'Story' });
  await story.getByText('1 of 8').waitFor();
  await sentence(page).filter({ hasText: 'node-2 sends its last heartbeat.' }).waitFor();
  await expect.poll(() => isFaded(page, 'node-2')).toBe(false);
  await story.getByRole('button', { name: 'Next' }).click();
  await sentence(page)
    .filter({ hasText: 'After 50 s without a heartbeat, the status of node-2 becomes Unknown.' })
    .waitFor();
  for (let press = 0; press < 6; press++) await page.keyboard.press('ArrowRight');
  await sentence(page)
    .filter({ hasText: /^shop-\S+ is running on node-[13] and is Ready\.$/ })
    .waitFor();
  expect(complaints).toEqual([]);
});

test('a Service tells where a request for it went', async () => {
  const { page, complaints } = await kubeglass.open({ first: true }, '');
  await isReady(page);
  await page.getByRole('group', { name: 'Service shop' }).click();
  await page.getByRole('button', { name: 'Tell its story' }).click();
  await page.getByRole('region', { name: 'Story' }).getByText('1 of').waitFor();
  await sentence(page)
    .filter({ hasText: /^A user's request for shop arrives at node-\d\.$/ })
    .waitFor();
  await page.keyboard.press('PageDown');
  await page.getByRole('region', { name: 'Story' }).getByText('2 of').waitFor();
  await expect.poll(() => isFaded(page, 'kube-apiserver')).toBe(true);
  expect(complaints).toEqual([]);
});

test('the story of an old pod is replayed from the log', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '');
  await isReady(page);
  await advanceTo(page, 5_400_000);
  await page.getByRole('button', { name: 'How a pod is created, in nine steps' }).click();
  await page.getByRole('region', { name: 'Story' }).getByText('1 of 9').waitFor();
  await expect.poll(async () => (await state(page)).playheadMs).toBeLessThan(10_000);
  expect(complaints).toEqual([]);
});

test('a lesson begins when the pointer comes to its name, and the click finds it', async () => {
  const { page, complaints } = await kubeglass.open({ first: true }, '');
  await isReady(page);
  const [shop] = page.workers();
  await page.getByRole('tab', { name: 'Learn' }).click();
  const lesson = page.getByRole('button', { name: /^ReplicaSets and self-healing/ });
  const opened = page.waitForEvent('worker');
  await lesson.hover();
  const ahead = page.workers().find((worker) => worker !== shop) ?? (await opened);
  await lesson.click();
  await page.getByRole('region', { name: 'Lesson' }).getByRole('heading').waitFor();
  await expect.poll(() => page.workers(), { timeout: 30_000 }).toEqual([ahead]);
  expect(complaints).toEqual([]);
});
