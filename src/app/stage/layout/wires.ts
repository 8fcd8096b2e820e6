import { wireFrom, wireX, type ControlPlane } from './control-plane.ts';
import { bottomOf, rightOf, type Point, type Rect } from '../../kit/look/geometry.ts';
import type { NodeGrid } from './node-grid.ts';
import type { Workers } from './workers.ts';

/** The points of a connection, from the API server to its client. */
export type Wire = readonly Point[];

/** The room at a node's right end for its zone's power button, in pixels. */
const BESIDE_POWER = 28;

/** All wires, by the ID of the card, node or zone that they lead to. */
export function wiresOf(
  { bar, cardWires, frame }: ControlPlane,
  { nodes, gap, grid, zones }: Workers,
): ReadonlyMap<string, Wire> {
  const firstRow = Math.min(...[...nodes.values()].map(({ y }) => y));
  // A wire that runs sideways passes under kubectl.
  const turn = Math.max(bottomOf(bar), bottomOf(frame)) + 3;
  const labelEnds = new Map(zones.map(({ nodes: [first], label }) => [first, rightOf(label)]));
  return new Map([
    ...cardWires,
    ...[...nodes].map(([name, rect]): [string, Wire] => [
      name,
      nodeWire(bar, turn, rect, rect.y === firstRow && !rect.isRow, gap, labelEnds.get(name)),
    ]),
    ...zoneWires(grid, bar, turn),
  ]);
}

/** Straight down to the first row, past a zone's name that ends at `labelEnd`. To a lower row, down the gap on the left of its column. */
function nodeWire(bar: Rect, turn: number, node: Rect, inFirstRow: boolean, gap: number, labelEnd = 0): Wire {
  // In the middle of a card with two columns of pods, it would seem to continue a Service's wire.
  const offCenter = node.width >= 176 && node.width < 400 ? Math.round(node.x + node.width * 0.62) : 0;
  const x = Math.max(wireX(bar, node), offCenter, labelEnd + 8);
  if (inFirstRow) return wireFrom(bar, Math.min(x, rightOf(node) - BESIDE_POWER), [bottomOf(bar), turn, node.y]);
  const y = node.y + 14;
  return [...wireFrom(bar, node.x - gap / 2, [bottomOf(bar), turn, y]), { x: node.x, y }];
}

/** In a large cluster, the nodes of a zone share one wire. */
function zoneWires(grid: NodeGrid | undefined, bar: Rect, turn: number): [string, Wire][] {
  const zones = grid?.zones ?? [];
  // If the zones are stacked, all wires end above the first one, side by side.
  const stacked = zones.length > 1 && zones[0]!.x === zones[1]!.x;
  return zones.map(({ name, x, y, width }, index) => {
    const at = stacked ? ((index + 0.5) * width) / zones.length : x + width / 2;
    const end = stacked ? zones[0]!.y - 22 : y;
    return [`zone ${name}`, wireFrom(bar, at, [bottomOf(bar), turn, end])];
  });
}
