import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import type { IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { bundle } from '../../scripts/bundle.ts';
import { VIEWER_PATH } from '../../src/hosts/node/viewers/handler.ts';
import type { HostMessage, SessionFile } from '../../src/protocol/index.ts';
import { CRASH, HANG } from '../harness/hang.ts';
import { eventually, Person } from '../../src/features/classroom/tests/served-class.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubeglass-data-'));
const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const children: ChildProcess[] = [];
let program = '';

beforeAll(async () => {
  program = await bundle('tests/harness/hanging-server.ts', join(folder, 'server'));
});
afterEach(() => children.splice(0).forEach((child) => child.kill('SIGKILL')));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Starts a server process on a data directory. Resolves when it listens or has exited. */
async function serve(name: string, flags: readonly string[] = [], maxFileBlocks = 'unlimited') {
  const argv = [process.execPath, program, '--headless', '--port', '0', '--data', join(folder, name), ...flags];
  const child = spawn('sh', ['-c', `ulimit -f ${maxFileBlocks}; exec "$@"`, 'sh', ...argv]);
  children.push(child);
  let printed = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data: Buffer) => (printed += data.toString()));
  const exited = once(child, 'close').then(([code]) => code as number | null);
  await Promise.race([once(child.stdout, 'data'), exited]);
  const url = /https?:\/\/[\d.:]+/.exec(printed)?.[0] ?? '';
  async function request<Body>(path: string, body?: object) {
    const [method, headers] = [body ? 'POST' : 'GET', { 'content-type': 'application/json' }];
    const response = await fetch(url + path, { method, headers, body: JSON.stringify(body) });
    return { status: response.status, body: (await response.json()) as Body };
  }
  return {
    url,
    request,
    exited,
    pid: child.pid,
    printed: () => printed,
    kill: (signal: NodeJS.Signals = 'SIGKILL') => (child.kill(signal), exited),
    create: (name: string, text = '') => request(CONFIG_MAPS, { metadata: { name }, data: { text } }),
    names: async () =>
      (await request<{ items: { metadata: { name: string } }[] }>(CONFIG_MAPS)).body.items
        .map(({ metadata }) => metadata.name)
        .filter((name) => name !== 'kube-root-ca.crt'),
    state: async () => (await request<{ virtualTimeMs: number }>('/kubeglass/v1/state')).body,
  };
}

async function openPage(url: string) {
  const socket = new WebSocket(url.replace('http', 'ws') + VIEWER_PATH).on('error', () => undefined);
  const messages: HostMessage[] = [];
  socket.on('message', (data: Buffer) => messages.push(JSON.parse(data.toString()) as HostMessage));
  await once(socket, 'open');
  /** Sends a message and waits for a reply that `isReply` accepts. */
  async function send(message: object, isReply: (reply: HostMessage) => boolean): Promise<HostMessage> {
    messages.length = 0;
    socket.send(JSON.stringify(message));
    while (!messages.some(isReply)) await once(socket, 'message');
    return messages.find(isReply)!;
  }
  const type = (input: string, until: HostMessage['type'] = 'result') =>
    send(
      { type: 'command', id: 1, command: { type: 'terminal', terminal: 'page', input: `${input}\n` } },
      (reply) => reply.type === until,
    );
  return { send, type };
}

test('kill -9 during concurrent writes loses none that was acknowledged', async () => {
  const first = await serve('writes', ['--nodes', '2']);
  const acknowledged: string[] = [];
  async function write(client: number): Promise<void> {
    for (let count = 0; ; count++) {
      expect((await first.create(`map-${client}-${count}`)).status).toBe(201);
      if (acknowledged.push(`map-${client}-${count}`) === 60) void first.kill();
    }
  }
  await Promise.allSettled([0, 1, 2, 3, 4].map(write));
  await first.exited;
  expect(acknowledged.length).toBeGreaterThanOrEqual(60);
  appendFileSync(join(folder, 'writes/journal'), '0badf00d {"type":"comm');

  const second = await serve('writes', ['--nodes', '2']);
  expect(second.url).toBe(first.url);
  expect(await second.names()).toEqual(expect.arrayContaining(acknowledged));
  expect(second.printed()).toContain('removed an incomplete last record');

  const rival = await serve('writes');
  expect(await rival.exited).toBe(1);
  expect(rival.printed()).toContain(`is in use by another server (process ${second.pid} on`);
  expect(await second.kill('SIGTERM')).toBe(0);
  expect(readdirSync(join(folder, 'writes'))).toEqual(['journal']);
  expect(statSync(join(folder, 'writes/journal')).mode & 0o777).toBe(0o600);
});

