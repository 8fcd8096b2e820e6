import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { PNG } from 'pngjs';
import { expect, onTestFinished, test } from 'vitest';
import { Storyboard } from '../../../../../scripts/lesson-storyboard/storyboard.ts';
import { sharedBrowser } from '../../../../../tests/browser/shared-browser.ts';

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'kubeglass-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test('the storyboard command plays a lesson to its end, and replaces only its own files', async () => {
  const folder = temporaryFolder();
  for (const name of ['frame-99.png', 'mine.png']) writeFileSync(join(folder, name), '');
  const args = ['pod-dies', '--size', '1024x768', '--no-build', '--out', folder];
  const { stdout } = await promisify(execFile)(process.execPath, ['scripts/lesson-storyboard/main.ts', ...args]);
  expect(stdout).toMatch(
    /Step 1 \(predict-delete\): What does[^]*: Solved\n.*\(summary\): Summary\n.*: Lesson complete\n/,
  );
  expect(readdirSync(folder).sort()).toEqual([...stdout.match(/(frame|sheet)-\d+\.png/g)!, 'mine.png'].sort());
  const widthOf = (name: string): number => PNG.sync.read(readFileSync(join(folder, name))).width;
  expect(['frame-01.png', 'sheet-1.png'].map(widthOf)).toEqual([1024, 1900]);
}, 240_000);

test('a run that gets stuck says where, and still has its frames and sheet', async () => {
  const [folder, page] = [temporaryFolder(), await (await sharedBrowser()).newPage()];
  await page.setContent('<p class="guide__body">The pod still exists.</p>');
  const board = new Storyboard(page, folder, () => {});
  const play = () => board.capture('Step 1', 0).then(() => Promise.reject(new Error('No step 2.')));
  await expect(board.record('Stuck', play)).rejects.toThrow(
    /^Stuck after "Step 1". No step 2.\nThe guide says: The pod still exists.\nSee .*frame-02.png$/,
  );
  expect(readdirSync(folder).sort()).toEqual(['frame-01.png', 'frame-02.png', 'sheet-1.png']);
});
