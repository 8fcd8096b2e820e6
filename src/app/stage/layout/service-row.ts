// The row under the nodes: the Services in the order of their calls, and the network disks beside them.
import {
  bottomOf,
  centerOf,
  clamp,
  rightOf,
  splitColumns,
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
  /** Whether it stands for several calls, through Services that have no card. */
  readonly isIndirect: boolean;
}

export interface ServiceRow {
  readonly services: ReadonlyMap<string, Rect>;
  readonly arrows: readonly Arrow[];
  /** The count of the Services that have no card, and how many of those fail. */
  readonly moreServices?: More & { readonly failing: number };
  readonly disks: ReadonlyMap<string, Rect>;
  readonly moreDisks?: More;
}

/** What a Service's card needs beside its name, for its padding and its endpoints. */
export const BESIDE_SERVICE_NAME = 50;
/** The widths of a disk with its label, of the cylinder at the end of that, and of one with only a name on it. */
export const DISK_WIDTH = { labeled: 178, cylinder: 38, small: 54 };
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

/** The `count` Services on the way from the users to the one that matters, and the calls that a long way leaves out. */
function wayOf({ services, calls = [], used = [], named = [], failing = [] }: RowInput, count: number) {
  const starts = used.filter((key) => services.includes(key));
  const ways = waysFrom(starts.length > 0 ? starts : services.slice(0, 1), calls);
  const wayTo = (subject: string, wanted: readonly string[]) => {
    const way = [...(ways.get(subject) ?? []).map(({ from }) => from), subject];
    const others = way.length > 1 ? [] : [...failing, ...services];
    const ranked = [subject, way.length > 1 ? way[0] : starts[0], ...wanted, ...way.toReversed(), ...starts, ...others];
    const keys = [...new Set(ranked)].filter((key) => services.includes(key!)).slice(0, count);
    const kept = way.filter((key) => keys.includes(key));
    const skips = kept.slice(1).map((to, at) => ({ from: kept[at]!, to }));
    return { shown: services.filter((key) => keys.includes(key)), skips };
  };
  const usual = wayTo(failing[0] ?? (calls.length > 0 ? [...ways.keys()].at(-1)! : services[0]!), []);
  return named.every((key) => usual.shown.includes(key)) ? usual : wayTo(named[0]!, named);
}

/** A call to the next card crosses the gap between them. Any other runs under the row, on its caller's track. */
function arrowsOf(cards: ReadonlyMap<string, Rect>, calls: readonly CallLink[], skips: readonly CallLink[]): Arrow[] {
  const keys = [...cards.keys()];
  const isCall = ({ from, to }: CallLink): boolean => calls.some((call) => call.from === from && call.to === to);
  const links = [...calls, ...skips.filter((skip) => !isCall(skip))].filter(
    (one) => cards.has(one.from) && cards.has(one.to),
  );
  const isNext = ({ from, to }: CallLink): boolean => keys.indexOf(to) === keys.indexOf(from) + 1;
  const tracks = keys.filter((key) => links.some((link) => link.from === key && !isNext(link))).reverse();
  return links.map((link) => {
    const [from, to, track] = [cards.get(link.from)!, cards.get(link.to)!, tracks.indexOf(link.from)];
    const [start, end] = [rightOf(from) - 12, Math.min(to.x + 34 + 10 * track, rightOf(to) - 22)];
    const [edge, y] = [bottomOf(from), bottomOf(from) + TRACK * (track + 2)];
    const points = isNext(link)
      ? [rightOf(from), to.x].map((x) => ({ x, y: centerOf(from).y }))
      : [...[edge, y].map((at) => ({ x: start, y: at })), ...[y, edge].map((at) => ({ x: end, y: at }))];
    return { from: link.from, to: link.to, points, isIndirect: !isCall(link) };
  });
}

/** The disks at the right end of the row. They are a little higher than it. */
function layoutDisks({ disks = [], urgentDisks = [] }: RowInput, row: Rect, needed: number, gap: number) {
  const spare = row.width - needed;
  const room = Math.max(spare, row.width * 0.3);
  // Labels don't take the room of a Service, unless some have no card anyway.
  const forLabels = disks.length * (DISK_WIDTH.small + gap) <= spare ? spare : room;
  const width = disks.length * (DISK_WIDTH.labeled + gap) <= forLabels ? DISK_WIDTH.labeled : DISK_WIDTH.small;
  const cells = Math.min(disks.length, Math.max(2, Math.floor(room / (width + gap))));
  const x = rightOf(row) + gap - cells * (width + gap);
  const rectAt = (at: number): Rect => ({ x: x + at * (width + gap), y: row.y, width, height: row.height + gap / 2 });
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
  const least = hasArrows ? ARROW.least : gap;
  const longest = Math.max(0, ...services.map((key) => textWidth(nameIn(key).replace(prefix, ''))));
  const pitch = clamp(Math.ceil(longest), 32, compact ? 60 : 96) + BESIDE_SERVICE_NAME + least;
  const { rest, ...disks } = layoutDisks(input, row, services.length * pitch - least, gap);
  const fits = services.length <= Math.max(2, (rest.width + least) / pitch);
  const count = { ...rest, width: compact ? 40 : 120 };
  const room = { ...rest, width: rest.width - (fits ? 0 : count.width + gap) };
  const { shown, skips } = fits
    ? { shown: services, skips: [] }
    : wayOf(input, Math.max(2, Math.floor((room.width + least) / pitch)));
  const between = hasArrows && shown.length * (pitch + 30) <= room.width ? ARROW.most : least;
  const first = room.width - (shown.length - 1) * (CALLED_WIDTH + between);
  const leads = hasArrows && fits && used.includes(shown[0]!) && first > CALLED_WIDTH;
  const rects = splitColumns(
    room,
    shown.map((_, at) => (leads && at === 0 ? first : CALLED_WIDTH)),
    between,
  );
  const cards = new Map(shown.map((key, at) => [key, rects[at]!]));
  const keys = services.filter((key) => !cards.has(key));
  const more = {
    rect: { ...count, x: rightOf(room) + gap },
    keys,
    failing: failing.filter((key) => keys.includes(key)).length,
  };
  return { services: cards, arrows: arrowsOf(cards, calls, skips), ...(!fits && { moreServices: more }), ...disks };
}
