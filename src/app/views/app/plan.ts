// Measures one level of the App view: the columns' widths and the sizes of the rows.
import { estimateWidth } from '../drawing/measure.ts';
import type { Rect, Room } from '../drawing/model.ts';
import type { AppFacts, DiskFacts, Namespace, PodFacts, Row } from './model.ts';
import { NO_NODE } from './places.ts';

type Density = 'large' | 'normal' | 'dense';

interface Span {
  readonly x: number;
  readonly width: number;
}

/** From left to right. A narrow room has no width for `users`, `routers` and `services`. */
interface Columns extends Record<'users' | 'frame' | 'routers' | 'services' | 'names' | 'extras', Span> {
  readonly places: ReadonlyMap<string, Span>;
  readonly isNarrow: boolean;
}

export const [TITLE_HEIGHT, QUOTA_HEIGHT, GRANT_HEIGHT, ROUTER_HEIGHT] = [24, 22, 58, 44];
export const [ROW_GAP, NAMESPACE_GAP, TILE_HEIGHT, FOLD_HEIGHT, LINE_HEIGHT] = [4, 8, 24, 24, 24];
/** The size of an extra's icon with its margin. */
export const CHIP = 20;
const [PADDING, TILE_WIDTH, MAX_GRANTS] = [8, 116, 2];
/** The least widths of a router that says "Gateway", and of one that says "No controller". */
const [ROUTER_WIDTH, PROBLEM_WIDTH] = [64, 100];

/** The least width of a place, and the widths from which it has a power switch, and pods that are cards. */
const [MIN_PLACE, PLACE_WITH_SWITCH, CARD_PLACE] = [44, 64, 94];
const MAX_LETTERS = 16;

/** Pixels that are added to the columns of the Services and of the extras. */
type Widening = readonly [services: number, extras: number];

/** What those columns lack for the names of the Services, and of missing ConfigMaps and Secrets. */
function wideningFor({ namespaces }: AppFacts, { services, extras }: Columns): Widening {
  const rows = namespaces.flatMap((one) => one.rows);
  const lack = (named: readonly { readonly name: string }[], { width }: Span): number =>
    Math.max(
      0,
      ...named.map(({ name }) => estimateWidth(name.slice(0, MAX_LETTERS), { bold: true }) + CHIP + 4 - width),
    );
  const missing = rows.flatMap((row) => row.extras.filter(({ isMissing }) => isMissing));
  return [
    lack(
      rows.flatMap((row) => row.services),
      services,
    ),
    lack(missing, extras),
  ];
}

/** Places that are too narrow for cards anyway give what they can spare to those names. */
function fittedColumns(facts: AppFacts, width: number, isNarrow: boolean): Columns {
  const columns = columnsOf(facts, width, isNarrow);
  const [{ width: each } = { width: 0 }] = columns.places.values();
  const [services, extras] = wideningFor(facts, columns);
  if (isNarrow || each >= CARD_PLACE || services + extras === 0) return columns;
  const share = Math.min(1, (Math.max(0, each - PLACE_WITH_SWITCH) * columns.places.size) / (services + extras));
  return columnsOf(facts, width, false, [Math.floor(services * share), Math.floor(extras * share)]);
}

function columnsOf(
  { places, namespaces, users }: AppFacts,
  width: number,
  isNarrow: boolean,
  widening: Widening = [0, 0],
): Columns {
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
  const usersSpan = next(users && !isNarrow ? 52 : 0, 4);
  const frame = { x, width: width - x - 1 };
  x += isNarrow ? 4 : PADDING;
  const allRouters = namespaces.flatMap((one) => one.routers);
  const least = allRouters.some(({ problem }) => problem === 'noController') ? PROBLEM_WIDTH : ROUTER_WIDTH;
  const routers = next(allRouters.length > 0 && !isNarrow ? Math.max(share(true, 0.09), least) : 0, 28);
  const services = next(
    share(
      rows.some((row) => row.services.length > 0),
      0.115,
    ) + widening[0],
    14,
  );
  const extrasWidth =
    share(
      rows.some((row) => row.extras.length > 0 || row.cause || row.disks.some((disk) => disk.isStranded)),
      0.145,
    ) + widening[1];
  const rest = width - x - extrasWidth - (isNarrow ? 6 : PADDING + 2);
  const names = next(
    isNarrow
      ? 136
      : 24 + Math.min(250, Math.max(170, Math.floor(rest * (rows.some(({ name }) => name.length > 12) ? 0.47 : 0.3)))),
  );
  const each = Math.floor((rest - names.width) / Math.max(1, ids.length));
  const spans = new Map(ids.map((id) => [id, next(each)]));
  // In a narrow room, the extras are under the pods, before the scale buttons.
  const extras = isNarrow
    ? { x: names.x + names.width, width: each * ids.length - 78 }
    : { x: x + 8, width: Math.max(0, extrasWidth - 6) };
  return { users: usersSpan, frame, routers, services, names, places: spans, extras, isNarrow };
}

