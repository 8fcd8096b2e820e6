/** The slot of each pod on a node, by key. A pod keeps its slot, and a new pod takes the first free one. */
export type Slots = ReadonlyMap<string, number>;

/** Updates the slots for a new list of keys. Returns `before` if nothing changed. */
export function assignSlots(before: Slots, keys: readonly string[]): Slots {
  const wanted = new Set(keys);
  const newcomers = keys.filter((key) => !before.has(key));
  if (newcomers.length === 0 && before.size === wanted.size) return before;
  const after = new Map([...before].filter(([key]) => wanted.has(key)));
  const taken = new Set(after.values());
  let slot = 0;
  for (const key of newcomers) {
    while (taken.has(slot)) slot++;
    taken.add(slot);
    after.set(key, slot);
  }
  return after;
}

/** How much of a pod is drawn: everything, its name and status, its name, the end of its name, or only a dot. */
export type PodSize = 'large' | 'card' | 'tile' | 'suffix' | 'dot';

/** From the largest to the smallest. A pod is stretched to fill its column, up to `maxWidth`. */
const sizes: readonly {
  readonly size: PodSize;
  readonly width: number;
  readonly maxWidth: number;
  readonly height: number;
  readonly gap: number;
}[] = [
  ...[80, 66, 58, 50, 42].flatMap((height) =>
    [98, 74].map((width) => ({ size: 'large', width, maxWidth: 160, height, gap: 6 }) as const),
  ),
  { size: 'large', width: 64, maxWidth: 136, height: 50, gap: 4 },
  { size: 'card', width: 100, maxWidth: 150, height: 35, gap: 3 },
  { size: 'card', width: 64, maxWidth: 150, height: 35, gap: 3 },
  { size: 'tile', width: 120, maxWidth: 150, height: 24, gap: 3 },
  { size: 'tile', width: 120, maxWidth: 150, height: 19, gap: 2 },
  { size: 'tile', width: 80, maxWidth: 150, height: 24, gap: 3 },
  { size: 'tile', width: 80, maxWidth: 150, height: 19, gap: 2 },
  { size: 'suffix', width: 44, maxWidth: 70, height: 19, gap: 2 },
  { size: 'suffix', width: 44, maxWidth: 70, height: 16, gap: 1 },
  { size: 'suffix', width: 43, maxWidth: 43, height: 16, gap: 1 },
  { size: 'dot', width: 18, maxWidth: 18, height: 18, gap: 3 },
  { size: 'dot', width: 12, maxWidth: 12, height: 12, gap: 2 },
  { size: 'dot', width: 7, maxWidth: 7, height: 7, gap: 2 },
];

export interface Field {
  readonly width: number;
  readonly height: number;
  /** The width that a pod of several lines needs for its longest text. */
  readonly textWidth?: number;
  /** Whether it holds the pods without a node, which need no room for wires. */
  readonly isQueue?: boolean;
  /** The size that its pods have, unless they need a smaller one. */
  readonly usual?: Pick<Grid, 'level' | 'width'>;
}

export interface Grid {
  /** The rank of its pods' size, from 0 for the largest. */
  readonly level: number;
  readonly rows: number;
  readonly field: Field;
  readonly size: PodSize;
  readonly columns: number;
  readonly width: number;
  readonly height: number;
  /** The space between two rows, and between two columns. A Service's wires run in the latter. */
  readonly gap: number;
  readonly gutter: number;
}

/** The height of a pod with this many lines under its name. */
export const podHeightFor = (lines: number): number => 21 + 14 * lines;

const hasLines = ({ size }: Pick<Grid, 'size'>): boolean => size === 'large' || size === 'card';

/** Whether a pod is large enough for a wire of its own. */
export const hasBranches = (grid: Pick<Grid, 'size'>): boolean => hasLines(grid) || grid.size === 'tile';

/** The space between two columns that wires run in: the least, and what a narrow and a wide node give them. */
const GUTTER = { least: 8, narrow: 12, wide: 26 };

