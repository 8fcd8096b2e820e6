import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { applyManifest, command, isReady } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

async function saved(page: Page, button: string): Promise<Buffer> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: button, exact: true }).click(),
  ]);
  return readFileSync(await download.path());
}

test('a session can be taken along: as a link, a code, a file, its objects as YAML, and pictures', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  await applyManifest(page);
  await command(page, { type: 'advance', toUs: 60_000_000 });
  await page.getByRole('button', { name: 'Share', exact: true }).first().click();
  const dialog = page.getByRole('dialog', { name: 'Share this session' });
  await dialog.getByRole('img', { name: 'QR code for the link' }).waitFor();
  expect(await dialog.getByRole('textbox', { name: 'Share' }).inputValue()).toContain('#z=');
  expect(await findings(page)).toEqual([]);

  const session = JSON.parse((await saved(page, 'Session')).toString()) as { commands: unknown[] };
  expect(session.commands).toHaveLength(1);
  const yaml = (await saved(page, 'Objects as YAML')).toString();
  expect(yaml).toMatch(
    /^apiVersion: apps\/v1\nkind: Deployment\nmetadata:\n {2}labels:\n {4}app: nginx\n {2}name: nginx-deployment/,
  );
  expect(yaml).not.toMatch(/status:|resourceVersion|kind: Pod\b/);
  const png = await saved(page, 'Image (PNG)');
  expect(png.subarray(1, 4).toString()).toBe('PNG');
  // As wide as two pixels for each of the stage, and not of one colour.
  expect([png.readUInt32BE(16) > 1_500, png.length > 50_000]).toEqual([true, true]);
  const svg = (await saved(page, 'Vector image (SVG)')).toString();
  expect(svg).toMatch(/^<svg[^]*kube-apiserver/);
  expect(complaints).toEqual([]);
});

test.each([
  [
    'breaks',
    () => {
      throw new Error('lost on purpose');
    },
  ],
  ['ends without a word', () => self.close()],
])('a worker that %s is replaced by one that replays the session, and that is said', async (_, end) => {
  const { page } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  await command(page, { type: 'kubectl', line: 'create namespace kept' });
  const [worker] = page.workers();
  await worker!.evaluate(`void setTimeout(${String(end)})`);
  await page.getByText(/was restored from its log. Nothing was lost/).waitFor();
  const kept = await command(page, { type: 'kubectl', line: 'get namespace kept -o name' });
  expect(kept?.stdout).toBe('namespace/kept\n');
});
