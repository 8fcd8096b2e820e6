import { expect, test } from 'vitest';
import type { MarkRecord } from '../../../protocol/index.ts';
import { darkOf, comparisonResultOf, isDark, spread, type Home } from './comparison-result.ts';

const fault = (method: string, seconds: number): MarkRecord => ({
  id: seconds,
  cause: 0,
  kind: 'fault',
  actor: 'you',
  method,
  about: 'node-2',
  atUs: seconds * 1_000_000,
  params: {},
});
const users = [{ program: 'shop', requestsPerSecond: 12, sinceUs: 0 }];
const at = (seconds: number): number => seconds * 1_000_000;
const home = (name: string, dark: Home['dark'] = []): Home => ({ name, holds: ['shop'], dark });

test('a machine answers again seven seconds after its power is back, and not while it is off', () => {
  const marks = [fault('power-off', 50), fault('power-off', 55), fault('power-on', 100)];
  expect(darkOf(marks, at(60))).toEqual([{ fromUs: at(50), untilUs: Infinity }]);
  expect(darkOf(marks, at(200))).toEqual([{ fromUs: at(50), untilUs: at(107) }]);
  expect(isDark(home('node-2', darkOf(marks, at(200))), at(106))).toBe(true);
  expect(isDark(home('node-2', darkOf(marks, at(200))), at(108))).toBe(false);
  expect(darkOf(marks, at(49))).toEqual([]);
});

test('copies are dealt out in turn', () => {
  const programs = [
    { name: 'shop', copies: 3 },
    { name: 'cart', copies: 2 },
  ];
  expect(spread(programs, 3)).toEqual([['shop', 'cart'], ['shop', 'cart'], ['shop']]);
  expect(spread(programs, 1)).toEqual([['shop', 'shop', 'shop', 'cart', 'cart']]);
  expect(spread(programs, 0)).toEqual([]);
});

test('with one machine all is lost with it; with three, every third request, three seconds later', () => {
  const dark = darkOf([fault('power-off', 50)], at(120));
  expect(comparisonResultOf([home('node-2', dark)], users, at(70), at(72))).toEqual({ answered: 0, failed: 24 });
  const three = [home('node-1'), home('node-2', dark), home('node-3')];
  const { answered, failed } = comparisonResultOf(three, users, at(70), at(72));
  expect([answered, failed].map(Math.round)).toEqual([16, 8]);
  // The requests haven't timed out yet.
  expect(comparisonResultOf(three, users, at(50), at(52)).failed).toBe(0);
  expect(comparisonResultOf([home('node-1')], users, at(-4), at(-2))).toEqual({ answered: 0, failed: 0 });
});
