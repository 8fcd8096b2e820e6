import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { dist } from '../../scripts/fresh-build.mjs';
import { Kubeglass, phone } from './page.ts';
import { advanceTo, command, isReady, state } from './steps.ts';

/** A lesson's or story's cluster runs first. */
const PATIENCE = { timeout: 90_000 };

let kubeglass: Kubeglass;
const folder = mkdtempSync(join(tmpdir(), 'kubeglass-links-'));
beforeAll(async () => {
  // A teacher's host: the page, and a lesson of hers beside it.
  cpSync(dist, folder, { recursive: true });
  writeFileSync(join(folder, 'monday.yaml'), 'name: Monday\nnodes: 5\n');
  kubeglass = await Kubeglass.launch({ folder });
});
afterAll(async () => {
  await kubeglass.close();
  rmSync(folder, { recursive: true });
});

test('a link made while looking back opens that moment on a phone, and the present when asked', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  await command(page, { type: 'pause' });
  await advanceTo(page, 45_000);
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-2' });
  await advanceTo(page, 100_000);
  await command(page, { type: 'seek', virtualTimeMs: 61_500 });
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const link = page.getByRole('textbox', { name: 'Share' });
  await expect.poll(() => link.inputValue()).toContain('#at=1:01.5&');
  const past = await link.inputValue();
  await page.getByRole('radio', { name: 'the present' }).check();
  await expect.poll(() => link.inputValue()).toMatch(/#z=/);
  const present = await link.inputValue();

  const hashOf = (address: string): string => address.slice(address.indexOf('#'));
  const there = await kubeglass.open({ size: phone, touch: true, reducedMotion: true, first: true }, hashOf(past));
  await isReady(there.page);
  await expect.poll(async () => (await state(there.page)).playheadMs).toBe(61_500);
  expect((await state(there.page)).nowMs).toBeGreaterThanOrEqual(100_000);
  await there.page.getByRole('button', { name: 'To the present' }).waitFor();
  const now = await kubeglass.open({ reducedMotion: true }, hashOf(present));
  await isReady(now.page);
  expect((await state(now.page)).playheadMs).toBeNull();
  expect([...complaints, ...there.complaints, ...now.complaints]).toEqual([]);
}, 240_000);

test('a link begins a lesson or a story, in the language and theme that it names, and neither is remembered', async () => {
  const { page, context, complaints } = await kubeglass.open({ first: true }, '?lang=ko&theme=dark#lesson=pod-dies');
  await page.getByRole('region', { name: '레슨' }).getByRole('group', { name: '예측' }).waitFor(PATIENCE);
  expect(await page.evaluate(() => document.documentElement.dataset['theme'])).toBe('dark');
  await page.getByRole('button', { name: '언어' }).click();
  await page.getByRole('region', { name: 'Lesson' }).waitFor();
  expect(new URL(page.url()).search).toBe('?theme=dark');
  const other = await context.newPage();
  await other.goto(`${kubeglass.address}#story=birth`);
  await other.getByRole('region', { name: 'Story' }).getByRole('button', { name: 'Next' }).waitFor(PATIENCE);
  expect(await other.evaluate(() => document.documentElement.dataset['theme'])).toBe('light');
  expect(complaints).toEqual([]);
}, 240_000);

test('a link names a file beside the page, and an instant that has not come yet is run to', async () => {
  const { page, complaints } = await kubeglass.open({}, '#at=2:00&open=monday.yaml');
  await page.getByRole('group', { name: 'node-5', exact: true }).waitFor();
  await expect.poll(async () => (await state(page)).nowMs).toBeGreaterThanOrEqual(120_000);
  await page.evaluate(() => (location.hash = '#at=1:00'));
  await expect.poll(async () => (await state(page)).playheadMs).toBe(60_000);
  expect(complaints).toEqual([]);
});

test.each([
  ['#lesson=nobody', 'There is no lesson called “nobody”. Choose one under Learn.'],
  ['#start=moon', 'There is no cluster called “moon”.'],
  ['#open=ftp://files.invalid/a.json', "isn't a public web address"],
  ['#open=monday.txt', "The file monday.txt wasn't found"],
  ['#at=noon', 'Use minutes and seconds'],
  ['#s=zZz', 'This link is incomplete. Copy it again'],
])('a link that cannot be followed (%s) says what to do, and the page goes on', async (hash, sentence) => {
  const { page } = await kubeglass.open({ first: true }, hash);
  await page.getByRole('alert').filter({ hasText: sentence }).waitFor();
  await isReady(page);
});
