import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Size } from '../../kit/look/geometry.ts';
import { cellAt, neighbour, rectOf, type Cell, type NodeGrid } from './node-grid.ts';
import { layoutStage } from './layout.ts';

const workers = (count: number, zones: number) =>
  Array.from({ length: count }, (_, index) => ({ name: `node-${index + 1}`, zone: `zone-${index % zones}` }));
const stageOf = (count: number, zones: number, size: Size) =>
  layoutStage({
    size,
    workers: workers(count, zones),
    controlPlanes: ['control-plane'],
    components: ['kube-scheduler', 'kube-controller-manager'],
    etcd: [],
    detailed: false,
    services: [],
    users: false,
    expectsUsers: false,
    outside: [],
  });
const rackOf = (count: number, zones: number, narrow = false): NodeGrid =>
  stageOf(count, zones, narrow ? { width: 378, height: 700 } : { width: 1_040, height: 750 }).grid!;
const cells = (rack: NodeGrid): Cell[] =>
  rack.zones.flatMap(({ nodes }, zone) => nodes.map((_, index) => ({ zone, index })));

describe('a rack of cells', () => {
  test('each machine has one cell, which is found again at its middle', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 61, max: 700 }),
        fc.integer({ min: 1, max: 12 }),
        fc.boolean(),
        (count, zones, narrow) => {
          const rack = rackOf(count, zones, narrow);
          const all = cells(rack);
          expect(new Set(all.map(({ zone, index }) => rack.zones[zone]!.nodes[index])).size).toBe(count);
          for (const cell of all) {
            const { x, y, width, height } = rectOf(rack, cell);
            expect(cellAt(rack, { x: x + width / 2, y: y + height / 2 })).toEqual(cell);
          }
        },
      ),
      { numRuns: 30 },
    );
  });

  test('arrows reach every cell and come back', () => {
    const rack = rackOf(200, 3);
    const seen = new Set(['0 0']);
    const queue: Cell[] = [{ zone: 0, index: 0 }];
    for (const cell of queue) {
      for (const way of [
        [1, 0],
        [-1, 0],
        [0, 1],
        [0, -1],
      ] as const) {
        const next = neighbour(rack, cell, way);
        if (!next || seen.has(`${next.zone} ${next.index}`)) continue;
        seen.add(`${next.zone} ${next.index}`);
        queue.push(next);
      }
    }
    expect(seen.size).toBe(200);
  });

  test('five thousand machines fit under the control plane, which keeps its size', () => {
    const layout = stageOf(5_000, 3, { width: 1_040, height: 750 });
    expect([layout.width, layout.height <= 750]).toEqual([1_040, true]);
    expect(layout.grid!.pitch.width).toBeGreaterThan(8);
  });
});
