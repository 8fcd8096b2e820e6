import { once } from 'node:events';
import {
  chmodSync,
  copyFileSync,
  existsSync,
  globSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { Person } from '../../src/features/classroom/tests/served-class.ts';
import { classesFolder } from '../../src/hosts/node/data/saved-classes.ts';
import { main } from '../../src/hosts/node/main.ts';
import { plugins } from '../harness/server-plugins.ts';

let home = '';
const running = new Set<() => Promise<void>>();
beforeEach(() => void (home = mkdtempSync(join(tmpdir(), 'kubeglass-classes-'))));
afterEach(async () => {
  for (const stop of running) await stop();
  process.exitCode = undefined;
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true });
});

/** Runs the command line. `stop` does what the end of the process would. */
async function serve(...flags: string[]) {
  const lines: string[] = [];
  for (const stream of ['log', 'error'] as const)
    vi.spyOn(console, stream).mockImplementation((line) => lines.push(line));
  const listen = vi.spyOn(process, 'once').mockClear().mockReturnThis();
  const server = await main(['--headless', '--port', '0', ...flags], '', plugins, join(home, 'data', 'classes'));
  const onExit = listen.mock.calls.find(([event]) => event === 'exit')?.[1];
  const stop = async (): Promise<void> => {
    running.delete(stop);
    await server?.close();
    onExit?.();
  };
  running.add(stop);
  const printed = lines.join('\n');
  const find = (pattern: RegExp): string => pattern.exec(printed)?.[1] ?? '';
  const [code, token, folder] = [find(/join code (\w+)/), find(/token=(\S+)/), find(/(?:class|saved) in (\/\S*\w)/)];
  return { url: server?.url ?? '', printed, code, token, folder, stop };
}

async function serveOnce(...flags: string[]) {
  const server = await serve(...flags);
  await server.stop();
  return server;
}

async function statusOfWrite(url: string, token?: string): Promise<number> {
  const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  const body = JSON.stringify({ metadata: { generateName: 'a' } });
  return (await fetch(`${url}/api/v1/namespaces`, { method: 'POST', headers, body })).status;
}

const modeOf = (path: string): number => statSync(path).mode & 0o777;

test('a class is saved, and the same command continues it and says which one it is', async () => {
  const first = await serve('--class');
  expect(first.printed).toContain(`Saving a new class in ${join(home, 'data/classes/default')}/20`);
  expect(first.printed).toContain('To start a new one and keep this one, add --new-class');
  await new Person(first.url).request('POST', 'class/join', { code: first.code, name: 'Ana' });
  await first.stop();
  const second = await serveOnce('--class');
  expect(second).toMatchObject({ code: first.code, token: first.token, folder: first.folder });
  expect(second.printed).toMatch(/Continuing the class of \w+day, \w+ \d+, \d{4} at \d+:\d\d\s[AP]M \(1 student\)/);
  expect(second.printed).toContain('To start a new one and keep this one, add --new-class');
  expect(second.printed).not.toContain('different token');
  expect(modeOf(first.folder)).toBe(0o700);
});

test('--new-class keeps the earlier class, and the plain command continues the one that was used last', async () => {
  const first = await serveOnce('--class');
  const second = await serveOnce('--class', '--new-class');
  expect(second.code).not.toBe(first.code);
  expect(second.printed).toContain(`is kept. To continue it, use --class --data "${first.folder}"`);
  expect((await serveOnce('--class')).code).toBe(second.code);
  expect((await serveOnce('--class', '--data', first.folder)).code).toBe(first.code);
  expect((await serveOnce('--class')).code).toBe(first.code);
});

test('other cluster options and a class that is in use start another class, but not with --data', async () => {
  const first = await serve('--class', '--nodes', '1');
  const other = await serveOnce('--class', '--nodes', '2');
  expect(other.printed).toContain(`other cluster options. To continue it, use --class --data "${first.folder}"`);
  await first.stop();
  expect((await serveOnce('--class', '--nodes', '2')).code).toBe(other.code);
  expect((await serveOnce('--class', '--nodes', '1')).code).toBe(first.code);
  writeFileSync(join(first.folder, 'server-7@elsewhere.lock'), '');
  const third = await serveOnce('--class', '--nodes', '1');
  expect(third.printed).toContain(`The earlier class can't be opened (${first.folder}: is in use by another server`);
  expect(globSync('data/classes/*/*/journal', { cwd: home })).toHaveLength(3);
  expect((await serveOnce('--class', '--data', first.folder)).printed).toMatch(/^kubeglass: --data .* is in use/);
});

