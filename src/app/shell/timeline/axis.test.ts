import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ticksOf } from './axis.ts';

const S = 1_000_000;

test('round moments, as people say them', () => {
  expect(ticksOf(0, 130 * S, 6).map(({ text }) => text)).toEqual(['0:00', '0:30', '1:00', '1:30', '2:00']);
  expect(ticksOf(3_590 * S, 3_720 * S, 3).map(({ text }) => text)).toEqual(['1:00:00', '1:01:00', '1:02:00']);
});

test('never more than there is room for, all within the range, evenly', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 0, max: 10 ** 12 }),
      fc.integer({ min: 1, max: 10 ** 13 }),
      fc.integer({ min: 1, max: 20 }),
      (fromUs, spanUs, most) => {
        const at = ticksOf(fromUs, fromUs + spanUs, most).map(({ atUs }) => atUs);
        expect(at.length).toBeLessThanOrEqual(most);
        expect(at.every((us) => us >= fromUs && us <= fromUs + spanUs)).toBe(true);
        expect(new Set(at.slice(1).map((us, index) => us - at[index]!)).size).toBeLessThanOrEqual(1);
      },
    ),
  );
});
