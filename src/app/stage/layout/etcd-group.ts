import { bottomOf, equal, rightOf, splitColumns, type Rect } from '../../kit/look/geometry.ts';

/** The frame around what belongs to a replicated etcd. */
export interface EtcdGroup {
  readonly frame: Rect;
  /** Its name and its quorum, on one or two lines. */
  readonly summary: Rect;
  /** The cards of external members, along the bottom edge. Members on control plane nodes aren't in the frame. */
  readonly members: readonly Rect[];
  /** Absent if there is no room for a line of it. */
  readonly desiredState?: Rect;
}

/** The height of a line of the summary. */
export const SUMMARY_LINE = 17;
const PADDING = 4;
const GAP = 3;
/** A member's card has a name bar and its role under it. */
const MEMBER = { width: 54, height: 36, roomyHeight: 48 };
const LIST = { width: 250, height: 26 };

/** The width in which `count` members have room for their names. */
export const etcdGroupWidth = (count: number): number => count * (MEMBER.width + GAP) - GAP + 2 * PADDING;

/** The height of a group with a one-line summary and `count` members. */
export const etcdBandHeight = (count: number): number => SUMMARY_LINE + 2 * PADDING + (count > 0 ? MEMBER.height : 0);

/** Puts the desired state between the summary and the members, or beside them if the frame is wide and low. */
export function layoutEtcdGroup(frame: Rect, count: number): EtcdGroup {
  const [x, y] = [frame.x + PADDING, frame.y + PADDING];
  const inner = { x, y, width: frame.width - 2 * PADDING, height: frame.height - 2 * PADDING };
  const isBeside = frame.height < 90 && inner.height >= LIST.height && inner.width >= 2 * LIST.width + 40;
  const own = isBeside ? { ...inner, width: inner.width - LIST.width - 2 * GAP } : inner;
  const isRoomy = frame.height >= 150;
  const summary = { ...own, height: isRoomy ? 2 * SUMMARY_LINE + 8 : SUMMARY_LINE };
  const height = count === 0 ? 0 : isRoomy ? MEMBER.roomyHeight : MEMBER.height;
  const row = { ...own, y: bottomOf(own) - height, height };
  const list = isBeside
    ? { ...inner, x: rightOf(inner) - LIST.width, width: LIST.width }
    : { ...own, y: bottomOf(summary), height: row.y - bottomOf(summary) - (count > 0 ? GAP : 0) };
  return {
    frame,
    summary,
    members: splitColumns(row, equal(count), GAP),
    ...(list.height >= LIST.height && { desiredState: list }),
  };
}
