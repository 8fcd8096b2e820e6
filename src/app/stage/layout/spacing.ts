// The space around the API server, in which objects travel between the components.
import { clamp, type Rect } from '../../kit/look/geometry.ts';

/** Heights in stage pixels, from top to bottom. */
export interface Spacing {
  /** The row of control plane cards. */
  readonly cards: number;
  /** The wires between the cards and the API server. */
  readonly wires: number;
  readonly bar: number;
  /** The band between the control plane's frame and the worker nodes. */
  readonly lane: number;
  /** The gap between the worker nodes and the Services. */
  readonly network: number;
}

/** The spacing of a stage that has no height to spare. */
export const USUAL_SPACING = { wires: 8, bar: 26, lane: 22, network: 10 };
export const NARROW_NETWORK = 8;
/** The disks' wires run above the Services' wires, and widen that gap. More disks than `count` share their tracks. */
export const DISK_TRACKS = { count: 4, pitch: 5 };
const MOST_SPACING = { wires: 40, bar: 30, lane: 30, network: 22 };

/** The height of a card with its name and three lines. */
export const FULL_CARD = 108;
/** A node's card gets no higher than this. */
export const MAX_NODE_HEIGHT = 260;
/** More nodes than this share a row only as narrow cards. */
const FEW_NODES = 4;

/** A node of this height has two rows of pods with their workloads and suffixes, and one more line. */
const TWO_ROWS_HEIGHT = 176;
/** The heights for two rows of pods that have one, two or three more lines. */
const WITH_LINES_HEIGHTS = [184, 216, 244];

/** The narrowest card with two small pods side by side. A projector makes do with that, for the travelers' sake. */
const TWO_PODS_WIDTH = 150;

/** The height that a node doesn't give up. A narrow card stacks its pods, so it has a use for all of its height. */
const keptHeight = ({ width }: Rect, count: number, podLines: number, isProjected = false): number =>
  count > FEW_NODES || width < (isProjected ? TWO_PODS_WIDTH : 176)
    ? MAX_NODE_HEIGHT
    : (WITH_LINES_HEIGHTS[podLines - 1] ?? TWO_ROWS_HEIGHT);

interface Room {
  /** The height of the control plane's cards, and the least that they can have. */
  readonly cards: number;
  readonly leastCards: number;
  readonly nodes: readonly Rect[];
  /** The number of lines that layers add to each pod, from 0 to 3. */
  readonly podLines: number;
  /** The height that is left under everything. */
  readonly unused: number;
  readonly isProjected?: boolean | undefined;
}

/** Shares the height that a layout with `USUAL_SPACING` can spare among its gaps. Returns undefined if there is none. */
export function spacingIn({ cards, leastCards, nodes, podLines, unused, isProjected }: Room): Spacing | undefined {
  const [node] = nodes;
  if (!node || nodes.some(({ y }) => y !== node.y)) return undefined;
  const ofNodes = unused + node.height - keptHeight(node, nodes.length, podLines, isProjected);
  if (ofNodes < 0) return undefined;
  const ofCards = Math.max(0, cards - Math.max(FULL_CARD, leastCards));
  const parts = ['wires', 'bar', 'lane', 'network'] as const;
  const wanted = parts.reduce((sum, part) => sum + MOST_SPACING[part] - USUAL_SPACING[part], 0);
  const share = Math.min(1, (ofNodes + ofCards) / wanted);
  const grown = { ...USUAL_SPACING };
  for (const part of parts) grown[part] += Math.floor(share * (MOST_SPACING[part] - USUAL_SPACING[part]));
  const taken = parts.reduce((sum, part) => sum + grown[part] - USUAL_SPACING[part], 0);
  // The cards give a third, as they take a third when the stage grows.
  const fromCards = clamp(Math.max(Math.floor((taken - unused) / 3), taken - ofNodes), 0, ofCards);
  return taken > 0 ? { ...grown, cards: cards - fromCards } : undefined;
}
