// A served class. The server is a process of its own, and this one plays all the students.
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { inflateRawSync } from 'node:zlib';
import { WebSocket } from 'ws';
import { bundle } from '../../../../scripts/bundle.ts';
import type { HostMessage } from '../../../protocol/index.ts';
import type { ServerUsage } from './benchmark-server.ts';
import type { Figure } from '../../../../tests/bench/table.ts';

const STUDENTS = 100;
/** Each round of joins or commands is spread evenly over this time. */
const ROUND_MS = 10_000;
const TOKEN = 'benchmark';
const AS_TEACHER = { authorization: `Bearer ${TOKEN}` };
const SHOPS = 30;
/** A message that begins with this byte is compressed as a whole. */
const NEWLINE = 10;
/** What a page receives in this time counts as opening it. */
const OPENING_MS = 2_000;
const LINES = ['kubectl create deployment web --image=nginx', 'kubectl get pods', 'kubectl get deployment web -o yaml'];

interface Server {
  readonly process: ChildProcess;
  readonly url: string;
  readonly code: string;
}

async function serve(program: string, flags: readonly string[]): Promise<Server> {
  const child = fork(program, ['--class', '--headless', '--port', '0', '--token', TOKEN, ...flags], {
    stdio: [0, 'ignore', 2, 'ipc'],
  });
  const [ready] = (await Promise.race([once(child, 'message'), once(child, 'exit')])) as [Pick<Server, 'url'>];
  if (typeof ready !== 'object' || ready === null) throw new Error("the server didn't start");
  const response = await fetch(`${ready.url}/kubeglass/v1/class`, { headers: AS_TEACHER });
  const { code } = (await response.json()) as Pick<Server, 'code'>;
  return { ...ready, code, process: child };
}

async function usageOf({ process }: Server): Promise<ServerUsage> {
  process.send('usage');
  return ((await once(process, 'message')) as [ServerUsage])[0];
}

interface Page {
  readonly socket: WebSocket;
  /** All bytes that the socket has received, from the handshake on. */
  readonly bytes: () => number;
  /** Runs a line in the student's terminal. */
  readonly type: (line: string) => Promise<void>;
}

/** Joins, and returns the student's cookie. */
async function joinClass({ url, code }: Server, name: string): Promise<string> {
  const response = await fetch(`${url}/kubeglass/v1/class/join`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ code, name }),
  });
  if (!response.ok) throw new Error(`${name} couldn't join: ${await response.text()}`);
  return response.headers.get('set-cookie')!.split(';')[0]!;
}

