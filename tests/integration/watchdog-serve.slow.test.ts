import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { bundle } from '../../scripts/bundle.ts';
import { VIEWER_PATH } from '../../src/hosts/node/viewers/handler.ts';
import { freshSession, type HostMessage, type SessionFile } from '../../src/protocol/index.ts';
import { EXHAUST_MEMORY, HANG } from '../harness/hang.ts';

// The watchdog can only interrupt a main thread, so these tests share a real server process.
const folder = mkdtempSync(join(tmpdir(), 'kubeglass-watchdog-'));
const TOKEN = 'watchdog-test-token';
const headers = { authorization: `Bearer ${TOKEN}`, 'content-type': 'application/json' };
const PODS = '/api/v1/namespaces/default/pods';
let server: ChildProcess;
let url = '';
let printed = '';

const typed = (input: string) => ({ type: 'terminal', terminal: 'page', input: `${input}\n` }) as const;
const fresh = freshSession('watchdog');
const hangingSession: SessionFile = {
  ...fresh,
  commands: ['echo kept > file', HANG, 'kubectl create namespace later'].map((input) => ({
    atUs: fresh.playheadUs,
    command: typed(input),
  })),
  playheadUs: fresh.playheadUs + 2_000_000,
};

async function request<Body>(path: string, body?: object): Promise<{ status: number; body: Body }> {
  const response = await fetch(url + path, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) });
  return { status: response.status, body: (await response.json()) as Body };
}
const status = async (path: string): Promise<number> => (await request(path)).status;
const advance = (advanceMs: number) => request<{ error?: string }>('/kubeglass/v1/clock', { advanceMs, paused: true });
const pod = (name: string, script: string): object => ({
  metadata: { name },
  spec: { containers: [{ name: 'main', image: 'bash', command: ['bash', '-c', script] }] },
});

async function openViewer(withToken: boolean) {
  const socket = new WebSocket(url.replace('http', 'ws') + VIEWER_PATH, withToken ? { headers } : {});
  const messages: HostMessage[] = [];
  socket.on('message', (data: Buffer) => messages.push(JSON.parse(data.toString()) as HostMessage));
  await once(socket, 'open');
  async function next<Type extends HostMessage['type']>(type: Type): Promise<Extract<HostMessage, { type: Type }>> {
    while (!messages.some((message) => message.type === type)) await once(socket, 'message');
    return messages.splice(
      messages.findIndex((message) => message.type === type),
      1,
    )[0] as never;
  }
  const run = (input: string) => (
    socket.send(JSON.stringify({ type: 'command', id: 1, command: typed(input) })),
    next('result')
  );
  return { next, run, close: () => socket.terminate() };
}

beforeAll(async () => {
  const file = await bundle('tests/harness/hanging-server.ts', join(folder, 'server'));
  const scenario = join(folder, 'session.json');
  writeFileSync(scenario, JSON.stringify(hangingSession));
  const options = ['--headless', '--port', '0', '--token', TOKEN, '--scenario', scenario];
  server = spawn(process.execPath, ['--max-old-space-size=512', file, ...options]);
  server.stderr!.on('data', (data: Buffer) => (printed += data.toString()));
  const exited = once(server, 'exit').then(() => [`The server exited: ${printed}`]);
  const [greeting] = (await Promise.race([once(server.stdout!, 'data'), exited])) as [Buffer | string];
  expect(String(greeting)).toContain('Kubeglass is at');
  url = /http:\/\/[\d.:]+/.exec(String(greeting))![0];
});

afterAll(() => {
  server.kill('SIGKILL');
  rmSync(folder, { recursive: true, force: true });
});

test('a --scenario that hangs opens without that command', async () => {
  expect(await status('/api/v1/namespaces/later')).toBe(200);
  expect(printed).toContain(`restarted from its log without the command that caused it: ${HANG}\n`);
});

test.each([
  ['blocks the simulation', HANG, 'was blocked for'],
  ['exhausts the memory', EXHAUST_MEMORY, 'used too much memory'],
])('a command that %s fails, viewers are told, and the other commands are kept', async (_, input, problem) => {
  const [admin, guest] = [await openViewer(true), await openViewer(false)];
  const { result } = await admin.run(input);
  expect(result).toMatchObject({ exitCode: 1, stderr: expect.stringContaining(problem) as string });

  const report = await admin.next('hung');
  expect(report).toMatchObject({ removed: 1, command: input, isGuess: false });
  expect(report.original!.commands.at(-1)!.command).toEqual(typed(input));
  expect(await guest.next('hung')).toEqual({ type: 'hung', removed: 1, command: '', isGuess: false });
  expect((await admin.run('cat file')).result.stdout).toBe('kept\n');
  admin.close();
  guest.close();
});

test('a pod that hangs later is blamed instead of the last request, and waiting clients get an answer', async () => {
  await request(PODS, pod('late', `sleep 30; ${HANG}`));
  await request(PODS, pod('innocent', 'sleep 1000'));
  const watch = await fetch(`${url}${PODS}?watch=true`, { headers });

  const answer = await advance(120_000);
  expect(answer.status).toBe(500);
  expect(answer.body.error).toContain('without the command that caused it: create pods/late');
  expect(await watch.text()).toContain('innocent');
  expect([await status(`${PODS}/late`), await status(`${PODS}/innocent`)]).toEqual([404, 200]);
  expect((await advance(120_000)).status).toBe(200);
});

test('an exec that hangs ends with an error, and its pod is kept', async () => {
  const script = `sleep 1; ${HANG}`;
  const query = new URLSearchParams([...['bash', '-c', script].map((word) => ['command', word]), ['stdout', 'true']]);
  const address = `${url.replace('http', 'ws')}${PODS}/innocent/exec?${query.toString()}`;
  const socket = new WebSocket(address, ['v4.channel.k8s.io'], { headers });
  let received = '';
  socket.on('message', (data: Buffer) => (received += data.toString()));
  await once(socket, 'open');
  await Promise.all([once(socket, 'close'), advance(2_000)]);
  expect(received).toContain(`without the command that caused it: exec pods/innocent -- bash -c ${script}`);
  expect(await status(`${PODS}/innocent`)).toBe(200);
});

test('a session that hangs can be started through the control API, with a warning', async () => {
  const { body } = await request<{ warnings: string[] }>('/kubeglass/v1/start', { scenario: hangingSession });
  expect(body.warnings).toEqual([expect.stringContaining(HANG)]);
  expect([await status('/api/v1/namespaces/later'), await status(`${PODS}/innocent`)]).toEqual([200, 404]);
});

test('a long run that makes progress is not interrupted, even if the process is stopped meanwhile', async () => {
  printed = '';
  const answer = advance(2 * 3_600_000);
  await status('/kubeglass/v1/state');
  server.kill('SIGSTOP');
  await new Promise((resolve) => setTimeout(resolve, 1_700));
  server.kill('SIGCONT');
  expect((await answer).status).toBe(200);
  expect(printed).toBe('');
});
