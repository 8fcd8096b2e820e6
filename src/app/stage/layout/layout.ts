import { MAX_DETAILED_NODES } from '../../../protocol/index.ts';
import type { ObjectLayerName } from '../object-layers/choose-layer.ts';
import { cloudSpace, insideCloud, layoutCloud, NO_CLOUD, withCloudBand, type Cloud } from './cloud.ts';
import {
  cardHeights,
  layoutControlPlane,
  layoutFolded,
  type ControlPlane,
  type ControlPlaneInput,
} from './control-plane.ts';
import { cardIdOf, layoutControlPlanes } from './control-planes.ts';
import { bottomOf, clamp, rightOf, type Rect, type Size } from '../../kit/look/geometry.ts';
import type { HeldNode } from './held-node.ts';
import { compareNames } from './names.ts';
import { NODE_ROW, WITH_DAEMONS_HEIGHT, WITH_FOOTER_HEIGHT } from './node-card.ts';
import { layoutNodeRows } from './node-rows.ts';
import { DISK_TRACKS, FULL_CARD, NARROW_NETWORK, spacingIn, USUAL_SPACING, type Spacing } from './spacing.ts';
import { objectLayerLane, withObjectLayer } from './object-layer.ts';
import { layoutTraffic, type Traffic, type TrafficInput } from './traffic.ts';
import { wiresOf, type Wire } from './wires.ts';
import {
  groupsOf,
  layoutWorkers,
  preferredHeight,
  shapedNodes,
  type Worker,
  type WorkerLevel,
  type Workers,
} from './workers.ts';
import { layoutPlayed, playedQueue, type PlayedCards } from './played.ts';

/**
 * `auto` folds the control plane if the nodes are cramped, and `if-needed` only if they don't fit at all. `aside` is like
 * `auto`, but always folds it on a phone.
 */
export type Fold = 'open' | 'folded' | 'auto' | 'aside' | 'if-needed';

export interface LayoutInput extends ControlPlaneInput, TrafficInput {
  /** The space to fill. The result is taller only if the content doesn't fit at its smallest readable size. */
  readonly size: Size;
  /** See `Viewport`. */
  readonly isProjected?: boolean;
  readonly workers: readonly Worker[];
  /** Whether zones get frames even if each has only one node. They do anyway with `detailed`. */
  readonly namesZones?: boolean;
  /** The nodes that get a card first if not all do, most important first. */
  readonly subjects?: readonly string[];
  /** The nodes that show a failure's status. */
  readonly failed?: readonly string[];
  /** The number of lines that layers add to each pod. The nodes keep room for them. */
  readonly podLines?: number;
  /** Set while a slide builds up the diagram. See `CardShape`. */
  readonly daemons?: 'hidden' | 'large' | undefined;
  readonly played?: PlayedCards | undefined;
  /** What a folded control plane draws under its name. */
  readonly subject?: ObjectLayerName | undefined;
  /** The default is `open`. */
  readonly fold?: Fold;
}

/** The position of everything on the stage. It doesn't depend on pods, so nothing moves when they come and go. */
export interface Layout extends Size, ControlPlane, Workers, Traffic {
  /** Whether the stage is phone-sized, so that cards show little more than their names. */
  readonly compact: boolean;
  /** Whether each node is a row. */
  readonly hasRows: boolean;
  /** Where the pods without a node are drawn. */
  readonly pending: Rect;
  /** The band between the control plane and the worker nodes. No name is in it, so labels can go there. */
  readonly lane: Rect;
  /** The y coordinate at which packets travel between nodes. */
  readonly networkY: number;
  readonly wires: ReadonlyMap<string, Wire>;
  readonly cloud?: Cloud;
  readonly held?: HeldNode;
}

const isNarrow = ({ width }: Size): boolean => width < 500;
const isPhone = ({ size, isProjected }: LayoutInput): boolean => isNarrow(size) && !isProjected;
const isCompact = (size: Size): boolean => isNarrow(size) || size.height < 300;
/** Whether there is so little room that gaps and bars get their smallest sizes. */
const isTight = (size: Size): boolean => isCompact(size) || size.height < 440;

/** The height of the pending pods at the bottom of a scheduler's card, which leaves two lines for a decision. 0 if it's too low. */
export const pendingHeightIn = (cardHeight: number, isClosed = false): number =>
  cardHeight < 64 && !isClosed ? 0 : cardHeight < 72 ? 20 : Math.max(clamp(cardHeight - 74, 26, 52), cardHeight - 90);

/** A level of detail. */
interface Level extends WorkerLevel, Pick<TrafficInput, 'hasFewServices'> {
  readonly folded: boolean;
  /** Whether nodes are side by side even on a phone, which takes less height. */
  readonly hasColumns?: boolean;
  /** The space around the API server, if it gets more than usual. */
  readonly spacing?: Spacing;
}

/** A larger cluster scrolls instead of leaving nodes out. */
export const MAX_FITTED_NODES = 12;
/** The number of cards with pod names that fit side by side on a phone. */
const PHONE_COLUMNS = 3;

