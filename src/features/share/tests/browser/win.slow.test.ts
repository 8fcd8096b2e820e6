import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { advanceTo, command, isReady, state } from '../../../../../tests/browser/steps.ts';
import { askedBy } from '../../../../app/state/session/link-request.ts';
import { decodeShareLink } from '../../../../app/state/session/share-link.ts';

declare const kubeglass: { command(command: object): Promise<unknown> };

let app: Kubeglass;
beforeAll(async () => {
  app = await Kubeglass.launch();
});
afterAll(() => app.close());

test("a win's picture waits for consent if it has a Secret, and its link has no solution", async () => {
  const { page, complaints } = await app.open({ reducedMotion: true }, '#start=shop');
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await isReady(page);
  const press = (name: string) => page.getByRole('button', { name }).click();
  const run = async (seconds: number, sent: object): Promise<void> => {
    await command(page, { type: 'pause' });
    await page.evaluate((one) => void kubeglass.command(one), sent);
    await advanceTo(page, (await state(page)).nowMs + seconds * 1_000);
  };
  const powerOff = { type: 'fault', fault: 'power-off', target: 'node-2' };
  await run(380, powerOff);
  const failed = parseInt(await page.getByRole('heading', { name: /^\d+ requests failed/ }).innerText());
  await page.locator('.account__steps button').nth(5).click();
  await page.getByRole('button', { name: 'Back to now' }).waitFor();
  expect(await findings(page)).toEqual([]);
  await press('Rewind and get it to zero');
  await page.getByRole('button', { name: 'Power off node-2' }).waitFor();
  await run(2, { type: 'kubectl', line: 'create secret generic db --from-literal=password=made-up' });
  await run(20, { type: 'kubectl', line: 'drain node-2 --ignore-daemonsets' });
  await run(70, powerOff);
  await page.getByRole('region', { name: 'Your win' }).waitFor();
  expect(await findings(page)).toEqual([]);

  await press('Save as a picture');
  const [file] = await Promise.all([page.waitForEvent('download'), press('Download anyway')]);
  const png = readFileSync(await file.path());
  expect([png.subarray(1, 4).toString(), png.length > 20_000]).toEqual(['PNG', true]);

  await press("Copy the challenge's link");
  await press('Copy anyway');
  await page.getByText('Copied.').waitFor();
  const { hash } = new URL(await page.evaluate(() => navigator.clipboard.readText()));
  const session = decodeShareLink(askedBy(hash).opens);
  expect(session).toMatchObject({ ok: true });
  expect(JSON.stringify(session)).not.toMatch(/drain|made-up|power-off|futures/);
  const recipient = await app.open({ reducedMotion: true }, hash);
  await recipient.page.getByText(`The number to beat is ${failed} failed requests`).waitFor();
  expect([...complaints, ...recipient.complaints]).toEqual([]);
});
