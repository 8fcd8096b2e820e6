import { bottomOf, centerOf, rightOf, splitColumns, type Rect } from './geometry.ts';
import { nodeRegions, type CardShape } from './node-card.ts';

/** What a node has to show now, apart from its pods. */
export interface NodeNeeds {
  readonly status: boolean;
  readonly hint: boolean;
  readonly meters: boolean;
  /** `optional` marks only repeat the node's status. */
  readonly marks: 'needed' | 'optional' | false;
  /** The marks' place is for a daemon that the guide names. */
  readonly daemon?: boolean;
  /** The height that its pods take at their usual size, and the most that any node's do. */
  readonly podsHeight: number;
  readonly tallestPods: number;
}

/** Rectangles relative to the card's corner. What has no room is left out. */
export interface NodeContents extends Readonly<
  Partial<Record<'status' | 'hint' | 'meters' | 'marks' | 'proxy', Rect>>
> {
  readonly pods: Rect;
}

const LINE = 20;
const PROXY_WIDTH = 74;
const HINT = { width: 136, height: 26 };
/** A footer of this width has room for Really and Believed in one line, or for something beside kube-proxy. */
const WIDE = 200;

/** Places a node's contents in the room that its pods leave. It takes room from the pods only as a last resort. */
export function nodeContents(card: CardShape, needs: NodeNeeds): NodeContents {
  const usual = nodeRegions(card);
  const { textWidth } = usual;
  const contents: { -readonly [Name in keyof NodeContents]: NodeContents[Name] } = withFooter(card, needs);
  const hasSpareLine = (used: number): boolean => contents.pods.height - LINE >= used;
  const takeLine = (): Rect => {
    const pods = (contents.pods = { ...contents.pods, height: contents.pods.height - LINE });
    return { x: pods.x, y: bottomOf(pods) + 2, width: Math.min(textWidth, pods.width), height: LINE - 2 };
  };
  let beside = contents.proxy && textWidth >= WIDE && { ...usual.footer!, width: textWidth - PROXY_WIDTH - 8 };
  const place = (name: 'meters' | 'marks', used: number): void => {
    if (beside && !hasSpareLine(used)) [contents[name], beside] = [beside, false];
    else if (hasSpareLine(LINE)) contents[name] = takeLine();
  };
  if (needs.meters && !needs.status) place('meters', needs.tallestPods);
  if (needs.marks === 'needed' || (needs.marks && hasSpareLine(needs.podsHeight))) place('marks', needs.podsHeight);
  // A row with only one spare line has its marks beside its meter.
  if (card.isRow && needs.marks === 'needed' && !contents.marks && contents.meters && contents.meters.width >= WIDE)
    [contents.marks, contents.meters] = splitColumns(contents.meters, [1, 1], 6) as [Rect, Rect];
  // A row without a spare line has a named daemon at its end.
  if (card.isRow && needs.daemon && !contents.marks && contents.pods.width >= WIDE) {
    const pods = (contents.pods = { ...contents.pods, width: contents.pods.width - PROXY_WIDTH - 10 });
    contents.marks = { x: rightOf(pods) + 4, y: centerOf(pods).y - LINE / 2, width: PROXY_WIDTH + 6, height: LINE - 2 };
  }
  return contents;
}

/** The footer has a failure's status, or else kube-proxy. The hint replaces that only if it has no other place. */
function withFooter(card: CardShape, { status, hint, meters, podsHeight }: NodeNeeds): NodeContents {
  const [{ pods, footer }, tall] = [nodeRegions(card), nodeRegions(card, true)];
  const isWide = footer !== undefined && footer.width >= WIDE;
  if (status && isWide && podsHeight > tall.pods.height) return { pods, status: footer };
  if (status || (hint && !((footer?.width ?? 0) >= HINT.width && !meters && pods.height - podsHeight > HINT.height)))
    return { pods: tall.pods, ...(tall.footer && { [status ? 'status' : 'hint']: tall.footer }) };
  if (!footer) return { pods };
  // Under two narrow pods, it leaves room for a line on each side.
  const x = isWide || pods.width < 134 ? rightOf(footer) - PROXY_WIDTH : centerOf(pods).x - PROXY_WIDTH / 2;
  const proxy = { ...footer, x, width: PROXY_WIDTH };
  if (!hint) return { pods, proxy };
  const above = { ...pods, height: Math.round((podsHeight + pods.height - HINT.height) / 2) };
  return { pods: above, proxy, hint: { ...HINT, x: rightOf(footer) - HINT.width, y: bottomOf(above) } };
}

/** The range of x coordinates in which a line straight down from the pods would cross something. */
export function blockedRangeOf({ pods: _, ...others }: NodeContents): readonly [from: number, to: number] {
  const rects = Object.values(others);
  return [Math.min(...rects.map(({ x }) => x)), Math.max(...rects.map(rightOf))];
}