test('a damaged class is reported and kept, and a new one starts', async () => {
  const { folder } = await serveOnce('--class');
  writeFileSync(join(folder, 'journal'), 'notes\n');
  expect((await serveOnce('--class')).printed).toMatch(/Saving a new class.*\nThe earlier class can't .* is damaged/);
  expect(readFileSync(join(folder, 'journal'), 'utf8')).toBe('notes\n');
});

test('--no-save, a server without a class and a start that fails leave nothing behind', async () => {
  expect((await serveOnce('--class', '--no-save')).printed).toContain("This class isn't saved");
  expect((await serveOnce()).printed).toMatch(/^Kubeglass is at \S+$/);
  const taken = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void taken.close());
  await once(taken, 'listening');
  const port = String((taken.address() as AddressInfo).port);
  for (const flags of [['--class'], ['--data', join(home, 'my', 'cluster')], ['--data', home]])
    expect((await serveOnce(...flags, '--port', port)).printed).toContain(`port ${port} is in use`);
  expect([existsSync(home), globSync('**', { cwd: home }).filter((path) => path !== '.')]).toEqual([true, []]);
});

test.each([
  ['--no-save --data a', '--no-save: cannot be combined with --data'],
  ['--class --new-class --data a', '--new-class: requires --class, and cannot be combined with --data'],
  ['--new-class', '--new-class: requires --class'],
])('%s is refused', async (flags, message) => {
  expect((await serveOnce(...flags.split(' '))).printed).toContain(message);
});

test.each([
  ['--token made-up-token', true],
  ['--class', false],
])('a directory of %s stays protected without that flag, at every restart', async (flags, isNewToken) => {
  await serveOnce('--data', home, ...flags.split(' '));
  const tokens = new Set<string>();
  for (const warns of [isNewToken, false]) {
    const { url, token, printed, stop } = await serve('--data', home);
    expect([await statusOfWrite(url), await statusOfWrite(url, token)]).toEqual([403, 201]);
    expect(printed.includes('different token')).toBe(warns);
    tokens.add(token);
    await stop();
  }
  expect(tokens.size).toBe(1);
  const { url, token } = await serve('--data', home, '--token', 'made-up-token');
  expect([token, await statusOfWrite(url, 'made-up-token')]).toEqual(['', 201]);
});

test('a directory that never had a token needs none', async () => {
  await serveOnce('--data', home);
  expect(await statusOfWrite((await serve('--data', home)).url)).toBe(201);
});

test("a release's directory opens whole and protected, and files with keys get mode 600", async () => {
  const [journal, kubeconfig] = [join(home, 'journal'), join(home, 'kubeconfig')];
  copyFileSync('tests/released/f19bb757/data/journal', journal);
  writeFileSync(kubeconfig, '');
  for (const path of [journal, kubeconfig]) chmodSync(path, 0o644);
  const { url, token, stop } = await serve('--data', home, '--kubeconfig', kubeconfig);
  expect([modeOf(journal), modeOf(kubeconfig)]).toEqual([0o600, 0o600]);
  await new Person(url, { authorization: `Bearer ${token}` }).request('POST', 'clock', { paused: false });
  expect([await statusOfWrite(url), await statusOfWrite(url, token)]).toEqual([403, 201]);
  await stop();
  const again = await serveOnce('--data', home, '--class');
  expect([again.code, again.printed]).toEqual(['86SH54', expect.stringContaining('(2 students)')]);
});

test('tests have a data folder of their own', () => {
  expect(classesFolder()).toContain(join(tmpdir(), 'kubeglass-tests-'));
});

test.runIf(process.platform === 'linux')('the default folder follows XDG_DATA_HOME', () => {
  vi.stubEnv('KUBEGLASS_DATA_HOME', '').stubEnv('XDG_DATA_HOME', home);
  expect(classesFolder()).toBe(join(home, 'kubeglass', 'classes'));
});
