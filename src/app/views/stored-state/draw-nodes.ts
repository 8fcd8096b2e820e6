// The upper half of the Storage view: nodes in their zones, with the pods that use the claim.
import { createdUs } from '../../../read-cluster/objects.ts';
import { clockText, translate } from '../../i18n/index.ts';
import { gridCell } from '../../kit/look/geometry.ts';
import type { World } from '../../state/index.ts';
import type { Point, Rect } from '../drawing/model.ts';
import { drawNode, HEADER_HEIGHT, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { keepFirst } from '../drawing/values.ts';
import { describeFiles, drawFiles, drawOpenPod, filesHeight, linesOf, podTitleHeight } from './draw-parts.ts';
import type { Folder, PodFacts, StorageFacts } from './storage-facts.ts';

const [ZONE_TITLE_HEIGHT, GAP] = [20, 6];
/** A pod's folders are stacked unless it has this width for each. */
const FOLDER_WIDTH = 130;

/** A column for one pod, or for a node without one. `node` is '' for a pod that isn't scheduled. */
export interface Slot {
  readonly node: string;
  readonly zone: string;
  readonly pod?: PodFacts | undefined;
}

/** The pods come first, then the nodes with a cable, and then other nodes, which show where the disk could go. */
export function slotsOf(world: World, { pods, cables, zones, isLarge }: StorageFacts, most: number): Slot[] {
  const zoneOf = (node: string): string => world.get('machines', node)?.zone ?? '';
  const kept = keepFirst(pods, most, ({ deletedAtUs }) => Number(deletedAtUs !== undefined));
  const slots: Slot[] = kept.map((pod) => ({ node: pod.node, zone: zoneOf(pod.node), pod }));
  const add = (nodes: readonly string[], limit: number): void => {
    for (const node of nodes)
      if (slots.length < limit && !slots.some((slot) => slot.node === node)) slots.push({ node, zone: zoneOf(node) });
  };
  const workers = isLarge ? [] : world.machinesByRole.keys('worker');
  add(
    cables.map(({ node }) => node),
    most,
  );
  add([...workers.filter((node) => zones.includes(zoneOf(node))), ...workers], most);
  const order = ({ zone, node }: Slot): string => (node === '' ? '~' : `${zone} ${node}`);
  return slots.sort((a, b) => Number(order(a) > order(b)) - Number(order(a) < order(b)));
}

function drawFolder(
  sheet: Sheet,
  { path, kind, claim, listing }: Folder,
  box: Rect,
  isGone: boolean,
  limit: number,
): void {
  const t = translate('dataView');
  const isLost = isGone && kind === 'emptyDir';
  const isMounted = listing !== undefined && !isGone;
  const isOnDisk = isMounted && kind === 'claim';
  const fill = isLost ? 'bad-soft' : isOnDisk ? 'accent-soft' : isMounted ? 'well' : 'card';
  const stroke = isLost ? 'bad' : isOnDisk ? 'accent' : 'edge-strong';
  sheet.shape('folder', box, { fill, stroke, dashed: !isMounted });
  const at = { x: box.x + 8, maxWidth: box.width - 14 };
  const caption = t(`folder.${isLost ? 'lost' : isMounted || kind === 'emptyDir' ? kind : 'unused'}`, { claim });
  sheet.text(path, { ...at, y: box.y + 10, mono: true, bold: true, paint: isMounted ? 'ink' : 'ink-soft' });
  sheet.text(caption, { ...at, y: box.y + 27, size: 12, paint: isLost ? 'bad' : 'ink-soft' });
  const files = { x: at.x, y: box.y + 46, width: at.maxWidth, height: box.height - 48 };
  const isListed = listing && (isMounted || isLost);
  if (isListed) drawFiles(sheet, listing, files, limit, { isLost });
  if (isListed && kind !== 'claim') sheet.omit('files', linesOf(listing) - limit);
  sheet.say(`${path}: ${caption}.${isListed ? ` ${describeFiles(listing)}` : ''}`);
}

/** Draws a pod with its folders, and returns where the disk's cable plugs into the claim's folder. */
function drawPodWithFolders(sheet: Sheet, world: World, pod: PodFacts, box: Rect, files: number): Point {
  const t = translate('dataView');
  const { record, folders, deletedAtUs, node } = pod;
  const isGone = deletedAtUs !== undefined;
  const isStacked = box.width < FOLDER_WIDTH * folders.length;
  const [across, down] = isStacked ? [1, folders.length] : [folders.length, 1];
  const width = (box.width - 16 + GAP) / across - GAP;
  const height = (box.height - podTitleHeight(box.width) - 10 + GAP) / down - GAP;
  const first = { x: box.x + 8, y: box.y + podTitleHeight(box.width) + 2, width, height };
  const boxes = folders.map((_, at) => gridCell(first, across, GAP, at));
  const status = isGone ? t('deletedAt', { time: clockText(deletedAtUs) }) : record.pod?.status;
  sheet.say(`${record.object.metadata.name}: ${status}, ${node || t('noNode')}.`);
  const draw = (): void => folders.forEach((folder, at) => drawFolder(sheet, folder, boxes[at]!, isGone, files));
  const note = isGone ? '' : t('created', { time: clockText(createdUs(record)) });
  drawOpenPod(sheet, world, record, box, { isGone, note, draw });
  const plug = (folders.at(-1)?.kind === 'claim' && boxes.at(-1)) || box;
  return { x: plug.x + plug.width / 2, y: plug.y + plug.height };
}

/** Splits a list into runs of neighbors with the same key, each as its first index and its length. */
const runsOf = (keys: readonly string[]): (readonly [number, number])[] =>
  keys.flatMap((key, at) => (keys[at - 1] === key ? [] : [[at, keys.lastIndexOf(key) - at + 1] as const]));

interface DrawnNodes {
  /** Where each node's cable starts. */
  readonly plugs: ReadonlyMap<string, Point>;
  /** Where a cable from above ends on each node. */
  readonly roofs: ReadonlyMap<string, Point>;
  readonly bottom: number;
}

export interface NodesDetail {
  readonly slots: readonly Slot[];
  /** How many files each folder and the disk list at most. */
  readonly files: number;
  readonly hasZones: boolean;
}

/** Shortens the names of nodes so that they can still be told apart. */
export function nodeLabels(sheet: Sheet, names: readonly string[], width: number): (node: string) => string {
  const hosts = new Set(names.map((name) => name.split('.')[0]));
  const hostOf = (name: string): string => (hosts.size === new Set(names).size ? name.split('.')[0]! : name);
  const labels = sheet.shortNames(names.map(hostOf), width, { bold: true });
  return (node) => labels.get(hostOf(node))!;
}

const pitchOf = ({ room }: Sheet, slots: readonly Slot[]): number => (room.width - 2) / Math.max(2, slots.length);

/** The height that the nodes need. */
export function nodesHeight(sheet: Sheet, { slots, files, hasZones }: NodesDetail): number {
  const width = pitchOf(sheet, slots) - 26;
  const heights = slots.map(({ pod }) => {
    const folders = pod?.folders ?? [];
    const each = 55 + Math.max(0, ...folders.map(({ listing }) => filesHeight(listing, files)));
    return each * (width < FOLDER_WIDTH * folders.length ? folders.length : 1);
  });
  return (
    (hasZones ? ZONE_TITLE_HEIGHT + GAP : 0) +
    HEADER_HEIGHT +
    3 * GAP +
    podTitleHeight(width) +
    Math.max(40, ...heights)
  );
}

export function drawNodes(
  sheet: Sheet,
  world: World,
  facts: StorageFacts,
  { slots, files, hasZones }: NodesDetail,
  { y, height }: Pick<Rect, 'y' | 'height'>,
): DrawnNodes {
  const t = translate('dataView');
  const pitch = pitchOf(sheet, slots);
  const left = (sheet.room.width - pitch * slots.length) / 2;
  const [top, inner] = hasZones ? [y + ZONE_TITLE_HEIGHT, height - ZONE_TITLE_HEIGHT - GAP] : [y, height];
  const span = ([at, count]: readonly [number, number], inset: number) => ({
    x: left + at * pitch + inset,
    width: count * pitch - 2 * inset,
  });
  for (const run of runsOf(slots.map(({ zone }) => zone))) {
    const [{ zone, node }, box] = [slots[run[0]]!, { ...span(run, 2), y, height }];
    if (!hasZones && node !== '') continue;
    sheet.shape('box', box, { stroke: node === '' ? 'wait' : 'edge-strong', strokeWidth: 1, dashed: true, radius: 12 });
    sheet.text(node === '' ? t('noNode') : zone, {
      x: box.x + 10,
      y: y + 3,
      bold: true,
      maxWidth: box.width - 20,
      ...NOTE,
    });
  }
  // The disk's title names its own zone.
  if (!hasZones && slots.some(({ zone }) => zone !== '' && !facts.zones.includes(zone))) sheet.omit('details');
  const names = slots.map(({ node }) => node);
  const labelOf = nodeLabels(sheet, names, pitch - 44);
  const [plugs, roofs] = [new Map<string, Point>(), new Map<string, Point>()];
  for (const run of runsOf(names)) {
    const [{ node, zone, pod }, box] = [slots[run[0]]!, { ...span(run, 7), y: top, height: inner }];
    if (node === '') continue;
    drawNode(sheet, world, node, box, { label: labelOf(node) });
    plugs.set(node, { x: box.x + box.width / 2, y: box.y + box.height });
    roofs.set(node, { x: box.x + box.width - 48, y: box.y });
    if (pod || facts.isLarge) continue;
    const text = t(facts.zones.length > 0 && !facts.zones.includes(zone) ? 'otherZone' : 'noPodHere');
    sheet.paragraph(text, {
      x: box.x + box.width / 2,
      y: top + box.height / 2 - 8,
      align: 'center',
      maxWidth: box.width - 20,
      ...NOTE,
    });
  }
  slots.forEach(({ node, pod }, at) => {
    if (!pod) return;
    const box = {
      ...span([at, 1], 13),
      y: top + HEADER_HEIGHT + GAP,
      height: inner - HEADER_HEIGHT - 2 * GAP,
    };
    const plug = drawPodWithFolders(sheet, world, pod, box, files);
    if (pod.deletedAtUs === undefined && pod.folders.at(-1)?.listing) plugs.set(node, plug);
  });
  return { plugs, roofs, bottom: slots.length > 0 ? y + height : y };
}
