// The rows under the graph: for the workloads that nearly everything calls, and for those without calls.
import { bottomOf, centerOf, rightOf, type Point, type Rect } from '../../../kit/look/geometry.ts';
import { down } from '../../drawing/parts.ts';
import { CARD_GAP } from './layout.ts';
import { isRouter, touches, USERS, type Link } from './model.ts';

/** A workload is shared if at least this many call it, and if those are at least half of all callers. */
const MIN_CALLERS = 6;
/** A graph with this many links is crowded. */
const CROWDED = 24;
/** The width that is kept free at the left for the lines to the shared row, and the height above each of its lines. */
export const [GUTTER, CHANNEL] = [12, 28];
/** How much of that height is outside the row's background. */
export const BAND_GAP = 7;

export interface Shared {
  /** The keys of the workloads that serve the whole app. Their lines would hide the rest of the graph. */
  readonly hubs: readonly string[];
  /** The links that stay in the graph. The others touch a hub, or something that only hubs lead to. */
  readonly main: readonly Link[];
}

/**
 * Finds the workloads that nearly everything calls, such as a feature flag service, and in a crowded graph the DaemonSets,
 * such as a telemetry collector. A workload stays in the graph if users enter there, or if most callers know nothing else.
 */
export function sharedIn(all: readonly Link[]): Shared {
  const links = all.filter(({ from, to }) => from !== to);
  const callersOf = (key: string): string[] => links.flatMap(({ from, to }) => (to === key ? from : []));
  const callers = new Set(links.map(({ from }) => from).filter((key) => key !== USERS && !isRouter(key)));
  const callees = [...new Set(links.map(({ to }) => to))];
  const hubs = callees.filter((key) => {
    const own = callersOf(key);
    const isAgent = key.startsWith('daemonsets/') && links.length >= CROWDED;
    const linked = own.filter((caller) => links.filter((link) => touches(link, caller)).length > 1);
    const isPopular = own.length >= Math.max(MIN_CALLERS, callers.size / 2) && 2 * linked.length > own.length;
    return (isAgent || isPopular) && own.every((caller) => callers.has(caller));
  });
  const aside = new Set(hubs);
  for (const key of aside)
    for (const { from, to } of links) if (from === key && callersOf(to).every((one) => aside.has(one))) aside.add(to);
  return { hubs, main: links.filter(({ from, to }) => !aside.has(from) && !aside.has(to)) };
}

/** Places boxes of the area's height side by side, in as many lines as they need. Each has `above` pixels over it. */
export function shelve(widths: readonly number[], area: Rect, above: number): Rect[] {
  const boxes: Rect[] = [];
  for (const width of widths) {
    const last = boxes.at(-1);
    const fits = last && rightOf(last) + CARD_GAP + width <= rightOf(area);
    const corner = fits ? { x: rightOf(last) + CARD_GAP, y: last.y } : { y: (last ? bottomOf(last) : area.y) + above };
    boxes.push({ ...area, ...corner, width: Math.min(width, area.width) });
  }
  return boxes;
}

/**
 * The path of a link to or from the shared row, which starts at `top`. It passes no card: it follows the gap after its
 * card's rank, the gutter if it has to, and the channel over the shared row.
 */
export function pathAside({ from, to }: Link, boxes: ReadonlyMap<string, Rect>, top: number, axis: 'x' | 'y'): Point[] {
  // Lines that leave the shared row run beside those that arrive, so that the two don't look like one.
  const side = boxes.get(from)!.y > top ? 1 : -1;
  const [drop, gutter] = [CHANNEL / 2 - 2.5 * side, GUTTER / 2 - 1 + 3 * side];
  const channel = top + CHANNEL - drop;
  const toChannel = (box: Rect, stub: number): Point[] => {
    const [x, y] = [centerOf(box).x + 6 * side, centerOf(box).y];
    const [right, bottom] = [rightOf(box), bottomOf(box)];
    const byGutter = (level: number): Point[] => [{ x, y: level }, ...down(gutter, level, channel)];
    if (box.y > top + CHANNEL) return [{ x, y: box.y }, ...byGutter(box.y - drop)];
    if (box.y > top) return down(x, box.y, channel);
    if (axis === 'x') return [{ x: right, y }, ...down(right + stub, y, channel)];
    const isLowest = [...boxes.values()].every((other) => other.y <= box.y || other.y > top);
    return [{ x, y: bottom }, ...(isLowest ? [{ x, y: channel }] : byGutter(bottom + stub))];
  };
  return [...toChannel(boxes.get(from)!, 5), ...toChannel(boxes.get(to)!, 11).reverse()];
}
