import { expect, test } from 'vitest';
import { drawAll, fit, largestScale } from './fit.ts';
import { estimateWidth } from './measure.ts';
import type { Figure, Level } from './model.ts';
import { Sheet } from './sheet.ts';
import { SteadyFit } from './steady-fit.ts';

const room = { width: 960, height: 400, measure: estimateWidth };

/** A list of pods with rows of 50 px in a wide room, and otherwise as many rows of 20 px as fit. */
function list(most: number): Figure {
  const level = (row: number, least: number, minWidth: number): Level => ({
    minWidth,
    counts: { least, most },
    draw(given, count) {
      const sheet = new Sheet(given);
      sheet.shape('box', { x: 0, y: 0, width: given.width, height: row * count }, {});
      sheet.omit('pods', most - count);
      return sheet.finish();
    },
  });
  return { subject: 'list', levels: [level(50, most, 600), level(20, 1, 0)] };
}

test('it takes the richest level that fits, and magnifies it', () => {
  expect(fit(list(1), room)).toMatchObject({ level: 0, scale: largestScale(room) });
  expect(fit(list(7), room)).toMatchObject({ level: 0, scale: 1.1 });
  expect(fit(list(9), room)).toMatchObject({ level: 1, count: 9, scale: 1.5 });
  expect(fit(list(1), { ...room, width: 400 })).toMatchObject({ level: 1, scale: 1 });
});

test('what is left out is counted, with room for the button that opens it', () => {
  expect(fit(list(20), room).omitted).toEqual({});
  expect(fit(list(21), room)).toMatchObject({ count: 18, omitted: { pods: 3 } });
  expect(drawAll(list(21), room)).toMatchObject({ height: 1_050, count: 21 });
  expect(fit(list(21), { ...room, height: 10 })).toMatchObject({ level: 1, count: 1 });
});

test('a centered picture stays in place while it grows, until it no longer fits', () => {
  const steady = new SteadyFit(room);
  expect(steady.place(list(2))).toMatchObject({ scale: 1.5, offset: 83 });
  expect(steady.place(list(3))).toMatchObject({ scale: 1.5, offset: 83, count: 3 });
  expect(steady.place(list(8))).toMatchObject({ scale: 1, offset: 0, count: 8 });
});

test('it takes back room once the figure has settled, and later if that was too early before', () => {
  const steady = new SteadyFit(room);
  const reviewsNeeded = (isStill: boolean) => {
    steady.place(list(8));
    expect(steady.place(list(2)).scale).toBe(1);
    const needed = Array.from({ length: 30 }, () => steady.review(isStill)).indexOf(true) + 1;
    expect(steady.place(list(2)).scale).toBe(1.5);
    return needed;
  };
  expect([false, false, true].map(reviewsNeeded)).toEqual([3, 6, 1]);
});
