import { afterEach, expect, test, vi } from 'vitest';
import { socketPort } from './socket-port.ts';

afterEach(() => void (vi.useRealTimers(), vi.unstubAllGlobals()));

test.each([
  ['that never opens is closed, so that the page tries again', 0, 1],
  ['that has opened stays open', 1, 0],
])('a socket %s', (_, readyState, closings) => {
  const close = vi.fn();
  vi.useFakeTimers();
  vi.stubGlobal(
    'WebSocket',
    class {
      static CONNECTING = 0;
      readyState = readyState;
      close = close;
    },
  );
  socketPort('ws://127.0.0.1/', { message: vi.fn(), failed: vi.fn() });
  vi.advanceTimersByTime(60_000);
  expect(close).toHaveBeenCalledTimes(closings);
});
