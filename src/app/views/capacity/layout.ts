import { GPU } from '../../../read-cluster/nodes.ts';
import { keyOf } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { nameParts, workloadLabel } from '../../../read-cluster/pod-names.ts';
import { sharedPrefix } from '../../kit/names/short-names.ts';
import type { World } from '../../state/index.ts';
import type { Drawing, Figure, Level, Rect, Room } from '../drawing/model.ts';
import { BADGE_HEIGHT, HEADER_HEIGHT, NOTE } from '../drawing/parts.ts';
import { Sheet } from '../drawing/sheet.ts';
import { objectTarget } from '../drawing/values.ts';
import { CHIP_ROW, drawBin, heightUnderFloor, LID_HEIGHT, LINE, traitsOf, unsizedOf, type Rows } from './draw-bin.ts';
import type { Scene } from './draw-block.ts';
import { drawQueue, drawQueueLine } from './draw-queue.ts';
import { RESIZE_ROW, resizingOf } from './draw-resize.ts';
import type { Bin, Capacity } from './facts.ts';
import { amountText, tickStep } from './resources.ts';
import { sharedPointsNote, verdictOf } from './verdict.ts';

const QUEUE_WIDTH = 136;
const AXIS_WIDTH = 40;
const [LEAST_PITCH, MOST_WIDTH] = [116, 210];
const ZONE_TITLE = 20;
const PADDING = 8;
const [MEDIUM_LINE, LARGE_LINE] = [25, 38];

const chunks = <T>(all: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(all.length / size) }, (_, at) => all.slice(at * size, (at + 1) * size));

/** Short names for the workloads and the nodes, and the note that says which prefix they leave out. */
function labelsOf(sheet: Sheet, world: Scene['world'], { bins, subject }: Capacity, binWidth: number) {
  const pods = [...bins.flatMap(({ blocks }) => blocks.map(({ pod }) => pod)), ...(subject ? [subject.pod] : [])];
  const own = pods.filter(({ object }) => object.metadata.namespace !== 'kube-system');
  const prefix = sharedPrefix(own.map((pod) => workloadLabel(world, pod)));
  const nodes = bins.map(({ name }) => name);
  const workloads = pods.map((pod) => workloadLabel(world, pod));
  const labels = new Map([
    ...sheet.shortNames(workloads, binWidth - (binWidth >= 178 ? 120 : 60), { bold: true }, prefix),
    ...sheet.shortNames(nodes, binWidth - 28, { bold: true, mono: true }),
  ]);
  return { prefix, labelOf: (name: string): string => labels.get(name) ?? name };
}

function drawZones({ sheet, facts }: Scene, row: readonly Bin[], pitch: number, area: Rect): void {
  row.forEach(({ zone }, at) => {
    if (row[at - 1]?.zone === zone) return;
    const count = row.filter((bin) => bin.zone === zone).length;
    const box = { ...area, x: area.x + at * pitch + 2, width: count * pitch - 4 };
    sheet.shape('box', box, {
      fill: 'well',
      radius: 12,
      ...(facts.namesZones && { stroke: 'accent', strokeWidth: 2 }),
    });
    const small = { y: box.y + 3, ...(facts.namesZones ? ({ size: 15, bold: true, paint: 'accent' } as const) : NOTE) };
    const title = sheet.text(zone, { x: box.x + PADDING, bold: true, maxWidth: box.width - 2 * PADDING, ...small });
    const { subject } = facts;
    const isSpread = subject?.decision && subject.pod.object['spec'].topologySpreadConstraints;
    if (!subject || !(isSpread || facts.namesZones)) return;
    const { workload } = nameParts(subject.pod);
    const pods = facts.bins.filter((bin) => bin.zone === zone).flatMap(({ blocks }) => blocks);
    const siblings = translate('capacity')('siblings', {
      count: pods.filter(({ pod }) => nameParts(pod).workload === workload).length,
    });
    if (sheet.widthOf(siblings, small) < box.width - title.width - 3 * PADDING)
      sheet.text(siblings, { x: box.x + box.width - PADDING, align: 'end', ...small });
  });
}

