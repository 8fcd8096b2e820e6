// Decides how much of each workload fits: the columns' widths, the size of the rows, and which rows are folded.
import type { Room } from '../drawing/model.ts';
import type { AppFacts, DiskFacts, Namespace, PodFacts, Row } from './model.ts';
import { NO_NODE } from './places.ts';

type Density = 'large' | 'normal' | 'dense';

interface Span {
  readonly x: number;
  readonly width: number;
}

/** From left to right. A narrow room has only `names` and `places`, and the others have no width. */
interface Columns extends Record<'users' | 'frame' | 'routers' | 'services' | 'names' | 'extras', Span> {
  readonly places: ReadonlyMap<string, Span>;
  readonly isNarrow: boolean;
}

export const [TITLE_HEIGHT, QUOTA_HEIGHT, GRANT_HEIGHT, ROUTER_HEIGHT] = [24, 22, 58, 44];
export const [ROW_GAP, NAMESPACE_GAP, TILE_HEIGHT, FOLD_HEIGHT, LINE_HEIGHT] = [4, 8, 24, 24, 24];
const [PADDING, TILE_WIDTH, MAX_GRANTS, MIN_ROWS] = [8, 116, 2, 3];

export const NARROW_WIDTH = 600;

function columnsOf({ places, namespaces, users }: AppFacts, width: number, isNarrow = width < NARROW_WIDTH): Columns {
  const rows = namespaces.flatMap((one) => one.rows);
  const hasNoNode = rows.some(
    (row) => row.missing > 0 || NO_NODE in row.crowds || [...row.pods, ...row.disks].some((it) => it.place === NO_NODE),
  );
  const ids = [...places.map(({ id }) => id), ...(hasNoNode ? [NO_NODE] : [])];
  const share = (isUsed: boolean, part: number): number => (isUsed && !isNarrow ? Math.floor(width * part) : 0);
  let x = 1;
  const next = (size: number, gap = 0): Span => ({
    x: (x += size + (size && gap)) - size - (size && gap),
    width: size,
  });
  const usersSpan = next(users && !isNarrow ? 66 : 0, 4);
  const frame = { x, width: width - x - 1 };
  x += isNarrow ? 4 : PADDING;
  const routers = next(
    share(
      namespaces.some((one) => one.routers.length > 0),
      0.09,
    ),
    28,
  );
  const services = next(
    share(
      rows.some((row) => row.services.length > 0),
      0.115,
    ),
    14,
  );
  const extrasWidth = share(
    rows.some((row) => row.extras.length + row.disks.length > 0 || row.cause),
    0.145,
  );
  const rest = width - x - extrasWidth - (isNarrow ? 6 : PADDING + 2);
  const names = next(isNarrow ? 136 : Math.min(250, Math.max(170, Math.floor(rest * 0.47))));
  const each = Math.floor((rest - names.width) / Math.max(1, ids.length));
  if (!isNarrow && each < 44) return columnsOf({ places, namespaces, users, evictionSeconds: undefined }, width, true);
  const spans = new Map(ids.map((id) => [id, next(each)]));
  const extras = { x: x + 8, width: Math.max(0, extrasWidth - 6) };
  return { users: usersSpan, frame, routers, services, names, places: spans, extras, isNarrow };
}

/** A pod with the disks beside it, a disk alone, or with neither, the slot of a pod that doesn't exist. */
export interface Unit {
  readonly pod?: PodFacts;
  readonly disks: readonly DiskFacts[];
}

export interface Cell {
  readonly units: readonly Unit[];
  /** The size of a pod. A disk is below a pod that is wider than high, and beside any other. */
  readonly podWidth: number;
  readonly podHeight: number;
  readonly unitWidth: number;
  readonly unitHeight: number;
  readonly perLine: number;
  readonly height: number;
}

export const CELL_GAP = 3;
export const DISK_HEIGHT = 46;
const POD_SIZES = { large: [112, 40, 30, 20, 12], normal: [30, 20, 12], dense: [20, 12] };
/** With more units than this in a place, they are counted instead. */
export const MAX_UNITS = 40;