/** A phone's stage of less height has no room for a row of Services, the users' row and whole control plane cards. */
const LOW_PHONE = 371;

/** The height of a row whose pods have two lines. */
const ROOMY_ROW = NODE_ROW.twoLines + 2;

/** Lays out the control plane, the worker nodes and the traffic from top to bottom, at the richest level that fits. */
export function layoutStage(input: LayoutInput): Layout {
  const { fold = 'open', size } = input;
  const first = arrange(input, { folded: fold === 'folded' || (fold === 'aside' && isPhone(input)) });
  // On a small stage, a card needs room for a failure's status. Elsewhere it should keep its components too.
  const least = first.hasRows ? ROOMY_ROW : first.compact ? WITH_FOOTER_HEIGHT : WITH_DAEMONS_HEIGHT;
  const isCramped =
    fold !== 'open' &&
    (fold !== 'if-needed' || first.hasRows) &&
    [...first.nodes.values()].some(({ height }) => height < least);
  if (!isCramped && first.height <= size.height) return withSpacing(input, first);
  // In a new cluster, several control planes are the subject, so a phone's nodes give up their rows for them.
  if (fold === 'if-needed' && first.hasRows && first.balancer && input.workers.length <= PHONE_COLUMNS) {
    const open = arrange(input, { folded: false, isLow: true, hasFewServices: true, hidden: [], hasColumns: true });
    if (open.height <= size.height && open.width <= size.width) return open;
  }
  const folded = fold !== 'open';
  for (const level of levelsOf(input, folded)) {
    const layout = arrange(input, level);
    if (layout.height <= size.height) return layout;
  }
  return arrange(input, { folded });
}

/** Widens the gaps around a single API server by the height that `layout` can spare. */
function withSpacing(input: LayoutInput, layout: Layout): Layout {
  if (layout.folded || layout.compact || layout.balancer || input.played) return layout;
  const spacing = spacingIn({
    cards: layout.bar.y - USUAL_SPACING.wires - (layout.etcdGroup?.frame ?? layout.cards.get('etcd')!).y,
    leastCards: cardHeights(input, false).min,
    nodes: [...layout.nodes.values()],
    podLines: input.podLines ?? 0,
    isProjected: input.isProjected,
    unused: input.size.height - layout.height,
  });
  return spacing ? arrange(input, { folded: false, spacing }) : layout;
}

/** From the richest to the poorest: lower cards, fewer Services, no zones, and then one node fewer at a time. */
function* levelsOf(input: LayoutInput, folded: boolean): Generator<Level> {
  const { workers, subjects = [] } = input;
  if (workers.length > MAX_FITTED_NODES) return;
  yield { folded };
  yield { folded, isLow: true };
  const least = { folded, isLow: true, hasFewServices: true };
  yield least;
  if (input.namesZones || hasZones(input)) yield { ...least, hasColumns: true };
  yield { ...least, hidden: [] };
  if (workers.length <= PHONE_COLUMNS) yield { ...least, hidden: [], hasColumns: true };
  const names = workers.map(({ name }) => name).sort(compareNames);
  const ranked = [...new Set([...subjects.filter((name) => names.includes(name)), ...names])];
  for (let count = ranked.length - 1; count > 0; count--)
    yield { ...least, hidden: ranked.slice(count).sort(compareNames) };
}

