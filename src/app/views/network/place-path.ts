// Places a request's stations from left to right, in as many rows as the width requires. Consecutive stations on one
// node share a frame, and what a station consulted hangs under its row.
import { sum, type Rect, type Size } from '../../kit/look/geometry.ts';
import type { LineStyle } from '../drawing/model.ts';
import { HEADER_HEIGHT } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { stationSize } from './draw-station.ts';
import { tableHeight, tableWidth } from './draw-table.ts';
import type { Journey, Peer, Station, Table } from './model.ts';

export const MARGIN = 10;
export const DNS_SERVER_WIDTH = 108;
const PADDING = 12;
const MIN_GAP = 16;
const MAX_GAP = 70;
/** A row that continues another leaves room on its left for the line that comes in. */
const INDENT = 16;
const MAX_TABLE_WIDTH = 420;
const PEER = { width: 124, height: 40 };

export interface Placement {
  readonly boxes: Map<Station | Table | Peer, Rect>;
  readonly frames: (Rect & { readonly node: string })[];
  /** Each row's stations, and the height at which the line to the next row runs. */
  readonly rows: { readonly stations: readonly Station[]; readonly bottom: number }[];
  /** What hangs directly under its station, so that a line can connect them. */
  readonly linked: Set<Table | Peer>;
  /** The DNS lookups whose boxes include room for the server's pod. */
  readonly withServer: Set<Table>;
  bottom: number;
}

/** The line that leaves the station at an index. The path is solid as far as `reached`. */
export function legStyle({ stations, end, isLost }: Journey, at: number, reached: Station): LineStyle {
  if (at >= stations.indexOf(reached)) return { stroke: 'wire', dashed: true };
  const isStopped = stations[at + 1] === end && (isLost || end.fence?.ingress === 'blocked');
  if (isStopped) return { stroke: 'bad-fill', strokeWidth: 3, dashed: true };
  return { stroke: 'accent', strokeWidth: 2, arrow: true };
}

type Sizes = ReadonlyMap<Station, Size>;

/** The x of each station's left edge, and the width of the whole row. */
function spread(row: readonly Station[], sizes: Sizes, gap: number): { lefts: number[]; width: number } {
  let x = 0;
  const lefts = row.map((station, at) => {
    const { node, kind } = station;
    const left = x + (node && node !== row[at - 1]?.node && kind !== 'port' ? PADDING : 0);
    const isLast = node && node !== row[at + 1]?.node;
    // A frame that holds only a port is still wide enough for its node's name.
    x = left + sizes.get(station)!.width + (isLast ? (kind === 'port' ? 100 : PADDING) : 0) + gap;
    return left;
  });
  return { lefts, width: x - gap };
}

function breakIntoRows(stations: readonly Station[], sizes: Sizes, width: number): Station[][] {
  const rows: Station[][] = [[]];
  for (const [at, station] of stations.entries()) {
    const next = stations[at + 1];
    const longer = [...rows.at(-1)!, station, ...(station.kind === 'port' && next ? [next] : [])];
    const fits = spread(longer, sizes, MIN_GAP).width <= width - (rows.length > 1 ? INDENT : 0);
    if (fits || at === 0 || stations[at - 1]!.kind === 'port') rows.at(-1)!.push(station);
    else rows.push([station]);
  }
  return rows;
}

function placeFrames(row: readonly Station[], { boxes, frames }: Placement, y: number, height: number): void {
  for (const [at, { node, kind }] of row.entries()) {
    if (!node || node === row[at - 1]?.node) continue;
    const after = row.findIndex((other, index) => index > at && other.node !== node);
    const last = row.at(after < 0 ? -1 : after - 1)!;
    const [from, to] = [boxes.get(row[at]!)!, boxes.get(last)!];
    const x = from.x - (kind === 'port' ? 4 : PADDING);
    frames.push({ node, x, y, height, width: to.x + to.width + (last.kind === 'port' ? 100 : PADDING) - x });
  }
}

