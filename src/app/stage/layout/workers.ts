import { append } from '../../../protocol/collections.ts';
import { MAX_DETAILED_NODES } from '../../../protocol/index.ts';
import { shortNames } from '../../kit/names/short-names.ts';
import { bottomOf, clamp, equal, rightOf, splitColumns, type More, type Rect } from '../../kit/look/geometry.ts';
import { compareNames, fitsIn, nodeLabels } from './names.ts';
import { NAME_INSET, WIDE_NODE, type CardShape } from './node-card.ts';
import { moved, nodeGrid, type NodeGrid } from './node-grid.ts';
import { MAX_NODE_HEIGHT } from './spacing.ts';
import { MONO_WIDTH, textWidth } from '../../kit/look/text-width.ts';

export interface Worker {
  readonly name: string;
  readonly zone: string;
}

/** The frame around the nodes of a zone. */
export interface Zone extends Rect {
  readonly name: string;
  readonly nodes: readonly string[];
  /** As much of its name as fits, and the rectangle that this takes. */
  readonly label: Rect & { readonly text: string };
}

export interface Workers {
  /** The card of each worker node. Empty in a large cluster. */
  readonly nodes: ReadonlyMap<string, Rect & CardShape>;
  /** The text in each card's name bar. No two are the same. */
  readonly nodeLabels: ReadonlyMap<string, string>;
  readonly moreNodes?: More;
  /** The space between two cards. */
  readonly gap: number;
  /** Empty unless the nodes are grouped by zone. */
  readonly zones: readonly Zone[];
  /** Replaces the cards in a large cluster. */
  readonly grid?: NodeGrid;
}

/** What the nodes give up to fit. */
export interface WorkerLevel {
  /** Whether even a few cards may be too low for a failure's status. */
  readonly isLow?: boolean;
  /** The nodes that get no card. If it is set, zones get no frames. */
  readonly hidden?: readonly string[];
}

/** Holds the last cell for the list of hidden nodes. No node can have this name. */
const MORE = '+';

type Zones = readonly (readonly [zone: string, nodes: readonly string[]])[];

/** A card of this size has room for its name and a few dots. */
const MIN = { width: 72, height: 48 };
/** A card of this width has room for pod names. */
const NAMED_WIDTH = 96;
const MAX = { width: 460, height: MAX_NODE_HEIGHT };
const MIN_GRID_HEIGHT = 220;
/** The space that a zone's frame takes above its nodes, and on their other sides. */
export const ZONE = { head: 24, padding: 4 };
/** A zone's name leaves room for the first node's wire and for the power button. */
const BESIDE_ZONE_NAME = 48;

const gapFor = (count: number, compact: boolean): number => (compact || count > 12 ? 8 : count > 3 ? 12 : 16);
const columnsIn = (width: number, cardWidth: number, gap: number): number =>
  Math.max(1, Math.floor((width + gap) / (cardWidth + gap)));

/** The height in which `count` nodes can show the names of their pods. */
export function preferredHeight(count: number, width: number, compact: boolean, hasZones: boolean): number {
  const gap = gapFor(count, compact);
  const rows = Math.ceil(count / columnsIn(width, NAMED_WIDTH, gap));
  return (hasZones ? ZONE.head + ZONE.padding : 0) + (rows > 1 ? rows * (110 + gap) : compact ? 114 : 132);
}

/** Arranges the worker nodes in `area`. `bottom` is below the area if they don't fit. */
export function layoutWorkers(
  workers: readonly Worker[],
  area: Rect,
  compact: boolean,
  namesZones: boolean,
  { isLow = false, hidden }: WorkerLevel,
): Workers & { readonly bottom: number } {
  const zones = byZone(workers);
  const gap = gapFor(workers.length, compact);
  if (workers.length > MAX_DETAILED_NODES) {
    const grid = nodeGrid(zones, { ...area, height: Math.max(MIN_GRID_HEIGHT, area.height) }, area.width < 560);
    const origin = { x: area.x + Math.round((area.width - grid.width) / 2), y: area.y };
    const bottom = area.y + Math.ceil(grid.height);
    return { nodes: new Map(), nodeLabels: new Map(), gap, zones: [], grid: moved(grid, origin), bottom };
  }
  const shown = groupsOf(workers, namesZones, hidden, columnsIn(area.width, NAMED_WIDTH + 2 * ZONE.padding, gap));
  const groups: Zones = hidden?.length ? [['', [...shown[0]![1], MORE]]] : shown;
  const grouped = groups.length > 1;
  const { head, padding } = grouped ? ZONE : { head: 0, padding: 0 };
  const inner = { x: area.x, y: area.y + head, width: area.width - 2 * padding * groups.length };
  const nodes = placeNodes(groups, { ...inner, height: area.height - head - padding }, gap, padding, isLow);
  const narrowest = Math.min(MAX.width, ...[...nodes.values()].map(({ width }) => width));
  // A wide card also has its status and a countdown in the name bar.
  const nameWidth = narrowest - NAME_INSET - (narrowest >= WIDE_NODE ? 110 : 4);
  const bottom = Math.max(area.y + MIN.height, ...[...nodes.values()].map(bottomOf)) + padding;
  const more = nodes.get(MORE);
  nodes.delete(MORE);
  return {
    nodes,
    ...(more && hidden && { moreNodes: { rect: more, keys: hidden.map((name) => `nodes/${name}`) } }),
    nodeLabels: nodeLabels([...nodes.keys(), ...(hidden ?? [])], Math.floor(nameWidth / MONO_WIDTH)),
    gap,
    zones: grouped ? framesOf(zones, nodes, narrowest, area.y, bottom) : [],
    bottom,
  };
}

