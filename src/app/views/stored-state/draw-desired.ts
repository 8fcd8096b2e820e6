import { Equal, EqualNot } from 'lucide-react';
import { keyOf } from '../../../read-cluster/objects.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import type { World } from '../../state/index.ts';
import { bottomOf, gridCell, inset, rightOf } from '../../kit/look/geometry.ts';
import type { Figure, Level, Paint, Point, Rect, Room } from '../drawing/model.ts';
import { across, ARROW, CARD, down, drawComponent, drawPod, NOTE, type PodOptions } from '../drawing/parts.ts';
import { keepFirst, objectTarget } from '../drawing/values.ts';
import { onSheet, type Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { desiredFacts, type Declared, type DesiredFacts, type SourceFile, isOutdated } from './desired-facts.ts';
import { manifestFigure } from './draw-manifest.ts';
import { drawHeadline } from './draw-parts.ts';
import { manifestFacts } from './manifest-facts.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import { type ObjectRecord } from '../../../protocol/index.ts';

const [TITLE_HEIGHT, LID, GAP] = [22, 24, 8];
const [SUMMARY_HEIGHT, SLOT, LINE] = [30, 24, 22];
/** The width of the gap for an arrow, with and without its words. */
const [LINK, NARROW_LINK] = [104, 36];
const WORDY_POD = { width: 136, height: 42 };
/** `replicas` can be in the billions. The summary above the slots has the real number. */
const MAX_EMPTY_SLOTS = 200;

interface Detail {
  /** Puts the pods under the other two columns. */
  readonly isNarrow: boolean;
  readonly hasHeadline: boolean;
  /** How many fields and how many pods are drawn at most. */
  readonly lines: number;
  readonly slots: number;
}

interface Line {
  readonly text: string;
  readonly field?: keyof Declared;
}

const changeOf = <T extends string | number>(before: T | undefined, now: T): string =>
  (before ?? now) === now ? String(now) : `${before} → ${now}`;

const linesOf = ({ kind, name }: DesiredFacts, { replicas, images }: Declared, before?: Declared): Line[] => [
  { text: `kind: ${kind}` },
  { text: `name: ${name}` },
  ...(replicas === undefined
    ? []
    : [{ text: `replicas: ${changeOf(before?.replicas, replicas)}`, field: 'replicas' as const }]),
  ...images.map((image, at): Line => ({ text: `image: ${changeOf(before?.images[at], image)}`, field: 'images' })),
];

const slotsAcross = (width: number): number => Math.floor((width - 2 * GAP + 4) / SLOT);

function headlineOf({ kind, name, file, drifted, desired, isReconciled, source, pods }: DesiredFacts): [string, Paint] {
  const t = translate('dataView');
  if (source?.isDeleted) return [t('desired.withoutFile', { name: source.name }), 'ink'];
  const failing = pods.map(podStatusOf).find(({ tone }) => tone === 'bad');
  if (failing) return [t('desired.failing', { name: shortPodName(failing.name), status: failing.status }), 'bad'];
  if (drifted.length > 0) return [t('desired.drifted', { kind, name }), 'wait'];
  if (!isReconciled) return [t('desired.unreconciled', { kind, name, count: desired.replicas ?? 0 }), 'wait'];
  return [t(file ? 'desired.allAgree' : 'desired.agree'), 'ink'];
}

/** Draws a column's heading, and returns the rest of its box. */
function drawHeading(sheet: Sheet, column: 'file' | 'etcd' | 'pods', box: Rect): Rect {
  const title = translate('dataView')(`desired.title.${column}`);
  sheet.text(title, { x: box.x + 2, y: box.y, size: 15, bold: true, maxWidth: box.width - 4 });
  return { ...box, y: box.y + TITLE_HEIGHT, height: box.height - TITLE_HEIGHT };
}

/** Draws the compared fields as YAML, with a mark on those that differ. Returns them as a sentence. */
function drawFields(sheet: Sheet, facts: DesiredFacts, declared: Declared, box: Rect, limit: number): string {
  const all = linesOf(facts, declared, declared === facts.desired ? facts.before : undefined);
  const rank = ({ field }: Line): number => (!field ? 2 : facts.drifted.includes(field) ? 0 : 1);
  const lines = keepFirst(all, limit, rank);
  const widest = Math.max(120, ...lines.map(({ text }) => sheet.widthOf(text, { mono: true, size: 15 })));
  const isRoomy = box.width >= widest + 2 * GAP && box.height >= 30 * lines.length;
  const pitch = Math.min(isRoomy ? 36 : 26, box.height / lines.length);
  for (const [at, { text, field }] of lines.entries()) {
    const y = box.y + (box.height - pitch * lines.length) / 2 + pitch * at;
    const size = !isRoomy ? 13 : field === 'replicas' && !text.includes('→') ? 18 : 15;
    if (field && facts.drifted.includes(field))
      sheet.shape('box', { x: box.x, y, width: box.width, height: pitch - 2 }, { fill: 'wait-soft', stroke: 'wait' });
    const paint = text.includes('→') ? 'accent' : field ? 'ink' : 'ink-soft';
    const font = { mono: true, size, bold: field === 'replicas', paint } as const;
    sheet.text(text, { x: box.x + GAP, y: y + (pitch - size - 6) / 2, maxWidth: box.width - 2 * GAP, ...font });
  }
  return lines.map(({ text }) => text).join(', ');
}

/** The part of a column's box that has its content. */
const contentOf = (box: Rect, top: number, bottom = GAP): Rect =>
  inset({ ...box, y: box.y + top, height: box.height - top - bottom }, GAP, 0);

const fileIn = ({ file, source }: DesiredFacts): Declared | undefined => (source?.isDeleted ? undefined : file);

function drawFile(sheet: Sheet, facts: DesiredFacts, column: Rect, detail: Detail): void {
  const t = translate('dataView');
  const { source } = facts;
  const file = fileIn(facts);
  const absence = source?.isDeleted ? t('desired.deletedFile', { name: source.name }) : t('desired.noFile');
  const box = drawHeading(sheet, 'file', column);
  const name = t('desired.title.file');
  sheet.thing({ ...box, name, part: 'file', description: file ? t('desired.aboutFile') : absence }, () => {
    sheet.shape('document', box, file ? CARD : { stroke: 'ink-faint', dashed: true });
    const hasNote = file !== undefined && !detail.isNarrow && box.height > 2 * LID + detail.lines * 36;
    const inner = contentOf(box, LID);
    const line = { x: inner.x + GAP, maxWidth: inner.width - 2 * GAP };
    if (source) sheet.text(source.name, { ...line, y: box.y + 4, mono: true, bold: true, struck: source.isDeleted });
    if (hasNote) sheet.text(t('desired.applied'), { ...line, y: bottomOf(box) - 22, ...NOTE });
    if (source?.isDeleted)
      sheet.text(t('desired.deleted'), {
        ...line,
        y: inner.y + inner.height / 2 - 11,
        size: 18,
        bold: true,
        paint: 'bad',
      });
    else if (!file) sheet.paragraph(absence, { ...inner, maxWidth: inner.width, ...NOTE });
    sheet.say(`${name}: ${file ? drawFields(sheet, facts, file, inner, detail.lines) : absence}`);
  });
}

function drawStored(sheet: Sheet, facts: DesiredFacts, column: Rect, detail: Detail): void {
  const t = translate('dataView');
  const box = drawHeading(sheet, 'etcd', column);
  const description = t('desired.ready', { ready: facts.ready, count: facts.desired.replicas ?? 0 });
  sheet.thing({ ...box, name: `${facts.kind} ${facts.name}`, description, target: objectTarget(facts.key) }, () => {
    drawComponent(sheet, 'etcd', box);
    const fields = drawFields(sheet, facts, facts.desired, contentOf(box, LID), detail.lines);
    sheet.say(`${t('desired.title.etcd')}: ${fields}`);
  });
}

/** Says how a pod differs from the others. */
function lookOf(pod: ObjectRecord, { gone, created, desired }: DesiredFacts): PodOptions {
  const noted = (word: 'deleted' | 'oldImage' | 'created'): PodOptions => {
    const note = translate('dataView')(`desired.${word}`);
    return { label: shortPodName(pod.object.metadata.name!), detail: note, note };
  };
  if (gone.includes(pod)) return { ...noted('deleted'), state: 'gone' };
  if (podStatusOf(pod).tone !== 'ok') return {};
  return isOutdated(pod, desired) ? noted('oldImage') : created.includes(keyOf(pod)) ? noted('created') : {};
}

/** Draws each pod, an empty slot for each that is missing, and the outline of each that was just deleted. */
function drawPods(sheet: Sheet, world: World, facts: DesiredFacts, column: Rect, detail: Detail): void {
  const t = translate('dataView');
  const { pods, ready, desired } = facts;
  const box = drawHeading(sheet, 'pods', column);
  const grid = contentOf(box, SUMMARY_HEIGHT, 0);
  const shown = detail.slots;
  // A status such as ImagePullBackOff needs the whole width of a column.
  const least = grid.width < 2 * WORDY_POD.width && shown * WORDY_POD.height <= grid.height ? 1 : 2;
  const columns = Math.max(least, Math.ceil(shown / Math.floor(grid.height / SLOT)));
  const pitch = { x: (grid.width + 4) / columns, y: Math.min(54, grid.height / Math.ceil(shown / columns)) };
  const hasOutdated = pods.some((pod) => isOutdated(pod, desired));
  const summary = t(hasOutdated ? 'desired.updated' : 'desired.ready', { ready, count: desired.replicas ?? 0 });
  sheet.shape('box', box, CARD);
  sheet.text(summary, { x: grid.x, y: box.y + 7, bold: true, maxWidth: grid.width });
  sheet.say(`${t('desired.title.pods')}: ${summary}`);
  for (let at = 0; at < shown; at++) {
    const slot = gridCell({ ...grid, width: pitch.x - 4, height: pitch.y - 4 }, columns, 4, at);
    const pod = pods[at] ?? facts.gone[at - Math.max(pods.length, desired.replicas ?? 0)];
    if (pod) drawPod(sheet, world, pod, slot, lookOf(pod, facts));
    else sheet.shape('box', slot, { stroke: 'ink-faint', dashed: true, radius: 6 });
  }
}

/** Draws what makes one column follow the other, and whether the two agree. */
function drawLink(sheet: Sheet, by: string, agrees: boolean | undefined, points: readonly Point[]): void {
  const [from, to] = points as [Point, Point];
  const paint = agrees === undefined ? 'ink-faint' : agrees ? 'ink-soft' : 'wait';
  const [isDown, hasWords] = [from.x === to.x, to.x - from.x > NARROW_LINK];
  const x = (from.x + to.x) / 2;
  sheet.line(points, { ...ARROW, stroke: paint, dashed: !agrees });
  if (isDown) sheet.text(by, { x: x - 12, y: from.y + 4, align: 'end', ...NOTE });
  if (hasWords) sheet.text(by, { x, y: from.y - 24, align: 'center', maxWidth: LINK - 4, ...NOTE });
  if (agrees === undefined) return;
  const icon = isDown ? { x: x + 10, y: from.y } : { x: x - 11, y: from.y + GAP };
  sheet.icon(agrees ? Equal : EqualNot, icon, 22, agrees ? 'ok' : paint);
}

function columnsIn(room: Room, top: number, { isNarrow, lines, slots }: Detail): [Rect, Rect, Rect] {
  const fields = LID + GAP + lines * LINE;
  const gridHeight = (width: number): number =>
    SUMMARY_HEIGHT + SLOT * Math.max(1, Math.ceil(slots / slotsAcross(width)));
  const free = room.height - top - 2;
  if (isNarrow) {
    const [upper, lower] = [TITLE_HEIGHT + fields, TITLE_HEIGHT + gridHeight(room.width - 4)];
    const air = Math.max(0, Math.min(80, Math.floor((free - upper - GAP - lower) / 2)));
    const first = { x: 2, y: top, width: (room.width - 4 - NARROW_LINK) / 2, height: upper + air };
    const pods = { x: 2, y: top + first.height + GAP, width: room.width - 4, height: lower + air };
    return [first, { ...first, x: room.width - 2 - first.width }, pods];
  }
  const width = (room.width - 4 - 2 * LINK) / 3;
  const height = Math.max(
    TITLE_HEIGHT + Math.max(fields, gridHeight(width)),
    Math.min(free, Math.max(340, free * 0.9)),
  );
  const column = (at: number): Rect => ({ x: 2 + at * (width + LINK), y: top, width, height });
  return [column(0), column(1), column(2)];
}

function drawDesired(sheet: Sheet, facts: DesiredFacts, world: World, detail: Detail): void {
  const top = detail.hasHeadline ? drawHeadline(sheet, ...headlineOf(facts), detail.isNarrow ? 13 : 15) : 0;
  const [file, stored, pods] = columnsIn(sheet.room, top, detail);
  const between = (left: Rect, right: Rect): Point[] =>
    across(left.y + left.height * 0.56, rightOf(left) + 4, right.x - 4);
  const toPods = detail.isNarrow
    ? down(stored.x + stored.width * 0.75, pods.y - 4, pods.y + 20)
    : between(stored, pods);
  drawFile(sheet, facts, file, detail);
  drawLink(sheet, 'kubectl apply', fileIn(facts) && facts.drifted.length === 0, between(file, stored));
  drawStored(sheet, facts, stored, detail);
  const controllers = translate('dataView')('desired.controllers');
  drawLink(sheet, controllers, facts.isReconciled, toPods);
  drawPods(sheet, world, facts, pods, detail);
}

/** A workload's file, its desired state and its actual state. The last field to remain is one that differs. */
export function desiredFigure(facts: DesiredFacts, world: World): Figure {
  const { file, desired, pods } = facts;
  const wanted = Math.max(pods.length, desired.replicas ?? 0) + facts.gone.length;
  const most = Math.min(wanted, pods.length + MAX_EMPTY_SLOTS);
  const all = Math.max(linesOf(facts, desired).length, linesOf(facts, file ?? desired).length);
  const level = (isNarrow: boolean, limit: number, hasHeadline = true): Level => ({
    minWidth: isNarrow ? 0 : 680,
    counts: { least: 1, most },
    draw: onSheet((sheet, slots) => {
      const lines = Math.min(all, limit);
      if (slots < most) sheet.omit('pods', wanted - slots);
      sheet.omit('details', all - lines + (hasHeadline ? 0 : 1));
      drawDesired(sheet, facts, world, { isNarrow, hasHeadline, lines, slots });
    }),
  });
  const narrow = [all, 2, 1].map((limit) => level(true, limit));
  return { subject: facts.key, levels: [level(false, all), level(false, 3), ...narrow, level(true, 1, false)] };
}

/** The view's figure, whose subject is the key of a bare pod or a workload. Undefined if there is neither. */
export function desiredViewFigure(snapshot: Snapshot, source?: SourceFile): Figure | undefined {
  const pod = manifestFacts(snapshot);
  if (pod) return manifestFigure(pod, snapshot.world);
  const workload = desiredFacts(snapshot, source);
  return workload && desiredFigure(workload, snapshot.world);
}
