import { expect, test } from 'vitest';
import { freshSession } from '../../protocol/sessions/fresh-session.ts';
import { workers } from '../../protocol/scenarios/topology.ts';
import { RunningSession } from './running-session.ts';

test('a replay tells how much is done, also while what ran before is put in its place', () => {
  const running = [{ name: 'web', replicas: 500, image: 'nginx' }];
  const run = new RunningSession(freshSession('steps', workers({ count: 20, hollow: true, running })));
  const steps = [...run.replay([], 10_000_000)];
  expect(steps.length).toBeGreaterThan(20);
  expect(steps.every((done, index) => done >= (steps[index - 1] ?? 0) && done <= 1)).toBe(true);
  expect(steps.at(-1)).toBe(1);
  // Progress is spread out: after half of the steps, it hasn't reached 90%.
  expect(steps[steps.length >> 1]).toBeLessThan(0.9);
  expect(run.cluster.nowUs).toBe(10_000_000);
});

test("a replay records a process's state soon after a command, however long the session is", () => {
  const run = new RunningSession(freshSession('samples', workers({ count: 1, hollow: true })));
  const atUs = 11_500_000;
  Array.from(run.replay([{ atUs, command: { type: 'kubectl', line: 'kubectl get nodes' } }], 600_000_000));
  const sampled = run.observer
    .take()
    .changes.find((change) => change.key === 'control-plane/kube-apiserver' && change.atUs > atUs);
  expect(sampled!.atUs - atUs).toBeLessThanOrEqual(1_000_000);
});