/** The nodes that are shown, by zone if there is room for the zones' frames, and otherwise as one group. */
export function groupsOf(
  workers: readonly Worker[],
  namesZones: boolean,
  hidden: WorkerLevel['hidden'],
  maxZones: number,
): Zones {
  const zones = byZone(workers);
  // With one node per zone, the zones add nothing to a first look at the cluster.
  const matters = namesZones || zones.length < workers.length;
  if (matters && !hidden && zones.length > 1 && zones.length <= maxZones) return zones;
  return [['', workers.flatMap(({ name }) => (hidden?.includes(name) ? [] : name)).sort(compareNames)]];
}

/** Gives each group its own columns. `padding` is added on both sides of each group, outside the area's width. */
function placeNodes(groups: Zones, area: Rect, gap: number, padding: number, isLow: boolean): Map<string, Rect> {
  const { rows, height } = bestRows(groups, area, gap, isLow);
  const counts = groups.map(([, names]) => Math.ceil(names.length / rows));
  const total = counts.reduce((sum, count) => sum + count, 0);
  const width = Math.min(area.width, total * (MAX.width + gap) - gap);
  const columns = splitColumns(
    { ...area, x: area.x + Math.round((area.width - width) / 2), width, height },
    equal(total),
    gap,
  );
  // A pixel more could give one card a part that its neighbor has no room for.
  const cardWidth = Math.min(...columns.map((column) => column.width));
  return new Map(
    groups.flatMap(([, names], group) => {
      const own = columns.splice(0, counts[group]);
      return names.map((name, index): [string, Rect] => {
        const column = own[index % own.length]!;
        const y = area.y + Math.floor(index / own.length) * (height + gap);
        return [name, { x: column.x + (2 * group + 1) * padding, y, width: cardWidth, height }];
      });
    }),
  );
}

export function framesOf(zones: Zones, cards: Workers['nodes'], cardWidth: number, y: number, bottom: number): Zone[] {
  const names = zones.map(([name]) => name);
  const labels = shortNames(names, fitsIn(cardWidth - BESIDE_ZONE_NAME));
  return zones.map(([name, nodes]) => {
    const own = nodes.map((node) => cards.get(node)!);
    const x = own[0]!.x - ZONE.padding;
    const text = labels.get(name)!;
    const label = { text, x: x + 9, y: y + 4, width: Math.ceil(textWidth(text)), height: 16 };
    return { name, nodes, label, x, y, width: Math.max(...own.map(rightOf)) + ZONE.padding - x, height: bottom - y };
  });
}

/** One row if pod names fit in it. Otherwise the number of rows that gives the most useful cards. */
function bestRows(
  groups: Zones,
  area: Rect,
  gap: number,
  isLow: boolean,
): { readonly rows: number; readonly height: number } {
  const most = Math.max(1, ...groups.map(([, names]) => names.length));
  let best = { rows: most, height: MIN.height, score: -Infinity };
  for (let rows = 1; rows <= most; rows++) {
    const columns = groups.reduce((sum, [, names]) => sum + Math.ceil(names.length / rows), 0);
    const width = (area.width + gap) / Math.max(1, columns) - gap;
    const fitting = Math.floor((area.height + gap) / rows - gap);
    const minHeight = !isLow && most * groups.length <= 9 ? 104 : MIN.height;
    const height = clamp(fitting, minHeight, MAX.height);
    if (rows === 1 && width >= NAMED_WIDTH) return { rows, height };
    const score =
      Math.min(width / NAMED_WIDTH, fitting / 70) + (width >= NAMED_WIDTH && minHeight > MIN.height ? 1 : 0);
    if (width >= MIN.width && score > best.score) best = { rows, height, score };
  }
  return best;
}

/** Groups nodes by zone. Both are sorted by name, with numbers in numeric order. */
function byZone(workers: readonly Worker[]): Zones {
  const zones = new Map<string, string[]>();
  for (const { name, zone } of workers) append(zones, zone, name);
  return [...zones].sort(([a], [b]) => compareNames(a, b)).map(([zone, names]) => [zone, names.sort(compareNames)]);
}

/** The same cards with other contents. */
export const shapedNodes = ({ nodes }: Pick<Workers, 'nodes'>, shape: Partial<CardShape>): Workers['nodes'] =>
  new Map([...nodes].map(([name, card]) => [name, { ...card, ...shape }]));
