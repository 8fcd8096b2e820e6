import type { ObjectRecord } from '../../../protocol/index.ts';
import { keyOf } from '../../../read-cluster/objects.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { translate } from '../../i18n/index.ts';
import { gridCell, inset } from '../../kit/look/geometry.ts';
import type { World } from '../../state/index.ts';
import type { Figure, Level, Rect } from '../drawing/model.ts';
import { across, ARROW, CARD, down, drawComponent, drawPod, HEADER_HEIGHT, NOTE } from '../drawing/parts.ts';
import { objectTarget } from '../drawing/values.ts';
import { onSheet, type Sheet } from '../drawing/sheet.ts';
import { drawHost, drawOpenPod, podTitleHeight } from './draw-parts.ts';
import type { ManifestFacts, YamlLine } from './manifest-facts.ts';

const [TITLE_HEIGHT, LID, GAP, LINE, LINK] = [40, 26, 8, 17, 28];
const [TILE_WIDTH, TILE_PITCH, CONTAINER_PITCH, KEY_WIDTH] = [96, 28, 42, 150];

/** Draws a column's heading, and returns the rest of its box. */
function drawHeading(sheet: Sheet, title: string, note: string, box: Rect): Rect {
  const [x, maxWidth] = [box.x + 2, box.width - 4];
  sheet.text(title, { x, y: box.y, size: 15, bold: true, maxWidth });
  sheet.text(note, { x, y: box.y + 20, maxWidth, ...NOTE });
  return { ...box, y: box.y + TITLE_HEIGHT, height: box.height - TITLE_HEIGHT };
}

/** For a low room: the first line that has each of these fields, without its parents. */
const pick = (lines: readonly YamlLine[], fields: readonly string[]): YamlLine[] =>
  fields
    .flatMap((field) => lines.find(({ text }) => text.trimStart().startsWith(`${field}:`)) ?? [])
    .map((line) => ({ ...line, text: line.text.trimStart() }));

function drawYaml(sheet: Sheet, lines: readonly YamlLine[], box: Rect, pitch: number): void {
  lines.forEach(({ text, isAdded }, at) => {
    const row = { x: box.x + 4, y: box.y + LID + at * pitch, width: box.width - 8, height: pitch };
    const font = { mono: true, size: box.width < 200 ? 12 : 13, bold: !text.startsWith(' ') } as const;
    const indent = 4 + text.search(/\S/) * sheet.widthOf('x', font);
    if (isAdded) sheet.shape('box', row, { fill: 'accent-soft', radius: 0 });
    const place = { x: row.x + indent, y: row.y + (pitch - LINE) / 2, maxWidth: row.width - indent };
    sheet.text(text.trimStart(), { ...place, ...font });
  });
}

/** The lines of the longer column, with room for `nodeName`, so that nothing moves when the pod is scheduled. */
const rowsOf = ({ pod, manifest, stored }: ManifestFacts): number =>
  Math.max(manifest.length, stored.length + (nodeNameOf(pod) ? 0 : 1));

function drawDocuments(sheet: Sheet, facts: ManifestFacts, first: Rect): void {
  const t = translate('dataView');
  const { key, manifest, stored, wasApplied } = facts;
  const pitch = (first.height - TITLE_HEIGHT - LID - GAP) / rowsOf(facts);
  const [file, object] = [t('manifest.file'), t('manifest.object')];
  const page = drawHeading(sheet, file, t(wasApplied ? 'manifest.applied' : 'manifest.derived'), first);
  sheet.thing({ ...page, name: file, part: 'file' }, () => {
    sheet.shape('document', page, CARD);
    drawYaml(sheet, manifest, page, pitch);
  });
  drawArrow(sheet, first, true);
  const etcd = drawHeading(sheet, t('manifest.stored'), `/registry/${key}`, {
    ...first,
    x: first.x + first.width + LINK,
  });
  sheet.thing(
    { ...etcd, name: object, part: 'etcd', description: t('manifest.added'), target: objectTarget(key) },
    () => {
      drawComponent(sheet, 'etcd', etcd);
      drawYaml(sheet, stored, etcd, pitch);
    },
  );
  const inWords = (lines: readonly YamlLine[]): string => lines.map(({ text }) => text.trimStart()).join(' ');
  sheet.say(`${file}: ${inWords(manifest)}`);
  sheet.say(`${object}, /registry/${key}: ${inWords(stored)}`);
}

