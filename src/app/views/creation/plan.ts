// Where the components are: the API server's clients above its bar, and up to two nodes under it.
import { bottomOf, clamp, splitColumns } from '../../stage/layout/geometry.ts';
import type { Rect, Room } from '../drawing/model.ts';
import { NODE_HEADER_HEIGHT } from '../drawing/parts.ts';

export interface NodePlan {
  readonly name: string;
  readonly frame: Rect;
  readonly kubelet: Rect;
  readonly runtime: Rect;
  readonly pod: Rect;
}

export interface Plan {
  /** Whether the arrows have room for words beside their numbers. */
  readonly isWide: boolean;
  readonly kubectl: Rect;
  readonly controllers: Rect;
  readonly scheduler: Rect;
  readonly etcd: Rect;
  readonly server: Rect;
  readonly nodes: readonly NodePlan[];
}

/** Leaves room for the outline of an answer. */
const MARGIN = 6;

function nodePlan(name: string, frame: Rect, isWide: boolean): NodePlan {
  const [pad, link, height] = isWide ? [10, 76, 38] : [5, 38, 26];
  const inner = { x: frame.x + pad, y: frame.y + pad, width: frame.width - 2 * pad, height };
  const [kubelet, runtime] = splitColumns(inner, [isWide ? 5 : 4, 5], link) as [Rect, Rect];
  const y = bottomOf(runtime) + pad;
  const width = Math.min(inner.width, 170);
  const pod = {
    x: inner.x + (inner.width - width) / 2,
    y,
    width,
    height: bottomOf(frame) - NODE_HEADER_HEIGHT - pad - y,
  };
  return { name, frame, kubelet, runtime, pod };
}

export function planOf(room: Room, nodes: readonly string[], isWide: boolean): Plan {
  const least = isWide
    ? { cards: 92, above: 62, bar: 32, below: 44, node: 136 }
    : { cards: 70, above: 28, bar: 20, below: 24, node: 89 };
  const spare = clamp(
    room.height - MARGIN - 2 - Object.values(least).reduce((sum, one) => sum + one),
    0,
    isWide ? 80 : 120,
  );
  const across = { x: MARGIN, width: room.width - 2 * MARGIN };
  const row = { ...across, y: MARGIN, height: least.cards + spare * 0.2 };
  const columns = splitColumns(row, isWide ? [9, 12, 17, 25] : [10, 13, 13, 31], isWide ? 14 : 8);
  const height = isWide ? 60 : 40;
  const [kubectl, controllers, scheduler] = columns.map((column) => ({ ...column, y: bottomOf(row) - height, height }));
  const server = { ...across, y: bottomOf(row) + least.above + spare * 0.3, height: least.bar };
  const band = { ...across, y: bottomOf(server) + least.below + spare * 0.25, height: least.node + spare * 0.2 };
  const frames = splitColumns(
    band,
    nodes.map(() => 1),
    isWide ? 16 : 6,
  );
  return {
    isWide,
    kubectl: kubectl!,
    controllers: controllers!,
    scheduler: scheduler!,
    etcd: columns[3]!,
    server,
    nodes: nodes.map((name, at) => nodePlan(name, frames[at]!, isWide)),
  };
}
