import {
  besideKubectl,
  ROW,
  ROW_GAP,
  stackCards,
  TITLE,
  wireUp,
  WIRE_LANE,
  type ApiServer,
  type CardId,
  type ControlPlane,
  type ControlPlaneInput,
} from './control-plane.ts';
import { etcdBandHeight, etcdGroupWidth, layoutEtcdGroup } from './etcd-group.ts';
import {
  bottomOf,
  centerOf,
  clamp,
  equal,
  rightOf,
  splitColumns,
  type Point,
  type Rect,
} from '../../kit/look/geometry.ts';

/** Wide enough for `control-plane-3`. */
const MIN_COLUMN = 114;
/** Wide enough for `kube-controller-manager`. */
const ROOMY_COLUMN = 186;
const COLUMN_GAP = 6;
const MIN_ETCD_WIDTH = 258;
/** The space between a machine's outline and its cards. */
const INSET = 3;
/** A card with its name, and `leader` or `standby` under it. */
const LOW_CARD = 32;
/** The heights up to which the cards grow, in turn. The second pair has room for a queue and three heartbeats. */
const CARD_STEPS = [
  { scheduler: 50, controllers: 50 },
  { scheduler: 72, controllers: 94 },
  { scheduler: 96, controllers: 110 },
];

/**
 * Lays out several control planes: each machine as a node with its cards above its API server, and one load balancer
 * under them all. etcd's group is beside the machines, or above them on a narrow stage. The cards grow by up to
 * `spare` pixels.
 */
export function layoutControlPlanes(
  input: ControlPlaneInput,
  available: number,
  tight: boolean,
  spare = 0,
): ControlPlane {
  const { controlPlanes: machines, etcd } = input;
  const padding = tight ? 4 : 6;
  const sides = 2 * padding;
  const width = Math.max(available, sides + machines.length * (MIN_COLUMN + COLUMN_GAP) - COLUMN_GAP);
  const inner = { x: padding, y: ROW, width: width - sides };
  const etcdWidth = Math.max(MIN_ETCD_WIDTH, etcdGroupWidth(etcd.length), Math.round(width * 0.29));
  const isBeside = inner.width - etcdWidth >= machines.length * (ROOMY_COLUMN + COLUMN_GAP) + ROW_GAP;
  const isRoomy = inner.width >= machines.length * (ROOMY_COLUMN + COLUMN_GAP) - COLUMN_GAP;
  const band = { ...inner, height: etcdBandHeight(etcd.length) };
  const heights = heightsOf(input, isRoomy ? spare : 0);
  const stackHeight = Math.max(
    0,
    heights.reduce((sum, height) => sum + height + ROW_GAP, -ROW_GAP),
  );
  const box = {
    x: inner.x,
    y: isBeside ? inner.y : bottomOf(band) + 8,
    width: inner.width - (isBeside ? etcdWidth + COLUMN_GAP + ROW_GAP : 0),
    height: Math.max(band.height, nameHeightOf(input) + INSET + stackHeight + 6 + ROW + INSET),
  };
  const gap = isBeside ? 20 : 8;
  const lowest = { ...inner, y: bottomOf(box) + gap, height: ROW };
  const { bar: balancer, notch, kubectl } = besideKubectl(lowest, Math.min(gap, 14), padding);
  const group = layoutEtcdGroup(
    isBeside ? { ...box, x: inner.x + inner.width - etcdWidth, width: etcdWidth } : band,
    etcd.length,
  );
  const busY = bottomOf(group.frame) + (isBeside ? 6 : 4);
  const outlines = splitColumns(box, equal(machines.length), COLUMN_GAP);
  const servers = outlines.map((outline, at) => serverIn(outline, machines[at]!, balancer, etcd.length > 0 && busY));
  const cards = [
    ...outlines.flatMap((outline, index) => cardsIn(outline, servers[index]!.rect, index, input, heights, stackHeight)),
    ...group.members.map((rect, at) => {
      const { x } = centerOf(rect);
      return { id: etcd[at]!, rect, wire: [busY, bottomOf(rect)].map((y) => ({ x, y })) };
    }),
    kubectl,
  ];
  return {
    folded: false,
    machines: outlines,
    frame: { x: 0, y: 0, width, height: bottomOf(balancer) + padding },
    notch,
    title: TITLE,
    cards: new Map(cards.map(({ id, rect }) => [id, rect])),
    cardWires: new Map(cards.map(({ id, wire }) => [id, wire])),
    etcdGroup: group,
    servers,
    balancer,
    bar: balancer,
  };
}

/** The ID of a component's card on the control plane with this index. */
export const cardIdOf = (process: string, index: number): CardId => (index === 0 ? process : `${process}:${index}`);

const nameHeightOf = ({ hasDns }: ControlPlaneInput): number => (hasDns ? 2 * ROW : ROW);

/** The components of one machine, from the top. */
const stackOf = ({ components, etcd }: ControlPlaneInput): readonly string[] =>
  etcd.length === 0 ? ['etcd', ...components] : components;

/** The height of each card of `stackOf`. A card is as high on a standby as on the leader, so a takeover moves nothing. */
function heightsOf(input: ControlPlaneInput, spare: number): number[] {
  let [scheduler, controllers] = [LOW_CARD, LOW_CARD];
  for (const step of CARD_STEPS) {
    const left = (): number => spare + 2 * LOW_CARD - scheduler - controllers;
    scheduler = clamp(scheduler + left(), scheduler, step.scheduler);
    controllers = clamp(controllers + left(), controllers, step.controllers);
  }
  return stackOf(input).map((id) =>
    id === 'kube-scheduler' ? scheduler : id === 'kube-controller-manager' ? controllers : LOW_CARD,
  );
}

/** An API server at the bottom of its machine. `busY` is the level of the line that external etcd members hang on. */
function serverIn(outline: Rect, machine: string, balancer: Rect, busY: number | false): ApiServer {
  const rect = {
    x: outline.x + INSET,
    y: bottomOf(outline) - INSET - ROW,
    width: outline.width - 2 * INSET,
    height: ROW,
  };
  const { x, y } = centerOf(rect);
  const down = (at: number, to: number): Point[] => [bottomOf(rect), to].map((level) => ({ x: at, y: level }));
  const side = rightOf(outline) + COLUMN_GAP / 2;
  const up = (to: number): Point[] => [
    { x: rightOf(rect), y },
    { x: side, y },
    { x: side, y: to },
  ];
  return {
    machine,
    rect,
    store: { x, y: rect.y },
    stages: [],
    toBalancer: down(Math.max(x, balancer.x + 10), balancer.y),
    ...(busY !== false && { toEtcd: busY > y ? down(rightOf(rect) - 30, busY) : up(busY) }),
  };
}

/** A machine's name bar and the cards of its components. */
function cardsIn(outline: Rect, bar: Rect, index: number, input: ControlPlaneInput, heights: number[], height: number) {
  const column = { x: bar.x, y: bar.y - 6 - height, width: bar.width - WIRE_LANE, height };
  const rect = { ...outline, height: nameHeightOf(input) };
  const wire = wireUp(bar, rect, rightOf(bar) - WIRE_LANE / 2);
  const ids = stackOf(input).map((process) => cardIdOf(process, index));
  return [{ id: cardIdOf('control-plane', index), rect, wire }, ...stackCards(ids, column, bar, heights)];
}
