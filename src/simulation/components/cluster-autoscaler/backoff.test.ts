import { expect, test } from 'vitest';
import { Backoff } from './backoff.ts';

const MINUTE_US = 60_000_000;

/** Returns the backoff in minutes after each of `count` consecutive failures. */
function waits(count: number, backoff = new Backoff(), fromUs = 0): readonly number[] {
  let nowUs = fromUs;
  return Array.from({ length: count }, () => {
    backoff.fail('no', nowUs);
    const { untilUs } = backoff.at(nowUs)!;
    const minutes = (untilUs - nowUs) / MINUTE_US;
    nowUs = untilUs;
    return minutes;
  });
}

test('each refusal lets it wait twice as long, from five minutes to half an hour', () => {
  expect(waits(5)).toEqual([5, 10, 20, 30, 30]);
});

test('three hours without a refusal, or an order that came whole, let it begin anew', () => {
  const backoff = new Backoff();
  waits(2, backoff);
  expect(waits(1, backoff, 15 * MINUTE_US)).toEqual([20]);
  expect(waits(1, backoff, 196 * MINUTE_US)).toEqual([5]);
  backoff.forget();
  expect(waits(1, backoff, 202 * MINUTE_US)).toEqual([5]);
});

test('it says once that the time is over', () => {
  const backoff = new Backoff();
  expect(backoff.hasEnded(0)).toBe(false);
  backoff.fail('no', 0);
  expect([4, 5, 6].map((minute) => backoff.hasEnded(minute * MINUTE_US))).toEqual([false, true, false]);
  expect(backoff.at(5 * MINUTE_US)).toBeUndefined();
});
