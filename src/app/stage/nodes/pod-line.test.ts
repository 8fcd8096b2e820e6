import { expect, test } from 'vitest';
import { diskLine, podLine } from './pod-line.ts';
import { gridFor } from './slots.ts';

const FIELD = { width: 229, height: 92 };
const EXIT = { depth: 120, edge: undefined };

test("the pods of two columns branch off one trunk, and a disk's wire runs beside it", () => {
  const grid = gridFor(4, FIELD);
  const ends = (aside: boolean) => [0, 1, 2, 3].map((slot) => podLine(grid, slot, EXIT, aside).points.at(-1));
  expect(ends(false)).toEqual(Array(4).fill({ x: 114, y: 120 }));
  expect(ends(true).map((end) => end!.x)).toEqual([110, 118, 110, 118]);
});

test("a disk's wire goes straight down from its pod, unless another pod is under that", () => {
  const [grid, slots] = [gridFor(4, FIELD), new Map(Object.entries({ a: 0, b: 1, c: 2 }))];
  const columns = (slot: number) => new Set(diskLine(grid, slot, EXIT, slots).points.map(({ x }) => x)).size;
  expect([0, 1, 2].map(columns)).toEqual([2, 1, 1]);
});

test("small pods have only a socket, and their wire ends at the node's edge", () => {
  const grid = gridFor(40, FIELD);
  const [first, last] = [0, 39].map((slot) => podLine(grid, slot, EXIT));
  expect([first!.points, last!.points]).toEqual(Array(2).fill([{ x: 115, y: 120 }]));
  expect(first!.socket).not.toEqual(last!.socket);
});