/** Draws the arrow from a column to the next. */
function drawArrow(sheet: Sheet, { x, y, width }: Rect, isDone: boolean): void {
  const points = across(y + TITLE_HEIGHT + 50, x + width + 4, x + width + LINK - 4);
  sheet.line(points, { ...ARROW, stroke: isDone ? 'ink-soft' : 'ink-faint', dashed: !isDone });
}

const containersOf = (pod: ObjectRecord): readonly { readonly name: string; readonly image: string }[] =>
  pod.object['spec'].containers;

const nodeHeight = (containers: number, width: number): number =>
  HEADER_HEIGHT + 2 * GAP + podTitleHeight(width - 2 * GAP) + containers * CONTAINER_PITCH + 4;

/** Draws the pod on its node. A container that isn't running is an outline. */
function drawOnNode(sheet: Sheet, world: World, pod: ObjectRecord, box: Rect): void {
  const node = nodeNameOf(pod);
  drawHost(sheet, world, node, box, node || translate('dataView')('manifest.noNode'));
  const inner = inset({ ...box, y: box.y + HEADER_HEIGHT, height: box.height - HEADER_HEIGHT }, GAP);
  const statuses: readonly { readonly name: string; readonly state?: { readonly running?: object } }[] =
    pod.object['status']?.containerStatuses ?? [];
  const draw = (): void =>
    containersOf(pod).forEach(({ name, image }, at) => {
      const y = inner.y + podTitleHeight(inner.width) + at * CONTAINER_PITCH;
      const card = { x: inner.x + GAP, y, width: inner.width - 2 * GAP, height: CONTAINER_PITCH - 4 };
      const runs = statuses.some((status) => status.name === name && status.state?.running);
      sheet.shape('box', card, runs ? { ...CARD, fill: 'well' } : { stroke: 'ink-faint', dashed: true });
      const text = { x: card.x + GAP, maxWidth: card.width - 2 * GAP };
      sheet.text(name, { ...text, y: y + 2, bold: true });
      sheet.text(image, { ...text, y: y + 19, mono: true, size: 12 });
    });
  drawOpenPod(sheet, world, pod, inner, { draw });
}

function drawTiles(sheet: Sheet, world: World, pods: ManifestFacts['others'], { x, y, width }: Rect): void {
  const columns = Math.floor(width / TILE_WIDTH);
  const first = { x, y, width: (width + 4) / columns - 4, height: TILE_PITCH - 4 };
  pods.forEach((pod, at) => drawPod(sheet, world, pod, gridCell(first, columns, 4, at)));
}

const describe = (pod: ObjectRecord): string =>
  `${pod.object.metadata.name}: ${podStatusOf(pod).status}, ${nodeNameOf(pod) || translate('dataView')('manifest.noNode')}`;

