import { X } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import { shortNames } from '../../stage/short-names.ts';
import type { Drawing, Point, Rect, Room } from '../drawing/model.ts';
import { drawNodeHeader, NODE_HEADER_HEIGHT } from '../drawing/parts.ts';
import { Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import {
  CONFIG_HEIGHT,
  drawConfig,
  drawFile,
  drawFolder,
  drawGauges,
  drawImages,
  FOLDER_TOP,
  MANIFESTS,
  PATH,
} from './draw-disk.ts';
import { drawApiServer, drawRegistry, heartbeatOf, pullOf } from './draw-outside.ts';
import { drawLegend, drawLocalPod, drawPodGrid, POD_HEIGHT, POD_STEP, type Scene } from './draw-pods.ts';
import { drawNetwork, drawServices, NETWORK_HEIGHT, SERVICE_HEIGHT } from './draw-services.ts';
import { isRunning, readMachine } from './machine.ts';
import { readPods, type Manifest } from './pods.ts';

type Pods = ReturnType<typeof readPods>;
type Column = Omit<Rect, 'height'>;

const NARROW = 690;
const PAD = 8;
const GUTTER = 24;
const MAX_HEIGHT = 560;
const EMPTY_FOLDER = 50;

const fileWidth = (folder: Column, pod: Column): number => Math.min(folder.width - 8, pod.x - folder.x - 20);

/** Draws a manifest, and an arrow from it to the static pod in `box`. */
function drawManifest(
  scene: Scene,
  { file, pod, error, exists }: Manifest,
  label: string,
  folder: Column,
  box: Rect,
): void {
  const { sheet, machine } = scene;
  const t = translate('nodeView');
  const y = box.y + box.height / 2;
  const description = !exists ? t('file.removed') : (error ?? t(pod ? 'file.manifest' : 'file.unread'));
  const row = { x: folder.x + 6, y: y - 10, width: fileWidth(folder, box) };
  const end = drawFile(sheet, { name: file, label, exists, description, isBad: error !== undefined }, row);
  const points = [end + 2, box.x - 1].map((x) => ({ x, y }));
  if (pod && exists) sheet.line(points, { stroke: 'accent', strokeWidth: 2, arrow: true });
  else sheet.line(points, { stroke: 'wire', dashed: true });
  if (pod) return drawLocalPod(scene, pod, box, pod.name.replace(`-${machine.name}`, ''));
  sheet.shape('box', box, { stroke: error ? 'bad-fill' : 'wire', dashed: true });
  const text = {
    x: box.x + 8,
    y: y - 8,
    maxWidth: box.width - 14,
    size: 12,
    paint: error ? 'bad' : 'ink-soft',
  } as const;
  sheet.text(t(error ? 'file.invalid' : 'file.unread'), text);
}

/** Draws the static pod directory in `folder`, with each file level with its pod in `column`. Returns its bottom. */
function drawManifests(scene: Scene, manifests: readonly Manifest[], folder: Column, column: Column): number {
  const { sheet } = scene;
  const height = manifests.length > 0 ? column.y - folder.y + manifests.length * POD_STEP - 3 : EMPTY_FOLDER;
  drawFolder(sheet, MANIFESTS, { ...folder, height });
  if (manifests.length === 0) {
    const none = translate('nodeView')('file.none');
    sheet.text(none, { x: folder.x + 6, y: folder.y + FOLDER_TOP, size: 12, paint: 'ink-soft' });
    sheet.say(`${MANIFESTS}: ${none}`);
  }
  const fits = (text: string): boolean => sheet.widthOf(text, PATH) <= fileWidth(folder, column) - 21;
  const labels = shortNames(
    manifests.map(({ file }) => file),
    fits,
  );
  manifests.forEach((manifest, at) =>
    drawManifest(scene, manifest, labels.get(manifest.file)!, folder, {
      ...column,
      y: column.y + at * POD_STEP,
      height: POD_HEIGHT,
    }),
  );
  return folder.y + height;
}

function drawOthers(scene: Scene, { manifests, others }: Pods, column: Column): number {
  const { sheet, snapshot, machine } = scene;
  if (!snapshot.topology?.bare && snapshot.world.get('machines', machine.name)?.role === 'control-plane') {
    const note = translate('nodeView')('preset');
    const y = drawPodGrid(scene, others, column);
    sheet.say(note);
    return y + 6 + sheet.paragraph(note, { x: column.x, y, maxWidth: column.width, size: 12, paint: 'ink-soft' });
  }
  if (manifests.length + others.length > 0)
    return drawLegend(scene, { x: column.x + 4, y: drawPodGrid(scene, others, column) });
  const none = translate('nodeView')('pod.none');
  sheet.shape('box', { ...column, height: POD_HEIGHT }, { stroke: 'wire', dashed: true });
  const center = { x: column.x + column.width / 2, y: column.y + 12, align: 'center' } as const;
  sheet.text(none, { ...center, size: 12, paint: 'ink-soft' });
  sheet.say(none);
  return column.y + POD_STEP;
}

/** Draws the kubelet's link to the API server, which carries its heartbeats. */
function drawUplink(scene: Scene, points: readonly Point[]): void {
  const { sheet, machine } = scene;
  const heartbeat = heartbeatOf(scene);
  if (heartbeat && !heartbeat.isLate && isRunning(machine, machine.kubelet))
    return sheet.line(points, { stroke: 'accent', strokeWidth: 2, arrow: true, flows: true });
  sheet.line(points, { stroke: 'wire', dashed: true });
  const end = points.at(-1)!;
  if (heartbeat) sheet.icon(X, { x: end.x - 21, y: end.y - 9 }, 18, 'bad');
}

/** The disk on the left, the services and the pods in the middle, and what is outside the machine on the right. */
function drawWide(scene: Scene, pods: Pods, frame: Column): number {
  const { sheet, machine } = scene;
  const { width, height } = sheet.room;
  const left = { x: PAD, width: width < 860 ? 170 : 238 };
  const middle = { x: left.x + left.width + 16, width: frame.width - left.width - 16 - 2 * PAD };
  const top = NODE_HEADER_HEIGHT + 18;
  const { kubelet, runtime } = drawServices(scene, { ...middle, y: top });
  const networkY = top + SERVICE_HEIGHT + 8;
  const podsY = networkY + NETWORK_HEIGHT + 8;
  drawNetwork(scene, { ...middle, y: networkY });
  const configY = drawGauges(scene, { ...left, y: NODE_HEADER_HEIGHT + 8 }) + 2;
  const configEnd = drawConfig(scene, { ...left, y: configY });
  const config = [configEnd + 4, kubelet.x].map((x) => ({ x, y: configY + FOLDER_TOP + 10 }));
  if (machine.host.hasConfig) sheet.line(config, { stroke: 'accent', strokeWidth: 2, arrow: true });
  const folderEnd = drawManifests(
    scene,
    pods.manifests,
    { ...left, y: configY + CONFIG_HEIGHT + 6 },
    { ...middle, y: podsY },
  );
  const podsEnd = drawOthers(scene, pods, { ...middle, y: podsY + pods.manifests.length * POD_STEP });
  const imagesEnd = drawImages(
    scene,
    { ...left, y: folderEnd + 4 },
    Math.max(podsEnd, Math.min(height, MAX_HEIGHT) - PAD),
  );

  const right = { x: frame.width + GUTTER, width: width - frame.width - GUTTER - 1 };
  const registry = drawRegistry(scene, { ...right, y: drawApiServer(scene, { ...right, y: 1 }) + 10 });
  const [fromX, overY] = [kubelet.x + kubelet.width / 2, top - 9];
  drawUplink(scene, [
    { x: fromX, y: top },
    { x: fromX, y: overY },
    { x: right.x, y: overY },
  ]);
  const [turnX, fromY, toY] = [frame.width + GUTTER / 2, registry.y + 16, top + 76];
  const download = [
    { x: right.x, y: fromY },
    { x: turnX, y: fromY },
    { x: turnX, y: toY },
    { x: runtime.x + runtime.width, y: toY },
  ];
  sheet.line(
    download,
    pullOf(scene) ? { stroke: 'accent', strokeWidth: 3, arrow: true, flows: true } : { stroke: 'wire', dashed: true },
  );
  return Math.max(podsEnd, imagesEnd + 4, Math.min(height, MAX_HEIGHT) - 6) + 4;
}

/** One column: the services and the pods first, then the disk, and what is outside the machine last. */
function drawNarrow(scene: Scene, pods: Pods, frame: Column): number {
  const all = { x: PAD, width: frame.width - 2 * PAD };
  const half = { x: PAD, width: (all.width - PAD) / 2 };
  const other = { ...half, x: half.width + 2 * PAD };
  drawServices(scene, { ...all, y: NODE_HEADER_HEIGHT + 6 });
  let y = NODE_HEADER_HEIGHT + SERVICE_HEIGHT + 12;
  const column = { x: all.x + 142, y: y + FOLDER_TOP, width: all.width - 145 };
  if (pods.manifests.length > 0) y = drawManifests(scene, pods.manifests, { ...all, y }, column) + 6;
  y = drawOthers(scene, pods, { ...all, y });
  drawNetwork(scene, { ...all, y });
  y += NETWORK_HEIGHT + 8;
  const configY = drawGauges(scene, { ...half, y });
  drawConfig(scene, { ...half, y: configY });
  const bottom = configY + CONFIG_HEIGHT + PAD;
  drawImages(scene, { ...other, y }, bottom - PAD);
  drawApiServer(scene, { ...half, y: bottom + PAD });
  drawRegistry(scene, { ...other, y: bottom + PAD });
  return bottom;
}

/** Lays out one machine. Returns undefined if it has no kubelet. */
export function drawNode(snapshot: Snapshot, room: Room, name: string): Drawing | undefined {
  const machine = readMachine(snapshot, name);
  if (!machine) return undefined;
  const t = translate('nodeView');
  const [sheet, pods] = [new Sheet(room), readPods(snapshot, machine)];
  const isNarrow = room.width < NARROW;
  const frame = { x: 0, y: 0, width: room.width - (isNarrow ? 0 : GUTTER + (room.width < 860 ? 150 : 180)) };
  const problem = machine.node && !machine.host.hasNetwork ? `${machine.node.node!.status}: ${t('noNetwork')}` : '';
  const note = !machine.isPowered ? '' : machine.node ? problem : t('notJoined');
  drawNodeHeader(sheet, snapshot.world, name, frame, note ? { note } : {});
  sheet.say(`${name}: ${note || (machine.isPowered ? machine.node!.node!.status : translate('views')('noPower'))}`);
  const height = (isNarrow ? drawNarrow : drawWide)({ sheet, snapshot, machine }, pods, frame);
  // The machine's outline goes behind everything, but its height is known only now.
  const back = new Sheet(room);
  back.shape('box', { ...frame, height }, { fill: machine.isPowered ? 'card' : 'well', stroke: 'machine', radius: 8 });
  const [behind, drawing] = [back.finish(), sheet.finish()];
  return { ...drawing, height: Math.max(behind.height, drawing.height), items: [...behind.items, ...drawing.items] };
}
