import { execFile } from 'node:child_process';
import { on, once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { kubeconfigFor } from '../../src/hosts/node/kubeconfig.ts';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { type RunningServer, startServer } from '../../src/hosts/node/server.ts';
import { findHelm } from '../harness/find-helm.ts';

const { helm: binary, problem } = findHelm();
if (problem !== undefined) console.warn(`Skipping the Helm test: ${problem}`);

const chart = new URL('../conformance/chart', import.meta.url).pathname;
const folder = mkdtempSync(join(tmpdir(), 'kubeglass-helm-'));
const crashes: unknown[] = [];
let server: RunningServer;

beforeAll(async () => {
  server = await startServer(parseServeOptions(['--headless', '--port', '0', '--nodes', '2', '--speed', '10'])!, {
    onCrash: (error) => crashes.push(error),
  });
  writeFileSync(join(folder, 'config'), kubeconfigFor(server.url));
});

afterAll(async () => {
  await server.close();
  rmSync(folder, { recursive: true });
  expect(crashes).toEqual([]);
});

/** Runs Helm asynchronously, because the server is in this process and must not be blocked. */
async function helm(...args: string[]): Promise<string> {
  return (
    await promisify(execFile)(binary!, args, {
      encoding: 'utf8',
      env: { PATH: process.env.PATH, HOME: folder, KUBECONFIG: join(folder, 'config') },
    })
  ).stdout;
}

const get = async (path: string): Promise<any> => (await fetch(server.url + path)).json(); // eslint-disable-line @typescript-eslint/no-explicit-any
const greeting = async (): Promise<string> =>
  (await get('/api/v1/namespaces/default/configmaps/demo-config')).data.GREETING;
const wait = ['--wait', '--timeout', '15m'];

/** Types a line into the terminal of the served page, and returns the reply as JSON. */
async function type(line: string): Promise<string> {
  const socket = new WebSocket(`${server.url.replace('http', 'ws')}/kubeglass/v1/viewer`);
  const messages = on(socket, 'message');
  await once(socket, 'open');
  socket.send(
    JSON.stringify({ type: 'command', id: 1, command: { type: 'terminal', terminal: 'page', input: `${line}\n` } }),
  );
  for (;;) {
    const text = String((await messages.next()).value![0]);
    const message = JSON.parse(text);
    if (message.type === 'frame') socket.send(JSON.stringify({ type: 'ack', seq: message.seq }));
    if (message.id === 1) return (socket.close(), text);
  }
}

describe.skipIf(binary === undefined)('helm', () => {
  test('installs, upgrades, rolls back and uninstalls a chart', async () => {
    expect(await helm('install', 'demo', chart, ...wait)).toContain('STATUS: deployed');
    expect((await get('/apis/apps/v1/namespaces/default/deployments/demo-web')).status.readyReplicas).toBe(2);
    expect(await helm('upgrade', 'demo', chart, '--set', 'replicas=3,greeting=hi', ...wait)).toContain(
      'has been upgraded',
    );
    expect([
      await greeting(),
      (await get('/apis/apps/v1/namespaces/default/deployments/demo-web')).status.readyReplicas,
    ]).toEqual(['hi', 3]);
    expect(await helm('rollback', 'demo', '1', ...wait)).toContain('Rollback was a success');
    expect(await greeting()).toBe('hello');
    expect(
      JSON.parse(await helm('history', 'demo', '-o', 'json')).map((one: { status: string }) => one.status),
    ).toEqual(['superseded', 'superseded', 'deployed']);
    expect(await helm('uninstall', 'demo', ...wait)).toContain('release "demo" uninstalled');
    expect((await get('/apis/apps/v1/namespaces/default/deployments')).items).toEqual([]);
    expect((await get('/api/v1/namespaces/default/secrets')).items).toEqual([]);
  });

  test('shares its releases with the Helm in the terminal', async () => {
    await type('helm create web; helm install web web --set replicaCount=2');
    expect(await helm('list')).toMatch(/^web\s+default\s+1\s.*deployed\s+web-0.1.0/m);
    expect(await helm('get', 'values', 'web')).toContain('replicaCount: 2');
    await helm('rollback', 'web', '1');
    expect(await type('helm history web')).toContain('Rollback to 1');
  });
});
