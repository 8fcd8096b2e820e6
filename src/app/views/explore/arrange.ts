import { Graph, layout } from '@dagrejs/dagre';
import { BOX } from './box-size.ts';

export interface LayoutRequest {
  readonly number: number;
  readonly boxes: readonly string[];
  readonly edges: readonly (readonly [from: string, to: string])[];
}

/** The top left corner of each box in CSS pixels, in the order of the request's boxes. */
export type Places = readonly (readonly [x: number, y: number])[];

export interface LayoutAnswer {
  readonly number: number;
  readonly places: Places;
}

/** Lays out the graph deterministically from left to right with dagre. Unconnected boxes go in rows below it. */
export function arrange({ boxes, edges }: LayoutRequest): Places {
  const linked = new Set(edges.flat());
  const graph = new Graph();
  graph.setGraph({ rankdir: 'LR', nodesep: 14, ranksep: 48, edgesep: 8, marginx: 16, marginy: 16 });
  graph.setDefaultEdgeLabel(() => ({}));
  for (const id of boxes) if (linked.has(id)) graph.setNode(id, { ...BOX });
  for (const [from, to] of edges) graph.setEdge(from, to);
  if (linked.size > 0) layout(graph);
  const bottom = linked.size > 0 ? (graph.graph() as { height: number }).height : 0;
  let single = 0;
  return boxes.map((id) => {
    if (linked.has(id)) {
      const { x, y } = graph.node(id) as unknown as { x: number; y: number };
      return [Math.round(x - BOX.width / 2), Math.round(y - BOX.height / 2)] as const;
    }
    const at = single++;
    return [
      16 + (at % COLUMNS) * (BOX.width + 20),
      bottom + 24 + Math.floor(at / COLUMNS) * (BOX.height + 14),
    ] as const;
  });
}

const COLUMNS = 3;
