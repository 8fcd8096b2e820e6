import { Graph, layout } from '@dagrejs/dagre';
import { sum } from '../../../kit/look/geometry.ts';
import { idOf, type Link } from './model.ts';
import { spread } from './spread.ts';

/** Where the links go. A slot is a card's key, or a lane in which the links of one caller pass a rank together. */
export interface Arrangement {
  /** The slots of each rank. */
  readonly ranks: readonly (readonly string[])[];
  /** By link ID: its caller, a lane in each rank that it passes, and its callee. */
  readonly stops: ReadonlyMap<string, readonly string[]>;
}

/** The breadth of a lane, in pixels. */
export const LANE = 7;
/** The breadth that ordering assumes for a card, and the most air between two cards. */
const [USUAL_CARD, MAX_AIR] = [110, 28];
/** How many times each rank is moved toward its neighbors, and how many times it's reordered. */
const [SWEEPS, PASSES] = [12, 3];
/** A crossing is as bad as a line of this length, in pixels. */
const CROSSING = 200;
const ROOT = 'root';

export const isLane = (slot: string): boolean => slot.startsWith('lane ');

/** Adds the lanes that the links need. The slots of a rank are in no particular order. */
export function withLanes(links: readonly Link[], ranksByKey: ReadonlyMap<string, number>): Arrangement {
  const ranks: Set<string>[] = [];
  const stops = links.map((link): [string, string[]] => {
    const [first, last] = [ranksByKey.get(link.from)!, ranksByKey.get(link.to)!];
    const passed = Array.from({ length: Math.abs(last - first) + 1 }, (_, at) => first + Math.sign(last - first) * at);
    const slots = [link.from, ...passed.slice(1, -1).map((rank) => `lane ${rank} ${link.from}`), link.to];
    passed.forEach((rank, at) => (ranks[rank] ??= new Set()).add(slots[at]!));
    return [idOf(link), slots];
  });
  return { ranks: Array.from(ranks, (slots) => [...(slots ?? [])]), stops: new Map(stops) };
}

/** The distinct steps from one slot to the next, in the direction of the calls. */
export function hopsOf({ stops }: Arrangement): Link[] {
  const hops = [...stops.values()].flatMap((slots) => slots.slice(1).map((to, at) => ({ from: slots[at]!, to })));
  return [...new Map(hops.map((hop) => [idOf(hop), hop])).values()];
}

/** Finds each slot's center between 0 and `extent`, near the slots that it's linked to. `breadthOf` includes a gap. */
export function settle(one: Arrangement, breadthOf: (slot: string) => number, extent: number): Map<string, number> {
  const [{ ranks }, hops] = [one, hopsOf(one)];
  const centers = new Map(ranks.flat().map((slot) => [slot, extent / 2]));
  // A lane follows only its own line, so that it goes straight on where it can.
  const pullOn = (slot: string): number => {
    const near = hops.flatMap(({ from, to }) => (to === slot ? from : from === slot && !isLane(slot) ? to : []));
    return sum(near.map((other) => centers.get(other)!)) / near.length;
  };
  for (let sweep = 0; sweep < SWEEPS; sweep++)
    for (const slots of ranks) {
      const air = Math.min(MAX_AIR, (extent - sum(slots.map(breadthOf))) / slots.length);
      const airy = slots.map((slot) => breadthOf(slot) + (isLane(slot) ? Math.min(air, LANE) : air));
      spread(slots.map(pullOn), airy, 0, extent).forEach((center, at) => centers.set(slots[at]!, center));
    }
  for (const slots of ranks)
    for (const lane of slots.filter(isLane)) {
      const isClear = (slot: string): boolean =>
        slot === lane || Math.abs(centers.get(slot)! - pullOn(lane)) >= (breadthOf(slot) + LANE) / 2;
      if (slots.every(isClear)) centers.set(lane, pullOn(lane));
    }
  return centers;
}

/** Moves each slot in turn to the place in its rank where its lines are short and cross little. dagre ignores length. */
function shorten(ranks: string[][], hops: readonly Link[], rankOf: ReadonlyMap<string, number>): void {
  const centers = new Map<string, number>();
  const pack = (slots: readonly string[]): void => {
    const breadths = slots.map((slot) => (isLane(slot) ? LANE : USUAL_CARD));
    slots.forEach((slot, at) => centers.set(slot, sum(breadths.slice(0, at)) + (breadths[at]! - sum(breadths)) / 2));
  };
  const costOf = (slots: readonly string[]): number => {
    pack(slots);
    const own = hops.filter(({ from, to }) => slots.includes(from) || slots.includes(to));
    const lines = own.map(({ from, to }) => {
      const [near, far] = slots.includes(from) ? [from, to] : [to, from];
      return { from, near: centers.get(near)!, far: centers.get(far)!, rank: rankOf.get(far) };
    });
    const crossings = lines.flatMap((a) =>
      lines.filter((b) => a.from !== b.from && a.rank === b.rank && a.near < b.near && a.far > b.far),
    );
    return sum(lines.map(({ near, far }) => Math.abs(near - far))) + CROSSING * crossings.length;
  };
  ranks.forEach(pack);
  for (let pass = 0; pass < PASSES; pass++)
    for (const [rank, slots] of ranks.entries())
      for (const slot of slots) {
        const others = ranks[rank]!.filter((one) => one !== slot);
        const orders = [ranks[rank]!, ...slots.map((_, at) => others.toSpliced(at, 0, slot))];
        const costs = orders.map(costOf);
        pack((ranks[rank] = orders[costs.indexOf(Math.min(...costs))]!));
      }
}

/** Orders each rank for few crossings. The result depends only on who calls whom, and not on any state or size. */
export function arrange(unordered: Arrangement): Arrangement {
  const graph = new Graph().setGraph({ rankdir: 'LR' });
  const rankOf = new Map(unordered.ranks.flatMap((slots, rank) => slots.map((slot) => [slot, rank])));
  for (const slot of [ROOT, ...rankOf.keys()]) graph.setNode(slot, { width: 1, height: 1 });
  const hops = hopsOf(unordered);
  for (const { from, to } of hops) {
    // A card with a single caller belongs right under it.
    const weight = !isLane(to) && hops.filter((one) => one.to === to).length === 1 ? 5 : 1;
    if (rankOf.get(from)! < rankOf.get(to)!) graph.setEdge(from, to, { weight });
    else graph.setEdge(to, from, { weight });
  }
  // A common root makes dagre keep the given ranks.
  for (const [slot, rank] of rankOf)
    if (graph.inEdges(slot)!.length === 0) graph.setEdge(ROOT, slot, { minlen: rank + 1, weight: 0 });
  layout(graph);
  const placeOf = (slot: string): number => (graph.node(slot) as { y: number }).y;
  const ranks = unordered.ranks.map((slots) => slots.toSorted((a, b) => placeOf(a) - placeOf(b)));
  shorten(ranks, hops, rankOf);
  return { ...unordered, ranks };
}