function unitsIn({ pods, disks, missing }: Row, place: string): Unit[] {
  const left = new Set(disks.filter((disk) => disk.place === place));
  const units = pods
    .filter((pod) => pod.place === place)
    .map((pod) => ({ pod, disks: [...left].filter((disk) => pod.claims.includes(disk.key) && left.delete(disk)) }));
  const slots = Array.from({ length: place === NO_NODE ? Math.min(missing, MAX_UNITS + 1) : 0 }, () => ({ disks: [] }));
  return [...units, ...[...left].map((disk) => ({ disks: [disk] })), ...slots];
}

/** Arranges a row's pods in every place at the largest size that takes at most two lines. */
function cellsOf(row: Row, columns: Columns, density: Density): ReadonlyMap<string, Cell> {
  const all = [...columns.places].map(([id, { width }]) => ({ id, room: width - 10, units: unitsIn(row, id) }));
  const mostDisks = Math.max(0, ...all.flatMap(({ units }) => units.map(({ disks }) => disks.length)));
  const arrange = (size: number) =>
    all.map(({ id, room, units }): [string, Cell] => {
      const isCard = size > 40;
      const [podWidth, podHeight] = isCard ? [Math.min(room, 150), 42] : [size, size];
      const unitWidth = isCard ? podWidth : size + mostDisks * (Math.round(size * 0.7) + CELL_GAP);
      const unitHeight = podHeight + (isCard ? mostDisks * (DISK_HEIGHT + 8) : 0);
      const perLine = Math.max(1, Math.floor((room + CELL_GAP) / (unitWidth + CELL_GAP)));
      const lines = units.length > MAX_UNITS ? 0 : Math.ceil(units.length / perLine);
      const counted = (row.crowds[id] ? Object.values(row.crowds[id]).filter(Boolean).length : 0) * 16;
      const height = Math.max(lines * (unitHeight + CELL_GAP) - CELL_GAP, units.length > MAX_UNITS ? 48 : counted);
      return [id, { units, podWidth, podHeight, unitWidth, unitHeight, perLine, height }];
    });
  const fits = (size: number): boolean =>
    arrange(size).every(
      ([, { units, perLine, unitWidth }], at) =>
        Math.max(size, unitWidth) <= all[at]!.room &&
        units.length <= perLine * (density === 'large' || size <= 20 ? 2 : 1),
    );
  return new Map(arrange(POD_SIZES[density].find(fits) ?? 12));
}

export interface PlannedRow {
  readonly row: Row;
  readonly cells: ReadonlyMap<string, Cell>;
  /** The height of the part with its name and pods. In a narrow room, its Services and extras are below that. */
  readonly mainHeight: number;
  readonly height: number;
}

/** How much taller a row gets when there is room to spare. */
const MAX_SPARE = 36;
const MIN_HEIGHTS = { large: 62, normal: 42, dense: 26 };

function planRow(row: Row, columns: Columns, density: Density, spare: number): PlannedRow {
  const cells = cellsOf(row, columns, density);
  const padding = { large: 20, normal: 8, dense: 6 }[density];
  const tallest = Math.max(0, ...[...cells.values()].map(({ height }) => height)) + padding;
  const services = row.services.length * LINE_HEIGHT;
  const mainHeight = Math.max(MIN_HEIGHTS[density], tallest, columns.isNarrow ? 0 : services) + spare;
  const below = columns.isNarrow && density !== 'dense' ? Math.max(LINE_HEIGHT, services) + 2 : 0;
  return { row, cells, mainHeight, height: mainHeight + below };
}

export interface PlannedNamespace {
  readonly namespace: Namespace;
  readonly rows: readonly PlannedRow[];
  readonly folded: readonly Row[];
  /** How many RoleBindings are drawn. */
  readonly grants: number;
  readonly bodyHeight: number;
  readonly height: number;
}

export interface Plan {
  readonly columns: Columns;
  readonly density: Density;
  readonly namespaces: readonly PlannedNamespace[];
  /** Whether anything is left out that unfolding would show. */
  readonly isAbridged: boolean;
}

export const tilesPerLine = ({ frame }: Columns): number => Math.floor((frame.width - 2 * PADDING) / TILE_WIDTH);

