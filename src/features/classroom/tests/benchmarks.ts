// 100 students in a served class. The server is a process of its own, and this one plays all the students.
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { WebSocket } from 'ws';
import type { HostMessage } from '../../../protocol/index.ts';
import type { ServerUsage } from './benchmark-server.ts';
import type { Figure } from '../../../../tests/bench/table.ts';

const STUDENTS = 100;
/** Each round of joins or commands is spread evenly over this time. */
const ROUND_MS = 10_000;
const LINES = ['kubectl create deployment web --image=nginx', 'kubectl get pods', 'kubectl get deployment web -o yaml'];

interface Server {
  readonly process: ChildProcess;
  readonly url: string;
  readonly code: string;
}

async function serve(program: string, flags: readonly string[]): Promise<Server> {
  const child = fork(program, ['--class', '--headless', '--port', '0', ...flags], { stdio: [0, 'ignore', 2, 'ipc'] });
  const [ready] = (await Promise.race([once(child, 'message'), once(child, 'exit')])) as [Omit<Server, 'process'>];
  if (typeof ready !== 'object' || ready === null) throw new Error("the server didn't start");
  return { ...ready, process: child };
}

async function usageOf({ process }: Server): Promise<ServerUsage> {
  process.send('usage');
  return ((await once(process, 'message')) as [ServerUsage])[0];
}

/** Joins, connects and waits for the first frame. Returns a function that runs a line in the student's terminal. */
async function joinClass({ url, code }: Server, name: string): Promise<(line: string) => Promise<void>> {
  const response = await fetch(`${url}/kubeglass/v1/class/join`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ code, name }),
  });
  if (!response.ok) throw new Error(`${name} couldn't join: ${await response.text()}`);
  const headers = { cookie: response.headers.get('set-cookie')!.split(';')[0]! };
  const socket = new WebSocket(`${url.replace('http', 'ws')}/kubeglass/v1/viewer`, { headers });
  socket.on('message', (data: Buffer) => {
    // Parsing every frame for 100 pages would measure this process instead of the server.
    const [, type, seq] = /^\{"type":"(\w+)"(?:,"seq":(\d+))?/.exec(data.toString('latin1', 0, 40)) ?? [];
    if (type === 'frame') socket.send(`{"type":"ack","seq":${seq}}`);
    socket.emit(`kubeglass-${type}`, data);
  });
  socket.on('error', () => undefined);
  await once(socket, 'kubeglass-frame');
  return async (line) => {
    const command = { type: 'terminal', terminal: 'page', input: `${line}\n` };
    socket.send(JSON.stringify({ type: 'command', id: 1, command }));
    const [data] = (await once(socket, 'kubeglass-result')) as [Buffer];
    const { result } = JSON.parse(data.toString()) as Extract<HostMessage, { type: 'result' }>;
    if (result.exitCode !== 0) throw new Error(`${name}: ${line}: ${result.stderr}`);
  };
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
    const terminals: ((line: string) => Promise<void>)[] = [];
    const joins = await round(async (at) => (terminals[at] = await joinClass(server, `Student ${at + 1}`)));
    const commands: number[] = [];
    for (const line of LINES) commands.push(...(await round((at) => terminals[at]!(line))));
    const { cpuMs, peakMiB } = await usageOf(server);
    return [
      ...percentiles(`class of ${STUDENTS}, ${flags.length > 0 ? 'with' : 'without'} --data: join`, joins),
      ...percentiles('… terminal command', commands),
      figure('… server CPU', (100 * (cpuMs - before.cpuMs)) / (performance.now() - startMs), '% of a core'),
      figure('… server memory, peak', peakMiB, 'MiB'),
    ];
  } finally {
    server.process.kill('SIGKILL');
    await once(server.process, 'exit');
  }
}

async function servedClass(): Promise<Figure[]> {
  const folder = mkdtempSync(join(tmpdir(), 'kubeglass-bench-'));
  try {
    // A static import would put the bundler in this bundle.
    const { bundle } = (await import(
      /* @vite-ignore */ pathToFileURL('scripts/run-ts.mjs').href
    )) as typeof import('../../../../scripts/run-ts.mjs');
    const program = await bundle('src/features/classroom/tests/benchmark-server.ts', {
      outDir: join(folder, 'server'),
    });
    const flags = ['--data', join(folder, 'data')];
    const figures = [...(await measure(program, [])), ...(await measure(program, flags))];
    const startMs = performance.now();
    const { process } = await serve(program, flags);
    const restart = figure('… restart after kill -9', (performance.now() - startMs) / 1000, 's');
    process.kill('SIGKILL');
    await once(process, 'exit');
    return [...figures, restart];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

export const benchmarks = { class: servedClass };
