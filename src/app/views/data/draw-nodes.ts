// The upper half of the Storage view: nodes in their zones, with the pods that use the claim.
import { translate } from '../../i18n/index.ts';
import { shortNames } from '../../stage/short-names.ts';
import type { World } from '../../state/index.ts';
import type { Point, Rect } from '../drawing/model.ts';
import { drawNodeHeader, NODE_HEADER_HEIGHT } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { createdUs } from '../drawing/records.ts';
import { clockText } from '../drawing/time-chart.ts';
import { describeFiles, drawFiles, drawOpenPod, podTitleHeight, SOFT } from './draw-parts.ts';
import type { Folder, PodFacts, StorageFacts } from './storage-facts.ts';

const [MIN_SLOT_WIDTH, MAX_SLOTS, MIN_SLOTS] = [170, 4, 3];
const [ZONE_TITLE_HEIGHT, GAP] = [20, 6];
/** In a narrower pod, its folders are stacked. */
const SIDE_BY_SIDE_WIDTH = 260;

/** A column for one pod, or for a node without one. `node` is '' for a pod that isn't scheduled. */
interface Slot {
  readonly node: string;
  readonly zone: string;
  readonly pod?: PodFacts | undefined;
}

/** The pods come first, then the nodes with a cable, and then other nodes, which show where the disk could go. */
function slotsOf(world: World, { pods, cables, zones, isLarge }: StorageFacts, most: number): Slot[] {
  const zoneOf = (node: string): string => world.get('machines', node)?.zone ?? '';
  const kept = pods.toSorted((a, b) => Number(a.deletedAtUs !== undefined) - Number(b.deletedAtUs !== undefined));
  const slots: Slot[] = pods
    .filter((pod) => kept.indexOf(pod) < most)
    .map((pod) => ({ node: pod.node, zone: zoneOf(pod.node), pod }));
  const add = (nodes: readonly string[], limit: number): void => {
    for (const node of nodes)
      if (slots.length < limit && !slots.some((slot) => slot.node === node)) slots.push({ node, zone: zoneOf(node) });
  };
  const workers = isLarge ? [] : world.machinesByRole.keys('worker');
  add(
    cables.map(({ node }) => node),
    most,
  );
  add([...workers.filter((node) => zones.includes(zoneOf(node))), ...workers], Math.min(most, MIN_SLOTS));
  const order = ({ zone, node }: Slot): string => (node === '' ? '~' : `${zone} ${node}`);
  return slots.sort((a, b) => Number(order(a) > order(b)) - Number(order(a) < order(b)));
}

function drawFolder(sheet: Sheet, { path, kind, listing }: Folder, box: Rect, isGone: boolean): void {
  const t = translate('dataView');
  const isLost = isGone && kind === 'emptyDir';
  const isMounted = listing !== undefined && !isGone;
  const isOnDisk = isMounted && kind === 'claim';
  const fill = isLost ? 'bad-soft' : isOnDisk ? 'accent-soft' : isMounted ? 'well' : 'card';
  const stroke = isLost ? 'bad' : isOnDisk ? 'accent' : 'edge-strong';
  sheet.shape('folder', box, { fill, stroke, dashed: !isMounted });
  const at = { x: box.x + 8, maxWidth: box.width - 14 };
  const caption = isLost ? t('folder.lost') : t(isOnDisk || kind === 'emptyDir' ? `folder.${kind}` : 'folder.unused');
  sheet.text(path, { ...at, y: box.y + 10, mono: true, bold: true, paint: isMounted ? 'ink' : 'ink-soft' });
  sheet.text(caption, { ...at, y: box.y + 27, size: 12, paint: isLost ? 'bad' : 'ink-soft' });
  const files = { x: at.x, y: box.y + 46, width: at.maxWidth, height: box.height - 48 };
  const isListed = listing && (isMounted || isLost);
  if (isListed) drawFiles(sheet, listing, files, { isLost });
  sheet.say(`${path}: ${caption}.${isListed ? ` ${describeFiles(listing)}` : ''}`);
}

