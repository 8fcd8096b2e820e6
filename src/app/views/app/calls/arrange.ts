import { Graph, layout } from '@dagrejs/dagre';
import type { Point } from '../../drawing/model.ts';
import { idOf, type Link } from './model.ts';

/** A card, or a lane in which an edge passes a rank. */
export interface Slot {
  /** The card's key or the edge's ID. */
  readonly id: string;
  readonly isLane: boolean;
  /** Its distance from the middle of the graph, across the ranks, in cards. */
  readonly offset: number;
}

const [CARD, GAP] = [80, 20];
const ROOT = 'root';
const MAX_CACHED = 100;
const cache = new Map<string, Slot[][]>();

function runDagre(links: readonly Link[], ranks: ReadonlyMap<string, number>): Slot[][] {
  const graph = new Graph();
  graph.setGraph({ rankdir: 'LR', nodesep: GAP, edgesep: GAP / 2, ranksep: GAP });
  for (const key of [ROOT, ...ranks.keys()]) graph.setNode(key, { width: CARD, height: CARD });
  const endsOf = ({ from, to }: Link): [string, string] =>
    ranks.get(from)! < ranks.get(to)! ? [from, to] : [to, from];
  // The edges' lengths and a common root make dagre keep the given ranks.
  for (const [from, to] of links.map(endsOf)) graph.setEdge(from, to, { minlen: ranks.get(to)! - ranks.get(from)! });
  for (const [key, rank] of ranks)
    if (!links.some((link) => endsOf(link)[1] === key)) graph.setEdge(ROOT, key, { minlen: rank + 1, weight: 0 });
  layout(graph);
  const centerOf = (key: string): Point => graph.node(key) as unknown as Point;
  const levels = [...ranks.keys()].map((key) => centerOf(key).y);
  const offsetOf = ({ y }: Point): number => (y - (Math.min(...levels) + Math.max(...levels)) / 2) / (CARD + GAP);
  const slots: Slot[][] = [];
  for (const [id, rank] of ranks) (slots[rank] ??= []).push({ id, isLane: false, offset: offsetOf(centerOf(id)) });
  for (const link of links) {
    const [from, to] = endsOf(link);
    // An edge has a point in each rank, and one between each two.
    const { points } = graph.edge(from, to) as { points: Point[] };
    for (let step = 1; ranks.get(from)! + step < ranks.get(to)!; step++)
      slots[ranks.get(from)! + step]!.push({ id: idOf(link), isLane: true, offset: offsetOf(points[2 * step]!) });
  }
  return slots.map((rank) => rank.sort((a, b) => a.offset - b.offset));
}

/** Orders each rank for few crossings. The result depends only on who calls whom, and not on any state or size. */
export function arrange(links: readonly Link[], ranks: ReadonlyMap<string, number>): readonly (readonly Slot[])[] {
  if (links.length === 0) return [];
  const shape = JSON.stringify([links.map(idOf), [...ranks]]);
  if (cache.size >= MAX_CACHED) cache.clear();
  if (!cache.has(shape)) cache.set(shape, runDagre(links, ranks));
  return cache.get(shape)!;
}
