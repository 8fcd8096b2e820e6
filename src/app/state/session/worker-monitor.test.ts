import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { HostMessage, ViewerMessage } from '../../../protocol/index.ts';
import { monitorWorker } from './worker-monitor.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const progress: HostMessage = { type: 'progress', what: 'start', fraction: 0.5, done: false };
const frame = { type: 'frame' } as HostMessage;

test('a worker that speaks, or answers when it is asked, lives; one that does neither is dead after a minute', () => {
  const asked: ViewerMessage[] = [];
  const dead = vi.fn();
  const monitor = monitorWorker((message) => void asked.push(message), dead);
  for (let i = 0; i < 10; i++) {
    vi.advanceTimersByTime(4_000);
    expect(monitor.receive(frame)).toBe(false);
  }
  expect(asked).toEqual([]);
  for (let i = 0; i < 10; i++) {
    vi.advanceTimersByTime(15_000);
    expect(monitor.receive({ type: 'answer', id: 0, answer: { about: 'details', details: null } })).toBe(true);
  }
  expect(asked).toHaveLength(10);
  vi.advanceTimersByTime(55_000);
  expect(dead).not.toHaveBeenCalled();
  vi.advanceTimersByTime(600_000);
  expect(dead).toHaveBeenCalledTimes(1);
});

test('one that builds a world may be silent for as long as that takes', () => {
  const dead = vi.fn();
  const monitor = monitorWorker(() => undefined, dead);
  vi.advanceTimersByTime(600_000);
  monitor.receive(frame);
  monitor.receive(progress);
  vi.advanceTimersByTime(600_000);
  expect(dead).not.toHaveBeenCalled();
});
