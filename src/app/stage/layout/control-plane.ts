import { layoutEtcdGroup, type EtcdGroup } from './etcd-group.ts';
import {
  bottomOf,
  centerOf,
  equal,
  rightOf,
  splitColumns,
  splitRows,
  type Point,
  type Rect,
} from '../../kit/look/geometry.ts';
import { USUAL_SPACING, type Spacing } from './spacing.ts';

/**
 * Identifies a card: a component's ID, `control-plane` for one of several machines, or the machine name of an external etcd
 * member. With several control planes, the cards of the second one and later end in `:INDEX`.
 */
export type CardId = string;

export interface ControlPlaneInput {
  /** The names of the control plane machines. */
  readonly controlPlanes: readonly string[];
  /** Whether each of several machines has a row for CoreDNS's pods. */
  readonly hasDns?: boolean;
  /** The IDs of the components that run on each machine, apart from etcd and the API server. */
  readonly components: readonly string[];
  /** The machines of an external etcd cluster. Empty if etcd runs on the control plane machines. */
  readonly etcd: readonly string[];
  /** The index of the machine whose scheduler is the leader, among several. */
  readonly leadingScheduler?: number;
  /** Whether to show details such as zones and the API server's request stages. */
  readonly detailed: boolean;
  /** On a phone, the card that takes the row's spare width, or `none`. */
  readonly opened?: CardId | undefined;
}

/** The stages that a request passes in the API server, in order. */
export const requestStages = ['authentication', 'authorization', 'admission', 'validation', 'store'] as const;

export interface ApiServer {
  readonly machine: string;
  readonly rect: Rect;
  /** The point on the top edge where requests end and responses start. */
  readonly store: Point;
  /** One rectangle for each of `requestStages`, or none if they aren't shown. */
  readonly stages: readonly Rect[];
  /** Among several: its link to the load balancer, and to the line that joins the external etcd members. */
  readonly toBalancer?: readonly Point[];
  readonly toEtcd?: readonly Point[];
}

export interface ControlPlane {
  /** Whether it is only one bar, without cards. */
  readonly folded: boolean;
  readonly frame: Rect;
  /** The corner that is cut out of an open frame for kubectl, which isn't part of the control plane. */
  readonly notch?: Rect;
  /** The button that names the frame and folds it. */
  readonly title: Rect;
  readonly cards: ReadonlyMap<CardId, Rect>;
  /** The points of each card's wire, from the API server to the card. */
  readonly cardWires: ReadonlyMap<CardId, readonly Point[]>;
  /** The cards that are too narrow for a decision until they open. */
  readonly closed?: readonly CardId[];
  /** Takes the place of a single etcd card. */
  readonly etcdGroup?: EtcdGroup;
  /** The band under the folded bar, in which a subject such as a disruption budget is drawn. */
  readonly subject?: Rect;
  readonly servers: readonly ApiServer[];
  /** The outline of each of several machines, around the components that run on it. */
  readonly machines: readonly Rect[];
  /** The load balancer in front of several API servers. */
  readonly balancer?: Rect;
  /** What the nodes' wires end on: the load balancer, or else the API server. */
  readonly bar: Rect;
}

export const isExternalEtcd = (id: CardId): boolean => id.startsWith('etcd-');
export const isEtcd = (id: CardId): boolean => isExternalEtcd(id) || /^etcd(:\d+)?$/.test(id);

/** Splits a card ID into what the card shows and the index of its control plane. */
export function parseCardId(id: CardId): { readonly process: string; readonly index: number } {
  const [process = '', index = '0'] = id.split(':');
  return { process, index: Number(index) };
}

/** The height of a card that has one line. */
export const ROW = 24;
export const ROW_GAP = 4;
/** The width of the space that a vertical wire runs in. */
export const WIRE_LANE = 10;
const TITLE_WIDTH = 138;
const FOLDED_HEIGHT = 30;
const KUBECTL_WIDTH = 82;
const STAGE_WIDTH = 76;
/** The request stages need room for the API server's name on their left. Its counters are on their right, if they fit. */
const [MIN_WIDTH_FOR_STAGES, COUNTERS_WIDTH] = [590, 160];

/** On a phone: the widths of the scheduler, the controller manager and etcd, and their shares of the rest if none is open. */
const SHORT_ROW = { widths: [76, 82, 70], shares: [0.15, 0.28, 0.57], gap: 5, height: 70, open: 150 };

const hasShortRow = ({ opened, components, etcd }: ControlPlaneInput, compact: boolean): boolean =>
  compact && opened !== undefined && components.length === 2 && etcd.length === 0;

