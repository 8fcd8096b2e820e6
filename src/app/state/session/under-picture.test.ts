import { expect, test } from 'vitest';
import type { HostMessage } from '../../../protocol/index.ts';
import type { HostListener } from './host-port.ts';
import { underPicture } from './under-picture.ts';

test.each([
  [true, []],
  [false, ['progress', 'frame', 'logged']],
])('covered: %s, the page gets %j before the frame with the effect of a drag', (isCovered, early) => {
  const [heard, posted]: [string[], string[]] = [[], []];
  let host!: HostListener;
  const port = underPicture(
    (listener) => ((host = listener), { post: ({ type }) => void posted.push(type), close() {} }),
    () => isCovered,
  )({ message: ({ type }) => void heard.push(type), failed() {} });
  port.post({ type: 'command', id: 1, command: { type: 'fault', fault: 'power-off', target: 'node-2' } });
  for (const type of ['progress', 'frame', 'logged']) host.message({ type, seq: 1 } as HostMessage);
  expect([heard, posted.includes('ack')]).toEqual([early, isCovered]);
  host.message({ type: 'frame', seq: 2 } as HostMessage);
  expect(heard.slice(-3)).toEqual(['frame', 'logged', 'frame']);
});
