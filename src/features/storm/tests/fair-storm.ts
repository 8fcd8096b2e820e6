import { expect } from 'vitest';
import { solution, stormOf } from '../logic/draw.ts';
import { scoreOf } from '../logic/score.ts';
import { played } from './storm-run.ts';

/** Fifty dates, nine days apart. */
export const stormDays = Array.from({ length: 50 }, (_, index) =>
  new Date(Date.UTC(2026, 11, 22 + 9 * index)).toISOString().slice(0, 10),
);

/** Plays a day's storm unprepared and with the solution, and expects the preparation to pay off. */
export function expectFairStorm(day: string): void {
  const idle = played(stormOf(day));
  const prepared = played(stormOf(day, solution));
  expect(idle).toHaveLength(10);
  expect(scoreOf(prepared)).toBeGreaterThan(0);
  expect(scoreOf(idle)).toBeLessThan(scoreOf(prepared) - 100);
}
