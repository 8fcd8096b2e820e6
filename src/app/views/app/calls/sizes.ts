import { clamp } from '../../../kit/look/geometry.ts';
import type { Measure } from '../../drawing/model.ts';
import type { SizeOf } from './layout.ts';
import { rowOf, type Card } from './model.ts';
import type { GraphPainter } from './words.ts';

/** The measurements of the cards at one level of detail. */
export interface CardSize {
  /** 3: the name, the pods and the status each have a line. 2: the pods are beside the name. 1: so is the status. */
  readonly lines: 1 | 2 | 3;
  readonly height: number;
  /** The width that it needs for its status and buttons, and the one that it takes if there is room. */
  readonly minWidth: number;
  readonly width: number;
  readonly padding: number;
  readonly pod: number;
  readonly nameSize: 12 | 13 | 15 | 18;
  readonly statusSize: 12 | 13 | 15;
}

export const sizes = {
  huge: {
    lines: 3,
    height: 164,
    minWidth: 176,
    width: 200,
    padding: 12,
    pod: 56,
    nameSize: 18,
    statusSize: 15,
  },
  large: {
    lines: 3,
    height: 128,
    minWidth: 150,
    width: 170,
    padding: 9,
    pod: 38,
    nameSize: 15,
    statusSize: 13,
  },
  medium: { lines: 2, height: 48, minWidth: 104, width: 150, padding: 7, pod: 18, nameSize: 13, statusSize: 12 },
  small: { lines: 2, height: 42, minWidth: 96, width: 150, padding: 4, pod: 14, nameSize: 12, statusSize: 12 },
  line: { lines: 1, height: 26, minWidth: 0, width: 0, padding: 5, pod: 14, nameSize: 12, statusSize: 12 },
} as const satisfies Record<string, CardSize>;

/** A card that isn't high enough to have its pods under its name keeps room for up to this many beside it. */
const PODS_BESIDE = 3;
const [USERS, FLAT_USERS] = [
  { minWidth: 48, height: 52 },
  { minWidth: 76, height: 20 },
];
const ROUTER = { minWidth: 100, height: 62 };

export const sidePadding = ({ padding }: CardSize): number => Math.max(7, padding + 1);

/** The width that a card keeps for its pods beside its name. It follows the desired pods, so a restart moves nothing. */
export function podsWidth(card: Card, { lines, pod }: CardSize): number {
  const row = rowOf(card);
  if (!row || lines === 3) return 0;
  // A DaemonSet keeps its pod on an unreachable node, but doesn't count it as desired.
  const count = Math.max(row.desired, row.kind === 'DaemonSet' ? row.pods.length : 0);
  return clamp(count + row.disks.length, 1, PODS_BESIDE) * (pod + 3) + 4;
}

/** Measures the cards with their whole names. The users stand upright in a layout from left to right. */
export function cardSizes(
  { graph, prefix }: Pick<GraphPainter, 'graph' | 'prefix'>,
  size: CardSize,
  measure: Measure,
  axis?: 'x' | 'y',
): SizeOf {
  const measured = graph.cards.map((card) => {
    const name = measure(card.name.replace(prefix, ''), { size: size.nameSize, bold: true });
    const own = card.type === 'users' ? (axis === 'x' ? USERS : FLAT_USERS) : card.type === 'router' && ROUTER;
    const width = Math.max((own || size).minWidth, name + 2 * sidePadding(size) + 1 + podsWidth(card, size));
    const height = card.type === 'users' && own ? own.height : Math.min((own || size).height, size.height);
    return [card.key, { width, height, roomyWidth: Math.max(width, own ? 0 : size.width) }] as const;
  });
  const byKey = new Map(measured);
  return (key) => byKey.get(key)!;
}
