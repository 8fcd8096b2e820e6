import { bottomOf, clamp, rightOf, type Point, type Rect } from '../../kit/look/geometry.ts';
import type { Layout } from './layout.ts';

/** A machine's card while the user drags it. */
export interface HeldNode {
  /** The ID of its wire, which for a worker is the node's name. */
  readonly id: string;
  readonly home: Rect;
  readonly position: Point;
  /** Whether releasing it now would cut its power. */
  readonly isPulled: boolean;
}

/** The position nearest to `wanted` that shows all of a card, or no less than its home does. */
export const inSight = (wanted: Point, home: Rect, sight: Rect): Point => ({
  x: clamp(wanted.x, Math.min(home.x, sight.x), Math.max(home.x, rightOf(sight) - home.width)),
  y: clamp(wanted.y, Math.min(home.y, sight.y), Math.max(home.y, bottomOf(sight) - home.height)),
});

/** Whether the card in the user's hand takes the whole control plane along, because that runs on it. */
export const holdsControlPlane = ({ servers }: Layout, id: string): boolean =>
  servers.length === 1 && servers[0]!.machine === id;

/** The layout with a card in the user's hand. The machine still runs, so its wire and its requests follow it. */
export function withHeldNode(layout: Layout, held: HeldNode): Layout {
  const { id, home, position } = held;
  const [nodes, wires] = [new Map(layout.nodes), new Map(layout.wires)];
  if (nodes.has(id)) nodes.set(id, { ...home, ...position });
  const wire = wires.get(id);
  const moved = ({ x, y }: Point): Point => ({ x: x + position.x - home.x, y: y + position.y - home.y });
  if (wire) wires.set(id, [...wire.slice(0, -1), moved(wire.at(-1)!)]);
  if (holdsControlPlane(layout, id))
    for (const [client, [start, ...rest]] of wires)
      wires.set(client, [
        moved(start!),
        ...(layout.cards.has(client) && client !== 'kubectl' ? rest.map(moved) : rest),
      ]);
  return { ...layout, nodes, wires, held };
}
