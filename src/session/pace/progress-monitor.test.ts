import { expect, test, vi } from 'vitest';
import { freshSession } from '../../protocol/index.ts';
import { RunningSession } from '../../simulation/cluster/running-session.ts';
import { ProgressMonitor } from './progress-monitor.ts';

test('progress is reported within one long call, but not for endless events at the same virtual time', () => {
  const onProgress = vi.fn();
  const monitor = new ProgressMonitor(onProgress);
  const run = new RunningSession(freshSession('progress'));
  const { engine } = run.cluster;
  monitor.watch(run);
  engine.runUntil(10_000_000);
  expect(onProgress.mock.calls.length).toBeGreaterThan(10);
  expect([monitor.turnEnded(), monitor.turnEnded()]).toEqual([true, true]);

  const again = (): void => void engine.after(0, again);
  again();
  engine.runUntil(Infinity, 100);
  onProgress.mockClear();
  engine.runUntil(Infinity, 1_000);
  expect(monitor.turnEnded()).toBe(false);
  expect(onProgress).not.toHaveBeenCalled();
});