function drawManifest(sheet: Sheet, world: World, facts: ManifestFacts, isNarrow: boolean): void {
  const t = translate('dataView');
  const { room } = sheet;
  const { pod, others } = facts;
  const width = isNarrow ? (room.width - 4 - LINK) / 2 : (room.width - 4 - 2 * LINK) / 3;
  const under = isNarrow
    ? GAP + TILE_PITCH * Math.ceil((others.length + 1) / Math.floor((room.width - 4) / TILE_WIDTH))
    : 0;
  const heightAt = (pitch: number): number => TITLE_HEIGHT + LID + GAP + rowsOf(facts) * pitch;
  const height = Math.max(heightAt(LINE), Math.min(heightAt(26), room.height - under - 2));
  const column = (at: number): Rect => ({ x: 2 + at * (width + LINK), y: 0, width, height });
  drawDocuments(sheet, facts, column(0));
  for (const one of [pod, ...others]) sheet.say(describe(one));
  if (isNarrow)
    return drawTiles(sheet, world, [pod, ...others], { ...column(0), y: height + GAP, width: room.width - 4 });
  drawArrow(sheet, column(1), nodeNameOf(pod) !== '');
  const rest = drawHeading(sheet, t('manifest.pod'), '', column(2));
  const node = { ...rest, height: nodeHeight(containersOf(pod).length, width) };
  drawOnNode(sheet, world, pod, node);
  const y = node.y + node.height + GAP;
  if (others.length > 0) sheet.text(t('manifest.others'), { x: node.x + 2, y, ...NOTE });
  drawTiles(sheet, world, others, { ...node, y: y + 20 });
}

/** Draws pods side by side, each under its own key in etcd. */
function drawKeys(sheet: Sheet, world: World, pods: readonly ObjectRecord[]): void {
  const t = translate('dataView');
  const etcd = { x: 2, y: 2, width: sheet.room.width - 4, height: LID + 50 };
  const pitch = (etcd.width - 4) / pods.length;
  drawComponent(sheet, 'etcd', etcd, { note: t('manifest.keys') });
  pods.forEach((pod, at) => {
    const [key, name] = [`/registry/${keyOf(pod)}`, pod.object.metadata.name!];
    const card = { x: etcd.x + 4 + at * pitch, y: etcd.y + LID + 2, width: pitch - 4, height: 44 };
    const line = { x: card.x + card.width / 2, align: 'center', mono: true, maxWidth: card.width - 4 } as const;
    sheet.thing({ ...card, name: key, target: objectTarget(keyOf(pod)) }, () => {
      sheet.shape('box', card, { fill: 'well' });
      sheet.text(key.slice(0, -name.length), { ...line, y: card.y + 2, size: card.width < 200 ? 12 : 15 });
      sheet.text(name, { ...line, y: card.y + 20, size: 18, bold: true });
    });
    const y = etcd.y + etcd.height + 22;
    sheet.line(down(line.x, card.y + card.height, y - 2), { ...ARROW, stroke: 'ink-soft' });
    drawOnNode(sheet, world, pod, { ...card, y, height: nodeHeight(containersOf(pod).length, card.width) });
    sheet.say(`${t('manifest.object')}, ${key}. ${describe(pod)}`);
  });
}

/** A bare pod's manifest, the object that it became in etcd, and the pod on its node. Several get their keys. */
export function manifestFigure(facts: ManifestFacts, world: World): Figure {
  const brief = {
    ...facts,
    manifest: pick(facts.manifest, ['kind', 'name', 'image']),
    stored: pick(facts.stored, ['name', 'nodeName', 'phase']),
  };
  const level = (shown: ManifestFacts, isNarrow: boolean): Level => ({
    minWidth: isNarrow ? 0 : 680,
    counts: { least: 1, most: facts.others.length },
    draw: onSheet((sheet, count) => {
      sheet.omit('pods', facts.others.length - count);
      sheet.omit('details', facts.stored.length - shown.stored.length);
      drawManifest(sheet, world, { ...shown, others: facts.others.slice(0, count) }, isNarrow);
    }),
  });
  const { pod, named } = facts;
  const keys = { minWidth: named.length * KEY_WIDTH, draw: onSheet((sheet) => drawKeys(sheet, world, named)) };
  const levels = [level(facts, false), level(facts, true), level(brief, false), level(brief, true)];
  return { subject: facts.key, levels: named.length > 1 && named.includes(pod) ? [keys, ...levels] : levels };
}
