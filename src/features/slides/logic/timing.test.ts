import { expect, test } from 'vitest';
import { timingWithFlights, elapsedAt, timeAt, timingOf } from './timing.ts';

const S = 1_000_000;

test('a moment with no events, or an earlier one, has nothing to play', () => {
  expect(timingOf(S, S + 1_000, [])).toEqual([{ ms: 0, us: S + 1_000 }]);
  expect(timingOf(2 * S, S, [])).toEqual([{ ms: 0, us: S }]);
});

test('events that are milliseconds apart can be seen beside a wait of minutes', () => {
  const keyframes = timingOf(0, 300 * S, [1_000, 2_000]);
  expect(keyframes.map(({ us }) => us)).toEqual([0, 1_000, 2_000, 300 * S]);
  expect(keyframes[2]!.ms - keyframes[1]!.ms).toBeGreaterThan(400);
  expect(timeAt(keyframes, keyframes[1]!.ms)).toBe(1_000);
  expect(timeAt(keyframes, elapsedAt(keyframes, 100 * S))).toBeCloseTo(100 * S);
});

test('any number of events plays in five seconds, and only forward', () => {
  const events = Array.from({ length: 5_000 }, (_, at) => 1 + at * at * 100);
  const keyframes = timingOf(0, 3_600 * S, events);
  const times = Array.from({ length: 51 }, (_, tenth) => timeAt(keyframes, tenth * 100));
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  expect([times[0], keyframes[1]!.us, timeAt(keyframes, 5_001)]).toEqual([0, 1, 3_600 * S]);
});

test('each arrow gets the same real time, however short its flight is', () => {
  const flights = [
    { sentUs: 100, receivedUs: 400 },
    { sentUs: 4_000_000, receivedUs: 4_002_000 },
  ];
  const keyframes = timingWithFlights(0, 4_002_500, [], flights);
  const halves = flights.map(
    ({ sentUs, receivedUs }) => elapsedAt(keyframes, (sentUs + receivedUs) / 2) - elapsedAt(keyframes, sentUs),
  );
  expect(halves.map(Math.round)).toEqual([650, 650]);
  expect(keyframes.at(-1)!.us).toBe(4_002_500);
});
