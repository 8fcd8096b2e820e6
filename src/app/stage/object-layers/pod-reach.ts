import { clamp, type Point, type Rect } from '../../kit/look/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { nameInset, nodeRegions } from '../layout/node-card.ts';
import { MONO_WIDTH } from '../../kit/look/text-width.ts';
import { placeAt } from '../nodes/slots.ts';
import type { PodPlaces } from './useObjectLayer.ts';

export interface PodReach {
  readonly rect: Rect;
  /** From the top edge of its node to the pod. Undefined if the nodes are in several rows, where lines would cross them. */
  readonly line?: readonly Point[];
}

/** The distance that a line keeps from a node's name and from a pod's corners, in pixels. */
const CLEARANCE = 12;

/** Where a pod is on the stage. Undefined if it isn't drawn on a node. */
export function reachOf({ nodes, nodeLabels, held }: Layout, places: PodPlaces, pod: string): PodReach | undefined {
  const [name, card] = [...nodes].find(([node]) => places[node]?.slots.has(pod)) ?? [];
  if (name === undefined || !card) return undefined;
  const { grid, slots } = places[name]!;
  const [field, place] = [nodeRegions(card).pods, placeAt(grid, slots.get(pod)!)];
  const { width, height, gutter } = grid;
  // The card's border is 1 px wide.
  const rect = { x: card.x + 1 + field.x + place.x, y: card.y + 1 + field.y + place.y, width, height };
  const rows = new Set([...nodes].map(([node, { y }]) => (node === held?.id ? held.home.y : y)));
  if (rows.size > 1 || card.isRow || grid.size === 'dot') return { rect };
  if (place.y > 0) {
    // Beside a Service's wire, and above its socket.
    const [x, y] = [rect.x + width + gutter / 4, rect.y + height / 4];
    return {
      rect,
      line: [
        { x, y: card.y },
        { x, y },
        { x: rect.x + width, y },
      ],
    };
  }
  const nameEnd = card.x + nameInset(card) + nodeLabels.get(name)!.length * MONO_WIDTH;
  const x = Math.round(clamp(nameEnd + CLEARANCE, rect.x + 2 * CLEARANCE, rect.x + width - CLEARANCE));
  return { rect, line: [card.y, rect.y].map((y) => ({ x, y })) };
}
