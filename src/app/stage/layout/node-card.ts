import { bottomOf, rightOf, type Point, type Rect, type Size } from './geometry.ts';

export interface CardShape extends Size {
  /** Whether the name is on the left and the pods are beside it, as on a phone. */
  readonly isRow?: boolean;
  /** Whether it leaves out its daemons at any size. */
  readonly isPlain?: boolean;
  /** Whether the kubelet and the runtime are the subject. They then take kube-proxy's room, and some of the pods'. */
  readonly hasLargeDaemons?: boolean;
}

/** The regions of a node's card, relative to its corner. A region is left out if the card is too small for it. */
export interface NodeRegions {
  /** The dark bar with the name and status. */
  readonly header: Rect;
  /** The kubelet and the container runtime, facing the control plane. */
  readonly daemons?: Rect;
  readonly pods: Rect;
  /** kube-proxy, which faces the traffic, or a failure's status. */
  readonly footer?: Rect;
  /** The width of the rows under the pods, and the x coordinates at which the pods' lines pass them. */
  readonly textWidth: number;
  readonly lanes: readonly number[];
}

/** The smallest card that shows its components. */
export const WITH_DAEMONS = { width: 116, height: 124 };
/** The room for the kubelet above the runtime, each with its role. */
export const LARGE_DAEMONS = { width: 150, height: 106 };
/** A lower card has no room for a failure's status under a named pod. */
export const WITH_FOOTER_HEIGHT = 100;
export const STATUS_HEIGHT = 35;
/** A lower card has no room for a failure's status under a row of dots. */
const WITH_STATUS_HEIGHT = 74;
/** Where a node's name starts, after its status sign. */
export const NAME_INSET = 22;

/** The widths of a row's name plate and of a failure's status, and the heights for one line and for two. */
export const NODE_ROW = { plate: 98, status: 112, oneLine: 25, twoLines: 39 };

/** A failure's status is on the right of a row's pods. */
function rowRegions({ width, height }: Size, hasStatus: boolean): NodeRegions {
  const header = { x: -1, y: -1, width: NODE_ROW.plate, height };
  const inside = { x: NODE_ROW.plate + 2, y: 2, width: width - NODE_ROW.plate - 8, height: height - 6 };
  const pods = { ...inside, width: inside.width - (hasStatus ? NODE_ROW.status + 6 : 0) };
  const status = { ...inside, x: rightOf(inside) - NODE_ROW.status, width: NODE_ROW.status };
  return { header, pods, textWidth: pods.width, lanes: [width - 2], ...(hasStatus && { footer: status }) };
}

/** `hasStatus`: whether the footer must hold two lines of text, even if that takes space from the pods. */
export function nodeRegions(
  { width, height, isRow, isPlain, hasLargeDaemons }: CardShape,
  hasStatus = false,
): NodeRegions {
  if (isRow) return rowRegions({ width, height }, hasStatus);
  const padding = width >= 176 ? 7 : 4;
  // The card's border is 1 px wide.
  const row = (y: number, rowHeight: number): Rect => ({
    x: padding,
    y,
    width: width - 2 * padding - 2,
    height: rowHeight,
  });
  const header = { x: -1, y: -1, width, height: height >= 100 ? 25 : 21 };
  const hasDaemons = !isPlain && width >= WITH_DAEMONS.width && height >= WITH_DAEMONS.height;
  const isLarge = hasLargeDaemons && width >= LARGE_DAEMONS.width && height >= LARGE_DAEMONS.height + 74;
  const daemons = hasDaemons ? row(bottomOf(header) + 4, isLarge ? LARGE_DAEMONS.height : 19) : undefined;
  const footerHeight = hasStatus && height >= WITH_STATUS_HEIGHT ? STATUS_HEIGHT : hasDaemons && !isLarge ? 19 : 0;
  // A narrow card has one lane, in its padding.
  const lanes = width >= 176 ? [width - 13, width - 10, width - 7] : [width - 4];
  const textWidth = lanes[0]! - padding - (lanes.length > 1 ? 5 : 2);
  const footer = footerHeight > 0 ? { ...row(height - footerHeight - 5, footerHeight), width: textWidth } : undefined;
  const top = bottomOf(daemons ?? header) + (daemons ? 4 : isPlain && height >= WITH_DAEMONS.height ? 12 : 3);
  const pods = row(top, (footer ? footer.y - 3 : height - 5) - top);
  return { header, pods, textWidth, lanes, ...(daemons && { daemons }), ...(footer && { footer }) };
}

/** Processes that handle packets. Their messages use the bottom edge of the card. */
const NETWORKING = new Set(['kube-proxy', 'linux', 'coredns', 'ingress-nginx', 'nginx-gateway', 'webhook-certgen']);

/** The point on a node's card where the messages of one of its processes start and end. */
export function portOf(node: Rect & CardShape, component: string): Point {
  const at = (share: number, y: number): Point => ({ x: Math.round(node.x + node.width * share), y });
  if (node.isRow && !NETWORKING.has(component)) return at(component === 'kubelet' ? 0.3 : 0.5, node.y);
  if (NETWORKING.has(component))
    return at(component === 'kube-proxy' || component === 'linux' ? 0.7 : 0.85, bottomOf(node));
  const { header, daemons } = nodeRegions(node);
  const y = node.y + (daemons ? daemons.y : bottomOf(header) + 4);
  return at(component === 'kubelet' ? 0.42 : component === 'cri-dockerd' ? 0.55 : component === 'cni' ? 0.92 : 0.6, y);
}

/** The path between two processes of one node. A row shows its kubelet and its runtime at its bottom edge. */
export function pathInNode(node: Rect & CardShape, from: string, to: string): Point[] {
  const endOf = (component: string): Point =>
    node.isRow && !NETWORKING.has(component)
      ? { x: Math.round(node.x + node.width * (component === 'kubelet' ? 0.32 : 0.66)), y: bottomOf(node) }
      : portOf(node, component);
  const [start, end] = [endOf(from), endOf(to)];
  return [start, { x: end.x, y: start.y }, end];
}
