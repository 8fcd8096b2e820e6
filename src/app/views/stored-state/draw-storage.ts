import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { clockText, translate } from '../../i18n/index.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import type { World } from '../../state/index.ts';
import { gridCell, inset, rightOf } from '../../kit/look/geometry.ts';
import type { Figure, Level, LineStyle, Paint, Point, Rect } from '../drawing/model.ts';
import { across, ARROW, CARD, down, drawPod, HEADER_HEIGHT, LABEL, NOTE } from '../drawing/parts.ts';
import { onSheet, type Sheet } from '../drawing/sheet.ts';
import { objectTarget } from '../drawing/values.ts';
import { drawNodes, nodeLabels, nodesHeight, slotsOf, type NodesDetail, type Slot } from './draw-nodes.ts';
import { describeFiles, drawFiles, drawHeadline, drawHost, filesHeight, linesOf } from './draw-parts.ts';
import type { Cable, PodFacts, StorageFacts, Stored } from './storage-facts.ts';

const DOCUMENT_HEIGHT = 76;
/** The width that three nodes need, and so do the claim, the volume and the disk in a row. */
const WIDE = 510;

function headlineOf(world: World, { claim, volume, cables, pods }: StorageFacts): [string, Paint] {
  const t = translate('dataView');
  const nodesWhere = (...states: Cable['state'][]): string[] =>
    cables.filter(({ state }) => states.includes(state)).map(({ node }) => node);
  const [holders, [from]] = [nodesWhere('attached', 'mounted'), nodesWhere('detached')];
  const [node, name] = [holders.join(', '), claim?.name];
  const waiting = pods.find((pod) => pod.deletedAtUs === undefined && pod.node !== '' && !holders.includes(pod.node));
  if (claim && !claim.record) return [t('storage.noClaim', { name }), 'bad'];
  if (volume?.isDeleted) return [t('storage.deleted'), 'bad'];
  if (!claim || claim.isDeleted) return [t('storage.unclaimed'), 'ink'];
  if (!volume?.record) return [t('storage.unbound', { name }), 'wait'];
  if (holders.some((holder) => isPoweredOff(world, holder))) return [t('storage.stuck', { node }), 'bad'];
  if (nodesWhere('detaching').length > 0) return [t('storage.detaching', { node: nodesWhere('detaching')[0] }), 'wait'];
  if (nodesWhere('attaching').length > 0) return [t('storage.attaching', { node: nodesWhere('attaching')[0] }), 'wait'];
  if (waiting && nodesWhere('attached').length > 0) return [t('storage.held', { node, to: waiting.node }), 'wait'];
  if (node === '') return [t(volume.record.object['spec']?.csi ? 'storage.unused' : 'storage.bound', { name }), 'ink'];
  if (nodesWhere('attached').length === 0) return [t('storage.mounted', { node }), 'ink'];
  return [t(from === undefined ? 'storage.attached' : 'storage.moved', { node, from }), 'ink'];
}

function drawDocument(sheet: Sheet, kind: string, stored: Stored | undefined, detail: string, box: Rect): void {
  const t = translate('dataView');
  const object = stored?.isDeleted ? undefined : stored?.record?.object;
  const phase = object?.metadata.deletionTimestamp ? 'Terminating' : String(object?.['status']?.phase ?? 'Pending');
  const status = object ? phase : t(stored?.isDeleted ? 'deleted' : stored ? 'notFound' : 'none');
  const paint = status === 'Bound' ? 'ok' : object ? 'wait' : stored ? 'bad' : 'ink-soft';
  const [name, description] = [
    `${kind} ${stored?.name ?? ''}`.trim(),
    `${status}. ${stored?.record ? detail : ''}`.trim(),
  ];
  sheet.thing({ ...box, name, description, ...(object && { target: objectTarget(stored!.key) }) }, () => {
    const at = { x: box.x + 9, maxWidth: box.width - 16 };
    sheet.shape('document', box, object ? CARD : { stroke: 'ink-soft', dashed: true });
    if (box.height < DOCUMENT_HEIGHT) {
      sheet.text(name.replace(kind, kind.replace(/[a-z]/g, '')), { ...at, y: box.y + 2, bold: true });
      sheet.text(status, { ...at, y: box.y + 19, ...LABEL, paint });
      return;
    }
    sheet.text(kind, { ...at, y: box.y + 5, ...NOTE });
    sheet.text(stored?.name ?? '', { ...at, y: box.y + 21, bold: true });
    sheet.text(status, { ...at, y: box.y + 39, ...LABEL, paint });
    if (stored?.record) sheet.text(detail, { ...at, y: box.y + 55, ...NOTE });
  });
  sheet.say(`${name}: ${description}`);
}

