import { translate } from '../../i18n/index.ts';
import type { Figure, Level, Rect } from '../drawing/model.ts';
import { across, CODE, NOTE } from '../drawing/parts.ts';
import { onSheet, type Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { drawChain, type Spacing } from './draw-chain.ts';
import { drawDrift, drawPods } from './draw-pods.ts';
import { drawRevisions, FULL_HEIGHT, type SelectRevision } from './draw-revisions.ts';
import { chartFacts, releaseFacts, subjectRelease, type HelmFacts } from './facts.ts';
import type { LocalChart } from './releases.ts';

export interface HelmOptions {
  /** Drawn if there is no release. */
  readonly chart?: LocalChart | undefined;
  /** Default: the latest. */
  readonly revision?: number | undefined;
  readonly select?: SelectRevision;
}

interface Layout extends Spacing {
  readonly minWidth: number;
  /** 0 leaves the revisions out. */
  readonly revisionHeight: number;
  /** The height of the pods' own row. Without it, they are beside the revisions. */
  readonly podHeight?: number;
  /** Draws every pod, however many rows that takes. */
  readonly showsAll?: boolean;
}

const WIDE = { isWide: true, minWidth: 680, header: 28, row: 22, padding: 9, gap: 22, revisionHeight: FULL_HEIGHT };
const NARROW = { isWide: false, minWidth: 0, header: 20, row: 18, padding: 4, gap: 10, revisionHeight: 41 };

const LAYOUTS: readonly Layout[] = [
  { ...WIDE, podHeight: 44, showsAll: true },
  { ...WIDE, minWidth: 820, header: 25, row: 20, gap: 16 },
  { ...WIDE, minWidth: 760, header: 22, row: 18, gap: 14, revisionHeight: 41 },
  { ...NARROW, header: 24, row: 21, gap: 16, podHeight: 38, showsAll: true },
  { ...NARROW, podHeight: 24 },
  { ...NARROW, podHeight: 22, gap: 8, revisionHeight: 0 },
];

function drawNotInstalled(sheet: Sheet, command: string, box: Rect): void {
  const text = translate('helmView')('notInstalled');
  const place = { x: box.width / 2, align: 'center', maxWidth: box.width - 12 } as const;
  sheet.shape('box', box, { stroke: 'edge-strong', dashed: true });
  sheet.text(text, { ...NOTE, ...place, y: box.y + box.height / 2 - 17 });
  sheet.text(command, { ...CODE, ...place, y: box.y + box.height / 2 + 1 });
  sheet.say(`${text} ${command}`);
}

/** Joins the bottom of a box to a point below it, turning at the height `turn`. */
function drawElbow(sheet: Sheet, from: Rect, [x, y]: readonly [number, number], turn: number, dashed = false): void {
  const isAbove = x > from.x + 8 && x < from.x + from.width - 8;
  const start = { x: isAbove ? x : from.x + from.width / 2, y: from.y + from.height };
  const corners = isAbove ? [] : across(turn, start.x, x);
  sheet.line([start, ...corners, { x, y }], { stroke: 'ink-soft', arrow: true, dashed });
}

function drawRelease(facts: HelmFacts, layout: Layout, sheet: Sheet, count: number, select: SelectRevision): void {
  const { gap, revisionHeight, podHeight, showsAll = false } = layout;
  const { width } = sheet.room;
  if (!facts.install) sheet.say(translate('helmView')('release', { name: facts.name, namespace: facts.namespace }));
  const { manifest, bottom } = drawChain(sheet, facts, count, layout);
  const row = { x: 0, y: bottom + gap, width, height: revisionHeight };
  const pods = podHeight
    ? { ...row, y: row.y + (revisionHeight && revisionHeight + gap), height: podHeight }
    : { ...row, x: width * 0.53 + 24, width: width * 0.47 - 24 };
  if (facts.install)
    return drawNotInstalled(sheet, facts.install, { ...row, height: Math.max(38, pods.y + pods.height - row.y) });
  if (revisionHeight === 0) sheet.omit('details', facts.history.length);
  else {
    const boxes = drawRevisions(sheet, facts, podHeight ? row : { ...row, width: pods.x - 24 }, select);
    const [selected, last] = [boxes.get(facts.selected)!, boxes.get(facts.history.at(-1)!)!];
    const dashed = facts.history.at(-1)!.status !== 'deployed';
    drawElbow(sheet, manifest, [selected.x + selected.width / 2, row.y], bottom + gap / 3);
    const toPods = across(row.y + Math.min(38, row.height / 2), last.x + last.width, pods.x - 4);
    if (podHeight) drawElbow(sheet, last, [80, pods.y], row.y + row.height + gap / 3, dashed);
    else sheet.line(toPods, { stroke: 'ink-soft', arrow: true, dashed });
  }
  drawDrift(sheet, facts, drawPods(sheet, facts, pods, showsAll), showsAll);
}

/** Undefined if there is neither a release nor a chart. */
export function helmFigure(snapshot: Snapshot, options: HelmOptions = {}): Figure | undefined {
  const { chart, revision, select = (): void => {} } = options;
  const release = subjectRelease(snapshot);
  const facts = release ? releaseFacts(snapshot, release, revision) : chart && chartFacts(snapshot, chart);
  if (!facts) return undefined;
  const levels = LAYOUTS.map((layout): Level => ({
    minWidth: layout.minWidth,
    counts: { least: layout.showsAll ? 4 : 2, most: facts.values.length },
    draw: onSheet((sheet, count) => drawRelease(facts, layout, sheet, count, select)),
  }));
  return { subject: `${facts.namespace}/${facts.name}`, levels };
}