/** The range of heights for the row of cards. */
export function cardHeights(input: ControlPlaneInput, compact: boolean): Readonly<Record<'min' | 'max', number>> {
  if (hasShortRow(input, compact)) return { min: 52, max: SHORT_ROW.height };
  const stacked = input.components.length - (compact ? 0 : 2);
  const min = Math.max(52, input.etcd.length > 0 ? 96 : 0, stacked * (ROW + ROW_GAP) - ROW_GAP);
  return { min, max: Math.max(min, compact ? 104 : 166) };
}

/** The columns of the components' `stacks`, and then etcd's. */
function columnsOf(input: ControlPlaneInput, row: Rect, stacks: number, compact: boolean): Rect[] {
  if (hasShortRow(input, compact)) {
    const { gap } = SHORT_ROW;
    const spare = SHORT_ROW.widths.reduce((rest, width) => rest - width, row.width - 2 * gap);
    const opened = [...input.components, 'etcd'].indexOf(input.opened!);
    const shareOf = (at: number): number => (opened < 0 ? SHORT_ROW.shares[at]! : Number(at === opened));
    const widths = SHORT_ROW.widths.map((width, at) => width + spare * shareOf(at));
    return splitColumns(row, widths, gap);
  }
  const weights = stacks > 2 ? [23.7, 38, 25.6, 39] : compact ? [4, 5] : [23.7, 40.6, 35.7];
  return splitColumns(row, [...weights.slice(0, stacks), weights.at(-1)!], WIRE_LANE);
}

export const TITLE: Rect = { x: 0, y: 0, width: TITLE_WIDTH, height: ROW };

/** Puts kubectl at the start of `row`, and the bar that it talks to in the rest. `above` is the free height over them. */
export function besideKubectl(row: Rect, above: number, padding: number) {
  const gap = row.width >= 700 ? 24 : 12;
  const rect = { ...row, x: 0, width: KUBECTL_WIDTH };
  const bar = { ...row, x: rightOf(rect) + gap, width: rightOf(row) - rightOf(rect) - gap };
  const top = row.y - Math.floor(above / 2);
  return {
    bar,
    notch: { x: 0, y: top, width: rightOf(rect) + gap / 2, height: bottomOf(row) + padding - top },
    kubectl: { id: 'kubectl', rect, wire: [bar.x, rightOf(rect)].map((x) => ({ x, y: centerOf(bar).y })) },
  };
}

/** The room that the API server's icon and name take at the start of its bar. */
export const serverNameWidth = ({ width }: Rect): number => (width >= 400 ? 140 : width >= 170 ? 128 : 108);

/** Where a card's wire meets the bar: under its center, or past the API server's name if the card reaches that far. */
export function wireX(bar: Rect, card: Rect): number {
  const reached = [bar.x + serverNameWidth(bar) + 2, bar.x + 60, bar.x + 14].find((x) => x <= rightOf(card) - 8);
  return Math.max(centerOf(card).x, reached ?? 0);
}

/** A vertical wire at `x`, from the bar's edge at `fromY` to `toY`. If the bar starts further right, it turns at `turnY`. */
export function wireFrom(bar: Rect, x: number, [fromY, turnY, toY]: readonly [number, number, number]): Point[] {
  const start = Math.max(x, bar.x + 8);
  const turn = start > x ? [start, x].map((at) => ({ x: at, y: turnY })) : [];
  return [{ x: start, y: fromY }, ...turn, { x, y: toY }];
}

/** A wire from the top of `bar` up to the bottom of `card`. */
export const wireUp = (bar: Rect, card: Rect, x = wireX(bar, card)): Point[] =>
  wireFrom(bar, x, [bar.y, bottomOf(card) + 2, bottomOf(card)]);

/** Under the scheduler, the controller manager gets the room for its heartbeats. */
const heightsIn = ({ height }: Rect, ids: readonly CardId[]): number[] =>
  ids.length === 2 && ids[0] === 'kube-scheduler' && height >= 88 ? [33, height - 33 - ROW_GAP] : equal(ids.length);

/** Stacks cards in a column. The lowest one is wired straight down, and the others along the column's right side. */
export function stackCards(
  ids: readonly CardId[],
  column: Rect,
  bar: Rect,
  heights = heightsIn(column, ids),
): { readonly id: CardId; readonly rect: Rect; readonly wire: readonly Point[] }[] {
  const x = rightOf(column) + WIRE_LANE / 2;
  return splitRows(column, heights, ROW_GAP).map((rect, index) => {
    const center = centerOf(rect);
    const beside = [
      { x, y: bar.y },
      { x, y: center.y },
      { x: rightOf(rect), y: center.y },
    ];
    return {
      id: ids[index]!,
      rect,
      wire: index === ids.length - 1 ? wireUp(bar, rect) : beside,
    };
  });
}

