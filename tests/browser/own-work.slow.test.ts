import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Kubeglass, phone } from './page.ts';
import { namespaces } from './reloads.ts';
import { advanceTo, command, isReady, openMenu, state } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

async function sessionRows(page: Page) {
  await page.getByRole('button', { name: /^Scenario/ }).click();
  await page.getByRole('menuitem', { name: 'Sessions …' }).click();
  await page
    .getByRole('dialog', { name: 'Sessions' })
    .getByText(/\bmine\b/)
    .first()
    .waitFor();
  return page.getByRole('dialog', { name: 'Sessions' }).getByRole('listitem').count();
}

test('an embedded stage is neither listed nor opened by the next visit', async () => {
  const { page } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  await command(page, { type: 'kubectl', line: 'create namespace mine' });
  await page.goto(`${kubeglass.address}?embed=1#start=empty`);
  await isReady(page);
  await command(page, { type: 'kubectl', line: 'create namespace embedded' });
  await page.goto(kubeglass.address);
  await isReady(page);
  expect([await namespaces(page), await sessionRows(page)]).toEqual([['mine'], 1]);
});

test('canceling the start of a large cluster leaves the current one as it was', async () => {
  const { page } = await kubeglass.open({ reducedMotion: true, size: phone, touch: true });
  await isReady(page);
  await command(page, { type: 'pause' });
  const before = (await state(page)).stateHash;
  await openMenu(page);
  await page.getByRole('button', { name: /^Scenario/ }).click();
  await page.getByRole('menuitem', { name: 'Sessions …' }).click();
  await page
    .locator('.sessions__import input[type=file]')
    .setInputFiles({ name: 'large.yaml', mimeType: 'text/yaml', buffer: Buffer.from('nodes: 1000\nhollow: true') });
  await page.getByRole('progressbar', { name: 'Preparing the cluster' }).waitFor();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await page.getByRole('progressbar').waitFor({ state: 'detached' });
  expect((await state(page)).stateHash).toBe(before);
  await advanceTo(page, (await state(page)).nowMs + 1_000);
});
