// Where the numbers of an action's steps go on the stage.
import { bottomOf, centerOf, rightOf, type Point, type Rect } from '../layout/geometry.ts';
import { NODE_ROW, nodeRegions } from '../layout/node-card.ts';
import { placeOf, type Routes } from '../layout/route.ts';

/** The width of a number's button, in stage pixels. */
export const NUMBER_WIDTH = 24;

/** On a narrower node, a number would cover the kubelet's name. */
export const ROOMY_NODE = 200;

const LOW_CARD = 40;

/** A row of numbers. `align` is the share of it that lies to the left of the point. */
interface Rack extends Point {
  readonly align: 0 | 1;
}

export interface PlacedNumber extends Point {
  readonly number: number;
  /** How many other actors of the same step have this number before it. */
  readonly copy: number;
}

const underRight = (rect: Rect, below = 2): Rack => ({ x: rightOf(rect) - 4, y: bottomOf(rect) + below, align: 1 });

/** Beside the users, or else on their icon. The row under them belongs to the tray and the stage's buttons. */
const usersRack = ({ x, y }: Rect): Rack =>
  x > 2 * NUMBER_WIDTH ? { x, y: y + 12, align: 1 } : { x: x - 4, y: y + 12, align: 0 };

function nodeRack({ layout }: Routes, machine: string, component: string): Rack | undefined {
  const node = layout.nodes.get(machine);
  if (!node) return undefined;
  if (node.isRow) return { x: node.x + NODE_ROW.plate - 22, y: node.y + 5, align: 0 };
  const { daemons } = nodeRegions(node);
  if (component === 'kube-proxy') return { x: rightOf(node) + 6, y: bottomOf(node) - 2, align: 1 };
  // A zone has its power button above its last node.
  const right = layout.zones.length > 0 ? centerOf(node).x + NUMBER_WIDTH : rightOf(node) - 4;
  if (component === '' || !daemons || node.width < ROOMY_NODE) return { x: right, y: node.y - 9, align: 1 };
  return { x: node.x + daemons.x - 4, y: node.y + centerOf(daemons).y + 1, align: 0 };
}

/** `actor` is an actor's ID, or the key of a node. */
function rackOf(routes: Routes, actor: string): Rack | undefined {
  const { users, servers, folded, bar, compact } = routes.layout;
  const { machine, component } = actor.startsWith('nodes/')
    ? { machine: actor.slice(6), component: '' }
    : placeOf(actor);
  const card = routes.cardOf(component === '' ? `${machine}/kubelet` : actor);
  if (component === 'traffic' || component === 'you') return users && usersRack(users);
  if (card && component === 'kubectl') return { x: card.x - 1, y: centerOf(card).y, align: 1 };
  const gap = servers[0]!.rect.y - (card ? bottomOf(card) : 0);
  const onNode = nodeRack(routes, machine, component);
  if (onNode) return onNode;
  // A low card is one of a stack, and has room only on its right edge.
  if (card && card.height <= LOW_CARD) return { x: rightOf(card) + 10, y: centerOf(card).y, align: 1 };
  if (card && compact) return { x: rightOf(card) + 10, y: card.y + 9, align: 1 };
  // Without a gap under it, a card has room only in the corner that its text doesn't reach.
  if (card) return gap < NUMBER_WIDTH ? underRight(card, -4) : { x: card.x + 6, y: bottomOf(card) + 10, align: 0 };
  const server = servers.find((one) => one.machine === machine);
  if (folded && (server ?? component === 'kubectl')) return underRight(bar, 4);
  return component === 'kube-apiserver' && server ? underRight(server.rect, 4) : undefined;
}

/** Takes each step's actors, and puts its number beside those that are drawn. An actor's numbers are in a row, in order. */
export function placeNumbers(routes: Routes, steps: readonly (readonly string[])[]): PlacedNumber[] {
  const rows = new Map<string, { rack: Rack; numbers: Omit<PlacedNumber, 'x' | 'y'>[] }>();
  for (const [index, actors] of steps.entries()) {
    const racks = actors.flatMap((actor) => rackOf(routes, actor) ?? []);
    for (const [at, rack] of racks.entries()) {
      const key = `${rack.x} ${rack.y}`;
      const row = rows.get(key) ?? { rack, numbers: [] };
      if (row.numbers.at(-1)?.number !== index + 1) row.numbers.push({ number: index + 1, copy: at });
      rows.set(key, row);
    }
  }
  const placed = [...rows.values()].flatMap(({ rack: { x, y, align }, numbers }) =>
    numbers.map((one, at) => ({ ...one, x: x + (at + 0.5 - align * numbers.length) * NUMBER_WIDTH, y })),
  );
  return placed.sort((a, b) => a.number - b.number);
}