/** The largest pod size at which `places` pods fit in a field. If even dots don't fit, see `visibleSlots`. */
export function gridFor(places: number, field: Field): Grid {
  const grids = sizes.map((one, level) => {
    const { usual } = field;
    const { size, width, maxWidth, height, gap } =
      level === usual?.level
        ? { ...one, width: usual.width, maxWidth: usual.width }
        : { ...one, width: Math.max(one.width, hasLines(one) ? (field.textWidth ?? 0) : 0) };
    const isWired = hasBranches(one) && !field.isQueue;
    const least = isWired ? GUTTER.least : size === 'dot' ? gap : 4;
    const columns = Math.max(1, Math.floor((field.width + least) / (width + least)));
    const spare = columns > 1 ? Math.floor((field.width - columns * width) / (columns - 1)) : least;
    const gutter = isWired && hasLines(one) ? Math.min(spare, field.width >= 200 ? GUTTER.wide : GUTTER.narrow) : least;
    // A single column has its wire on the right.
    const room = field.width + gutter - (isWired && columns === 1 ? GUTTER.least : 0);
    const stretched = Math.min(maxWidth, Math.floor(room / columns) - gutter);
    // A wide node gets a second row instead of one row of pods that are as high as they are wide.
    const isUpright = columns > 3 && height > 0.7 * stretched && hasLines(one);
    return {
      field,
      level,
      size,
      columns,
      width: stretched,
      height,
      gap,
      gutter,
      rows: stretched < width || isUpright ? 0 : Math.floor((field.height + gap) / (height + gap)),
    };
  });
  return grids.slice(field.usual?.level).find(({ columns, rows }) => columns * rows >= places) ?? grids.at(-1)!;
}

/** The width of the count of the pods that have no room. */
const MORE_WIDTH = 28;

/**
 * The slots to draw. If some are outside the grid, pods are packed into it. If they are too many, those with the lowest
 * `rank` stay, and the last columns are left free for the count of the others.
 */
export function visibleSlots(slots: Slots, grid: Grid, rank: (key: string) => number): Slots {
  const rows = Math.max(1, grid.rows);
  const room = rows * grid.columns;
  if (grid.level < sizes.length - 1 || Math.max(...slots.values()) < room) return slots;
  const columns = Math.max(
    0,
    grid.columns - (slots.size > room ? Math.ceil(MORE_WIDTH / (grid.width + grid.gutter)) : 0),
  );
  const keys = [...slots.keys()];
  const kept = new Set(keys.toSorted((a, b) => rank(a) - rank(b)).slice(0, rows * columns));
  return new Map(
    keys
      .filter((key) => kept.has(key))
      .map((key, at) => [key, Math.floor(at / columns) * grid.columns + (at % columns)]),
  );
}

/**
 * How many slots a node keeps ready, so that a replacement or a rollout's extra pod doesn't resize the others. They
 * must leave a pod at least `height` pixels.
 */
export const reservedIn = (field: Field, height = podHeightFor(1)): number =>
  [4, 3, 2].find((places) => gridFor(places, field).height >= height) ?? 1;

/** The grid after the number of pods or the field changed. Returns `before` if it can stay. */
export function nextGrid(before: Grid, places: number, field: Field): Grid {
  const fitting = gridFor(places, field);
  return isSame(fitting, before) ? before : fitting;
}

export const isSameField = (a: Field, b: Field): boolean => a.width === b.width && a.height === b.height;
const isSame = (a: Grid, b: Grid): boolean =>
  isSameField(a.field, b.field) && a.level === b.level && a.width === b.width;

/** The top left corner of a slot in the field. */
export const placeAt = (
  { columns, width, height, gap, gutter }: Grid,
  slot: number,
): { readonly x: number; readonly y: number } => ({
  x: (slot % columns) * (width + gutter),
  y: Math.floor(slot / columns) * (height + gap),
});

/** Whether a pod that already has its new size can move from one grid to the next without passing over another. */
export function glidesFreely(before: Grid, after: Grid, slot: number): boolean {
  const isInFirstRow = slot < Math.min(before.columns, after.columns);
  const isNarrower = after.width <= before.width;
  if (isInFirstRow) return slot === 0 || isNarrower;
  return before.columns === after.columns && isNarrower && after.height <= before.height;
}

/** The inverse of `placeAt`. */
export const slotAt = (
  { columns, width, height, gap, gutter }: Grid,
  { x, y }: { readonly x: number; readonly y: number },
): number => Math.round(y / (height + gap)) * columns + Math.round(x / (width + gutter));
