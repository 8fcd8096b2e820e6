import { bottomOf, rightOf, type Point, type Rect, type Size } from '../../kit/look/geometry.ts';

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
  /** The name, the steps' numbers and the status. */
  readonly header: Rect;
  /** The kubelet, the container runtime and kube-proxy. A narrow card has them in two or three rows. */
  readonly daemons?: Rect;
  readonly pods: Rect;
  /** A failure's status. */
  readonly footer?: Rect;
}

/** The lowest card that shows its daemons, in up to two rows. */
export const WITH_DAEMONS_HEIGHT = 124;
/** The room for the kubelet above the runtime, each with its role. */
export const LARGE_DAEMONS = { width: 150, height: 106 };
/** A lower card has no room for a failure's status under a named pod. */
export const WITH_FOOTER_HEIGHT = 100;
/** The heights of a failure's status as two columns in a box, as one line, and as two. */
export const STATUS_HEIGHT = { box: 44, line: 19, lines: 35 };
/** From this width, a card has an icon, and room for its status in a box. */
export const WIDE_NODE = 222;
/** The narrowest cards that have their daemons in one, two and three rows. */
const DAEMON_ROWS = [202, 122, 84];
const LINE = 19;
const rowsHeight = (rows: number): number => rows * (LINE + 3) - 3;
/** A lower card has no room for a failure's status under a row of dots. */
const WITH_STATUS_HEIGHT = 74;
/** Where a node's name starts, after its status sign. */
export const NAME_INSET = 22;
/** A wide card has a server's icon there instead. */
export const nameInset = ({ width, isRow }: CardShape): number => (width >= WIDE_NODE && !isRow ? 32 : NAME_INSET);

/** The widths of a row's name plate and of a failure's status, and the heights for one line and for two. */
export const NODE_ROW = { plate: 98, status: 112, oneLine: 25, twoLines: 39 };

/** A failure's status is on the right of a row's pods. */
function rowRegions({ width, height }: Size, hasStatus: boolean): NodeRegions {
  const header = { x: -1, y: -1, width: NODE_ROW.plate, height };
  const inside = { x: NODE_ROW.plate + 2, y: 2, width: width - NODE_ROW.plate - 8, height: height - 6 };
  const pods = { ...inside, width: inside.width - (hasStatus ? NODE_ROW.status + 6 : 0) };
  const status = { ...inside, x: rightOf(inside) - NODE_ROW.status, width: NODE_ROW.status };
  return { header, pods, ...(hasStatus && { footer: status }) };
}

/** `hasStatus`: whether the footer must hold two lines of text, even if that takes space from the pods. */
export function nodeRegions(
  { width, height, isRow, isPlain, hasLargeDaemons }: CardShape,
  hasStatus = false,
): NodeRegions {
  if (isRow) return rowRegions({ width, height }, hasStatus);
  const padding = width >= 240 ? 10 : width >= 176 ? 7 : 4;
  // The card's border is 1 px wide.
  const row = (y: number, rowHeight: number): Rect => ({
    x: padding,
    y,
    width: width - 2 * padding - 2,
    height: rowHeight,
  });
  const isWide = width >= WIDE_NODE;
  const isRoomy = isWide && height >= 150;
  const header = { x: -1, y: -1, width, height: isRoomy ? 32 : height >= 100 ? 25 : 21 };
  const rows = DAEMON_ROWS.findIndex((least) => width >= least) + 1;
  const hasDaemons = !isPlain && rows > 0 && height >= WITH_DAEMONS_HEIGHT + (rows > 2 ? rowsHeight(rows) : 0);
  const isLarge = hasLargeDaemons && width >= LARGE_DAEMONS.width && height >= LARGE_DAEMONS.height + 74;
  const daemonsHeight = isLarge ? LARGE_DAEMONS.height : rowsHeight(rows);
  const daemons = hasDaemons ? row(bottomOf(header), daemonsHeight) : undefined;
  const footerHeight = isRoomy ? STATUS_HEIGHT.box : isWide ? STATUS_HEIGHT.line : STATUS_HEIGHT.lines;
  const end = height - (isRoomy ? padding + 1 : 5);
  const footer = hasStatus && height >= WITH_STATUS_HEIGHT ? row(end - footerHeight, footerHeight) : undefined;
  const gap = daemons ? (isRoomy ? 8 : 5) : isPlain && height >= WITH_DAEMONS_HEIGHT ? 12 : 3;
  const top = bottomOf(daemons ?? header) + gap;
  const pods = row(top, (footer ? footer.y - 3 : end) - top);
  return { header, pods, ...(daemons && { daemons }), ...(footer && { footer }) };
}

/** Processes that handle packets. Their messages use the bottom edge of the card. */
const NETWORKING = new Set(['kube-proxy', 'linux', 'coredns', 'ingress-nginx', 'nginx-gateway', 'webhook-certgen']);

/** The distances from the start of the daemons' row, in pixels. The CNI plugin has no badge, and is at its end. */
const BADGE_CENTERS: Readonly<Record<string, number>> = { kubelet: 26, containerd: 90, 'kube-proxy': 166, cni: 210 };

/** The point on a node's card where the messages of one of its processes start and end. */
export function portOf(node: Rect & CardShape, component: string): Point {
  const at = (share: number, y: number): Point => ({ x: Math.round(node.x + node.width * share), y });
  if (node.isRow && !NETWORKING.has(component)) return at(component === 'kubelet' ? 0.3 : 0.5, node.y);
  const { header, daemons } = nodeRegions(node);
  if (NETWORKING.has(component) && !(daemons && component === 'kube-proxy'))
    return at(component === 'kube-proxy' || component === 'linux' ? 0.7 : 0.85, bottomOf(node));
  const y = node.y + (daemons ? daemons.y : bottomOf(header) + 4);
  if (!daemons) return at(component === 'kubelet' ? 0.42 : 0.6, y);
  // In three rows, the runtime is reached from its side.
  if (daemons.height === rowsHeight(3) && component !== 'kubelet' && component !== 'kube-proxy')
    return { x: node.x + daemons.x + 66, y: y + Math.round(daemons.height / 2) };
  const isBelow = component === 'kube-proxy' && daemons.height > LINE;
  const x = isBelow ? 36 : (BADGE_CENTERS[component] ?? BADGE_CENTERS['containerd']!);
  return { x: node.x + Math.min(daemons.x + x, node.width - 12), y: isBelow ? y + daemons.height : y };
}

/** The path between two processes of one node. It runs under their badges, or along a row's bottom edge. */
export function pathInNode(node: Rect & CardShape, from: string, to: string): Point[] {
  const endOf = (component: string): Point =>
    node.isRow && !NETWORKING.has(component)
      ? { x: Math.round(node.x + node.width * (component === 'kubelet' ? 0.32 : 0.66)), y: bottomOf(node) }
      : portOf(node, component);
  const { daemons } = nodeRegions(node);
  const under = (at: Point): Point =>
    daemons?.height === LINE && at.y === node.y + daemons.y ? { ...at, y: at.y + LINE + 5 } : at;
  const [start, end] = [under(endOf(from)), under(endOf(to))];
  return [start, { x: end.x, y: start.y }, end];
}
