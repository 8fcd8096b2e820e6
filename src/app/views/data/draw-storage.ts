import { translate } from '../../i18n/index.ts';
import type { World } from '../../state/index.ts';
import type { Drawing, Paint, Point, Rect, Room } from '../drawing/model.ts';
import { Sheet } from '../drawing/sheet.ts';
import { objectTarget } from '../drawing/records.ts';
import { clockText } from '../drawing/time-chart.ts';
import { drawNodes } from './draw-nodes.ts';
import { describeFiles, drawFiles, drawHeadline, entriesOf, SOFT } from './draw-parts.ts';
import type { Cable, StorageFacts, Stored } from './storage-facts.ts';

const DOCUMENT_HEIGHT = 76;

const isOff = (world: World, node: string): boolean => world.get('machines', node)?.powered === false;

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
  if (holders.some((holder) => isOff(world, holder))) return [t('storage.stuck', { node }), 'bad'];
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
  const [name, description] = [`${kind} ${stored?.name ?? ''}`.trim(), `${status}. ${object ? detail : ''}`.trim()];
  sheet.thing({ ...box, name, description, ...(object && { target: objectTarget(stored!.key) }) }, () => {
    const at = { x: box.x + 9, maxWidth: box.width - 16 };
    sheet.shape('document', box, { ...(object && { fill: 'card' }), stroke: 'ink-soft', dashed: !object });
    sheet.text(kind, { ...at, y: box.y + 5, ...SOFT });
    sheet.text(stored?.name ?? '', { ...at, y: box.y + 21, bold: true });
    sheet.text(status, { ...at, y: box.y + 39, size: 12, bold: true, paint });
    if (object) sheet.text(detail, { ...at, y: box.y + 55, ...SOFT });
  });
  sheet.say(`${name}: ${description}`);
}

function drawDisk(sheet: Sheet, { volume, listing, zones }: StorageFacts, box: Rect): void {
  const t = translate('dataView');
  const exists = volume?.record !== undefined && !volume.isDeleted;
  const size = String(volume?.record?.object['spec']?.capacity?.storage ?? '');
  const title = exists
    ? t(zones.length > 0 ? 'diskIn' : 'disk', { size, zone: zones.join(', ') })
    : t(volume?.isDeleted ? 'deleted' : 'noDisk');
  const files = !exists ? '' : listing ? describeFiles(listing) : t('filesUnknown');
  const target = exists && { target: objectTarget(volume.key) };
  sheet.thing({ ...box, name: t('diskName'), description: `${title}. ${files}`, ...target }, () => {
    const style = exists
      ? ({ fill: 'accent-soft', stroke: 'accent', strokeWidth: 2 } as const)
      : ({ stroke: 'ink-soft', dashed: true } as const);
    const at = { x: box.x + box.width / 2, align: 'center', maxWidth: box.width - 14 } as const;
    sheet.shape('disk', box, style);
    sheet.text(title, { ...at, y: box.y + 24, bold: true, paint: exists ? 'ink' : 'ink-soft' });
    const inside = { x: box.x + 20, y: box.y + 45, width: box.width - 32, height: box.height - 52 };
    if (exists && listing) drawFiles(sheet, listing, inside);
    else sheet.paragraph(files, { ...at, y: inside.y, ...SOFT });
  });
  sheet.say(`${title}. ${files}`);
}

const hasVolume = ({ volume }: StorageFacts): boolean => volume?.record !== undefined && !volume.isDeleted;

/** Draws an arrow from one box to the next one on its right. */
function join(sheet: Sheet, from: Rect, to: Rect, isMade: boolean): void {
  const ends = [from.x + from.width, to.x].map((x) => ({ x, y: from.y + from.height / 2 }));
  sheet.line(ends, { stroke: isMade ? 'accent' : 'edge-strong', strokeWidth: 2, dashed: !isMade, arrow: true });
}

function drawDocuments(sheet: Sheet, facts: StorageFacts, claim: Rect, volume: Rect): void {
  const asked = facts.claim?.record?.object['spec'];
  const request = [asked?.resources?.requests?.storage, ...(asked?.accessModes ?? [])].filter(Boolean).join(', ');
  const policy = String(facts.volume?.record?.object['spec']?.persistentVolumeReclaimPolicy ?? 'Retain');
  join(sheet, claim, volume, hasVolume(facts) && facts.claim?.isDeleted === false);
  drawDocument(sheet, 'PersistentVolumeClaim', facts.claim, request, claim);
  drawDocument(sheet, 'PersistentVolume', facts.volume, translate('dataView')('reclaim', { policy }), volume);
}