/** Places tables and peers under their stations, pushed aside or down where they would overlap. Returns their bottom. */
function hang(
  sheet: Sheet,
  row: readonly Station[],
  peers: readonly Peer[],
  placement: Placement,
  top: number,
): number {
  const room = sheet.room.width - 2 * MARGIN - INDENT;
  const sizeOf = (table: Table): Size => ({
    width: Math.min(room, MAX_TABLE_WIDTH, tableWidth(sheet, table)),
    height: tableHeight(table),
  });
  const all = row.flatMap((station) => [
    ...peers.filter(({ to }) => to === station).map((item) => ({ item, station, ...PEER })),
    ...station.tables.map((item) => ({ item, station, ...sizeOf(item) })),
  ]);
  // A DNS server is drawn beside its table only if everything still fits on one line.
  let spare = room + MIN_GAP - sum(all.map(({ width }) => width + MIN_GAP));
  for (const one of all) {
    if (!('server' in one.item && one.item.server) || spare < DNS_SERVER_WIDTH + MIN_GAP) continue;
    spare -= DNS_SERVER_WIDTH + MIN_GAP;
    one.width += DNS_SERVER_WIDTH + MIN_GAP;
    placement.withServer.add(one.item);
  }
  let y = top;
  while (all.length > 0) {
    let total = -MIN_GAP;
    const count = all.findIndex(({ width }) => (total += width + MIN_GAP) > room);
    const line = all.splice(0, count < 0 ? all.length : Math.max(1, count));
    let left = MARGIN;
    let rest = sum(line.map(({ width }) => width + MIN_GAP)) - MIN_GAP;
    for (const { item, station, width, height } of line) {
      const anchor = placement.boxes.get(station)!;
      const x = Math.max(left, Math.min(anchor.x + (anchor.width - width) / 2, MARGIN + room - rest));
      placement.boxes.set(item, { x, y, width, height });
      if (y === top) placement.linked.add(item);
      left = x + width + MIN_GAP;
      rest -= width + MIN_GAP;
    }
    y += Math.max(...line.map(({ height }) => height)) + MIN_GAP;
  }
  return y - MIN_GAP;
}

/** `air` is extra vertical space around each part, for a tall room. */
export function placePath(
  sheet: Sheet,
  stations: readonly Station[],
  peers: readonly Peer[],
  top: number,
  air: number,
): Placement {
  const width = sheet.room.width - 2 * MARGIN;
  const sized = (podWidth: number): Sizes => new Map(stations.map((one) => [one, stationSize(sheet, one, podWidth)]));
  const sizes = [220, 160].map(sized).find((one) => spread(stations, one, MIN_GAP).width <= width) ?? sized(130);
  const isWrapped = spread(stations, sizes, MIN_GAP).width > width;
  const room = width - (isWrapped ? INDENT : 0);
  const placement: Placement = {
    boxes: new Map(),
    frames: [],
    rows: [],
    linked: new Set(),
    withServer: new Set(),
    bottom: top,
  };
  for (const [index, row] of breakIntoRows(stations, sizes, room).entries()) {
    const indent = index > 0 ? INDENT : 0;
    const spare = room - indent - spread(row, sizes, 0).width;
    const { lefts, width: used } = spread(row, sizes, Math.min(MAX_GAP, spare / Math.max(1, row.length - 1)));
    const left = MARGIN + indent + (isWrapped ? 0 : (room - used) / 2);
    const y = placement.bottom;
    const header = row.some(({ node }) => node) ? HEADER_HEIGHT : 0;
    const tallest = Math.max(56, ...row.map((station) => sizes.get(station)!.height));
    const middle = y + header + 17 + air / 2 + tallest / 2;
    row.forEach((station, at) => {
      const size = sizes.get(station)!;
      placement.boxes.set(station, { x: left + lefts[at]!, y: middle - size.height / 2, ...size });
    });
    const height = header + tallest + 25 + air;
    placeFrames(row, placement, y, height);
    const gap = 20 + air / 2;
    const bottom = Math.max(
      y + height,
      hang(sheet, row, peers, placement, y + height + gap) - (row.some(({ tables }) => tables.length) ? 0 : gap),
    );
    placement.rows.push({ stations: row, bottom: bottom + 9 });
    placement.bottom = bottom + 18;
  }
  placement.bottom -= 18;
  return placement;
}
