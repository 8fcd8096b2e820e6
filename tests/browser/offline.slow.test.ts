import { appendFileSync, cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { dist } from '../../scripts/fresh-build.mjs';
import { openManual } from './manual.ts';
import { Kubeglass } from './page.ts';
import { command, isReady, state } from './steps.ts';

// A folder of its own, so that a newer build can come.
const folder = mkdtempSync(join(tmpdir(), 'kubeglass-offline-'));
let kubeglass: Kubeglass;
beforeAll(async () => {
  cpSync(dist, folder, { recursive: true });
  kubeglass = await Kubeglass.launch({ basePath: '/some/where/', folder });
});
afterAll(async () => {
  await kubeglass.close();
  rmSync(folder, { recursive: true });
});

test('the page works without a network after its first load, and a newer build waits until it is asked for', async () => {
  const { page, context, complaints } = await kubeglass.open({ offline: true, reducedMotion: true });
  await isReady(page);
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, undefined, { timeout: 60_000 });
  await context.setOffline(true);
  // The worker started before the service worker did, and it hasn't loaded kubectl yet.
  expect((await command(page, { type: 'kubectl', line: 'get nodes' }))?.exitCode).toBe(0);
  await page.reload();
  await isReady(page);
  // What the first visit never loaded is there too.
  await (await openManual(page)).close();
  await page.getByRole('tab', { name: 'Manifest' }).click();
  await page.getByRole('textbox', { name: 'Manifest' }).waitFor();
  expect((await command(page, { type: 'kubectl', line: 'create namespace kept' }))?.exitCode).toBe(0);

  await context.setOffline(false);
  appendFileSync(join(folder, 'service-worker.js'), '\n// newer\n');
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  const notice = page.getByText('A new version of Kubeglass is available.');
  await notice.waitFor();
  const before = (await state(page)).nowMs;
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Reload' }).click()]);
  await isReady(page);
  expect((await state(page)).nowMs).toBeGreaterThanOrEqual(before);
  expect((await command(page, { type: 'kubectl', line: 'get namespace kept -o name' }))?.stdout).toBe(
    'namespace/kept\n',
  );
  expect(complaints).toEqual([]);
});

test('Reload works in a first-visit tab after another tab accepted the update', async () => {
  const { page: first, context, complaints } = await kubeglass.open({ offline: true, reducedMotion: true });
  await isReady(first);
  await first.waitForFunction(() => navigator.serviceWorker.controller !== null, undefined, { timeout: 60_000 });
  appendFileSync(join(folder, 'service-worker.js'), '\n// newest\n');
  await first.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  await first.getByRole('button', { name: 'Reload' }).waitFor();
  const second = await context.newPage();
  await second.goto(first.url());
  for (const page of [second, first]) {
    await page.bringToFront();
    await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Reload' }).click()]);
    await isReady(page);
    expect(await page.evaluate(async () => (await navigator.serviceWorker.ready).waiting)).toBeNull();
  }
  expect(complaints).toEqual([]);
}, 180_000);
