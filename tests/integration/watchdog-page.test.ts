import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type Connect, memorySessions, withWatchdog } from '../../src/app/state/session/index.ts';
import { Store } from '../../src/app/state/index.ts';
import { WorkerHost } from '../../src/hosts/worker/worker-host.ts';
import { freshSession, type HostMessage, type SessionFile } from '../../src/protocol/index.ts';
import { HANG, injectHang } from '../harness/hang.ts';

/** A worker in this thread, on fake timers. After a hang, it never responds again. */
interface FakeWorker {
  isBlocked: boolean;
}

const fresh = freshSession('watchdog');
let workers: FakeWorker[];
let running: FakeWorker;
/** The share of a core that a busy worker gets. */
let cpuShare: number;
let removeHang: () => void;
let store: Store;

const connect: Connect = (listener) => {
  const worker: FakeWorker = { isBlocked: false };
  workers.push(worker);
  const later = (work: () => void, delayMs: number): void =>
    void setTimeout(() => void (worker.isBlocked || ((running = worker), work())), delayMs);
  let isClosed = false;
  const post = (message: HostMessage): void =>
    void (worker.isBlocked || setTimeout(() => isClosed || listener.message(message)));
  const workerHost = new WorkerHost({ post, heartbeat: post, nowMs: () => Date.now(), later });
  return {
    post: (message) => later(() => workerHost.receive(message), 0),
    close: () => void (isClosed = worker.isBlocked = true),
  };
};

/** Replaces cpu-timer-worker.ts. */
class CpuTimerWorker {
  onmessage = (): void => {};
  private timer: ReturnType<typeof setTimeout> | undefined;
  postMessage(durationMs: number): void {
    this.timer = setTimeout(() => this.onmessage(), durationMs / cpuShare);
  }
  terminate(): void {
    clearTimeout(this.timer);
  }
}

async function pass(ms: number): Promise<void> {
  for (let left = ms; left > 0; left -= 100) await vi.advanceTimersByTimeAsync(100);
}

async function until(holds: () => boolean): Promise<void> {
  for (let step = 0; step < 1_000 && !holds(); step++) await pass(100);
  expect(holds()).toBe(true);
}

async function open(first: SessionFile): Promise<void> {
  const nextFrame = (callback: () => void): void => void setTimeout(callback, 16);
  store = new Store({ saved: memorySessions(), connect: withWatchdog(connect), nextFrame, first });
  await store.open('');
  await until(() => store.playback.getState().ready);
}

const notice = (key: string) => store.notices.getState().notices.find((one) => one.key === key);
const inputs = ({ commands }: SessionFile): string[] =>
  commands.map(({ command }) => (command.type === 'terminal' ? command.input.trimEnd() : command.type));
const original = (key: string): SessionFile =>
  JSON.parse((notice(key)!.download!.content as () => string)()) as SessionFile;
const sessionWith = (lines: readonly string[], afterUs = 0): SessionFile => ({
  ...fresh,
  commands: lines.map((line) => ({
    atUs: fresh.playheadUs,
    command: { type: 'terminal', terminal: 'page', input: `${line}\n` },
  })),
  playheadUs: fresh.playheadUs + afterUs,
});

beforeEach(async () => {
  await import('../../src/app/state/session/hang-recovery.ts');
  vi.useFakeTimers();
  vi.stubGlobal('Worker', CpuTimerWorker);
  workers = [];
  cpuShare = 1;
  removeHang = injectHang(() => (running.isBlocked = true));
});

