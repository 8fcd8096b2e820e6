import { afterEach, expect, test, vi } from 'vitest';
import { socketPort } from './socket-port.ts';

afterEach(() => void (vi.useRealTimers(), vi.unstubAllGlobals()));

test.each([
  ['that never opens is closed, so that the page tries again', false, 1],
  ['that has opened stays open', true, 0],
])('a socket %s', (_, opens, closings) => {
  const close = vi.fn();
  vi.useFakeTimers();
  vi.stubGlobal(
    'WebSocket',
    class {
      close = close;
      set onopen(listener: () => void) {
        if (opens) setTimeout(listener, 1_000);
      }
    },
  );
  socketPort('ws://127.0.0.1/', { message: vi.fn(), failed: vi.fn() });
  vi.advanceTimersByTime(60_000);
  expect(close).toHaveBeenCalledTimes(closings);
});
