// The row under the nodes: the Services in the order of their calls, and the network disks beside them.
import {
  bottomOf,
  centerOf,
  clamp,
  rightOf,
  splitColumns,
  sum,
  type More,
  type Point,
  type Rect,
} from '../../kit/look/geometry.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { callOrder, waysFrom, type CallLink } from '../../kit/traffic/call-order.ts';
import { nameIn } from '../../../read-cluster/objects.ts';

export interface RowInput {
  /** The keys of the user's Services, in the order in which they are shown. */
  readonly services: readonly string[];
  readonly calls?: readonly CallLink[];
  /** The Services that users reach. */
  readonly used?: readonly string[];
  /** The Services that work and that only pods call. */
  readonly quiet?: readonly string[];
  /** If not all get a card, the row leads to those that are selected or named, or else to the first that fails. */
  readonly named?: readonly string[];
  readonly failing?: readonly string[];
  /** The start that most names share, which labels leave out. */
  readonly prefix?: string;
  /** The keys of the network disks. If not all fit, the `urgentDisks` are drawn first. */
  readonly disks?: readonly string[];
  readonly urgentDisks?: readonly string[];
}

export interface Arrow extends CallLink {
  readonly points: readonly Point[];
}

export interface ServiceRow {
  readonly services: ReadonlyMap<string, Rect>;
  readonly arrows: readonly Arrow[];
  /** The count of the Services that have no card, and how many of those fail. */
  readonly moreServices?: More & { readonly failing: number };
  readonly disks: ReadonlyMap<string, Rect>;
  readonly moreDisks?: More;
}

/** The key of that count. It's an end of two arrows if the way leads through Services that have no card. */
export const MORE = 'more';
/** What a Service's card needs beside its name, for its padding and its endpoints. */
export const BESIDE_SERVICE_NAME = 50;
/** The widths of a disk with its label, of that one's cylinder, of one with only a name on it, and of the gap before each. */
export const DISK_WIDTH = { labeled: 178, cylinder: 38, small: 58, gap: 6 };
/** A called Service gets no wider than this, so that most of the users' Service's wires are straight. */
const CALLED_WIDTH = 200;
/** The length of an arrow between two cards. */
const ARROW = { least: 24, most: 34 };
/** The distance between two arrows that run under the row. */
const TRACK = 6;

/** Orders Services so that callers come before those that they call, starting with the users' Service. */
export function inCallOrder(
  services: readonly string[],
  calls: readonly CallLink[],
  used: readonly string[],
): string[] {
  const rankOf = (key: string): number => [...used, ...services].indexOf(key);
  // A call that comes back to an entrance must not move that behind its callee.
  const forward = calls.filter(({ from, to }) => !(used.includes(to) && waysFrom([to], calls).has(from)));
  // What `callOrder` visits last comes first.
  const links = forward.toSorted((a, b) => rankOf(b.from) - rankOf(a.from) || rankOf(b.to) - rankOf(a.to));
  const own = links.filter(({ from, to }) => services.includes(from) && services.includes(to));
  const order = callOrder(own);
  const alone = calls.length > 0 ? used.filter((key) => services.includes(key) && !order.includes(key)) : [];
  return [...new Set([...alone, ...order, ...services])];
}

/** The cards on the way from the users to the Service that matters, as many as `fits` allows, and the count of the rest. */
function wayOf(
  { services, calls = [], used = [], named = [], failing = [] }: RowInput,
  fits: (keys: string[]) => boolean,
) {
  const starts = used.filter((key) => services.includes(key));
  const ways = waysFrom(starts.length > 0 ? starts : services.slice(0, 1), calls);
  const wayTo = (subject: string, wanted: readonly string[]) => {
    const way = [...(ways.get(subject) ?? []).map(({ from }) => from), subject];
    const others = way.length > 1 ? [] : [...failing, ...services];
    const ranked = [subject, way.length > 1 ? way[0] : starts[0], ...wanted, ...way.toReversed(), ...starts, ...others];
    const keys = [...new Set(ranked)].filter((key): key is string => services.includes(key!));
    while (keys.length > 2 && !fits([...keys, MORE])) keys.pop();
    const shown = services.filter((key) => keys.includes(key));
    const to = way.find((key, at) => at > 0 && keys.includes(key) && !keys.includes(way[at - 1]!));
    if (to === undefined) return { shown: [...shown, MORE], through: [] };
    const through = [
      { from: way[0]!, to: MORE },
      { from: MORE, to },
    ];
    return { shown: shown.toSpliced(shown.indexOf(to), 0, MORE), through };
  };
  const usual = wayTo(failing[0] ?? (calls.length > 0 ? [...ways.keys()].at(-1)! : services[0]!), []);
  return named.every((key) => usual.shown.includes(key)) ? usual : wayTo(named[0]!, named);
}