/** Draws a pod with its folders, and returns where the disk's cable plugs into the claim's folder. */
function drawPodWithFolders(sheet: Sheet, world: World, pod: PodFacts, box: Rect): Point {
  const t = translate('dataView');
  const { record, folders, deletedAtUs, node } = pod;
  const isGone = deletedAtUs !== undefined;
  const isStacked = box.width < SIDE_BY_SIDE_WIDTH;
  const [across, down] = isStacked ? [1, folders.length] : [folders.length, 1];
  const width = (box.width - 16 + GAP) / across - GAP;
  const height = (box.height - podTitleHeight(box.width) - 10 + GAP) / down - GAP;
  const boxes = folders.map((_, at) => ({
    x: box.x + 8 + (isStacked ? 0 : at * (width + GAP)),
    y: box.y + podTitleHeight(box.width) + 2 + (isStacked ? at * (height + GAP) : 0),
    width,
    height,
  }));
  const status = isGone ? t('deletedAt', { time: clockText(deletedAtUs) }) : record.pod?.status;
  sheet.say(`${record.object.metadata.name}: ${status}, ${node || t('noNode')}.`);
  const draw = (): void => folders.forEach((folder, at) => drawFolder(sheet, folder, boxes[at]!, isGone));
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
  readonly hiddenPods: number;
}

export function drawNodes(sheet: Sheet, world: World, facts: StorageFacts, y: number, wanted: number): DrawnNodes {
  const t = translate('dataView');
  const total = sheet.room.width - 2;
  const slots = slotsOf(world, facts, Math.min(MAX_SLOTS, Math.floor(total / MIN_SLOT_WIDTH)));
  const pitch = total / Math.max(2, slots.length);
  const left = 1 + (total - pitch * slots.length) / 2;
  const mostFolders = Math.max(1, ...slots.map(({ pod }) => pod?.folders.length ?? 0));
  const chrome = ZONE_TITLE_HEIGHT + NODE_HEADER_HEIGHT + 3 * GAP;
  const least = podTitleHeight(pitch - 26) + 6 + 74 * (pitch - 26 < SIDE_BY_SIDE_WIDTH ? mostFolders : 1);
  const height = Math.max(wanted, chrome + least);
  const span = ([at, count]: readonly [number, number], inset: number) => ({
    x: left + at * pitch + inset,
    width: count * pitch - 2 * inset,
  });
  for (const run of runsOf(slots.map(({ zone }) => zone))) {
    const [{ zone, node }, box] = [slots[run[0]]!, { ...span(run, 2), y, height }];
    sheet.shape('box', box, { stroke: node === '' ? 'wait' : 'edge-strong', strokeWidth: 1, dashed: true, radius: 12 });
    sheet.text(node === '' ? t('noNode') : zone, {
      x: box.x + 10,
      y: y + 3,
      bold: true,
      maxWidth: box.width - 20,
      ...SOFT,
    });
  }
  const names = slots.map(({ node }) => node);
  const hosts = new Set(names.map((name) => name.split('.')[0]));
  const hostOf = (name: string): string => (hosts.size === new Set(names).size ? name.split('.')[0]! : name);
  const labels = shortNames(names.map(hostOf), (text) => sheet.widthOf(text, { bold: true, mono: true }) <= pitch - 44);
  const top = y + ZONE_TITLE_HEIGHT;
  const [plugs, roofs] = [new Map<string, Point>(), new Map<string, Point>()];
  for (const run of runsOf(names)) {
    const [{ node, zone, pod }, box] = [
      slots[run[0]]!,
      { ...span(run, 7), y: top, height: height - ZONE_TITLE_HEIGHT - GAP },
    ];
    if (node === '') continue;
    sheet.shape('box', box, { fill: 'card', stroke: 'machine', radius: 8 });
    drawNodeHeader(sheet, world, node, box, { label: labels.get(hostOf(node))! });
    plugs.set(node, { x: box.x + box.width / 2, y: box.y + box.height });
    roofs.set(node, { x: box.x + box.width - 48, y: box.y });
    if (pod || facts.isLarge) continue;
    const text = t(facts.zones.length > 0 && !facts.zones.includes(zone) ? 'otherZone' : 'noPodHere');
    sheet.paragraph(text, {
      x: box.x + box.width / 2,
      y: top + box.height / 2 - 8,
      align: 'center',
      maxWidth: box.width - 20,
      ...SOFT,
    });
  }
  slots.forEach(({ node, pod }, at) => {
    if (!pod) return;
    const box = { ...span([at, 1], 13), y: top + NODE_HEADER_HEIGHT + GAP, height: height - chrome };
    const plug = drawPodWithFolders(sheet, world, pod, box);
    if (pod.deletedAtUs === undefined && pod.folders.at(-1)?.listing) plugs.set(node, plug);
  });
  const hiddenPods = facts.pods.filter(
    (pod) => pod.deletedAtUs === undefined && !slots.some((slot) => slot.pod === pod),
  );
  return { plugs, roofs, bottom: slots.length > 0 ? y + height : y, hiddenPods: hiddenPods.length };
}
