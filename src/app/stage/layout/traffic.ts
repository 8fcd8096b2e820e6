import { insideCloud, NO_CLOUD, type CloudSpace } from './cloud.ts';
import { bottomOf, equal, splitColumns, type More, type Rect } from '../../kit/look/geometry.ts';
import { serviceLabels } from './names.ts';

export interface TrafficInput {
  /** The keys of the user's Services, in the order in which they are shown. */
  readonly services: readonly string[];
  /** The Services that get a card first if not all do. */
  readonly urgent?: readonly string[];
  /** The Services that users send requests to. If not all get a card, these are in the last row, next to the users. */
  readonly used?: readonly string[];
  /** The Services that only pods call. */
  readonly internal?: readonly string[];
  /** Whether the Services get one row, if the `urgent` and `used` ones fit in it. */
  readonly hasFewServices?: boolean;
  /** The start that most names share, which labels leave out. */
  readonly prefix?: string;
  /** Ingresses, Gateways and load balancers, with the Service that each leads to first. Only one row is shown. */
  readonly entries?: readonly { readonly key: string; readonly service: string }[];
  /** A Service whose requests go straight to it, past any entries. */
  readonly direct?: string | undefined;
  /** Whether users send requests at the moment that is shown. */
  readonly users: boolean;
  /** Whether they do at any time in the session. Their space is then kept, so that rewinding moves nothing. */
  readonly expectsUsers: boolean;
  /** Whether the cloud's frame is drawn around the nodes, the Services and the entries, and the space that it takes. */
  readonly hasCloud?: boolean;
  readonly cloudSpace?: CloudSpace;
  /** What is outside the cluster, such as the registry. A `wired` one is a client of the API server. */
  readonly outside: readonly { readonly id: string; readonly wired?: boolean }[];
}

/** What is under the worker nodes. */
export interface Traffic {
  readonly services: ReadonlyMap<string, Rect>;
  /** The name on each Service's card. No two are the same. */
  readonly serviceLabels: ReadonlyMap<string, string>;
  /** A list for the Services that have no card. */
  readonly moreServices?: More;
  readonly moreEntries?: More;
  readonly entries: ReadonlyMap<string, Rect>;
  readonly users?: Rect;
  readonly outside: ReadonlyMap<string, Rect>;
}

const MAX_SERVICE_ROWS = 2;
/** The room on the left of the entries for the line that goes past them. */
export const BYPASS_WIDTH = 44;
/** What a Service's card needs beside its name, for its padding and its number of endpoints. */
export const BESIDE_SERVICE_NAME = 46;
/** A card that is narrower has no room for a call's label between its name and its status. */
export const LABELED_SERVICE = 340;

/** Lays out the Services, under them the entries, and then the users and whatever else is outside the cluster, from `top` down. */
export function layoutTraffic(
  input: TrafficInput,
  width: number,
  top: number,
  compact: boolean,
  tight: boolean,
): Traffic & { readonly bottom: number } {
  const rows = layoutRows(input, width, top, compact, tight);
  const narrowest = Math.min(width, ...[...rows.services.values()].map((rect) => rect.width));
  return { ...rows, serviceLabels: serviceLabels(input.services, narrowest - BESIDE_SERVICE_NAME, input.prefix ?? '') };
}

type Rows = Omit<Traffic, 'serviceLabels'> & { readonly bottom: number };

function layoutRows(input: TrafficInput, width: number, top: number, compact: boolean, tight: boolean): Rows {
  const [serviceHeight, usersHeight, gap] = tight ? [26, 30, 6] : [28, 34, 12];
  let y = top;
  const nextRow = (height: number): Rect => {
    y += height + gap;
    return { x: 0, y: y - height - gap, width, height };
  };
  const hasUsers = input.users || input.expectsUsers;
  const { cloudSpace: space = NO_CLOUD } = input;
  if (compact && hasUsers && fitsSingleRow(input, width)) return singleRow(input, nextRow(serviceHeight), gap);
  const perRow = Math.max(1, Math.floor((width - (compact ? 0 : space.side)) / (compact ? 120 : 145)));
  const needed = new Set([...(input.urgent ?? []), ...(input.used ?? [])]).size;
  const cells = Math.min(
    input.services.length,
    perRow * (input.hasFewServices && needed < perRow ? 1 : MAX_SERVICE_ROWS),
  );
  const rowCount = Math.ceil(cells / perRow);
  const rects = Array.from({ length: rowCount }, () => nextRow(serviceHeight)).flatMap((row) =>
    serviceColumns(input, insideCloud(row, compact ? { ...space, side: 0 } : space), Math.ceil(cells / rowCount), gap),
  );
  if (rowCount === 0 && (hasUsers || (input.hasCloud && input.entries?.length))) nextRow(serviceHeight);
  const shown = cells < input.services.length ? cells - 1 : cells;
  const ordered = shown < input.services.length ? byImportance(input, shown, rowCount) : input.services;
  const hidden = ordered.slice(shown);
  const services = new Map(
    aboveBypass(input, ordered.slice(0, shown), rects).map((key, index) => [key, rects[index]!]),
  );
  const entries = input.entries?.length
    ? layoutEntries(input, services, insideCloud(nextRow(tight ? 24 : 28), space), perRow, gap)
    : { entries: new Map<string, Rect>() };
  y += space.padding;

  const outsideWidth = Math.min(tight ? 84 : 132, (width + gap) / Math.max(1, input.outside.length) - gap);
  const usersWidth = width - input.outside.length * (outsideWidth + gap);
  const sharesRow = usersWidth >= 270;
  const usersRow = hasUsers ? nextRow(usersHeight) : undefined;
  const outsideRow =
    usersRow && sharesRow ? usersRow : input.outside.length > 0 ? nextRow(tight ? serviceHeight : 34) : undefined;
  const outside = input.outside.map(({ id }, index): [string, Rect] => [
    id,
    { ...outsideRow!, x: Math.round(usersWidth + gap + index * (outsideWidth + gap)), width: Math.floor(outsideWidth) },
  ]);
  return {
    services,
    ...entries,
    ...(hidden.length > 0 && { moreServices: { rect: rects[shown]!, keys: hidden } }),
    ...(input.users && usersRow && { users: { ...usersRow, width: sharesRow ? usersWidth : width } }),
    outside: new Map(outside),
    bottom: Math.max(top, y - gap),
  };
}

