import { execFile } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { main } from '../../src/hosts/node/main.ts';
import type { RunningServer } from '../../src/hosts/node/server.ts';

const run = promisify(execFile);
const kubectlThere = await run('kubectl', ['version', '--client']).then(
  () => true,
  () => false,
);
const folder = mkdtempSync(join(tmpdir(), 'kubeglass-kubeconfig-'));
const kubeconfig = join(folder, 'config');
let server: RunningServer | undefined;

afterAll(() => rmSync(folder, { recursive: true }));
afterEach(async () => {
  await server?.close();
  server = undefined;
  process.exitCode = undefined;
  vi.restoreAllMocks();
});

/** Runs the command line and returns its output. The running server is stored in `server`. */
async function serve(...argv: string[]): Promise<string> {
  const said: string[] = [];
  for (const stream of ['log', 'error'] as const)
    vi.spyOn(console, stream).mockImplementation((line) => said.push(line));
  server = await main(['--headless', '--nodes', '1', '--port', '0', ...argv], folder);
  return said.join('\n');
}

async function kubectl(...args: string[]): Promise<string> {
  const { stdout } = await run('kubectl', [`--kubeconfig=${kubeconfig}`, ...args], {
    env: { ...process.env, HOME: folder },
  });
  return stdout;
}

describe.skipIf(!kubectlThere)('a real kubectl may do everything with the kubeconfig of', () => {
  test.each([[[]], [['--tls']], [['--token', 'long enough/ü']], [['--token', 'long enough', '--tls']]])(
    '%j',
    async (argv) => {
      expect(await serve('--kubeconfig', kubeconfig, ...argv)).toContain(`its kubeconfig at ${kubeconfig}`);
      expect(await kubectl('get', 'nodes', '-o', 'name')).toBe('node/node-0\n');
      expect(await kubectl('create', 'configmap', 'mine')).toBe('configmap/mine created\n');
      expect(await kubectl('auth', 'whoami', '-o', 'jsonpath={.status.userInfo.username}')).toBe('kubernetes-admin');
    },
  );
});

describe('a kubeconfig that cannot be written is told, and nothing goes on running', () => {
  test.each([
    ['a folder that is not there', join(folder, 'no', 'config'), `there is no folder ${join(folder, 'no')}`],
    ['a folder', folder, 'is a folder; specify a file in it'],
  ])('%s', async (_name, path, words) => {
    expect(await serve('--kubeconfig', path)).toBe(`kubeglass: --kubeconfig ${path}: ${words}`);
    expect(server).toBeUndefined();
    expect(process.exitCode).toBe(1);
  });

  test('a file that is not ours to write', async () => {
    const path = join(folder, 'locked');
    mkdirSync(path);
    chmodSync(path, 0o500);
    // Root may write anywhere, so the test runs as `nobody`.
    if (process.geteuid?.() === 0) {
      process.seteuid!(65_534);
      onTestFinished(() => process.seteuid!(0));
    }
    expect(await serve('--kubeconfig', join(path, 'config'))).toContain('is not writable by you; choose another file');
  });

  test('one that knows other clusters stays as it is; one of ours is written anew', async () => {
    const path = join(folder, 'others');
    const text = 'kind: Config\nclusters:\n- name: work\n  cluster: {server: "https://work.example"}\n';
    writeFileSync(path, text);
    const message = await serve('--kubeconfig', path);
    expect(message).toContain('contains other clusters, which would be lost: work.');
    expect(message).toContain(`set KUBECONFIG to ${path}${delimiter}NEW`);
    expect(readFileSync(path, 'utf8')).toBe(text);
    writeFileSync(path, '');
    for (let i = 0; i < 2; i++) {
      await serve('--kubeconfig', path);
      expect(readFileSync(path, 'utf8')).toContain(`server: ${server!.url}\n`);
      await server!.close();
    }
    expect(existsSync(path)).toBe(true);
  });
});

test('a port that is in use is told, with what to do', async () => {
  const other = createServer().listen(0, '127.0.0.1');
  await new Promise((resolve) => other.once('listening', resolve));
  const { port } = other.address() as AddressInfo;
  expect(await serve('--port', String(port))).toBe(
    `kubeglass: port ${port} is in use: choose another with --port N, or any free one with --port 0`,
  );
  other.close();
});