function planWith(facts: AppFacts, columns: Columns, density: Density, shown?: ReadonlySet<Row>, spare = 0): Plan {
  const namespaces = facts.namespaces.map((namespace): PlannedNamespace => {
    const isShown = (row: Row): boolean => shown?.has(row) ?? true;
    const rows = namespace.rows.filter(isShown).map((row) => planRow(row, columns, density, spare));
    const folded = namespace.rows.filter((row) => !isShown(row));
    const grants = shown && namespace.grants.length > MAX_GRANTS ? 0 : namespace.grants.length;
    const rowsHeight = rows.reduce((sum, { height }) => sum + height + ROW_GAP, 0);
    const routers = namespace.routers.length * (ROUTER_HEIGHT + ROW_GAP);
    const bodyHeight = columns.isNarrow ? rowsHeight + routers : Math.max(rowsHeight, routers);
    const tiles = folded.length > 0 ? FOLD_HEIGHT + Math.ceil(folded.length / tilesPerLine(columns)) * TILE_HEIGHT : 0;
    const limits = namespace.quotas.reduce((sum, quota) => sum + Math.max(1, quota.limits.length), 0);
    const height = TITLE_HEIGHT + limits * QUOTA_HEIGHT + bodyHeight + tiles + grants * GRANT_HEIGHT + 4;
    return { namespace, rows, folded, grants, bodyHeight, height };
  });
  const hides = (one: PlannedNamespace): boolean => one.folded.length > 0 || one.grants < one.namespace.grants.length;
  return {
    columns,
    density,
    namespaces,
    isAbridged: namespaces.some(hides) || (columns.isNarrow && density === 'dense'),
  };
}

/** Finds the most detailed plan that fits in `room.height`. Workloads in trouble and subjects are never folded. */
export function planOf(facts: AppFacts, room: Pick<Room, 'width' | 'height'>, isUnfolded: boolean): Plan {
  const columns = columnsOf(facts, room.width);
  const freeIn = ({ namespaces }: Plan): number =>
    namespaces.reduce((free, { height }) => free - height - NAMESPACE_GAP, room.height + NAMESPACE_GAP);
  const fits = (plan: Plan): boolean => freeIn(plan) >= 0;
  const all = facts.namespaces.flatMap(({ rows }) => rows);
  for (const density of ['large', 'normal'] as const) {
    if (all.length * MIN_HEIGHTS[density] > room.height) continue;
    const plan = planWith(facts, columns, density);
    const spare = Math.min(MAX_SPARE, Math.floor(freeIn(plan) / Math.max(1, all.length)));
    if (spare >= 0) return planWith(facts, columns, density, undefined, spare);
  }
  if (isUnfolded || all.length <= 1) return planWith(facts, columns, 'normal');
  const isBusy = ({ services }: Row): boolean => services.some(({ key }) => facts.users?.busy.includes(key));
  const needed = all.filter((row) => row.health !== 'fine' || row.isSubject || isBusy(row));
  if (needed.some(({ health }) => health !== 'fine')) {
    const large = planWith(facts, columns, 'large', new Set(needed));
    if (fits(large)) return large;
    const plan = planWith(facts, columns, 'normal', new Set(needed));
    const rowsHeight = needed.length * (MIN_HEIGHTS.normal + ROW_GAP + (columns.isNarrow ? LINE_HEIGHT : 0));
    const isInSight = rowsHeight + TITLE_HEIGHT + FOLD_HEIGHT <= room.height;
    return isInSight ? plan : planWith(facts, columns, 'dense', new Set(needed));
  }
  const routed = facts.namespaces.flatMap(({ routers }) => routers.flatMap(({ routes }) => routes));
  const isCentral = ({ services, disks }: Row): boolean =>
    disks.length > 0 || services.some(({ key }) => routed.some(({ service }) => service === key));
  const ranked = [...new Set([...needed, ...all.filter(isCentral), ...all])];
  const least = Math.max(needed.length, MIN_ROWS);
  for (let count = Math.max(least, Math.min(all.length, Math.floor(room.height / 30))); ; count--) {
    const plan = planWith(facts, columns, 'dense', new Set(ranked.slice(0, count)));
    if (count <= least || fits(plan)) return plan;
  }
}