const diskHeight = ({ listing }: StorageFacts, files: number): number =>
  54 + (listing ? filesHeight(listing, files) : 24);

function drawDisk(sheet: Sheet, { volume, listing, zones }: StorageFacts, box: Rect, limit: number): void {
  const t = translate('dataView');
  const exists = volume?.record !== undefined && !volume.isDeleted;
  const size = String(volume?.record?.object['spec']?.capacity?.storage ?? '');
  const title = exists
    ? t(zones.length > 0 ? 'diskIn' : 'disk', { size, zone: zones.join(', ') })
    : t(volume?.isDeleted ? 'deleted' : 'noDisk');
  const files = !exists ? '' : listing ? describeFiles(listing) : t('filesUnknown');
  const target = exists && { target: objectTarget(volume.key) };
  sheet.thing(
    { ...box, name: t('diskName'), description: `${title}. ${files}`, part: 'storage/disk', ...target },
    () => {
      const style = exists
        ? ({ fill: 'accent-soft', stroke: 'accent' } as const)
        : ({ stroke: 'ink-soft', dashed: true } as const);
      const at = { x: box.x + box.width / 2, align: 'center', maxWidth: box.width - 14 } as const;
      sheet.shape('disk', box, style);
      sheet.text(title, { ...at, y: box.y + 24, bold: true, paint: exists ? 'ink' : 'ink-soft' });
      const inside = { x: box.x + 14, y: box.y + 45, width: box.width - 20, height: box.height - 52 };
      if (exists && listing) drawFiles(sheet, listing, inside, limit);
      else sheet.paragraph(files, { ...at, y: inside.y, ...NOTE });
    },
  );
  sheet.say(`${title}. ${files}`);
}

const hasVolume = ({ volume }: StorageFacts): boolean => volume?.record !== undefined && !volume.isDeleted;

/** Draws an arrow from one box to the next one on its right. */
function join(sheet: Sheet, from: Rect, to: Rect, isMade: boolean): void {
  const ends = across(from.y + from.height / 2, rightOf(from), to.x);
  sheet.line(ends, { ...ARROW, stroke: isMade ? 'ink-soft' : 'edge-strong', dashed: !isMade });
}

function drawDocuments(sheet: Sheet, facts: StorageFacts, claim: Rect, volume: Rect): void {
  const asked = facts.claim?.record?.object['spec'];
  const request = [asked?.resources?.requests?.storage, ...(asked?.accessModes ?? [])].filter(Boolean).join(', ');
  const policy = String(facts.volume?.record?.object['spec']?.persistentVolumeReclaimPolicy ?? 'Retain');
  join(sheet, claim, volume, hasVolume(facts) && facts.claim?.isDeleted === false);
  drawDocument(sheet, 'PersistentVolumeClaim', facts.claim, request, claim);
  const detail = facts.storageClass
    ? `StorageClass: ${facts.storageClass}`
    : translate('dataView')('reclaim', { policy });
  drawDocument(sheet, 'PersistentVolume', facts.volume, detail, volume);
}

/** Draws the claim, the volume and the disk in a row, and returns the disk's box. */
function drawBackend(sheet: Sheet, facts: StorageFacts, y: number, height: number, files: number): Rect {
  const { width } = sheet.room;
  const unit = Math.min(240, (width - 56) / 3.1);
  const pitch = (width - 20 - unit) / 2;
  const hasTitle = height >= DOCUMENT_HEIGHT + 32;
  const claim = {
    x: 10,
    y: y + (height - DOCUMENT_HEIGHT) / 2 + (hasTitle ? 8 : 0),
    width: unit,
    height: DOCUMENT_HEIGHT,
  };
  const volume = { ...claim, x: claim.x + pitch };
  const disk = { x: volume.x + pitch, y: y + 4, width: unit, height: height - 8 };
  sheet.shape('box', { x: 1, y, width: width - 2, height }, { fill: 'well', radius: 12 });
  if (hasTitle)
    sheet.text(translate('dataView')('outside'), { x: 10, y: y + 5, bold: true, maxWidth: disk.x - 28, ...NOTE });
  join(sheet, volume, disk, hasVolume(facts));
  drawDocuments(sheet, facts, claim, volume);
  drawDisk(sheet, facts, disk, files);
  return disk;
}

function cableStyle(world: World, { node, state }: Cable): LineStyle & { readonly stroke: Paint } {
  const isLive = state === 'attached' || state === 'mounted';
  const paint = state === 'detached' ? 'ink-soft' : isPoweredOff(world, node) ? 'bad' : isLive ? 'accent' : 'wait';
  return { stroke: paint, strokeWidth: state === 'detached' ? 1.5 : 4, dashed: !isLive };
}

