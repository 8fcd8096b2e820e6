import { expect, test } from 'vitest';
import { fuzz } from './http-fuzz.ts';

test('requests that are almost right harm nothing, and replay to the same state', async () => {
  const { crashes, failures, statuses, alive, stateHash, replayedHash } = await fuzz(800, 1);
  expect(crashes).toEqual([]);
  expect(
    failures.map(({ method, path, body, answer }) => `${method} ${path} ${body.slice(0, 200)} → ${answer.slice(-400)}`),
  ).toEqual([]);
  expect([...statuses.keys()].filter((status) => status < 200 || status > 500)).toEqual([]);
  expect(statuses.get(201)).toBeGreaterThan(0);
  expect(alive).toBe(true);
  expect(replayedHash).toBe(stateHash);
});