test('a replaced cluster, page commands, a hang, an undo, a fault and the clock all survive', async () => {
  const first = await serve('history');
  await first.create('replaced');
  await first.request('/kubeglass/v1/start', { nodes: 2, seed: 'second' });
  const page = await openPage(first.url);
  await page.type('echo 안녕 > note; kubectl create configmap typed');
  await page.type(HANG, 'hung');
  const { virtualTimeMs } = await first.state();
  await first.request('/kubeglass/v1/clock', { advanceMs: 1_000 });
  await first.create('undone');
  await page.send({ type: 'branch', atUs: Math.round(virtualTimeMs * 1000) }, ({ type }) => type === 'reset');
  await first.request('/kubeglass/v1/faults', { type: 'power-off', target: 'node-1' });
  await first.request('/kubeglass/v1/clock', { advanceMs: 60_000, paused: true, speed: 5 });
  const [state, shared] = [await first.state(), await first.request<SessionFile>('/kubeglass/v1/share')];
  await first.kill();

  const second = await serve('history');
  expect(await second.state()).toEqual({ ...state, lastChangeMs: expect.any(Number) as number });
  expect((await second.request<SessionFile>('/kubeglass/v1/share')).body.commands).toEqual(shared.body.commands);
  expect(await second.names()).toEqual(['typed']);
  expect(await (await openPage(second.url)).type('cat note')).toMatchObject({ result: { stdout: '안녕\n' } });
  expect(second.printed()).not.toContain('was blocked');
});

test("a class keeps its code, slides and polls, and its students' cookies, kubeconfigs and work", async () => {
  const first = await serve('class', ['--class', '--nodes', '1']);
  const [, token, code] = /token=(\S+)[^]*join code (\w+)/.exec(first.printed())!;
  const [teacher, student] = [new Person(first.url, { authorization: `Bearer ${token}` }), new Person(first.url)];
  await student.request('POST', 'class/join', { code, name: 'Student 1' });
  const api = /server: (\S+)/.exec((await student.request('GET', 'class/kubeconfig')).text)![1]!;
  const { id } = (await student.request('GET', 'class')).body.student as { id: string };
  const statusOf = async (path: string) => (await fetch(`${api}/api/v1/namespaces/${id}/${path}`)).status;
  await eventually(async () => expect(await statusOf('configmaps')).toBe(200));
  await teacher.request('PUT', 'deck', { slides: [{ atUs: 0, name: 'Pods' }], at: 0 });
  await teacher.request('PUT', 'polls/first', { choices: 2 });
  await student.request('PUT', 'polls/first/answers/me', { choice: 1 });
  expect(await (await student.connect()).type('kubectl create configmap mine')).toContain('created');
  await first.kill();

  const second = await serve('class', ['--class']);
  expect(second.printed()).toContain(`join code ${code}`);
  expect((await student.request('GET', 'class')).body).toMatchObject({ role: 'student', student: { id } });
  expect(await statusOf('configmaps/mine')).toBe(200);
  expect((await teacher.request('GET', 'class')).body.actions).toMatchObject([{ student: id }]);
  expect((await teacher.request('GET', 'deck')).body).toMatchObject({ slides: [{ name: 'Pods' }], at: 0 });
  expect((await teacher.request('GET', 'polls/first')).body).toMatchObject({ counts: [0, 1] });
});

test('a command that crashes the simulation is removed, and open watches are closed', async () => {
  const first = await serve('crash', ['--nodes', '1']);
  await first.create('kept');
  void (await fetch(`${first.url}${CONFIG_MAPS}?watch=1`)).text().catch(() => undefined);
  void (await openPage(first.url)).type(CRASH).catch(() => undefined);
  expect(await first.exited).toBe(70);
  expect(first.printed()).toContain(`continues without the command that caused the crash: ${CRASH}`);
  const second = await serve('crash');
  expect(await second.names()).toEqual(['kept']);
  const { commands } = (await second.request<SessionFile>('/kubeglass/v1/share')).body;
  expect(commands.map(({ command }) => command.type)).toEqual(['api', 'api', 'hang-up', 'api']);
});

test('a write that does not fit on the disk stops the server and is not acknowledged', async () => {
  const first = await serve('full', ['--nodes', '1'], '64');
  await first.create('small');
  await expect(first.create('large', 'x'.repeat(100_000))).rejects.toThrow('fetch failed');
  expect(await first.exited).toBe(74);
  expect(first.printed()).toContain('the journal has reached the maximum file size');
  expect(await (await serve('full')).names()).toEqual(['small']);
});

test('a kubeconfig with certificates works after a restart', async () => {
  const path = join(folder, 'kubeconfig');
  await (await serve('tls', ['--nodes', '1', '--tls', '--kubeconfig', path])).kill();
  const field = (name: string): string => new RegExp(`${name}: (.*)`).exec(readFileSync(path, 'utf8'))![1]!;
  const [ca, cert, key] = ['authority-data', 'certificate-data', 'key-data'].map((name) =>
    Buffer.from(field(name), 'base64'),
  );
  const second = await serve('tls', ['--tls']);
  const [response] = (await once(get(field('server') + CONFIG_MAPS, { ca, cert, key }), 'response')) as [
    IncomingMessage,
  ];
  expect(response.resume().statusCode).toBe(200);
  expect(second.printed()).not.toContain('--data:');
  await second.kill();

  const journal = join(folder, 'tls/journal');
  const damaged = readFileSync(journal, 'utf8').replace('"tls":true', '"tls":trux');
  writeFileSync(journal, damaged);
  const refused = await serve('tls', ['--tls']);
  expect(await refused.exited).toBe(1);
  expect(refused.printed()).toContain(`${journal}:2: this line is damaged`);
  expect(readFileSync(journal, 'utf8')).toBe(damaged);
});