/** Draws a cable from each node to the disk, through the gap that starts at `top`. Each has a lane and a label there. */
function drawCables(
  sheet: Sheet,
  world: World,
  cables: readonly Cable[],
  plugs: ReadonlyMap<string, Point>,
  top: number,
  disk: Rect,
): void {
  const t = translate('dataView');
  const drawn = cables
    .filter(({ node }) => plugs.has(node))
    .sort((a, b) => plugs.get(a.node)!.x - plugs.get(b.node)!.x);
  drawn.forEach(({ node, state, atUs = 0 }, at) => {
    const from = plugs.get(node)!;
    const [least, most] = [disk.x + 40 + at * 14, disk.x + disk.width - 40 - (drawn.length - 1 - at) * 14];
    const isAbove = disk.y < top;
    const to = { x: Math.max(least, Math.min(most, from.x)), y: isAbove ? disk.y + disk.height - 3 : disk.y + 10 };
    const lane = top + (isAbove ? 4 : 26) + (isAbove ? 0 : 5) * (from.x < to.x ? drawn.length - 1 - at : at);
    const style = cableStyle(world, { node, state });
    const points = [from, ...across(lane, from.x, to.x), to];
    sheet.line(points, style);
    const label = t(`cable.${state}`, { time: clockText(atUs) });
    const isLeft = isAbove || from.x + 8 + sheet.widthOf(label, LABEL) > sheet.room.width;
    const place = isLeft ? ({ x: from.x - 8, align: 'end' } as const) : { x: from.x + 8 };
    sheet.text(label, { ...place, ...LABEL, y: top + (isAbove ? 8 : 4), paint: style.stroke, maxWidth: 130 });
    sheet.say(`${node}: ${label}`);
  });
}

/** Draws everything between `top` and, if it stretches, `end`. Returns its bottom. */
type Arrangement = (
  sheet: Sheet,
  world: World,
  facts: StorageFacts,
  detail: NodesDetail,
  span: Readonly<Record<'top' | 'end', number>>,
) => number;

/** The pods on their nodes, and below them the claim, its volume and its disk. */
const drawWide: Arrangement = (sheet, world, facts, detail, { top, end }) => {
  const [nodes, gap] = [nodesHeight(sheet, detail), 36];
  const backend = Math.max(DOCUMENT_HEIGHT, diskHeight(facts, detail.files)) + 8;
  const air = Math.max(0, Math.min(22, Math.floor((end - top - nodes - gap - backend) / 9)));
  const { plugs, bottom } = drawNodes(sheet, world, facts, detail, { y: top, height: nodes + 4 * air });
  const disk = drawBackend(sheet, facts, bottom + gap + air, backend + 4 * air, detail.files);
  drawCables(sheet, world, facts.cables, plugs, bottom, disk);
  return bottom + gap + backend + 5 * air;
};

/** The disk, the nodes and the documents, one under the other. */
const drawNarrow: Arrangement = (sheet, world, facts, detail, { top }) => {
  const { width } = sheet.room;
  const disk = { x: 60, y: top - 4, width: width - 70, height: diskHeight(facts, detail.files) };
  const place = { y: disk.y + disk.height + 26, height: nodesHeight(sheet, detail) };
  const { roofs, bottom } = drawNodes(sheet, world, facts, detail, place);
  drawCables(sheet, world, facts.cables, roofs, disk.y + disk.height, disk);
  drawDisk(sheet, facts, disk, detail.files);
  const claim = { x: 2, y: bottom + 10, width: (width - 24) / 2, height: DOCUMENT_HEIGHT };
  drawDocuments(sheet, facts, claim, { ...claim, x: claim.x + claim.width + 20 });
  return claim.y + claim.height;
};

function drawClosedPod(sheet: Sheet, world: World, { record, node, deletedAtUs }: PodFacts, box: Rect): void {
  const [name, detail] = [record.object.metadata.name!, node || translate('dataView')('noNode')];
  drawPod(sheet, world, record, box, {
    label: shortPodName(name),
    detail,
    ...(deletedAtUs !== undefined && { state: 'gone' }),
  });
  sheet.say(`${name}: ${detail}.`);
}

