import { bottomOf, centerOf, rightOf, splitColumns, type Rect } from './geometry.ts';
import { nodeRegions, type CardShape } from './node-card.ts';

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
  let spare = !contents.status && !contents.hint && nodeRegions(card).footer;
  const place = (name: 'meters' | 'marks'): void => {
    if (spare) [contents[name], spare] = [spare, false];
    else if (hasSpareLine(LINE)) contents[name] = takeLine();
  };
  if (needs.meters && !needs.status) place('meters');
  if (needs.marks === 'needed' || (needs.marks && (spare || hasSpareLine(needs.podsHeight)))) place('marks');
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

/** The footer has a failure's status, or else the hint, which stays on the right of the wires if it can. */
function withFooter(card: CardShape, { status, isOff, hint, podsHeight }: NodeNeeds): NodeContents {
  const [{ pods, footer, daemons }, tall] = [nodeRegions(card), nodeRegions(card, true)];
  const isWide = footer !== undefined && footer.width >= WIDE;
  const spare = isWide ? footer : isOff && daemons;
  if (status && spare && podsHeight > tall.pods.height) return { pods, status: spare };
  if (!tall.footer || !(status || hint)) return { pods };
  if (status) return { pods: tall.pods, status: tall.footer };
  const width = card.isRow ? tall.footer.width : Math.min(HINT_WIDTH, tall.footer.width);
  const rect = { ...tall.footer, x: rightOf(tall.footer) - width, width };
  return { pods: tall.pods, hint: rect };
}