/** A call to the next card crosses the gap between them. Any other runs under the row, on its caller's track. */
function arrowsOf(cards: ReadonlyMap<string, Rect>, calls: readonly CallLink[]): Arrow[] {
  const keys = [...cards.keys()];
  const links = calls.filter(({ from, to }) => cards.has(from) && cards.has(to));
  const isNext = ({ from, to }: CallLink): boolean => keys.indexOf(to) === keys.indexOf(from) + 1;
  const tracks = keys.filter((key) => links.some((link) => link.from === key && !isNext(link))).reverse();
  return links.map((link) => {
    const [from, to, track] = [cards.get(link.from)!, cards.get(link.to)!, tracks.indexOf(link.from)];
    const [start, end] = [rightOf(from) - 12, Math.min(to.x + 32 + 13 * track, rightOf(to) - 20)];
    const [edge, y] = [bottomOf(from), bottomOf(from) + TRACK * (track + 2)];
    const points = isNext(link)
      ? [rightOf(from), to.x].map((x) => ({ x, y: centerOf(from).y }))
      : [...[edge, y].map((at) => ({ x: start, y: at })), ...[y, edge].map((at) => ({ x: end, y: at }))];
    return { ...link, points };
  });
}

/** The disks at the right end of the row. They are a little higher than it. */
function layoutDisks({ disks = [], urgentDisks = [] }: RowInput, row: Rect, needed: number) {
  const { gap } = DISK_WIDTH;
  const spare = row.width - needed;
  const room = Math.max(spare, row.width * 0.3);
  // Labels don't take the room of a Service, unless some have no card anyway.
  const forLabels = disks.length * (DISK_WIDTH.small + gap) <= spare ? spare : room;
  const width = disks.length * (DISK_WIDTH.labeled + gap) <= forLabels ? DISK_WIDTH.labeled : DISK_WIDTH.small;
  const least = urgentDisks.length > 0 && row.width > 6 * DISK_WIDTH.small ? 2 : 1;
  const cells = Math.min(disks.length, Math.max(least, Math.floor(room / (width + gap))));
  const x = rightOf(row) + gap - cells * (width + gap);
  const rectAt = (at: number): Rect => ({
    x: x + at * (width + gap),
    y: row.y,
    width,
    height: row.height + (row.height > 26 ? 6 : 4),
  });
  const kept = [...new Set([...urgentDisks, ...disks])].slice(0, cells < disks.length ? cells - 1 : cells);
  const hidden = disks.filter((key) => !kept.includes(key));
  return {
    disks: new Map(disks.filter((key) => kept.includes(key)).map((key, at) => [key, rectAt(at)])),
    ...(hidden.length > 0 && { moreDisks: { rect: rectAt(kept.length), keys: hidden } }),
    rest: { ...row, width: x - gap - row.x },
  };
}

/** Fills `row`. `gap` is the space between two cards that no arrow crosses. */
export function layoutServiceRow(input: RowInput, row: Rect, gap: number, compact: boolean): ServiceRow {
  const { services, calls = [], failing = [], used = [], prefix = '' } = input;
  const hasArrows = calls.some(({ from, to }) => services.includes(from) && services.includes(to));
  const [least, count] = [hasArrows ? ARROW.least : gap, compact ? 32 : 112];
  // A long name is shortened before any Service loses its card.
  const needOf = (key: string): number =>
    key === MORE
      ? count
      : clamp(textWidth(nameIn(key).replace(prefix, '')), 32, compact ? 48 : 60) + BESIDE_SERVICE_NAME;
  const widthOf = (keys: readonly string[]): number => sum(keys.map(needOf)) + least * (keys.length - 1);
  const { rest, ...disks } = layoutDisks(input, row, widthOf(services));
  const fits = (keys: readonly string[]): boolean => widthOf(keys) <= rest.width;
  const { shown, through } =
    services.length <= 2 || fits(services) ? { shown: services, through: [] } : wayOf(input, fits);
  const own = shown.filter((key) => key !== MORE);
  const between = hasArrows && widthOf(shown) + 30 * shown.length <= rest.width ? ARROW.most : least;
  const room = rest.width - between * (shown.length - 1) - (shown.includes(MORE) ? count : 0);
  const leads = hasArrows && shown === services && used.includes(own[0]!) && room > own.length * CALLED_WIDTH;
  const spare = room - sum(own.map(needOf));
  const isEven = spare < 0 || own.every((key) => needOf(key) + 24 <= room / own.length);
  const widths = shown.map((key, at) => {
    if (leads) return at === 0 ? room - (own.length - 1) * CALLED_WIDTH : CALLED_WIDTH;
    return key === MORE ? count : isEven ? room / own.length : needOf(key) + spare / own.length;
  });
  const cards = new Map(splitColumns(rest, widths, between).map((rect, at) => [shown[at]!, rect]));
  const [arrows, rect] = [arrowsOf(cards, [...calls, ...through]), cards.get(MORE)];
  cards.delete(MORE);
  const keys = services.filter((key) => !cards.has(key));
  const more = rect && { rect, keys, failing: failing.filter((key) => keys.includes(key)).length };
  return { services: cards, arrows, ...(more && { moreServices: more }), ...disks };
}
