import { expect, test } from 'vitest';
import { shop, type HostMessage, type ViewerMessage } from '../../../protocol/index.ts';
import type { HostListener } from './host-port.ts';
import { withFrameTiming } from './frame-timing.ts';

/** A connection whose host has sent its first frame, with browser frames that the test triggers. */
function wire() {
  const [heard, posted]: [string[], ViewerMessage['type'][]] = [[], []];
  const [before, after]: (() => void)[][] = [[], []];
  let host: HostListener;
  const port = withFrameTiming(
    (listener) => ((host = listener), { post: ({ type }) => void posted.push(type), close: () => undefined }),
    { beforeFrame: (callback) => void before.push(callback), afterFrame: (callback) => void after.push(callback) },
  )({ message: ({ type }) => void heard.push(type), failed: (reason) => void heard.push(reason) });
  const say = (...types: HostMessage['type'][]) => types.forEach((type) => host.message({ type } as HostMessage));
  const run = (callbacks: (() => void)[]) => () => callbacks.splice(0).forEach((callback) => callback());
  say('reset', 'frame');
  expect(heard.splice(0)).toEqual(['reset', 'frame']);
  return { port, heard, posted, say, fail: () => host.failed('gone'), begin: run(before), end: run(after) };
}

test('a frame waits until the browser draws, unless it is the first of a world', () => {
  const { heard, say, begin } = wire();
  say('frame');
  expect(heard).toEqual([]);
  begin();
  say('reset', 'frame');
  expect(heard).toEqual(['frame', 'reset', 'frame']);
});

test('nothing overtakes a frame that waits, and none is told twice', () => {
  const { heard, say, fail, begin } = wire();
  say('frame', 'answer', 'frame');
  fail();
  begin();
  expect(heard).toEqual(['frame', 'answer', 'frame', 'gone']);
});

test('only acknowledgements wait for the end of a frame', () => {
  const { port, posted, end } = wire();
  port.post({ type: 'ack', seq: 1 });
  port.post({ type: 'cancel' });
  expect(posted).toEqual(['cancel']);
  end();
  expect(posted).toEqual(['cancel', 'ack']);
});

test('while a lesson skips ahead, a frame is delivered and acknowledged without waiting for the browser', () => {
  const { port, heard, posted, say } = wire();
  port.post({ type: 'direct', direction: { cues: [], skips: true } });
  say('frame');
  port.post({ type: 'direct', direction: { cues: [] } });
  say('frame');
  expect(heard).toEqual(['frame']);
  expect(posted).toEqual(['direct', 'ack', 'direct']);
});

test('nothing passes a wire that was closed', () => {
  const { port, heard, posted, say, begin, end } = wire();
  say('frame');
  port.post({ type: 'ack', seq: 1 });
  port.close();
  begin();
  end();
  expect([heard, posted]).toEqual([[], []]);
});

test.each([
  [['play'], false],
  [['play', 'pause'], true],
  [[], true],
] as const)('after %j, the pictured first frame is paused: %s', (commands, paused) => {
  const heard: HostMessage[] = [];
  let host!: HostListener;
  const port = withFrameTiming(
    (listener) => ((host = listener), { post() {}, close() {} }),
    {
      beforeFrame() {},
      afterFrame() {},
    },
    shop,
  )({ message: (message) => void heard.push(message), failed() {} });
  port.post({ type: 'start', session: shop });
  host.message({ type: 'reset' } as HostMessage);
  for (const type of commands) port.post({ type: 'clock', command: { type } });
  host.message({ type: 'frame', clock: { paused: true } } as HostMessage);
  expect(heard[1]).toEqual({ type: 'frame', clock: { paused } });
});
