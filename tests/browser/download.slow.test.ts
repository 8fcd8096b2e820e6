import { afterAll, beforeAll, expect, test } from 'vitest';
import { measureDownload } from '../../scripts/bench-download.mjs';
import { lessonFiles } from '../../scripts/bench-lesson-files.ts';
import { Kubeglass } from './page.ts';
import { command, isReady, state } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test("a first visit doesn't download the text of panels and dialogs", async () => {
  const { files } = await measureDownload(kubeglass.browser, kubeglass.address);
  // The worker's own requests must be part of the benchmark's sum.
  expect(files.map(({ path }) => path)).toContainEqual(expect.stringMatching(/^assets\/simulation-/));
  expect(files.map(({ path }) => path)).not.toContainEqual(expect.stringMatching(/^assets\/lazy-/));
}, 180_000);

test("a lesson's trial cluster downloads only the programs that it runs", async () => {
  const files = await lessonFiles(kubeglass.browser, kubeglass.address);
  expect(files).toContainEqual(expect.stringMatching(/^assets\/01-pod-dies-/));
  expect(files).not.toContainEqual(expect.stringMatching(/^assets\/(python|javascript|cloud-module)-/));
}, 120_000);

test('after a failed download, Try again continues the session with the command that needed it', async () => {
  const { page, context } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  await command(page, { type: 'kubectl', line: 'create namespace before' });
  const { nowMs } = await state(page);

  const rareCommands = /\/rare-commands-[\w-]+\.js$/;
  await context.route(rareCommands, (route) => route.abort());
  // The worker is replaced before it answers.
  const interrupted = command(page, { type: 'kubectl', line: `set serviceaccount deployment --all none` });
  const queued = command(page, { type: 'kubectl', line: 'create namespace during' });
  const settled = Promise.allSettled([interrupted, queued]);
  await page.getByRole('alert').filter({ hasText: "Part of the simulator couldn't be downloaded" }).waitFor();
  await context.unroute(rareCommands);
  await page.getByRole('button', { name: 'Try again' }).click();
  await settled;

  const waited = await command(page, { type: 'kubectl', line: 'wait --for=create namespace/during' });
  expect(waited?.exitCode).toBe(0);
  expect((await command(page, { type: 'kubectl', line: 'get namespace before' }))?.exitCode).toBe(0);
  expect((await state(page)).nowMs).toBeGreaterThan(nowMs);
}, 120_000);
