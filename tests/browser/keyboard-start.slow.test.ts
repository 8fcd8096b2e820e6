import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from './accessibility.ts';
import { Kubeglass } from './page.ts';
import { isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

const firstVisit = { first: true, reducedMotion: true, size: { width: 1024, height: 768 } };

async function tabsTo(target: Locator): Promise<number> {
  for (let count = 0; count < 20; count++) {
    if (await target.evaluate((element) => element === document.activeElement)) return count;
    await target.page().keyboard.press('Tab');
  }
  return Infinity;
}

test.each([
  ['', 'button:text-is("Power off node-2")'],
  ['#lesson=node-dies', '[data-source=lesson] :is([data-focus], .guide__next[aria-disabled=false])'],
  ['#slides=lecture', '.guide__next[aria-disabled=false]'],
])('the first action of "/%s" is within three tab stops', async (link, action) => {
  const { page } = await kubeglass.open(firstVisit, link);
  expect(await tabsTo(page.locator(`#root ${action}`).first())).toBeLessThanOrEqual(3);
});

test('names are read as one word, and the guide can be reached from the top of the page', async () => {
  const { page } = await kubeglass.open(firstVisit, '');
  await isReady(page);
  const node = page.getByRole('group', { name: 'node-2', exact: true });
  const tree = await node.ariaSnapshot();
  expect(tree).toContain('text: node-2 Ready');
  expect(tree).toMatch(/button "shop-\w+-\w{5}"/);
  expect(tree).not.toContain('Drag');
  expect(await node.innerText()).toContain('node-2');
  await page.getByRole('button', { name: 'Skip to the guide' }).press('Enter');
  await page.locator('.guide :focus').waitFor();
  expect(await tabsTo(page.getByRole('button', { name: 'Power off node-2' }))).toBeLessThanOrEqual(1);
});

test('Teach and the list of lessons pass the accessibility checks', async () => {
  const { page } = await kubeglass.open(firstVisit, '');
  await page.getByRole('tab', { name: 'Teach' }).click();
  await page.getByText('Other slides').press('Enter');
  const choose = page.getByRole('button', { name: 'Choose a lesson' });
  await choose.waitFor();
  expect(await findings(page)).toEqual([]);
  await choose.press('Enter');
  await page.getByRole('region', { name: 'Preview' }).getByRole('listitem').first().waitFor();
  expect(await findings(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await choose.and(page.locator(':focus')).waitFor();
});
