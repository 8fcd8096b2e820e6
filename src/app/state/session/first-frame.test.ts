import { expect, onTestFinished, test, vi } from 'vitest';
import type { FirstFrame } from '../../../protocol/first-frame.ts';
import { plainShop, shop } from '../../../protocol/shop.ts';
import type { HostMessage, ViewerMessage } from '../../../protocol/index.ts';
import { withFirstFrame } from './first-frame.ts';
import type { Connect, HostListener } from './host-port.ts';

const first = {
  reset: { type: 'reset', branch: 1 },
  frame: { type: 'frame', seq: 1, clock: { paused: true, mode: 'auto', speed: 0 }, changes: [{ key: 'node-1' }] },
} as unknown as FirstFrame;
const powerOff: ViewerMessage = {
  type: 'command',
  id: 1,
  command: { type: 'fault', fault: 'power-off', target: 'node-1' },
};
const settle = () => vi.advanceTimersByTimeAsync(0);

function open(session = shop, load = () => Promise.resolve(first)) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const [toWorker, toPage] = [[] as ViewerMessage[], [] as HostMessage[]];
  let worker: HostListener;
  const plain: Connect = (listener) => ((worker = listener), { post: (sent) => toWorker.push(sent), close() {} });
  const connect = withFirstFrame(plain, shop, load);
  const start = () => {
    const port = connect({ message: (message) => toPage.push(message), failed() {} });
    port.post({ type: 'start', session });
    return port;
  };
  const send = (...messages: HostMessage[]) => messages.forEach((message) => worker.message(message));
  return { port: start(), start, send, toWorker, toPage };
}

test('the page gets the frame once, and its input reaches the worker in order when that has caught up', async () => {
  const { port, send, toWorker, toPage } = open();
  await settle();
  expect(toPage).toEqual([first.reset, first.frame]);
  port.post(powerOff);
  port.post({ type: 'ack', seq: 1 });
  send({ type: 'progress', what: 'start', fraction: 0.5, done: false }, first.reset);
  expect(toWorker).toHaveLength(1);
  send(first.frame, { ...first.frame, seq: 2 });
  expect(toWorker.slice(1)).toEqual([powerOff, { type: 'ack', seq: 1 }]);
  await vi.runAllTimersAsync();
  expect(toPage.slice(2)).toMatchObject([{ seq: 2 }]);
});

test('Play and Pause respond before the worker does, and a long wait is explained', async () => {
  const { port, toPage } = open();
  await settle();
  port.post({ type: 'clock', command: { type: 'play' } });
  port.post({ type: 'clock', command: { type: 'pause' } });
  await vi.runAllTimersAsync();
  expect(toPage.slice(2)).toMatchObject([
    { changes: [], clock: { paused: false } },
    { changes: [], clock: { paused: true } },
    { type: 'download', state: 'slow' },
  ]);
});

test('a faster worker makes the precomputed frame unnecessary', async () => {
  const { send, toPage } = open();
  send(first.reset, first.frame);
  await settle();
  expect(toPage).toEqual([first.reset, first.frame]);
});

test.each([
  ['another session', plainShop, undefined],
  ['a failed download', shop, () => Promise.reject(new Error('offline'))],
])('with %s, the page waits for the worker', async (_, session, load) => {
  const { send, toPage } = open(session, load);
  await settle();
  expect(toPage).toEqual([]);
  send(first.reset);
  expect(toPage).toEqual([first.reset]);
});

test('neither a closed connection nor a restarted worker shows the frame', async () => {
  const { port, start, toPage } = open();
  port.close();
  start();
  await settle();
  expect(toPage).toEqual([]);
});
