import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  defaultTopology,
  freshSession,
  type HostMessage,
  type SessionFile,
  type ViewerMessage,
} from '../../../protocol/index.ts';
import { CURRENT_REVISION } from '../../../protocol/sessions/revision.ts';
import type { HostListener } from './host-port.ts';
import { memorySessions } from './session-storage.ts';
import type { SessionNotice } from './listener.ts';
import { Session } from './session.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const reset = (readOnly = false): HostMessage => ({
  type: 'reset',
  naming: 'asked',
  revision: CURRENT_REVISION,
  branch: 1,
  keepsPast: false,
  atUs: 0,
  topology: defaultTopology,
  seed: '1',
  log: [],
  ...(readOnly ? { readOnly } : {}),
});

function open(hash = '', last?: SessionFile) {
  const wires: { listener: HostListener; heard: ViewerMessage[] }[] = [];
  const workers: ViewerMessage[] = [];
  let worker: HostListener | undefined;
  const notices: SessionNotice['about'][] = [];
  const saved = memorySessions(last);
  const session = new Session({
    saved,
    nextFrame: (callback) => callback(),
    connect: (listener) => {
      worker = listener;
      return { post: (message) => void workers.push(message), close: () => undefined };
    },
    attach: (listener) => {
      const heard: ViewerMessage[] = [];
      wires.push({ listener, heard });
      return { post: (message) => void heard.push(message), close: () => undefined };
    },
  });
  session.follow({
    replaced: () => undefined,
    reset: () => undefined,
    frame: () => undefined,
    logged: () => undefined,
    progress: () => undefined,
    notice: ({ about }) => void notices.push(about),
  });
  void session.open(hash, last !== undefined);
  return { session, wires, workers, notices, saved, fromWorker: (message: HostMessage) => worker!.message(message) };
}

test('a served page watches: it starts nothing, plays nothing and saves nothing', async () => {
  const { session, wires, workers, saved } = open();
  wires[0]!.listener.message(reset());
  await vi.advanceTimersByTimeAsync(10_000);
  expect([session.isServed, wires[0]!.heard, workers, await saved.load()]).toEqual([true, [], [], undefined]);
});

test('a new session takes the place of the served one, over the same wire', () => {
  const { session, wires } = open();
  session.start(freshSession('2'));
  expect(wires[0]!.heard).toEqual([{ type: 'start', session: freshSession('2') }]);
});

test('what it shares is what the server knows', async () => {
  const { session, wires } = open();
  wires[0]!.listener.message(reset());
  const whole = session.whole();
  const { type, id } = wires[0]!.heard[0] as Extract<ViewerMessage, { type: 'ask' }>;
  wires[0]!.listener.message({ type: 'answer', id, answer: { about: 'session', session: freshSession('served') } });
  expect([type, (await whole).seed]).toEqual(['ask', 'served']);
});

test('a lost connection is told once and tried again, less and less often, until it is there', async () => {
  const { wires, notices } = open();
  wires[0]!.listener.message(reset());
  wires[0]!.listener.failed('gone');
  for (let tries = 1; tries < 4; tries++) {
    await vi.advanceTimersByTimeAsync(5_000);
    expect(wires).toHaveLength(tries + 1);
    wires[tries]!.listener.failed('still gone');
  }
  await vi.advanceTimersByTimeAsync(5_000);
  wires.at(-1)!.listener.message(reset());
  expect(notices).toEqual(['disconnected', 'connected']);
});

test('who may only look is told so', () => {
  const { wires, notices } = open();
  wires[0]!.listener.message(reset(true));
  expect(notices).toEqual(['read-only']);
});

test('a share link stands alone', async () => {
  const { encodeShareLink } = await import('../../../../tests/harness/share-link.ts');
  const { session, wires, workers } = open(encodeShareLink(freshSession('linked')));
  await expect.poll(() => workers).toEqual([{ type: 'start', session: freshSession('linked') }]);
  expect([wires.length, session.isServed]).toEqual([0, false]);
});

test("a reload can continue this tab's private cluster with its clock paused, and then return to the shared one", async () => {
  const { session, wires, workers, fromWorker } = open('', freshSession('homework'));
  await expect.poll(() => workers).toEqual([{ type: 'start', session: freshSession('homework') }]);
  fromWorker(reset());
  expect([wires.length, session.isServed, workers.map(({ type }) => type)]).toEqual([0, false, ['start']]);
  await session.open('');
  expect([wires.length, session.isServed]).toEqual([1, true]);
});