/** One or two nodes with closed pods, and beside them the disk with its claim. */
const drawSmall: Arrangement = (sheet, world, facts, { slots, files }, { top }) => {
  const t = translate('dataView');
  const width = Math.min(240, (sheet.room.width - 104) / 2);
  const disk = { x: sheet.room.width - 2 - width, y: top - 4, width, height: diskHeight(facts, files) };
  const claim = { ...disk, y: disk.y + disk.height + 8, height: 37 };
  const nodes = [...new Set(slots.map(({ node }) => node))];
  const labelOf = nodeLabels(sheet, nodes, width - 30);
  nodes.forEach((node, at) => {
    const pods = slots.flatMap((slot) => (slot.node === node && slot.pod) || []);
    const box = { x: 2, y: disk.y + at * 63, width, height: HEADER_HEIGHT + 4 + 28 * Math.max(1, pods.length) };
    drawHost(sheet, world, node, box, node === '' ? t('noNode') : labelOf(node));
    for (const [row, pod] of pods.entries()) {
      drawClosedPod(sheet, world, pod, inset({ ...box, y: box.y + HEADER_HEIGHT + 4 + row * 28, height: 24 }, 4, 0));
      sheet.omit('details', pod.folders.length);
    }
    const cable = facts.cables.find((one) => one.node === node);
    if (!cable) return;
    const [style, y] = [cableStyle(world, cable), disk.y + (at === 0 ? 40 : 82)];
    const label = t(`cable.${cable.state}`, { time: clockText(cable.atUs ?? 0) });
    sheet.line(
      [
        { x: width + 2, y },
        { x: disk.x, y: Math.min(y, disk.y + 56) },
      ],
      { ...style, curve: 'x' },
    );
    const text = { x: width + 8, maxWidth: disk.x - width - 10, ...LABEL, paint: style.stroke } as const;
    sheet.paragraph(label, {
      ...text,
      y: at === 0 ? y - 4 - 16 * sheet.wrap(label, text.maxWidth, text).length : y + 4,
    });
    sheet.say(`${node}: ${label}`);
  });
  sheet.line(down(disk.x + width / 2, claim.y - 8, claim.y), { stroke: 'ink-soft', dashed: !hasVolume(facts) });
  drawDisk(sheet, facts, disk, files);
  drawDocument(
    sheet,
    facts.claim ? 'PersistentVolumeClaim' : 'PersistentVolume',
    facts.claim ?? facts.volume,
    '',
    claim,
  );
  sheet.omit('details');
  return claim.y + claim.height;
};

/** Draws a note, and under it the pods that have no column. */
function drawRest(sheet: Sheet, world: World, note: string, pods: readonly PodFacts[], top: number): void {
  const maxWidth = sheet.room.width - 8;
  const y = top + 8 + sheet.paragraph(note, { x: 4, y: top + 4, maxWidth, ...NOTE });
  const columns = Math.floor(maxWidth / 120);
  const first = { x: 4, y, width: maxWidth / columns - 4, height: 40 };
  sheet.say(note);
  pods.forEach((pod, at) => drawClosedPod(sheet, world, pod, gridCell(first, columns, 4, at)));
}

/** A claim: the pods that use it on their nodes, its volume, and its disk with as many files as fit. */
export function storageFigure(facts: StorageFacts, world: World): Figure {
  const t = translate('dataView');
  const folders = facts.pods.flatMap((pod) => pod.folders);
  const onDisk = Math.max(
    ...[facts, ...folders.filter(({ kind }) => kind === 'claim')].map(({ listing }) => linesOf(listing)),
  );
  const most = Math.max(1, onDisk, ...folders.map(({ listing }) => linesOf(listing)));
  const level = (arrange: Arrangement, slots: readonly Slot[], kept: 'all' | 'zones' | 'least'): Level => ({
    minWidth: arrange === drawWide ? WIDE : 0,
    counts: { least: kept === 'least' ? 1 : 3, most },
    draw: onSheet((sheet, files) => {
      const top = drawHeadline(sheet, ...headlineOf(world, facts), arrange === drawWide ? 15 : 13);
      const others = facts.pods.filter((pod) => !slots.some((slot) => slot.pod === pod));
      const hasRest = kept === 'all' && (facts.isLarge || others.length > 0);
      const span = { top, end: sheet.room.height * (hasRest ? 0.7 : 1) - 2 };
      const bottom = arrange(sheet, world, facts, { slots, files, hasZones: kept !== 'least' }, span);
      sheet.omit('files', onDisk - files);
      if (hasRest)
        drawRest(sheet, world, facts.isLarge ? t('large') : t('morePods', { count: others.length }), others, bottom);
      else {
        sheet.omit('pods', others.length);
        sheet.omit('details', Number(facts.isLarge));
      }
    }),
  });
  const [three, two] = [slotsOf(world, facts, 3), slotsOf(world, facts, 2)];
  const levels = [
    ...(['all', 'zones', 'least'] as const).map((kept) => level(drawWide, three, kept)),
    level(drawNarrow, two, 'all'),
    level(drawNarrow, two, 'least'),
    level(drawSmall, two, 'least'),
  ];
  return { subject: facts.key, levels };
}