/** Connects as the page does, and waits for the first frame if it shows the stage, or else for the class. */
async function openPage({ url }: Server, cookie: string, showsStage: boolean): Promise<Page> {
  const socket = new WebSocket(`${url.replace('http', 'ws')}/kubeglass/v1/viewer?compact`, { headers: { cookie } });
  let response: IncomingMessage;
  socket.once('upgrade', (upgraded) => (response = upgraded));
  socket.once('kubeglass-class', () => socket.send(JSON.stringify({ type: 'frames', on: showsStage })));
  socket.on('message', (received: Buffer) => {
    const data = received[0] === NEWLINE ? inflateRawSync(received.subarray(1)) : received;
    // Parsing every frame for 100 pages would measure this process instead of the server.
    const [, kind, seq] = /^\{"type":"(\w+)"(?:,"seq":(\d+))?/.exec(data.toString('latin1', 0, 40)) ?? [];
    if (kind === 'frame') socket.send(`{"type":"ack","seq":${seq}}`);
    socket.emit(`kubeglass-${kind}`, data);
  });
  socket.on('error', () => undefined);
  await once(socket, showsStage ? 'kubeglass-frame' : 'kubeglass-class');
  const type = async (line: string): Promise<void> => {
    const command = { type: 'terminal', terminal: 'page', input: `${line}\n` };
    socket.send(JSON.stringify({ type: 'command', id: 1, command }));
    const [data] = (await once(socket, 'kubeglass-result')) as [Buffer];
    const { result } = JSON.parse(data.toString()) as Extract<HostMessage, { type: 'result' }>;
    if (result.exitCode !== 0) throw new Error(`${line}: ${result.stderr}`);
  };
  return { socket, type, bytes: () => response.socket.bytesRead };
}

/** Asks once a second for the users' recent requests, as the stage does to draw them. */
function followRequests(socket: WebSocket, fromMs: number): void {
  let seconds = 0;
  const timer = setInterval(() => {
    const topic = `recent/${Math.round(fromMs + ++seconds * 1_000) * 1_000}`;
    socket.send(JSON.stringify({ type: 'ask', id: 2, question: { about: 'details', actor: 'users/traffic', topic } }));
  }, 1_000);
  socket.once('close', () => clearInterval(timer));
}

/** Starts `work` once for each student during one round, and returns the durations in ms. */
function round(work: (student: number) => Promise<unknown>): Promise<number[]> {
  return Promise.all(
    Array.from({ length: STUDENTS }, async (_, student) => {
      await delay((student * ROUND_MS) / STUDENTS);
      const startMs = performance.now();
      await work(student);
      return performance.now() - startMs;
    }),
  );
}

const figure = (name: string, value: number, unit: string): Figure => ({ name, value, unit, target: '' });

const percentiles = (name: string, ms: readonly number[]): Figure[] =>
  [50, 95].map((rank) =>
    figure(`${name}, p${rank}`, ms.toSorted((a, b) => a - b)[Math.floor((ms.length * rank) / 100)]!, 'ms'),
  );

async function measure(program: string, flags: readonly string[]): Promise<Figure[]> {
  const server = await serve(program, flags);
  try {
    const [before, startMs] = [await usageOf(server), performance.now()];
    const pages: Page[] = [];
    const joins = await round(
      async (at) => (pages[at] = await openPage(server, await joinClass(server, `Student ${at + 1}`), true)),
    );
    const commands: number[] = [];
    for (const line of LINES) commands.push(...(await round((at) => pages[at]!.type(line))));
    const { cpuMs, peakMiB } = await usageOf(server);
    const rate = pages[0]!.bytes() / (performance.now() - startMs);
    return [
      ...percentiles(`class of ${STUDENTS}, ${flags.length > 0 ? 'with' : 'without'} --data: join`, joins),
      ...percentiles('… terminal command', commands),
      figure('… server CPU', (100 * (cpuMs - before.cpuMs)) / (performance.now() - startMs), '% of a core'),
      figure('… server memory, peak', peakMiB, 'MiB'),
      { ...figure("… data for the first student's stage", rate, 'KB/s'), target: '< 50' },
    ];
  } finally {
    server.process.kill('SIGKILL');
    await once(server.process, 'exit');
  }
}

/** The third round of "Keep your shop alive" at its peak load: first on the activity's page, then with every stage open. */
async function shops(program: string, flags: readonly string[]): Promise<Figure[]> {
  const server = await serve(program, flags);
  const post = async (path: string, body = {}): Promise<{ virtualTimeMs: number }> => {
    const request = { method: 'POST', headers: AS_TEACHER, body: JSON.stringify(body) };
    const response = await fetch(`${server.url}/kubeglass/v1/${path}`, request);
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return (await response.json()) as { virtualTimeMs: number };
  };
  try {
    const cookies = await Promise.all(Array.from({ length: SHOPS }, (_, at) => joinClass(server, `Student ${at + 1}`)));
    await post('class/shops/start', { round: 'load' });
    const pages = await Promise.all(cookies.map((cookie) => openPage(server, cookie, false)));
    const { bytes } = pages[0]!;
    const sample = async () => ({
      ...(await usageOf(server)),
      ...(await post('clock', { speed: 1 })),
      bytes: bytes(),
      ms: performance.now(),
    });
    await Promise.all(pages.slice(SHOPS / 2).map(({ type }) => type('kubectl scale deployment shop --replicas=4')));
    await post('class/shops/fail');
    const figures: Figure[] = [];
    for (const on of [false, true]) {
      const bytesBefore = on ? bytes() : 0;
      for (const { socket } of pages) socket.send(JSON.stringify({ type: 'frames', on }));
      const { virtualTimeMs } = await sample();
      if (on) for (const { socket } of pages) followRequests(socket, virtualTimeMs);
      await delay(OPENING_MS);
      const opening = figure('… data to open each page', (bytes() - bytesBefore) / 1000, 'KB');
      const [from, to] = [await delay(ROUND_MS - OPENING_MS).then(sample), await delay(3 * ROUND_MS).then(sample)];
      const perMs = (key: keyof typeof from): number => (to[key] - from[key]) / (to.ms - from.ms);
      figures.push(
        {
          ...figure(`${SHOPS} shops, ${on ? 'stages' : 'activity pages'} open: speed`, perMs('virtualTimeMs'), '×'),
          target: '1',
        },
        { ...figure('… server CPU', 100 * perMs('cpuMs'), '% of a core'), target: '≤ 100' },
        { ...opening, target: on ? '' : '< 200' },
        { ...figure('… data for each page after that', perMs('bytes'), 'KB/s'), target: '< 50' },
      );
    }
    return figures;
  } finally {
    server.process.kill('SIGKILL');
    await once(server.process, 'exit');
  }
}

async function servedClass(program: string, flags: readonly string[]): Promise<Figure[]> {
  const figures = [...(await measure(program, [])), ...(await measure(program, flags))];
  const startMs = performance.now();
  const { process } = await serve(program, flags);
  const restart = figure('… restart after kill -9', (performance.now() - startMs) / 1000, 's');
  process.kill('SIGKILL');
  await once(process, 'exit');
  return [...figures, restart];
}

/** Gives a benchmark the server's program, and the flags for an empty data directory. */
async function withServer(benchmark: typeof servedClass): Promise<Figure[]> {
  const folder = mkdtempSync(join(tmpdir(), 'kubeglass-bench-'));
  try {
    const program = await bundle('src/features/classroom/tests/benchmark-server.ts', join(folder, 'server'));
    return await benchmark(program, ['--data', join(folder, 'data')]);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

export const benchmarks = { class: () => withServer(servedClass), shops: () => withServer(shops) };
