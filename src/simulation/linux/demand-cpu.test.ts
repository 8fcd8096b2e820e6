import { expect, test } from 'vitest';
import { DemandAccount, DemandProcessors } from './demand-cpu.ts';

const SECOND = 1_000_000;

/** Sends `perSecond` requests a second for `seconds`, and returns the longest wait in the last second, in ms. */
function load(account: DemandAccount, perSecond: number, eachUs: number, fromUs: number, seconds: number): number {
  let slowest = 0;
  for (let i = 0; i < perSecond * seconds; i++) {
    const waitUs = account.work(fromUs + Math.floor((i * SECOND) / perSecond), 1, eachUs);
    if (i >= perSecond * (seconds - 1)) slowest = Math.max(slowest, waitUs ?? Infinity);
  }
  return Math.round(slowest / 1000);
}

test('a process uses what its requests cost, and what it always uses', () => {
  const account = new DemandAccount(new DemandProcessors(4_000), 0, 10, 0);
  expect(load(account, 20, 10_000, 0, 10)).toBe(10);
  // Each second uses 20 × 10 ms for requests plus 10 ms of baseline.
  expect(account.usageUs(10 * SECOND) / 10).toBeCloseTo(210_000, -4);
  expect(account.usageUs(20 * SECOND) - account.usageUs(10 * SECOND)).toBeLessThanOrEqual(110_000);
});

test('the quota of its control group throttles it: requests take longer, then wait for each other', () => {
  const account = new DemandAccount(new DemandProcessors(4_000), 0, 0, 500);
  expect(load(account, 10, 25_000, 0, 10)).toBe(50);
  const waits = load(account, 40, 25_000, 10 * SECOND, 5);
  expect(waits).toBeGreaterThan(4_000);
  expect(account.usageUs(15 * SECOND) - 2_500_000).toBeCloseTo(2_500_000, -5);
  expect(load(account, 100, 25_000, 15 * SECOND, 60)).toBe(Infinity);
});

test('where more is wanted than there is, everybody gets his part, a second after it began', () => {
  const processors = new DemandProcessors(1_000);
  const accounts = [1, 2, 3, 4].map(() => new DemandAccount(processors, 0, 0, 0));
  for (let ms = 0; ms < 10_000; ms += 100) for (const account of accounts) account.work(ms * 1_000, 10, 5_000);
  const used = accounts.map((account) => account.usageUs(10 * SECOND));
  expect(used.reduce((sum, one) => sum + one, 0)).toBeLessThanOrEqual(11.5 * SECOND);
  for (const one of used) expect(one).toBeGreaterThan(2 * SECOND);
});