function arrange(given: LayoutInput, { folded, hasFewServices = false, spacing, ...level }: Level): Layout {
  const hasBand = given.hasCloud === true && folded && !(given.fold === 'folded' && given.subject);
  const space = given.hasCloud ? cloudSpace(given.size, hasBand) : NO_CLOUD;
  const input = { ...given, hasFewServices: hasFewServices || given.size.height < LOW_PHONE, cloudSpace: space };
  const { width, height } = input.size;
  const compact = isCompact(input.size);
  const tight = isTight(input.size);
  const count = input.workers.length;
  const subject = input.fold === 'folded' ? input.subject : undefined;
  const hasColumns = level.hasColumns || input.played || ((subject || hasBand) && count <= PHONE_COLUMNS);
  const hasRows = isPhone(input) && !hasColumns && count > 0 && count <= MAX_FITTED_NODES;
  const hasList = hasRows && Boolean(level.hidden?.length);
  const laneHeight = hasList ? 26 : subject ? objectLayerLane(subject, compact) : (spacing ?? USUAL_SPACING).lane;
  const tracks = Math.min(input.disks?.length ?? 0, DISK_TRACKS.count) * DISK_TRACKS.pitch;
  const networkGap = tracks + (compact ? NARROW_NETWORK : (spacing ?? USUAL_SPACING).network);
  const trafficHeight = layoutTraffic(input, width, 0, compact, tight).bottom;
  const below = laneHeight + networkGap + trafficHeight;
  const components = folded ? layoutFolded(input, width) : controlPlaneOf(input, height - below - space.top, spacing);
  const controlPlane = subject
    ? withObjectLayer(components, subject, compact)
    : hasBand
      ? withCloudBand(components, input.components, input.size)
      : components;
  const band = hasBand ? controlPlane.bar : undefined;
  const lane = {
    x: 0,
    y: bottomOf(band ?? controlPlane.subject ?? controlPlane.frame) + space.top,
    width,
    height: laneHeight,
  };
  const area = insideCloud({ x: 0, y: bottomOf(lane), width, height: height - lane.y - below }, space);
  const { bottom: workersBottom, ...workers } = hasRows
    ? layoutNodeRows(input, area, level)
    : layoutWorkers(input.workers, area, tight, input.detailed || input.namesZones === true, level);
  const { bottom, ...traffic } = layoutTraffic(input, width, workersBottom + networkGap, compact, tight);
  const isPlain = subject !== undefined || (hasBand && input.fold === 'folded') || input.daemons === 'hidden';
  return {
    width: controlPlane.frame.width,
    height: bottom,
    compact,
    hasRows,
    lane: hasList ? { ...lane, width: workers.moreNodes!.rect.x } : lane,
    pending:
      input.played?.['kube-scheduler'] && !folded
        ? playedQueue(controlPlane.cards.get('kube-scheduler')!)
        : pendingOf(controlPlane, lane, input.leadingScheduler),
    networkY: workersBottom + (networkGap + tracks) / 2,
    wires: wiresOf(controlPlane, workers),
    ...controlPlane,
    ...workers,
    ...(input.daemons === 'large' && { nodes: shapedNodes(workers, { hasLargeDaemons: true }) }),
    ...(isPlain && { nodes: shapedNodes(workers, { isPlain: true }) }),
    ...(input.hasCloud && { cloud: layoutCloud({ ...input, band, lane, workersBottom, traffic }, space) }),
    ...traffic,
  };
}

const hasZones = ({ workers, detailed, namesZones = false }: LayoutInput): boolean =>
  groupsOf(workers, detailed || namesZones, undefined, Infinity).length > 1;

/** Gives the cards the height that the worker nodes can spare. `height` is what the two share. */
function controlPlaneOf(input: LayoutInput, height: number, spacing: Spacing | undefined): ControlPlane {
  const { width } = input.size;
  const [compact, tight] = [isCompact(input.size), isTight(input.size)];
  if (spacing) return layoutControlPlane(input, width, spacing.cards, compact, spacing);
  if (input.played) return layoutPlayed(input, input.played, width, height);
  const count = input.workers.length;
  const wanted =
    count > MAX_DETAILED_NODES
      ? Infinity
      : Math.max(
          preferredHeight(count, width, compact, hasZones(input)),
          isPhone(input) ? count * (ROOMY_ROW + 3) - 3 : 0,
        );
  if (input.controlPlanes.length > 1) {
    const least = bottomOf(layoutControlPlanes(input, width, tight).frame);
    return layoutControlPlanes(input, width, tight, Math.max(0, height - least - wanted));
  }
  const { min, max } = cardHeights(input, compact);
  const spare = height - bottomOf(layoutControlPlane(input, width, min, compact).frame) - wanted;
  // Once the cards are whole, the nodes get room for more pods, and then two thirds of the rest.
  const cardHeight =
    Math.min(min + spare, FULL_CARD) + Math.max(0, min + spare - FULL_CARD - (count > 4 ? 130 : 90)) / 3;
  return layoutControlPlane(input, width, Math.floor(clamp(cardHeight, min, max)), compact);
}

/** The widths of the scheduler's short name and of a step's number, each with the card's padding. */
const [SCHEDULER_NAME, SCHEDULER_NUMBER] = [70, 27];

/**
 * Pending pods wait in the leading scheduler's card: at its bottom, or beside its name. They are beside the title if
 * several schedulers have low cards or no leader.
 */
function pendingOf({ folded, frame, cards, closed, servers, title }: ControlPlane, lane: Rect, leader = 0): Rect {
  if (folded) return { x: rightOf(title), y: 3, width: Math.min(330, Math.round(frame.width * 0.3)), height: 24 };
  const card = cards.get(cardIdOf('kube-scheduler', leader));
  if (servers.length > 1 && pendingHeightIn(card?.height ?? 0) === 0)
    return { ...title, x: rightOf(title) + 4, width: Math.min(330, frame.width - rightOf(title) - 10) };
  if (!card) return lane;
  const height = pendingHeightIn(card.height, closed?.includes('kube-scheduler'));
  if (height === 0)
    return {
      x: card.x + SCHEDULER_NAME,
      y: card.y,
      width: Math.max(24, card.width - SCHEDULER_NAME - SCHEDULER_NUMBER),
      height: 20,
    };
  const inset = card.height < 72 ? 5 : 9;
  return { x: card.x + inset, y: bottomOf(card) - height - inset + 1, width: card.width - 2 * inset, height };
}
