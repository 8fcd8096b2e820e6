import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { SessionFile } from '../../src/protocol/index.ts';
import { HANG, injectHang } from '../harness/hang.ts';
import { Kubeglass } from './page.ts';
import { command, isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

const typed = (input: string) => ({ type: 'terminal', terminal: 'page', input: `${input}\n` });

test('a command that blocks the worker is removed, and the original session can be downloaded', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  await command(page, typed('echo kept > file'));
  await page.workers()[0]!.evaluate(`void (${String(injectHang)})()`);
  await expect(command(page, typed(HANG))).rejects.toThrow();

  const notice = page.getByRole('alert').filter({ hasText: 'This command blocked the simulation' });
  expect(await notice.innerText()).toContain(HANG);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    notice.getByRole('button', { name: 'Download' }).click(),
  ]);
  const original = JSON.parse(readFileSync(await download.path(), 'utf8')) as SessionFile;
  expect(original.commands.at(-1)!.command).toEqual(typed(HANG));
  expect((await command(page, typed('cat file')))!.stdout).toBe('kept\n');
  expect(complaints).toEqual([]);
});

test.each([
  ['throws', "throw new Error('lost on purpose')"],
  ['closes silently', 'self.close()'],
])('a worker that %s is replaced by one that replays the session', async (_, code) => {
  const { page } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  await command(page, { type: 'kubectl', line: 'create namespace kept' });
  await page.workers()[0]!.evaluate(`void setTimeout(() => { ${code}; })`);
  await page.getByText(/was restored from its log. Nothing was lost/).waitFor();
  const kept = await command(page, { type: 'kubectl', line: 'get namespace kept -o name' });
  expect(kept?.stdout).toBe('namespace/kept\n');
});
