import { expect, test } from 'vitest';
import { serviceLines } from './pod-line.ts';
import { gridFor, placeAt } from './slots.ts';

test("a Service's arrow ends at its own pod, even if a label is under that pod", () => {
  const grid = gridFor(4, { width: 290, height: 56 });
  const { x, y } = placeAt(grid, 3);
  const exit = { depth: 90, isRow: false, lanes: [100], text: [200, 290] } as const;
  const { arrow } = serviceLines({ grid, taken: [0, 1, 2, 3], height: 56 }, [3], exit, 1);
  expect(arrow.at(-1)!.x).toBeLessThan(x);
  expect(arrow[0]!.x).toBeGreaterThan(x);
  expect(arrow[0]!.y).toBe(y + grid.height);
});