function drawAxis({ sheet, facts, scale }: Scene, most: number, right: number, floor: number): void {
  const { resource } = facts;
  let step = tickStep(most, resource);
  while (step * scale < 20) step *= 2;
  const look = { ...NOTE, x: right, align: 'end', maxWidth: AXIS_WIDTH } as const;
  for (let amount = step; amount <= most * 1.05; amount += step)
    sheet.text(amountText(amount, resource), { ...look, y: floor - amount * scale - 8 });
  const unit = translate('capacity')(`unit.${resource === GPU ? 'gpu' : resource}`);
  sheet.text(unit, { ...look, y: floor + 5, bold: true });
}

/** In a question, people point at a node's bin and not only at the name bar under it. */
function offerBin({ sheet, facts }: Scene, { name }: Bin, box: Rect): void {
  if (!facts.shown.includes(`node/${name}`)) return;
  sheet.thing({ ...box, name: translate('capacity')('binOf', { name }), target: objectTarget(`nodes/${name}`) });
}

interface Detail {
  /** Where the pod in question is: beside the bins with their axis, above them, or only named in a line. */
  readonly queue: 'beside' | 'above' | 'line';
  /** Draws the axis although the pod isn't beside it. */
  readonly hasAxis?: true;
  /** The most lines that explain a verdict. */
  readonly reasons: number;
  /** The height of each line of a score. Default: `LINE`. */
  readonly line?: number;
  /** The least height of the space in which the bins stand. */
  readonly space: number;
}

/** Draws nodes as bins on one scale, in rows, with the pod in question before them. */
function layOut(world: World, facts: Capacity, bins: readonly Bin[], room: Room, detail: Detail): Drawing {
  const sheet = new Sheet(room);
  const { subject } = facts;
  sheet.omit('nodes', facts.bins.length - bins.length);
  const asked = subject && (subject.decision || subject.isLifted) ? subject : undefined;
  const isNarrow = detail.queue !== 'beside';
  const left = (detail.hasAxis || !isNarrow ? AXIS_WIDTH + 4 : 0) + (asked && !isNarrow ? QUEUE_WIDTH : 0);
  const rowCount = Math.ceil(bins.length / Math.floor((room.width - left) / LEAST_PITCH));
  const rowsOfBins = chunks(bins, Math.ceil(bins.length / rowCount));
  const pitch = (room.width - left) / rowsOfBins[0]!.length;
  const width = Math.min(MOST_WIDTH, pitch - 2 * PADDING);
  const verdicts = new Map(bins.map((bin) => [bin, verdictOf(facts, bin)]));
  const results = [...verdicts.values()].filter((one) => one !== undefined);
  // There are always some lines, so that the bins stay as they are while the slider moves.
  const lines = Math.max(2, ...results.map(({ reason }) => sheet.wrap(reason, width + 6, { size: 12 }).length));
  const scores = 1 + Math.max(2, ...results.map(({ parts }) => parts.length));
  const traits = Math.max(...bins.map((bin) => traitsOf(bin).length));
  const rows: Rows = {
    line: detail.line ?? LINE,
    scores: asked?.decision ? Math.min(detail.reasons, scores) : 0,
    labels: traits > 0 ? traits * LINE + 2 : 0,
    resizes: bins.some((bin) => resizingOf(bin).length > 0) ? RESIZE_ROW : 0,
    unsized: bins.some((bin) => unsizedOf(bin, facts).length > 0) ? CHIP_ROW : 0,
    verdict: asked?.decision ? 6 + BADGE_HEIGHT + LINE * Math.min(detail.reasons, lines) : 0,
  };
  const { prefix, labelOf } = labelsOf(sheet, world, facts, width);
  const note = detail.queue !== 'line' && prefix && translate('views')('prefix', { prefix });
  let top = note
    ? sheet.text(note, { x: room.width, y: 0, align: 'end', maxWidth: room.width, ...NOTE }).height + 2
    : 0;
  const [unscaled, strip] = [
    { sheet, world, facts, scale: 0, labelOf },
    { x: 0, y: top, width: room.width, height: 0 },
  ];
  if (asked && detail.queue === 'above') top = drawQueue(unscaled, asked, strip, true);
  if (asked && detail.queue === 'line') top = drawQueueLine(unscaled, asked, strip);
  if (detail.reasons === 0 && results.some(({ reason, total }) => reason || total)) sheet.omit('details');
  const shared = { x: left + 2, y: top, maxWidth: room.width - left - 2, ...NOTE };
  if (detail.line && rows.scores > 0) top += sheet.text(sharedPointsNote(results), shared).height + 2;
  const fixed = ZONE_TITLE + heightUnderFloor(rows) + 6;
  // The room above the fullest node is for its score, a lid, and the part of a pod that doesn't fit.
  const lid = bins.some(({ taints }) => taints.length > 0) ? LID_HEIGHT : 0;
  const above = Math.max(LID_HEIGHT, rows.scores * rows.line + lid);
  const space = Math.max(detail.space + above - LID_HEIGHT, (room.height - top + 4) / rowCount - fixed - 4);
  const most = Math.max(1, ...bins.map(({ allocatable }) => allocatable));
  const scale = (space - Math.max(above + 4, asked || facts.isChain ? space * 0.2 : 0)) / most;
  const scene = { sheet, world, facts, scale, labelOf };
  if (asked && !isNarrow)
    drawQueue(scene, asked, { x: 0, y: top + 3, width: QUEUE_WIDTH - 6, height: ZONE_TITLE + space - 3 }, false);
  for (const row of rowsOfBins) {
    drawZones(scene, row, pitch, { x: left, y: top, width: 0, height: space + fixed });
    if (left > 0 && most > 1) drawAxis(scene, most, left - 3, top + ZONE_TITLE + space);
    row.forEach((bin, at) => {
      const column = {
        x: left + (at + 0.5) * pitch - width / 2,
        y: top + ZONE_TITLE,
        width,
        height: space + heightUnderFloor(rows),
      };
      offerBin(scene, bin, { ...column, y: column.y + PADDING, height: space - PADDING + HEADER_HEIGHT });
      drawBin(scene, bin, verdicts.get(bin), rows, column);
    });
    top += space + fixed + 4;
  }
  return sheet.finish();
}