afterEach(() => {
  store.session.close();
  removeHang();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

test('a command that blocks for 5 seconds is removed; what was typed before and meanwhile is kept', async () => {
  await open(fresh);
  store.clock({ type: 'speed', speed: 3 });
  for (const line of ['echo before > file', HANG, 'echo meanwhile >> file']) store.type(`${line}\n`);
  await pass(4_500);
  expect(workers).toHaveLength(1);
  await pass(1_000);
  expect(workers).toHaveLength(2);

  await until(() => notice('hung.removed') !== undefined);
  await pass(200);
  expect(notice('hung.removed')!.code).toBe(HANG);
  expect(inputs(original('hung.removed'))).toEqual(['echo before > file', HANG]);
  expect(inputs(store.session.file)).toEqual(['echo before > file', 'echo meanwhile >> file']);
  expect(store.playback.getState().clock).toEqual({ paused: false, mode: 'fixed', speed: 3 });
  const result = store.act({ type: 'terminal', terminal: 'page', input: 'cat file\n' });
  await pass(100);
  expect((await result).stdout).toBe('before\nmeanwhile\n');
});

const pod = `kubectl run late --image=bash -- bash -c 'sleep 5; ${HANG}'`;
const deployment = `kubectl create deployment late --image=bash -- bash -c 'sleep 5; ${HANG}'`;
const shell = 'kubectl run shell -it --image=bash -- bash';

test.each([
  ['a command', [], [HANG], ['echo after']],
  ['a command of several lines', ['echo before'], ['if true; then', HANG, 'fi'], ['echo after']],
  ['a command that was typed ahead', ['sleep 5'], [HANG], ['echo after']],
  ['a background job', [], [`(sleep 5; ${HANG}) &`], ['echo after']],
  ["a pod's program", [], [pod], ['kubectl run innocent --image=nginx']],
  ["the program of a Deployment's pod", [], [deployment], ['kubectl run innocent --image=nginx']],
])('a session in which %s hangs opens without it, and keeps its slides', async (_, before, culprit, after) => {
  const bookmarks = [{ atUs: fresh.playheadUs, name: 'My slide' }];
  await open({ ...sessionWith([...before, ...culprit, ...after], 60_000_000), bookmarks });
  expect(notice('hung.removed')?.code).toBe(culprit.join('\n'));
  expect(inputs(store.session.file)).toEqual([...before, ...after]);
  expect(store.session.file.bookmarks).toEqual(bookmarks);
  expect(inputs(original('hung.removed'))).toEqual([...before, ...culprit, ...after]);
  expect(original('hung.removed').bookmarks).toEqual(bookmarks);
});

test('in a shell inside a pod, the line that hangs is removed, not the command that opened the shell', async () => {
  await open(sessionWith([shell], 60_000_000));
  store.type(`${HANG}\n`);
  await until(() => notice('hung.removed') !== undefined);
  expect(inputs(store.session.file)).toEqual([shell]);
});

test('a pod that hangs while the user watches is blamed, not the last command', async () => {
  await open(sessionWith([pod, 'echo after']));
  store.clock({ type: 'speed', speed: 10 });
  await until(() => notice('hung.removed') !== undefined);
  expect(inputs(store.session.file)).toEqual(['echo after']);
});

test('a session that hangs can be opened in place of a running one', async () => {
  await open(fresh);
  store.start({ ...sessionWith([HANG, 'echo after']), seed: 'other' });
  await until(() => notice('hung.removed') !== undefined);
  expect([store.session.file.seed, inputs(store.session.file)]).toEqual(['other', ['echo after']]);
});

test('a worker that stops for a reason outside the log is restarted with every command', async () => {
  await open(sessionWith(['echo before']));
  for (const count of [2, 3]) {
    await pass(1_000);
    workers.at(-1)!.isBlocked = true;
    await until(() => workers.length === count);
  }
  await pass(1_000);
  expect(notice('hung.restarted')).toBeDefined();
  expect(inputs(store.session.file)).toEqual(['echo before']);
});

test('on a loaded machine the limit counts CPU time', async () => {
  await open(fresh);
  cpuShare = 0.1;
  store.type(`${HANG}\n`);
  await pass(35_000);
  expect(workers).toHaveLength(1);
  await until(() => notice('hung.removed') !== undefined);
});

test('a paused worker that has nothing to report is left alone', async () => {
  await open(sessionWith(['echo before']));
  store.clock({ type: 'pause' });
  await pass(12_000);
  expect(workers).toHaveLength(1);
});
