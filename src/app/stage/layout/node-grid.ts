import type { Point, Rect } from '../../kit/look/geometry.ts';

/** A zone in the node grid. Its nodes are arranged in rows of `columns`. */
export interface GridZone extends Rect {
  readonly name: string;
  readonly nodes: readonly string[];
  readonly columns: number;
}

/** The layout for a cluster with too many nodes for cards: equal cells, grouped by zone. */
export interface NodeGrid {
  readonly zones: readonly GridZone[];
  /** The distance from one cell to the next. */
  readonly pitch: { readonly width: number; readonly height: number };
  readonly width: number;
  readonly height: number;
}

type Zones = readonly (readonly [string, readonly string[]])[];

/** A cell's aspect ratio, chosen so that pod cards fill it well. */
const ASPECT = 1.18;
const MOST_GUTTER = 16;
export const ZONE_TITLE = 24;

/** The arrangement with the largest cells that fits in `room`. */
export function nodeGrid(
  zones: Zones,
  room: { readonly width: number; readonly height: number },
  stacked: boolean,
): NodeGrid {
  return stacked ? stackedRack(zones, room) : besideRack(zones, room);
}

function besideRack(zones: Zones, room: { readonly width: number; readonly height: number }): NodeGrid {
  const gutter = Math.min(MOST_GUTTER, room.width / (6 * zones.length));
  const free = room.width - gutter * (zones.length - 1);
  const depth = room.height - ZONE_TITLE;
  const most = Math.max(...zones.map(([, names]) => names.length));
  let best = { width: 0, rows: 1 };
  for (let rows = 1; rows <= most; rows++) {
    const columns = zones.reduce((sum, [, names]) => sum + Math.ceil(names.length / rows), 0);
    const width = Math.min(free / columns, (depth / rows) * ASPECT);
    if (width > best.width) best = { width, rows };
  }
  const pitch = { width: best.width, height: best.width / ASPECT };
  let x = 0;
  const placed = zones.map(([name, nodes]): GridZone => {
    const columns = Math.ceil(nodes.length / best.rows);
    const zone = {
      name,
      nodes,
      columns,
      x,
      y: ZONE_TITLE,
      width: columns * pitch.width,
      height: Math.ceil(nodes.length / columns) * pitch.height,
    };
    x += zone.width + gutter;
    return zone;
  });
  return {
    zones: placed,
    pitch,
    width: x - gutter,
    height: ZONE_TITLE + Math.max(...placed.map(({ height }) => height)),
  };
}

/** Stacks the zones vertically, for narrow screens. */
function stackedRack(zones: Zones, room: { readonly width: number; readonly height: number }): NodeGrid {
  const count = zones.reduce((sum, [, names]) => sum + names.length, 0);
  const depth = Math.max(room.height / 2, room.height - zones.length * ZONE_TITLE);
  const columns = Math.max(1, Math.ceil(Math.sqrt((count * room.width) / (depth * ASPECT))));
  const pitch = { width: room.width / columns, height: room.width / columns / ASPECT };
  let y = 0;
  const placed = zones.map(([name, nodes]): GridZone => {
    const zone = {
      name,
      nodes,
      columns,
      x: 0,
      y: y + ZONE_TITLE,
      width: room.width,
      height: Math.ceil(nodes.length / columns) * pitch.height,
    };
    y = zone.y + zone.height;
    return zone;
  });
  return { zones: placed, pitch, width: room.width, height: y };
}

export const moved = (rack: NodeGrid, by: Point): NodeGrid => ({
  ...rack,
  zones: rack.zones.map((zone) => ({ ...zone, x: zone.x + by.x, y: zone.y + by.y })),
});

/** A grid cell: the index of its zone, and of the node within that zone. */
export interface Cell {
  readonly zone: number;
  readonly index: number;
}

export function rectOf({ zones, pitch }: NodeGrid, { zone, index }: Cell): Rect {
  const { x, y, columns } = zones[zone]!;
  return { x: x + (index % columns) * pitch.width, y: y + Math.floor(index / columns) * pitch.height, ...pitch };
}

/** The cell at a point of the stage, if there is one. */
export function cellAt({ zones, pitch }: NodeGrid, at: Point): Cell | undefined {
  for (const [zone, { x, y, width, height, columns, nodes }] of zones.entries()) {
    if (at.x < x || at.x >= x + width || at.y < y || at.y >= y + height) continue;
    const index =
      Math.floor((at.y - y) / pitch.height) * columns + Math.min(columns - 1, Math.floor((at.x - x) / pitch.width));
    return index < nodes.length ? { zone, index } : undefined;
  }
  return undefined;
}

/** A cell's neighbor in a direction. At the edge of a zone, it is the nearest cell of the next zone. */
export function neighbour(rack: NodeGrid, cell: Cell, [dx, dy]: readonly [number, number]): Cell | undefined {
  const { columns, nodes } = rack.zones[cell.zone]!;
  const column = (cell.index % columns) + dx;
  const index = cell.index + dx + dy * columns;
  if (column >= 0 && column < columns && index >= 0 && index < nodes.length) return { zone: cell.zone, index };
  const from = rectOf(rack, cell);
  const middle = { x: from.x + from.width / 2, y: from.y + from.height / 2 };
  const next = rack.zones[cell.zone + (dx || dy)];
  if (!next) return undefined;
  const inside = { x: within(middle.x, next.x, next.width), y: within(middle.y, next.y, next.height) };
  return cellAt(rack, inside) ?? { zone: cell.zone + (dx || dy), index: next.nodes.length - 1 };
}

const within = (value: number, from: number, length: number): number =>
  Math.min(from + length * 0.999, Math.max(from + length * 0.001, value));
