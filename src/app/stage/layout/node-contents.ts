import { bottomOf, centerOf, rightOf, splitColumns, type Rect } from '../../kit/look/geometry.ts';
import { nodeRegions, STATUS_HEIGHT, type CardShape } from './node-card.ts';

/** What a node has to show now, apart from its pods. */
export interface NodeNeeds {
  readonly status: boolean;
  /** Without power, a node shows no daemons. */
  readonly isOff?: boolean;
  readonly hint: boolean;
  readonly meters: boolean;
  /** `optional` marks only repeat the node's status. */
  readonly marks: 'needed' | 'optional' | false;
  /** The marks' place is for a daemon that the guide names. */
  readonly daemon?: boolean;
  /** The height that its pods take at their usual size. */
  readonly podsHeight: number;
}

/** Rectangles relative to the card's corner. What has no room is left out. */
export interface NodeContents extends Readonly<Partial<Record<'status' | 'hint' | 'meters' | 'marks', Rect>>> {
  readonly pods: Rect;
}

const LINE = 20;
const DAEMON_WIDTH = 74;
const HINT_WIDTH = 76;
/** On a wider node, a failure's status leaves the way free for a disk's wire. */
const MAX_STATUS_WIDTH = 244;
/** A footer of this width has room for Really and Believed in one line. */
const WIDE = 200;

/** Places a node's contents in the room that its pods leave. It takes room from the pods only as a last resort. */
export function nodeContents(card: CardShape, needs: NodeNeeds): NodeContents {
  const contents: { -readonly [Name in keyof NodeContents]: NodeContents[Name] } = withFooter(card, needs);
  const hasSpareLine = (used: number): boolean => contents.pods.height - LINE >= used;
  const takeLine = (): Rect => {
    const pods = (contents.pods = { ...contents.pods, height: contents.pods.height - LINE });
    return { x: pods.x, y: bottomOf(pods) + 2, width: pods.width, height: LINE - 2 };
  };
  if (needs.meters && !needs.status && hasSpareLine(LINE)) contents.meters = takeLine();
  if (needs.marks && hasSpareLine(needs.marks === 'needed' ? LINE : needs.podsHeight)) contents.marks = takeLine();
  // A row with only one spare line has its marks beside its meter.
  if (card.isRow && needs.marks === 'needed' && !contents.marks && contents.meters && contents.meters.width >= WIDE)
    [contents.marks, contents.meters] = splitColumns(contents.meters, [1, 1], 6) as [Rect, Rect];
  // A row without a spare line has a named daemon at its end.
  if (card.isRow && needs.daemon && !contents.marks && contents.pods.width >= WIDE) {
    const pods = (contents.pods = { ...contents.pods, width: contents.pods.width - DAEMON_WIDTH - 10 });
    contents.marks = {
      x: rightOf(pods) + 4,
      y: centerOf(pods).y - LINE / 2,
      width: DAEMON_WIDTH + 6,
      height: LINE - 2,
    };
  }
  return contents;
}

/** The footer has a failure's status, or else the hint. If the pods need its room, the status moves or becomes one line. */
function withFooter(card: CardShape, { status, isOff, hint, podsHeight }: NodeNeeds): NodeContents {
  const [{ pods, daemons }, tall] = [nodeRegions(card), nodeRegions(card, true)];
  if (!tall.footer || !(status || hint)) return { pods };
  if (status && podsHeight > tall.pods.height && !card.isRow) {
    const height = STATUS_HEIGHT.line;
    if (isOff && daemons && (pods.width >= WIDE || daemons.height > height)) return { pods, status: daemons };
    const line = { ...tall.footer, y: bottomOf(tall.footer) - height, height };
    if (pods.width >= WIDE) return { pods: { ...pods, height: line.y - pods.y - 2 }, status: line };
  }
  if (status)
    return { pods: tall.pods, status: { ...tall.footer, width: Math.min(tall.footer.width, MAX_STATUS_WIDTH) } };
  const width = card.isRow ? tall.footer.width : Math.min(HINT_WIDTH, tall.footer.width);
  const rect = { ...tall.footer, x: rightOf(tall.footer) - width, width };
  return { pods: tall.pods, hint: rect };
}
