import fs, { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { parseServeOptions } from '../options.ts';
import { startServer } from '../server.ts';
import { DataDirectory } from './data-directory.ts';
import { LogFile } from './log-file.ts';
import { type JournalRecord, restore, valueRecord } from './records.ts';

function failOnce(name: 'fdatasyncSync' | 'writeFileSync', code: string): void {
  const spy = vi.spyOn(fs, name).mockImplementation(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
    throw Object.assign(new Error(code), { code });
  });
  syncBuiltinESMExports();
}

let folder = '';
let journal = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kubeglass-data-'));
  journal = join(folder, 'journal');
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const open = (...flags: string[]): DataDirectory =>
  new DataDirectory(folder, parseServeOptions(['--port', '0', '--data', folder, ...flags]));

async function serve(...flags: string[]) {
  const data = open(...flags);
  const onFailure = vi.fn<(error: Error) => void>();
  const onHost = vi.fn(data.surroundings.onHost);
  const server = await startServer(data.options, {
    onCrash: (error) => expect.fail(String(error)),
    ...data.surroundings,
    onHost,
  });
  const [{ run }] = onHost.mock.calls[0]!;
  data.record(server, onFailure);
  const create = (name: string): Promise<Response> =>
    fetch(`${server.url}/api/v1/namespaces`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ metadata: { name } }),
    });
  return { ...data.surroundings, run, onFailure, create, stop: () => server.close().then(() => data.close()) };
}

test('a write gets no response unless its sync succeeds, and a full disk is reported', async () => {
  const { create, onFailure, stop } = await serve('--nodes', '1');
  failOnce('fdatasyncSync', 'ENOSPC');
  onFailure.mockImplementation(() => void setImmediate(() => void stop()));
  await expect(create('lost')).rejects.toThrow('fetch failed');
  expect(onFailure.mock.calls.map(([error]) => error.message)).toEqual([expect.stringContaining('the disk is full')]);
});

test('a read-only disk and a file in place of the directory are reported', () => {
  failOnce('writeFileSync', 'EROFS');
  expect(() => open()).toThrow(`--data ${folder}: is on a read-only file system`);
  writeFileSync(journal, 'notes\n');
  expect(() => new DataDirectory(journal, parseServeOptions([]))).toThrow("isn't a directory");
  expect(() => open()).toThrow('journal:1: this line is damaged');
});

test('flags for another cluster are refused, and flags that lock clients out get a warning', async () => {
  const scenario = join(folder, 'monday.yaml');
  writeFileSync(scenario, 'nodes: 1');
  await (await serve('--scenario', scenario, '--token', 'first-token')).stop();
  expect(() => open('--seed', 'other')).toThrow('started without --seed. To continue it, remove --seed.');
  const printed = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  await (await serve('--scenario', scenario, '--token', 'second-token')).stop();
  expect(printed.mock.calls).toEqual([[expect.stringContaining('had a different token')]]);
  printed.mockRestore();
  expect(readFileSync(journal, 'utf8')).not.toContain('first-token');
  writeFileSync(scenario, 'nodes: 2');
  expect(() => open('--scenario', scenario)).toThrow('started with --scenario monday.yaml (when its SHA-256');
});

test('a large journal is compacted at startup and keeps its state', async () => {
  const first = await serve('--nodes', '1');
  await first.create('kept');
  for (const code of ['x'.repeat(2_000_000), 'BCDFGH']) first.storage.write('class.', { code }, { sync: true });
  await first.stop();
  const before = restore(new LogFile<JournalRecord>(journal).read());
  await (await serve()).stop();
  expect(statSync(journal).size).toBeLessThan(20_000);
  const after = restore(new LogFile<JournalRecord>(journal).read());
  expect([after.values, after.session?.commands]).toEqual([before.values, before.session?.commands]);
  expect(after.values.get('class.code')).toBe('BCDFGH');
});

test("another host's lock is refused, and one whose process ID was reused is not", () => {
  writeFileSync(join(folder, `server-${process.ppid}@${encodeURIComponent(hostname())}.lock`), 'another start time');
  open().close();
  writeFileSync(join(folder, 'server-7@elsewhere.lock'), '');
  expect(() => open()).toThrow(`If it isn't running, delete ${join(folder, 'server-7@elsewhere.lock')}`);
});

test('a journal that is cut at any byte of its last line recovers, and one with a missing line is refused', () => {
  new LogFile<string>(journal).rewrite(['first', 'second', '셋째']);
  const whole = readFileSync(journal);
  for (let length = whole.lastIndexOf(10, -2) + 1; length < whole.length; length++) {
    writeFileSync(journal, whole.subarray(0, length));
    const file = new LogFile<string>(journal);
    expect(file.read()).toEqual(['first', 'second']);
    file.append(['next']);
    file.close();
    expect(new LogFile(journal).read()).toEqual(['first', 'second', 'next']);
  }
  writeFileSync(journal, whole.toString().replace(/.*"second"\n/, ''));
  expect(() => new LogFile(journal).read()).toThrow('delete line 2 and all lines after it');
});

test('a changed list is stored without its unchanged items, and a newer format is refused', () => {
  const before = [{ name: 'a' }, { name: 'b' }, { name: 'c' }, { name: 'd' }];
  const after = [before[1], before[2], { name: 'new' }, before[0], [1, 2]];
  const record = valueRecord('students', before, after);
  expect(record).toMatchObject({ parts: [[1, 2], { item: { name: 'new' } }, [0, 1], { item: [1, 2] }] });
  expect(restore([valueRecord('students', undefined, before), record]).values.get('students')).toEqual(after);
  expect(() => restore([{ type: 'format', version: 2 }])).toThrow('newer version of Kubeglass');
});

test('exit codes survive restarts, also that of a command that ended after it was written', async () => {
  const { run, create, stop } = await serve('--nodes', '1');
  run.execute({ type: 'terminal', terminal: 'page', input: 'sleep 60; false\n' });
  await create('twice');
  await create('twice');
  run.cluster.runUntil(run.cluster.nowUs + 61_000_000);
  await stop();
  const savedCodes = () => {
    const data = open();
    data.close();
    return data.options.session.commands.map(({ exitCode }) => exitCode);
  };
  expect(readFileSync(journal, 'utf8')).toContain('"exits":[[0,1]]');
  expect(savedCodes()).toEqual([1, 0, 1]);
  await (await serve()).stop();
  expect(savedCodes()).toEqual([1, 0, 1]);
});
