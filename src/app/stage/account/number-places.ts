// Where the numbers of an action's steps go on the stage.
import { isExternalEtcd, ROW } from '../layout/control-plane.ts';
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
  /** If set, the numbers after the first are in a second row at this height. */
  readonly nextY?: number;
  /** How many numbers fit. The earlier ones are then only in the guide. */
  readonly room?: number;
}

export interface PlacedNumber extends Point {
  readonly number: number;
  /** How many other actors of the same step have this number before it. */
  readonly copy: number;
}

const underRight = (rect: Rect, below = 2): Rack => ({ x: rightOf(rect) - 4, y: bottomOf(rect) + below, align: 1 });

/** Beside the users, or else on their icon. On a phone, a Service is beside them, and the tray isn't under them. */
function usersRack({ x, y, height }: Rect, compact: boolean): Rack {
  if (x <= 2 * NUMBER_WIDTH) return { x: x - 4, y: y + 12, align: 0 };
  return compact ? { x: x + NUMBER_WIDTH, y: y + height + 10, align: 0 } : { x, y: y + 12, align: 1 };
}

/** On a row's name plate, so that no number covers a pod. */
const rowRack = ({ x, y, height }: Rect): Rack => ({
  x: x + NODE_ROW.plate + 1,
  y: y + 5,
  align: 1,
  room: 1,
  ...(height >= NODE_ROW.twoLines && { nextY: y + 5 + NUMBER_WIDTH, room: 2 }),
});

function nodeRack({ layout }: Routes, machine: string, component: string): Rack | undefined {
  const node = layout.nodes.get(machine);
  if (!node) return undefined;
  if (node.isRow) return rowRack(node);
  const { daemons } = nodeRegions(node);
  if (component === 'kube-proxy')
    return { x: rightOf(node) + 6, y: bottomOf(node) + (node.width < ROOMY_NODE ? 4 : -2), align: 1 };
  // A zone has its power button above its last node.
  const isLast = layout.zones.some(({ nodes }) => nodes.at(-1) === machine);
  const right = isLast ? centerOf(node).x + NUMBER_WIDTH : rightOf(node) - 4;
  if (component === '' || !daemons || node.width < ROOMY_NODE) return { x: right, y: node.y - 9, align: 1 };
  return { x: node.x + daemons.x - 4, y: node.y + centerOf(daemons).y + 1, align: 0 };
}

/** Among several control planes, cards are stacked without gaps. The numbers go where a card's right edge has no text. */
function replicaRack(card: Rect, component: string): Rack {
  const free = component === 'kube-controller-manager' ? card.y + 32 : bottomOf(card) - 10;
  return { x: rightOf(card) + 12, y: card.height <= ROW ? card.y - 4 : card.height < 72 ? card.y + 6 : free, align: 1 };
}

/** `actor` is an actor's ID, or the key of a node. */
function rackOf(routes: Routes, actor: string): Rack | undefined {
  const { users, servers, folded, bar, compact, cloud } = routes.layout;
  const { machine, component } = actor.startsWith('nodes/')
    ? { machine: actor.slice(6), component: '' }
    : placeOf(actor);
  const card = routes.cardOf(component === '' ? `${machine}/kubelet` : actor);
  if (component === 'traffic' || component === 'you') return users && usersRack(users, compact);
  if (card && component === 'kubectl') return { x: card.x - 1, y: centerOf(card).y, align: 1 };
  const gap = servers[0]!.rect.y - (card ? bottomOf(card) : 0);
  // A control plane's machine may have a node card too, but its components have their own.
  const onNode = !/^(etcd|kube-(?!proxy)|cloud-|cluster-)/.test(component) && nodeRack(routes, machine, component);
  if (onNode) return onNode;
  if (card && isExternalEtcd(machine)) return underRight(card, 7);
  if (card && servers.length > 1) return replicaRack(card, component);
  // A low card is one of a stack, and has room only on its right edge.
  if (card && card.height <= LOW_CARD) return { x: rightOf(card) + 10, y: centerOf(card).y, align: 1 };
  if (card && compact) return { x: rightOf(card) + 10, y: card.y + 9, align: 1 };
  // Without a gap under it, a card has room only in the corner that its text doesn't reach.
  if (card) return gap < NUMBER_WIDTH ? underRight(card, -4) : { x: card.x + 6, y: bottomOf(card) + 10, align: 0 };
  const server = servers.find((one) => one.machine === machine);
  // The cloud's API is under the right end of the bar.
  if (folded && (server ?? component === 'kubectl'))
    return cloud?.band ? { x: cloud.api.x - 2, y: centerOf(cloud.api).y, align: 1 } : underRight(bar, 4);
  return component === 'kube-apiserver' && server ? underRight(server.rect, 4) : undefined;
}

const inRow = ({ x, y, align }: Rack, numbers: readonly Omit<PlacedNumber, 'x' | 'y'>[]): PlacedNumber[] =>
  numbers.map((one, at) => ({ ...one, x: x + (at + 0.5 - align * numbers.length) * NUMBER_WIDTH, y }));

/** Takes each step's actors, and puts its number beside those that are drawn. An actor's numbers are in a row, in order. */
export function placeNumbers(routes: Routes, steps: readonly (readonly string[])[]): PlacedNumber[] {
  const rows = new Map<string, { rack: Rack; numbers: Omit<PlacedNumber, 'x' | 'y'>[] }>();
  for (const [index, actors] of steps.entries()) {
    const racks = actors.flatMap((actor) => rackOf(routes, actor) ?? []);
    for (const [at, rack] of racks.entries()) {
      const key = `${rack.x} ${rack.y}`;
      const row = rows.get(key) ?? { rack, numbers: [] };
      if (row.numbers.at(-1)?.number !== index + 1) row.numbers.push({ number: index + 1, copy: at });
      if (row.numbers.length > (rack.room ?? Infinity)) row.numbers.shift();
      rows.set(key, row);
    }
  }
  const placed = [...rows.values()].flatMap(({ rack, numbers }) =>
    rack.nextY === undefined
      ? inRow(rack, numbers)
      : [...inRow(rack, numbers.slice(0, 1)), ...inRow({ ...rack, y: rack.nextY }, numbers.slice(1))],
  );
  return placed.sort((a, b) => a.number - b.number);
}