/** The width at which the columns fit side by side. */
export function widthNeeded(facts: AppFacts): number {
  let width = 560;
  while ([...columnsOf(facts, width, false).places.values()].some((place) => place.width < MIN_PLACE)) width += 20;
  return width;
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
const POD_SIZES = { large: [84, 40, 30, 20, 12], normal: [30, 20, 12], dense: [20, 12] };
/** With more units than this in a place, they are counted instead. */
export const MAX_UNITS = 40;

function unitsIn({ pods, disks, missing }: Row, place: string): Unit[] {
  const left = new Set(disks.filter((disk) => disk.place === place && !disk.isOutside));
  const units = pods
    .filter((pod) => pod.place === place)
    .map((pod) => ({ pod, disks: [...left].filter((disk) => pod.claims.includes(disk.key) && left.delete(disk)) }));
  const slots = Array.from({ length: place === NO_NODE ? Math.min(missing, MAX_UNITS + 1) : 0 }, () => ({ disks: [] }));
  return [...units, ...[...left].map((disk) => ({ disks: [disk] })), ...slots];
}

/** Arranges a row's pods in every place at the largest size up to `most` that takes at most two lines. */
function cellsOf(row: Row, columns: Columns, density: Density, most = Infinity): ReadonlyMap<string, Cell> {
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
  return new Map(arrange(POD_SIZES[density].find((size) => size <= most && fits(size)) ?? 12));
}

/** The strip under a row with the disks that are outside the nodes. The boxes' `y` counts from its top. */
export interface Shelf {
  readonly boxes: ReadonlyMap<DiskFacts, Rect>;
  readonly height: number;
}

/** The space between a row and its shelf, which the cables cross. */
export const SHELF_GAP = 10;

function shelfOf({ disks }: Row, columns: Columns, cells: ReadonlyMap<string, Cell>): Shelf {
  const boxes = new Map<DiskFacts, Rect>();
  for (const [id, { x }] of columns.places) {
    const { podWidth: width, podHeight, unitWidth, perLine } = cells.get(id)!;
    const height = width > podHeight ? DISK_HEIGHT : podHeight;
    const own = disks.filter(({ place, isOutside }) => isOutside && place === id).slice(0, MAX_UNITS);
    for (const [at, disk] of own.entries()) {
      // The lines mirror those of the pods, so that the cables nest instead of crossing.
      const line = Math.ceil(own.length / perLine) - 1 - Math.floor(at / perLine);
      const y = SHELF_GAP + 4 + line * (height + CELL_GAP);
      boxes.set(disk, { x: x + 5 + (at % perLine) * (unitWidth + CELL_GAP), y, width, height });
    }
  }
  return { boxes, height: Math.max(0, ...[...boxes.values()].map(({ y, height }) => y + height + 4)) };
}

export interface PlannedRow {
  /** It takes the lowest part of `height`. */
  readonly shelf: Shelf;
  readonly row: Row;
  readonly cells: ReadonlyMap<string, Cell>;
  /** The height of the part with its name and pods. In a narrow room, its Services and extras are below that. */
  readonly mainHeight: number;
  readonly height: number;
}

/** How much taller a row gets when there is room to spare. */
const MAX_SPARE = 56;
const MIN_HEIGHTS = { large: 62, normal: 42, dense: 26 };

function planRow(row: Row, columns: Columns, density: Density, spare: number, podSize: number): PlannedRow {
  const cells = cellsOf(row, columns, density, podSize);
  const padding = { large: 20, normal: 8, dense: 6 }[density];
  const tallest = Math.max(0, ...[...cells.values()].map(({ height }) => height)) + padding;
  const hasCause = row.cause || row.disks.some((disk) => disk.isStranded) || row.extras[0]?.isMissing;
  const chipLines =
    (hasCause ? 1 : 0) + Math.ceil(row.extras.length / Math.max(1, Math.floor(columns.extras.width / CHIP)));
  const beside = Math.max(row.services.length * LINE_HEIGHT, density === 'dense' ? 0 : chipLines * CHIP);
  const mainHeight = Math.max(MIN_HEIGHTS[density], tallest, columns.isNarrow ? 0 : beside) + spare;
  const below = columns.isNarrow && density !== 'dense' ? Math.max(LINE_HEIGHT, beside) + 2 : 0;
  const shelf = shelfOf(row, columns, cells);
  return { row, cells, shelf, mainHeight, height: mainHeight + below + shelf.height };
}

export interface PlannedNamespace {
  readonly namespace: Namespace;
  readonly rows: readonly PlannedRow[];
  readonly folded: readonly Row[];
  readonly bodyHeight: number;
  readonly height: number;
}

export interface Plan {
  readonly columns: Columns;
  readonly density: Density;
  readonly namespaces: readonly PlannedNamespace[];
  /** Whether the folded workloads get a heading that says that they are up. */
  readonly hasFoldTitle: boolean;
}

export const tilesPerLine = ({ frame }: Columns): number => Math.floor((frame.width - 2 * PADDING) / TILE_WIDTH);

export interface Detail {
  /** Puts a row's Services and extras under it instead of beside it. */
  readonly isNarrow: boolean;
  readonly density: Density;
  readonly shown: ReadonlySet<Row>;
  /** What else is drawn: also the other workloads as tiles, only the routers, quotas and grants, or nothing. */
  readonly rest: 'tiles' | 'objects' | 'nothing';
}

function planWith(facts: AppFacts, columns: Columns, { density, shown, rest }: Detail, spare: number): Plan {
  const hidden = facts.namespaces.flatMap(({ rows }) => rows).filter((row) => !shown.has(row));
  const isFine = ({ health }: Row): boolean => health === 'fine';
  const hasFoldTitle = hidden.every(isFine) && ![...shown].every(isFine);
  // The fullest row sets the size of every row's pods.
  const podSize = Math.min(
    ...[...shown].flatMap((row) => [...cellsOf(row, columns, density).values()].map(({ podWidth }) => podWidth)),
  );
  const namespaces = facts.namespaces.flatMap((whole, at): PlannedNamespace[] => {
    const grants = density === 'dense' ? whole.grants.slice(0, MAX_GRANTS) : whole.grants;
    const namespace = rest === 'nothing' ? { ...whole, routers: [], quotas: [], grants: [] } : { ...whole, grants };
    const rows = whole.rows
      .filter((row) => shown.has(row))
      .map((row) => planRow(row, columns, density, spare, podSize));
    const folded = rest === 'tiles' ? whole.rows.filter((row) => !shown.has(row)) : [];
    const rowsHeight = rows.reduce((sum, { height }) => sum + height + ROW_GAP, 0);
    const routers = namespace.routers.length * (ROUTER_HEIGHT + ROW_GAP);
    const bodyHeight = columns.isNarrow ? rowsHeight + routers : Math.max(rowsHeight, routers);
    const tiles = Math.ceil(folded.length / tilesPerLine(columns)) * TILE_HEIGHT;
    const limits = namespace.quotas.reduce((sum, quota) => sum + Math.max(1, quota.limits.length), 0);
    const content = limits * QUOTA_HEIGHT + bodyHeight + tiles + namespace.grants.length * GRANT_HEIGHT;
    if (content === 0 && rest !== 'tiles' && (shown.size > 0 || at > 0)) return [];
    const height = TITLE_HEIGHT + content + (tiles > 0 && hasFoldTitle ? FOLD_HEIGHT : 0) + 4;
    return [{ namespace, rows, folded, bodyHeight, height }];
  });
  return { columns, density, namespaces, hasFoldTitle };
}

/** The rows share whatever height is left over. */
export function planOf(facts: AppFacts, room: Pick<Room, 'width' | 'height'>, detail: Detail): Plan {
  const columns = fittedColumns(facts, room.width, detail.isNarrow);
  const plan = planWith(facts, columns, detail, 0);
  const free = plan.namespaces.reduce((left, { height }) => left - height - NAMESPACE_GAP, room.height + NAMESPACE_GAP);
  const spare = Math.min(MAX_SPARE, Math.floor(free / Math.max(1, detail.shown.size)));
  return spare > 0 ? planWith(facts, columns, detail, spare) : plan;
}