/** Lays out a single control plane: a row of cards `cardHeight` high, with the API server as a bar under them. */
export function layoutControlPlane(
  input: ControlPlaneInput,
  width: number,
  cardHeight: number,
  compact: boolean,
  spacing: Pick<Spacing, 'wires' | 'bar'> = USUAL_SPACING,
): ControlPlane {
  const [padding, barHeight] = compact ? [4, ROW] : [width >= 700 ? 10 : 6, spacing.bar];
  const below = compact ? 4 : 6;
  const row = { x: padding, y: ROW, width: width - 2 * padding, height: cardHeight };
  const lowest = { ...row, y: bottomOf(row) + spacing.wires, height: barHeight };
  const { bar, notch, kubectl } = besideKubectl(lowest, spacing.wires, below);
  const isShort = hasShortRow(input, compact);
  const stacks = (compact && !isShort ? [input.components] : stacksOf(input.components)).filter((ids) => ids[0]);
  const columns = columnsOf(input, row, stacks.length, compact);
  const etcd = layoutEtcd(input.etcd, columns.at(-1)!, bar);
  const cards = [...stacks.flatMap((ids, index) => stackCards(ids, columns[index]!, bar)), ...etcd.cards, kubectl];
  const stages = input.detailed && !compact && bar.width >= MIN_WIDTH_FOR_STAGES ? stagesIn(bar) : [];
  const store = { x: centerOf(stages.at(-1) ?? columns.at(-1)!).x, y: bar.y };
  return {
    folded: false,
    frame: { x: 0, y: 0, width, height: bottomOf(bar) + below },
    notch,
    machines: [],
    title: TITLE,
    cards: new Map(cards.map(({ id, rect }) => [id, rect])),
    cardWires: new Map(cards.map(({ id, wire }) => [id, wire])),
    ...(isShort && { closed: cards.flatMap(({ id, rect }) => (rect.width < SHORT_ROW.open ? id : [])) }),
    ...(etcd.group && { etcdGroup: etcd.group }),
    servers: [{ machine: input.controlPlanes[0]!, rect: bar, store, stages }],
    bar,
  };
}

/** Lays out the control plane as one bar. The nodes' wires end on it. */
export function layoutFolded({ controlPlanes }: ControlPlaneInput, width: number): ControlPlane {
  const bar = { x: 0, y: 0, width, height: FOLDED_HEIGHT };
  const store = { x: centerOf(bar).x, y: bottomOf(bar) };
  return {
    folded: true,
    frame: bar,
    title: { ...bar, width: TITLE_WIDTH },
    cards: new Map(),
    cardWires: new Map(),
    servers: controlPlanes.map((machine) => ({ machine, rect: bar, store, stages: [] })),
    machines: [],
    bar,
  };
}

/** The first two components get a column each. Any others share a third one. */
const stacksOf = (ids: readonly CardId[]): (readonly CardId[])[] => [ids.slice(0, 1), ids.slice(1, 2), ids.slice(2)];

/** One card, or a group of external members. */
function layoutEtcd(members: readonly string[], column: Rect, bar: Rect) {
  if (members.length === 0) return { cards: stackCards(['etcd'], column, bar), group: undefined };
  const group = layoutEtcdGroup(column, members.length);
  return { cards: group.members.flatMap((rect, at) => stackCards([members[at]!], rect, bar)), group };
}

function stagesIn(bar: Rect): Rect[] {
  const width = requestStages.length * (STAGE_WIDTH + 12) - 12;
  const after = bar.width >= MIN_WIDTH_FOR_STAGES + COUNTERS_WIDTH ? COUNTERS_WIDTH : 12;
  const row = { x: rightOf(bar) - after - width, y: bar.y + Math.floor((bar.height - 18) / 2), width, height: 18 };
  return splitColumns(row, equal(requestStages.length), 12);
}

/** The ID of the actor that a card shows. For a machine's card, the machine's name. */
export function actorOf(id: CardId, servers: readonly ApiServer[]): string {
  if (isExternalEtcd(id)) return `${id}/etcd`;
  if (id === 'kubectl') return 'users/kubectl';
  const { process, index } = parseCardId(id);
  const { machine } = servers[index]!;
  return process === 'control-plane' ? machine : `${machine}/${process}`;
}
