// Routes the calls at right angles. In each gap between two ranks, the lines that leave one slot share one track, so a
// caller has a single trunk with a branch to each callee. Positions are across the ranks, in pixels.
import { sum } from '../../../kit/look/geometry.ts';
import { hopsOf, isLane, type Arrangement } from './arrange.ts';
import { spread } from './spread.ts';

/** The lines that leave one slot through one gap. */
export interface Bundle {
  readonly from: string;
  /** The index of the rank before the gap. */
  readonly gap: number;
  /** Where it meets each of its slots in the rank before the gap, and in the rank after it. */
  readonly ports: readonly [Map<string, number>, Map<string, number>];
  /** Counted from the rank before the gap. A straight line needs none, and has -1. */
  track: number;
}

/** A slot's place across the ranks. */
export interface Span {
  readonly center: number;
  readonly breadth: number;
}

/** The distance between two lines at one side of a card, and from its corners. */
const PORT_PITCH = 13;
/** Lines that are closer than this look like one. */
const NEAR = 5;

const positionsOf = ({ ports }: Bundle): number[] => ports.flatMap((side) => [...side.values()]);
const endsOf = (bundle: Bundle): [number, number] => [
  Math.min(...positionsOf(bundle)),
  Math.max(...positionsOf(bundle)),
];

/** Spreads the bundles that meet one side of a card along it. A line that can arrive without a bend does. */
function placePorts(bundles: readonly Bundle[], side: 0 | 1, slot: string, { center, breadth }: Span): void {
  const farEndOf = ({ ports }: Bundle): number => sum([...ports[1 - side]!.values()]) / ports[1 - side]!.size;
  const meeting = bundles.filter(({ ports }) => ports[side].has(slot)).sort((a, b) => farEndOf(a) - farEndOf(b));
  const reach = breadth / 2 - 3;
  const pitch = Math.min(PORT_PITCH, (2 * reach) / meeting.length);
  const isStraight = (bundle: Bundle): boolean =>
    bundle.ports[1 - side]!.size === 1 && Math.abs(farEndOf(bundle) - center) <= reach - pitch / 2;
  const wanted = meeting.map((bundle) => (isStraight(bundle) ? farEndOf(bundle) : center));
  const pitches = meeting.map(() => pitch);
  spread(wanted, pitches, center - reach, center + reach).forEach((port, at) =>
    meeting[at]!.ports[side].set(slot, port),
  );
}

/** How often two bundles cross if `first` has the earlier track. Running along each other counts as much worse. */
function crossings(first: Bundle, second: Bundle): number {
  const [leaving, arriving] = [[...first.ports[1].values()], [...second.ports[0].values()]];
  const inside = (ports: number[], [start, end]: [number, number]): number =>
    ports.filter((port) => port >= start && port <= end).length;
  const isAlong = leaving.some((one) => arriving.some((other) => Math.abs(one - other) < NEAR));
  return inside(leaving, endsOf(second)) + inside(arriving, endsOf(first)) + (isAlong ? 20 : 0);
}

/** Orders the bundles of one gap for few crossings, and gives each the first track after those that it would touch. */
function assignTracks(bundles: readonly Bundle[]): void {
  const open = new Set(bundles.filter((bundle) => new Set(positionsOf(bundle)).size > 1));
  const costOf = (bundle: Bundle): number =>
    sum([...open].map((one) => crossings(bundle, one) - crossings(one, bundle)));
  while (open.size > 0) {
    const next = [...open].reduce((best, one) => (costOf(one) < costOf(best) ? one : best));
    const [start, end] = endsOf(next);
    const touched = bundles.filter((one) => endsOf(one)[0] < end + 2 * NEAR && start < endsOf(one)[1] + 2 * NEAR);
    next.track = 1 + Math.max(...touched.map(({ track }) => track));
    open.delete(next);
  }
}

/** Bundles the links in each gap, and finds their ports and tracks. */
export function route(arrangement: Arrangement, spans: ReadonlyMap<string, Span>): Bundle[] {
  const { ranks } = arrangement;
  const rankOf = (slot: string): number => ranks.findIndex((slots) => slots.includes(slot));
  const all: Bundle[] = [];
  for (const { from, to } of hopsOf(arrangement)) {
    const gap = Math.min(rankOf(from), rankOf(to));
    let bundle = all.find((one) => one.from === from && one.gap === gap);
    if (!bundle) all.push((bundle = { from, gap, ports: [new Map(), new Map()], track: -1 }));
    for (const slot of [from, to]) bundle.ports[rankOf(slot) - gap]!.set(slot, spans.get(slot)!.center);
  }
  for (let gap = 0; gap < ranks.length - 1; gap++) {
    const bundles = all.filter((one) => one.gap === gap);
    for (const side of [1, 0] as const)
      for (const slot of ranks[gap + side]!) if (!isLane(slot)) placePorts(bundles, side, slot, spans.get(slot)!);
    assignTracks(bundles);
  }
  return all;
}
