import { expect, test } from 'vitest';
import { withoutDragSteps, withoutRetries } from './retries.ts';

const at = (key: string, about: string, ...seconds: number[]) =>
  seconds.map((second) => ({ key, about, atUs: second * 1_000_000, params: {} }));

test.each(['kubelet.back-off', 'kube-scheduler.failed'])('%s is marked once per pod, until it has stopped', (key) => {
  const all = [...at(key, 'a', 10, 30, 330, 630, 930, 2000), ...at(key, 'b', 2001, 2011)];
  expect(withoutRetries(all)).toEqual([...at(key, 'a', 10, 2000), ...at(key, 'b', 2001)]);
});

test('everything that the user did stays', () => {
  expect(withoutRetries(at('fault', 'a', 1, 2))).toHaveLength(2);
});

test("a slider's drag is marked once, and what else happened at those times stays", () => {
  const all = [...at('command', 'a', 1, 2, 3), ...at('fault', 'a', 3)];
  expect(withoutDragSteps(all, new Set([2_000_000, 3_000_000]))).toEqual([all[0], all[3]]);
});