/** The subject's node first, then the nodes that it could go to by their scores, and then the fullest. */
function byImportance({ bins, subject }: Capacity): Bin[] {
  const decision = subject?.decision;
  const weightOf = ({ name, blocks, requested, allocatable }: Bin): number => {
    if (blocks.some(({ pod }) => pod === subject?.pod) || decision?.nominatedNode === name) return Number.MAX_VALUE;
    const at = decision?.nodes.indexOf(name) ?? -1;
    return at >= 0 && !decision!.verdicts[at] ? 2 + (decision!.totals[at] ?? 0) : requested / Math.max(1, allocatable);
  };
  return bins.toSorted((a, b) => weightOf(b) - weightOf(a));
}

export function capacityFigure(world: World, capacity: Capacity): Figure {
  const facts = capacity.isChain ? { ...capacity, subject: undefined } : capacity;
  const ranked = byImportance(facts);
  const most = ranked.length;
  const level = (detail: Detail, least = most): Level => ({
    minWidth: detail.queue === 'beside' ? AXIS_WIDTH + 4 + QUEUE_WIDTH + 3 * LEAST_PITCH : 0,
    counts: { least, most },
    draw: (room, count) =>
      layOut(
        world,
        facts,
        facts.bins.filter((bin) => ranked.indexOf(bin) < count),
        room,
        detail,
      ),
  });
  const medium = { reasons: 4, space: 130, line: MEDIUM_LINE };
  const levels = [
    level({ queue: 'beside', reasons: 6, space: 200, line: LARGE_LINE }),
    level({ ...medium, queue: 'beside' }),
    level({ queue: 'beside', reasons: 3, space: 80 }),
    level({ queue: 'beside', reasons: 2, space: 80 }, 3),
    { ...level({ ...medium, queue: 'above', hasAxis: true }), minWidth: AXIS_WIDTH + 4 * LEAST_PITCH },
    level({ ...medium, queue: 'above', reasons: 3, space: 94 }),
    level({ queue: 'above', reasons: 3, space: 94 }, 2),
    level({ queue: 'line', reasons: 2, space: 70 }, 2),
    level({ queue: 'line', reasons: 0, space: 56 }, 1),
  ];
  return { subject: facts.subject ? keyOf(facts.subject.pod) : '', levels };
}
