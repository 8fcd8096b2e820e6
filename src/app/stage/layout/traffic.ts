import { insideCloud, NO_CLOUD, type CloudSpace } from './cloud.ts';
import { bottomOf, centerOf, equal, rightOf, splitColumns, type More, type Rect } from '../../kit/look/geometry.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { serviceLabels } from './names.ts';
import { BESIDE_SERVICE_NAME, layoutServiceRow, type RowInput, type ServiceRow } from './service-row.ts';

export interface TrafficInput extends RowInput {
  /** Whether height is so short that a phone only counts the quiet Services, if the users then fit beside the rest. */
  readonly hasFewServices?: boolean;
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
  /** What is outside the cluster, such as the registry. */
  readonly outside: readonly { readonly id: string }[];
}

/** What is under the worker nodes. */
export interface Traffic extends ServiceRow {
  /** The name on each Service's card. No two are the same. */
  readonly serviceLabels: ReadonlyMap<string, string>;
  readonly moreEntries?: More;
  readonly entries: ReadonlyMap<string, Rect>;
  readonly users?: Rect;
  readonly outside: ReadonlyMap<string, Rect>;
}

/** The room on the left of the entries for the line that goes past them. */
export const BYPASS_WIDTH = 44;

/** Lays out the Services and disks, under them the entries, and then the users and whatever else is outside the cluster, from `top` down. */
export function layoutTraffic(
  input: TrafficInput,
  width: number,
  top: number,
  compact: boolean,
  tight: boolean,
): Traffic & { readonly bottom: number } {
  const rows = layoutRows(input, width, top, compact, tight);
  const whole = serviceLabels(input.services, Infinity, input.prefix ?? '');
  const rooms = [...rows.services].map(([key, card]) => [whole.get(key)!, card.width - BESIDE_SERVICE_NAME] as const);
  const narrowest = Math.min(width, ...rooms.flatMap(([label, room]) => (textWidth(label) > room ? room : [])));
  return { ...rows, serviceLabels: serviceLabels(input.services, narrowest, input.prefix ?? '') };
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
  const quiet = input.services.filter((key) => input.hasFewServices && input.quiet?.includes(key));
  const few = { ...input, services: input.services.filter((key) => !quiet.includes(key)) };
  if (compact && hasUsers && fitsSingleRow(few, width)) return singleRow(few, quiet, nextRow(serviceHeight), gap);
  const row = insideCloud({ x: 0, y, width, height: serviceHeight }, compact ? { ...space, side: 0 } : space);
  const cards = layoutServiceRow({ ...input, services: aboveBypass(input) }, row, gap, compact);
  const lowest = Math.max(...cards.arrows.flatMap(({ points }) => points.map((point) => point.y - 4)), bottomOf(row));
  const isEmpty = cards.services.size + cards.disks.size === 0;
  if (!isEmpty || hasUsers || (input.hasCloud && input.entries?.length)) nextRow(lowest - y);
  const perRow = Math.max(1, Math.floor(row.width / (compact ? 120 : 145)));
  const entries = input.entries?.length
    ? layoutEntries(input, cards.services, [row, insideCloud(nextRow(tight ? 24 : 28), space)], perRow, gap)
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
    ...cards,
    ...entries,
    ...(input.users && usersRow && { users: { ...usersRow, width: sharesRow ? usersWidth : width } }),
    outside: new Map(outside),
    bottom: Math.max(top, y - gap, ...[...cards.disks.values()].map(bottomOf)),
  };
}

/** One row of at most `cells` cards, in the order of their Services. The last one lists any entries that have no room. */
function layoutEntries(
  input: TrafficInput,
  services: Traffic['services'],
  [above, row]: readonly [services: Rect, entries: Rect],
  cells: number,
  gap: number,
): Pick<Traffic, 'entries' | 'moreEntries'> {
  const { entries = [], direct } = input;
  const leftOf = (service: string): number => services.get(service)?.x ?? row.width;
  // Load balancers stay in their Services' columns, so that none is under another Service.
  if (!direct && services.size <= cells && entries.every(({ key }) => services.has(key))) {
    const scaled = (length: number): number => Math.floor((length * row.width) / above.width);
    const placed = [...services]
      .filter(([service]) => entries.some(({ key }) => key === service))
      .map(([key, { x, width }]) => [key, { ...row, x: row.x + scaled(x - above.x), width: scaled(width) }] as const);
    return { entries: new Map(placed) };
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

/** Unless calls set the order, the Service that is used directly comes first, where the line past the entries arrives. */
const aboveBypass = ({ services, direct = '', entries = [], calls = [] }: TrafficInput): readonly string[] =>
  entries.length > 0 && calls.length === 0 && services.includes(direct)
    ? [...new Set([direct, ...services])]
    : services;

/** The narrowest row with room for two Services and the users. */
const TWO_SERVICES_ROW = 440;
const COUNT_WIDTH = 26;

/** One Service fits beside its users. If height is short, so does a second one that they don't call. */
function fitsSingleRow(input: TrafficInput, width: number): boolean {
  const { services, used = [], outside, entries, hasCloud, hasFewServices, disks } = input;
  if (hasCloud || outside.length > 0 || entries?.length || disks?.length) return false;
  return services.length <= (hasFewServices && used.length <= 1 && width >= TWO_SERVICES_ROW ? 2 : 1);
}

/** On a phone, the Services and the users share a row, after a count. Requests pass through it from right to left. */
function singleRow(
  { services, users, used = [], calls = [] }: TrafficInput,
  quiet: readonly string[],
  row: Rect,
  gap: number,
): Rows {
  const x = quiet.length > 0 ? COUNT_WIDTH : 0;
  const [weights, between] = services.length > 1 ? [[2, 2, 3], 22] : [[2, 3], gap];
  const columns = splitColumns({ ...row, x, width: row.width - x }, weights, between);
  const ordered = services.toSorted((a, b) => Number(used.includes(a)) - Number(used.includes(b)));
  const points = [columns[1]!.x, rightOf(columns[0]!)].map((at) => ({ x: at, y: centerOf(row).y }));
  return {
    services: new Map(ordered.map((key, index) => [key, columns[index]!])),
    ...(users && { users: columns.at(-1)! }),
    ...(x > 0 && { moreServices: { rect: { ...row, width: x }, keys: quiet, failing: 0 } }),
    arrows: calls
      .filter(({ from, to }) => from === ordered[1] && to === ordered[0])
      .map((call) => ({ ...call, points })),
    disks: new Map(),
    entries: new Map(),
    outside: new Map(),
    bottom: bottomOf(row),
  };
}