/** Draws the claim, the volume and the disk in a row, and returns the disk's box. */
function drawBackend(sheet: Sheet, facts: StorageFacts, y: number, height: number): Rect {
  const { width } = sheet.room;
  const unit = Math.min(240, (width - 120) / 3);
  const pitch = (width - 40 - unit) / 2;
  const claim = { x: 20, y: y + (height - DOCUMENT_HEIGHT) / 2 + 8, width: unit, height: DOCUMENT_HEIGHT };
  const volume = { ...claim, x: claim.x + pitch };
  const disk = { x: volume.x + pitch, y: y + 8, width: unit, height: height - 16 };
  sheet.shape('box', { x: 1, y, width: width - 2, height }, { fill: 'well', radius: 12 });
  sheet.text(translate('dataView')('outside'), { x: 20, y: y + 5, bold: true, maxWidth: disk.x - 28, ...SOFT });
  join(sheet, volume, disk, hasVolume(facts));
  drawDocuments(sheet, facts, claim, volume);
  drawDisk(sheet, facts, disk);
  return disk;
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
    const isLive = state === 'attached' || state === 'mounted';
    const paint = state === 'detached' ? 'ink-soft' : isOff(world, node) ? 'bad' : isLive ? 'accent' : 'wait';
    const points = [from, { x: from.x, y: lane }, { x: to.x, y: lane }, to];
    sheet.line(points, { stroke: paint, strokeWidth: state === 'detached' ? 1.5 : 4, dashed: !isLive });
    const label = t(`cable.${state}`, { time: clockText(atUs) });
    const isLeft = isAbove || from.x + 8 + sheet.widthOf(label, { size: 12, bold: true }) > sheet.room.width;
    const place = isLeft ? ({ x: from.x - 8, align: 'end' } as const) : { x: from.x + 8 };
    sheet.text(label, { ...place, y: top + (isAbove ? 8 : 4), size: 12, bold: true, paint, maxWidth: 130 });
    sheet.say(`${node}: ${label}`);
  });
}

/** The pods on their nodes, and below them the claim, its volume and its disk. */
function drawWide(sheet: Sheet, world: World, facts: StorageFacts, top: number) {
  const gap = 48;
  const free = sheet.room.height - top - gap - 2;
  const backend = Math.max(124, Math.min(190, free * 0.4));
  const { plugs, bottom, hiddenPods } = drawNodes(sheet, world, facts, top, Math.min(280, free - backend));
  const disk = drawBackend(sheet, facts, bottom + gap, backend);
  drawCables(sheet, world, facts.cables, plugs, bottom, disk);
  return { bottom: bottom + gap + backend, hiddenPods };
}

/** The disk comes first, so that it is in sight on a phone together with the node that has it. */
function drawNarrow(sheet: Sheet, world: World, facts: StorageFacts, top: number) {
  const { width } = sheet.room;
  const files = facts.listing ? entriesOf(facts.listing).length : 2;
  const disk = { x: 60, y: top - 4, width: width - 70, height: files > 1 ? 92 : 73 };
  const { roofs, bottom, hiddenPods } = drawNodes(sheet, world, facts, disk.y + disk.height + 26, 0);
  drawCables(sheet, world, facts.cables, roofs, disk.y + disk.height, disk);
  drawDisk(sheet, facts, disk);
  const claim = { x: 2, y: bottom + 10, width: (width - 24) / 2, height: DOCUMENT_HEIGHT };
  drawDocuments(sheet, facts, claim, { ...claim, x: claim.x + claim.width + 20 });
  return { bottom: claim.y + claim.height, hiddenPods };
}

/** Lays out a claim: the pods that use it on their nodes, its volume, and its disk with the files. */
export function drawStorage(facts: StorageFacts, world: World, room: Room): Drawing {
  const t = translate('dataView');
  const sheet = new Sheet(room);
  const top = drawHeadline(sheet, ...headlineOf(world, facts));
  const { bottom, hiddenPods } = (room.width < 600 ? drawNarrow : drawWide)(sheet, world, facts, top);
  const note = facts.isLarge ? t('large') : hiddenPods > 0 ? t('morePods', { count: hiddenPods }) : '';
  if (note !== '') {
    sheet.paragraph(note, { x: 4, y: bottom + 4, maxWidth: room.width - 8, ...SOFT });
    sheet.say(note);
  }
  return sheet.finish();
}
