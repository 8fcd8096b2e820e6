import { copyFileSync, mkdtempSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { dist } from '../../scripts/fresh-build.mjs';
import { Kubeglass } from './page.ts';
import { sharedBrowser } from './shared-browser.ts';
import { command, isReady } from './steps.ts';

async function openFile(path: string, hash = '') {
  const context = await (await sharedBrowser()).newContext({ locale: 'en-US', reducedMotion: 'reduce' });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  await page.goto(pathToFileURL(path).href + hash);
  return { page, context };
}

/** A copy of the file in a folder that has nothing else, as on a USB stick. */
function copyAlone(): string {
  const folder = mkdtempSync(join(tmpdir(), 'kubeglass 수업 '));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'copy.html');
  copyFileSync(join(dist, 'kubeglass.html'), path);
  return path;
}

test('the single file runs from file:// with lazy modules, saved sessions, lessons and the presenter window', async () => {
  const { page, context } = await openFile(copyAlone(), '#start=three');
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('console', (message) => void (message.type() === 'error' && errors.push(message.text())));
  await isReady(page);
  await command(page, { type: 'kubectl', line: 'create configmap kept --from-literal=day=monday' });
  expect((await command(page, { type: 'kubectl', line: 'explain pod.spec' }))?.stdout).toContain('containers');

  expect(
    await page.evaluate(() =>
      [...document.fonts].filter(({ status }) => status === 'loaded').map(({ family }) => family),
    ),
  ).toEqual(['Inter', 'JetBrains Mono']);

  await page.getByRole('tab', { name: 'Capacity' }).click();
  await page.reload();
  await isReady(page);
  await page.getByRole('figure', { name: 'Capacity view' }).waitFor();
  await page.goBack();
  await page.getByRole('figure', { name: 'Cluster view' }).waitFor();
  expect((await command(page, { type: 'kubectl', line: 'describe configmap kept' }))?.stdout).toContain('monday');

  await page.evaluate(() => (location.hash = '#lesson=pod-dies'));
  await page.getByRole('region', { name: 'Lesson' }).getByRole('heading', { level: 2 }).waitFor();

  const opened = context.waitForEvent('page');
  await page.getByRole('button', { name: 'More', exact: true }).click();
  expect(await page.getByRole('menuitem', { name: 'Download Kubeglass as one file' }).count()).toBe(0);
  await page.getByRole('menuitem', { name: 'Presenter notes' }).click();
  await (await opened).getByText('What does a replacement keep?').waitFor();

  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByText('This link works only on this computer').waitFor();
  expect(errors).toEqual([]);
}, 180_000);

test('the single file shows the first picture before its scripts are unpacked, and allows no other script', async () => {
  const path = copyAlone();
  const html = readFileSync(path, 'utf8');
  const other = gzipSync('document.title = "ran"').toString('base64');
  writeFileSync(path, html.replace(/(?<=id="packed-page">)[^<]+/, other));
  const { page } = await openFile(path);
  await expect.poll(async () => (await page.consoleMessages()).map((one) => one.text()).join()).toContain('script-src');
  await page.locator('#first-picture .node-card:visible', { hasText: 'node-2' }).waitFor();
  expect(await page.title()).toBe('Kubeglass');
}, 120_000);

test.each([0.3, 0.9])('a single file that ends after %d of its length says so', async (share) => {
  const path = copyAlone();
  truncateSync(path, Math.round(statSync(path).size * share));
  const { page } = await openFile(path);
  await page.getByRole('heading', { name: 'This file is incomplete or damaged' }).waitFor();
  expect(await page.locator('#first-picture').count()).toBe(0);
});

test('index.html explains why it does not run from file://, and links to the single file', async () => {
  const { page } = await openFile(join(dist, 'index.html'));
  await page.getByText('This page needs a web server.').waitFor();
  await page.getByRole('link', { name: 'kubeglass.html' }).first().click();
  await page.getByRole('group', { name: 'node-2', exact: true }).waitFor();
}, 120_000);

test('the hosted page offers the single file for download', async () => {
  const kubeglass = await Kubeglass.launch({ basePath: '/course/' });
  onTestFinished(() => kubeglass.close());
  const { page } = await kubeglass.open({ reducedMotion: true });
  const downloaded = page.waitForEvent('download');
  await page.getByRole('button', { name: 'More', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Download Kubeglass as one file' }).click();
  expect(statSync(await (await downloaded).path()).size).toBe(statSync(join(dist, 'kubeglass.html')).size);
  const direct = await fetch(`${kubeglass.address}kubeglass.html`, { method: 'HEAD' });
  expect(direct.headers.get('content-disposition')).toBe('attachment');
}, 120_000);