/** An internal Service beside the users' takes only what it needs, so that fewer of the other's wires pass above it. */
function serviceColumns({ services, internal = [] }: TrafficInput, row: Rect, count: number, gap: number): Rect[] {
  const rest = row.width - gap - LABELED_SERVICE;
  const isAside = services.length === 2 && services.findIndex((key) => internal.includes(key)) === 1;
  return splitColumns(row, isAside && rest > LABELED_SERVICE ? [rest, LABELED_SERVICE] : equal(count), gap);
}

/** One row of at most `cells` cards, in the order of their Services. The last one lists any entries that have no room. */
function layoutEntries(
  input: TrafficInput,
  services: Traffic['services'],
  row: Rect,
  cells: number,
  gap: number,
): Pick<Traffic, 'entries' | 'moreEntries'> {
  const { entries = [], direct } = input;
  const leftOf = (service: string): number => services.get(service)?.x ?? row.width;
  // Load balancers stay in their Services' columns, so that none is under another Service.
  if (!direct && services.size <= cells && entries.every(({ key }) => services.has(key))) {
    const columns = serviceColumns(input, row, services.size, gap);
    const placed = [...services.keys()].map((key, index) => [key, columns[index]!] as const);
    return { entries: new Map(placed.filter(([service]) => entries.some(({ key }) => key === service))) };
  }
  const x = direct ? BYPASS_WIDTH : 0;
  const rects = splitColumns(
    { ...row, x: row.x + x, width: row.width - x },
    equal(Math.min(cells, entries.length)),
    gap,
  );
  const count = entries.length > cells ? cells - 1 : cells;
  const shown = entries.slice(0, count).sort((a, b) => leftOf(a.service) - leftOf(b.service));
  const keys = entries.slice(count).map(({ key }) => key);
  return {
    entries: new Map(shown.map(({ key }, index) => [key, rects[index]!])),
    ...(keys.length > 0 && { moreEntries: { rect: rects.at(-1)!, keys } }),
  };
}

/** Moves the Service that is used directly to the start of the last row, where the line past the entries arrives. */
function aboveBypass({ direct = '', entries = [] }: TrafficInput, keys: string[], rects: readonly Rect[]): string[] {
  if (entries.length === 0 || !keys.includes(direct)) return keys;
  const at = rects.findLastIndex(({ x }) => x === rects[0]!.x);
  return keys.filter((key) => key !== direct).toSpliced(at, 0, direct);
}

/** Orders the Services so that the first `shown` are those that most need a card. */
function byImportance({ services, urgent = [], used = [] }: TrafficInput, shown: number, rowCount: number): string[] {
  const kept = services.filter((key) => used.includes(key)).slice(0, Math.ceil(shown / 4));
  const ranked = [...new Set([...urgent, ...services])].filter((key) => !kept.includes(key));
  // Those with a card keep their order, so that selecting one doesn't move it.
  const hasCard = (key: string): boolean => ranked.slice(0, shown - kept.length).includes(key);
  const others = [...new Set([...services.filter(hasCard), ...ranked])];
  const ordered = others.toSpliced(shown - kept.length, 0, ...kept);
  // In a single row, every card is next to the users.
  return rowCount > 1
    ? ordered
    : [...new Set([...services.filter((key) => hasCard(key) || kept.includes(key)), ...ordered])];
}

/** The narrowest row with room for two Services and the users. */
const TWO_SERVICES_ROW = 440;

/** One Service fits beside its users. If height is short, so does a second one that they don't call. */
function fitsSingleRow(input: TrafficInput, width: number): boolean {
  const { services, used = [], outside, entries, hasCloud, hasFewServices } = input;
  if (hasCloud || outside.length > 0 || entries?.length) return false;
  return services.length <= (hasFewServices && used.length <= 1 && width >= TWO_SERVICES_ROW ? 2 : 1);
}

/** On a phone, the Services and the users share a row. The Service that they call is next to them. */
function singleRow({ services, users, used = [] }: TrafficInput, row: Rect, gap: number): Rows {
  const columns = splitColumns(row, services.length > 1 ? [2, 2, 3] : [2, 3], gap);
  const ordered = services.toSorted((a, b) => Number(used.includes(a)) - Number(used.includes(b)));
  return {
    services: new Map(ordered.map((key, index) => [key, columns[index]!])),
    ...(users && { users: columns.at(-1)! }),
    entries: new Map(),
    outside: new Map(),
    bottom: bottomOf(row),
  };
}
