import {
  headerOf,
  ROW,
  ROW_GAP,
  stackCards,
  straightWire,
  WIRE_LANE,
  type CardId,
  type ControlPlane,
  type ControlPlaneInput,
} from './control-plane.ts';
import { bottomOf, centerOf, equal, rightOf, splitColumns } from './geometry.ts';

/** Wide enough for `control-plane-3` and a wire beside it. */
const MIN_COLUMN = 116;
const ROOMY_COLUMN = 140;
const DESIRED_STATE_WIDTH = 250;
const BALANCER_HEIGHT = 22;
/** The space between a machine's outline and its cards. */
const INSET = 3;

/** Lays out several control planes: each machine as a node with its cards above its API server, and one load balancer under them all. */
export function layoutControlPlanes(input: ControlPlaneInput, available: number, tight: boolean): ControlPlane {
  const machines = input.controlPlanes;
  const padding = tight ? 4 : 8;
  const sides = 2 * padding + WIRE_LANE;
  const width = Math.max(available, sides + machines.length * (MIN_COLUMN + ROW_GAP) - ROW_GAP);
  const listsState = width - sides - DESIRED_STATE_WIDTH >= machines.length * ROOMY_COLUMN;
  const stacks = machines.map((_, index) => cardsOf(input, index));
  const heightOf = (rows: number): number => rows * (ROW + ROW_GAP) - ROW_GAP;
  const top = ROW;
  // External etcd members are machines of their own, so they are stacked above the name bar, outside the outline.
  const hasTopBar = input.machineCards && input.etcd.length === 0;
  const nameHeight = hasTopBar ? ROW + INSET : 0;
  const cardsHeight = nameHeight + heightOf(Math.max(...stacks.map((ids) => ids.length)));
  const stateWidth = listsState ? Math.max(DESIRED_STATE_WIDTH, Math.round(width * 0.34)) : 0;
  const serverRow = { x: padding, y: top + padding + cardsHeight + 6, width: width - sides - stateWidth, height: ROW };
  const box = { ...serverRow, y: top + padding, height: cardsHeight + 6 + ROW + INSET };
  const outlines = splitColumns(box, equal(machines.length), ROW_GAP);
  const sections = outlines.map(({ x, width: whole }) => ({ ...serverRow, x: x + INSET, width: whole - 2 * INSET }));
  const balancer = {
    x: padding,
    y: bottomOf(box) + ROW_GAP,
    width: width - 2 * padding,
    height: BALANCER_HEIGHT,
  };
  const { title, kubectl } = headerOf(width, true);
  const cards = [
    ...sections.flatMap((section, index) => {
      const height = heightOf(stacks[index]!.length);
      const column = { x: section.x, y: section.y - 6 - height, width: section.width - WIRE_LANE, height };
      const rect = { ...outlines[index]!, height: ROW };
      const wire = straightWire(section, rect, rightOf(section) - WIRE_LANE / 2);
      const nameBar = hasTopBar ? [{ id: idOf('control-plane', index), rect, wire }] : [];
      return [...nameBar, ...stackCards(stacks[index]!, column, section)];
    }),
    { id: 'kubectl', rect: kubectl, wire: straightWire(balancer, kubectl, rightOf(balancer) - WIRE_LANE / 2) },
  ];
  const state = { x: rightOf(serverRow) + 6, y: top + padding, width: stateWidth - 6, height: box.height };
  return {
    folded: false,
    machines: outlines.flatMap((outline, index) => {
      const y = cards.find(({ id }) => id === idOf('control-plane', index))?.rect.y;
      return y === undefined ? [] : { ...outline, y, height: bottomOf(outline) - y };
    }),
    frame: { x: 0, y: top, width, height: bottomOf(balancer) + padding - top },
    title,
    cards: new Map(cards.map(({ id, rect }) => [id, rect])),
    cardWires: new Map(cards.map(({ id, wire }) => [id, wire])),
    ...(listsState && { desiredState: state }),
    servers: sections.map((rect, index) => ({
      machine: machines[index]!,
      rect,
      store: { x: centerOf(rect).x, y: rect.y },
      stages: [],
    })),
    balancer,
    bar: balancer,
  };
}

const idOf = (process: string, index: number): CardId => (index === 0 ? process : `${process}:${index}`);

/** The cards of one column, from the top. External etcd members are spread over the columns. */
function cardsOf({ controlPlanes, machineCards, components, etcd }: ControlPlaneInput, index: number): CardId[] {
  const own = (process: string): CardId => idOf(process, index);
  const members = etcd.length === 0 ? [own('etcd')] : etcd.filter((_, at) => at % controlPlanes.length === index);
  return [...members, ...(machineCards && etcd.length > 0 ? [own('control-plane')] : []), ...components.map(own)];
}
