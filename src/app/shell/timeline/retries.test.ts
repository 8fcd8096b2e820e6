import { expect, test } from 'vitest';
import { withoutRetries } from './retries.ts';

const at = (key: string, about: string, ...seconds: number[]) =>
  seconds.map((second) => ({ key, about, atUs: second * 1_000_000, params: {} }));

test.each(['kubelet.back-off', 'kube-scheduler.failed'])('%s is marked once per pod, until it has stopped', (key) => {
  const all = [...at(key, 'a', 10, 30, 330, 630, 930, 2000), ...at(key, 'b', 2001, 2011)];
  expect(withoutRetries(all)).toEqual([...at(key, 'a', 10, 2000), ...at(key, 'b', 2001)]);
});

test('everything that the user did stays', () => {
  expect(withoutRetries(at('fault', 'a', 1, 2))).toHaveLength(2);
});
