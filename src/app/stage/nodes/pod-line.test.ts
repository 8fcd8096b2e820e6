import { expect, test } from 'vitest';
import { podLine } from './pod-line.ts';
import { gridFor } from './slots.ts';

const FIELD = { width: 229, height: 92 };
const EXIT = { depth: 120, edge: undefined };

test('the pods of two columns branch off one trunk, and another Service has its own', () => {
  const grid = gridFor(4, FIELD);
  const ends = (service: number) => [0, 1, 2, 3].map((slot) => podLine(grid, slot, EXIT, service).points.at(-1));
  expect(ends(0)).toEqual(Array(4).fill({ x: 114, y: 120 }));
  expect(ends(1)).toEqual(Array(4).fill({ x: 118, y: 120 }));
});

test("small pods have only a socket, and their wire ends at the node's edge", () => {
  const grid = gridFor(40, FIELD);
  const [first, last] = [0, 39].map((slot) => podLine(grid, slot, EXIT, 0));
  expect([first!.points, last!.points]).toEqual(Array(2).fill([{ x: 115, y: 120 }]));
  expect(first!.socket).not.toEqual(last!.socket);
});
