import { X } from 'lucide-react';
import { usesKubeadm } from '../../../protocol/index.ts';
import { keyOf } from '../../../read-cluster/objects.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import { clamp, rightOf } from '../../kit/look/geometry.ts';
import type { Drawing, Figure, Level, Point, Rect } from '../drawing/model.ts';
import { across, ARROW, CODE, drawNode, HEADER_HEIGHT, IDLE, NOTE } from '../drawing/parts.ts';
import { Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { closeUpFigure } from './close-up.ts';
import {
  CONFIG_HEIGHT,
  drawCertificate,
  drawConfig,
  drawFile,
  drawFolder,
  drawGauges,
  drawImages,
  FOLDER_TOP,
  MANIFESTS,
} from './draw-disk.ts';
import { drawApiServer, drawRegistry, heartbeatOf, pullOf } from './draw-outside.ts';
import { drawLocalPod, drawPodGrid, POD_HEIGHT, POD_STEP, type Scene } from './draw-pods.ts';
import { BRIEF_SERVICE_HEIGHT, drawNetwork, drawServices, NETWORK_HEIGHT, SERVICE_HEIGHT } from './draw-services.ts';
import { isRunning, readMachine } from './machine.ts';
import { readPods, type LocalPod, type Manifest } from './pods.ts';

/** The pods that are drawn. `isEmpty` is about all of the machine's pods. */
type Pods = ReturnType<typeof readPods> & { readonly isEmpty: boolean };
/**
 * Each has less than the one before it: `most` leaves out images or the disk, `core` has little but the services and the
 * pods, and `brief` also shortens the services. `runtime` has what CRI calls involve: the services, the images and
 * the pods.
 */
type Detail = 'all' | 'most' | 'core' | 'brief' | 'runtime';
type Column = Omit<Rect, 'height'>;

const PAD = 8;
const GUTTER = 24;
/** A machine with little on it is drawn this high, so that it doesn't grow with its first pods. */
const USUAL_HEIGHT = 360;
const EMPTY_FOLDER = 50;

const serviceHeight = (detail: Detail): number => (detail === 'brief' ? BRIEF_SERVICE_HEIGHT : SERVICE_HEIGHT);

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
  sheet.line(across(y, end + 2, box.x - 1), pod && exists ? ARROW : IDLE);
  if (pod) return drawLocalPod(scene, pod, box, pod.name.replace(`-${machine.name}`, ''));
  sheet.shape('box', box, { stroke: error ? 'bad-fill' : 'wire', dashed: true });
  const text = { x: box.x + 8, y: y - 8, maxWidth: box.width - 14, ...NOTE };
  sheet.text(t(error ? 'file.invalid' : 'file.unread'), error ? { ...text, paint: 'bad' } : text);
}

/** Draws the static pod directory in `folder`, with each file level with its pod in `column`. Returns its bottom. */
function drawManifests(scene: Scene, manifests: readonly Manifest[], folder: Column, column: Column): number {
  const { sheet } = scene;
  const height = manifests.length > 0 ? column.y - folder.y + manifests.length * POD_STEP - 3 : EMPTY_FOLDER;
  drawFolder(sheet, MANIFESTS, { ...folder, height });
  if (manifests.length === 0) {
    const none = translate('nodeView')('file.none');
    sheet.text(none, { x: folder.x + 6, y: folder.y + FOLDER_TOP, ...NOTE });
    sheet.say(`${MANIFESTS}: ${none}`);
  }
  const files = manifests.map(({ file }) => file);
  const labels = sheet.shortNames(files, fileWidth(folder, column) - 21, CODE);
  manifests.forEach((manifest, at) =>
    drawManifest(scene, manifest, labels.get(manifest.file)!, folder, {
      ...column,
      y: column.y + at * POD_STEP,
      height: POD_HEIGHT,
    }),
  );
  return folder.y + height;
}

function drawOthers(scene: Scene, { isEmpty, others }: Pods, column: Column, detail: Detail): number {
  const { sheet, snapshot, machine } = scene;
  if (!isEmpty && (detail === 'core' || detail === 'brief')) return drawPodGrid(scene, others, column);
  if (!usesKubeadm(snapshot.topology) && snapshot.world.get('machines', machine.name)?.role === 'control-plane') {
    const note = translate('nodeView')('preset');
    const y = drawPodGrid(scene, others, column);
    sheet.say(note);
    return y + 6 + sheet.paragraph(note, { x: column.x, y, maxWidth: column.width, ...NOTE });
  }
  if (!isEmpty) return drawPodGrid(scene, others, column);
  const none = translate('nodeView')('pod.none');
  sheet.shape('box', { ...column, height: POD_HEIGHT }, IDLE);
  const center = { x: column.x + column.width / 2, y: column.y + 12, align: 'center' } as const;
  sheet.text(none, { ...center, ...NOTE });
  sheet.say(none);
  return column.y + POD_STEP;
}

/** Draws the kubelet's link to the API server, which carries its heartbeats. */
function drawUplink(scene: Scene, points: readonly Point[]): void {
  const { sheet, machine } = scene;
  const heartbeat = heartbeatOf(scene);
  if (heartbeat && !heartbeat.isLate && isRunning(machine, machine.kubelet))
    return sheet.line(points, { ...ARROW, flows: true });
  sheet.line(points, IDLE);
  const end = points.at(-1)!;
  if (heartbeat) sheet.icon(X, { x: end.x - 21, y: end.y - 9 }, 18, 'bad');
}

/** Draws the gauges, and the kubelet's files with arrows to the middle `column`. Returns the bottom. */
function drawFiles(scene: Scene, pods: Pods, left: Omit<Column, 'y'>, column: Column, isBrief: boolean): number {
  const { sheet, machine } = scene;
  const configY = isBrief ? HEADER_HEIGHT + 4 : drawGauges(scene, { ...left, y: HEADER_HEIGHT + 8 }) + 2;
  const configEnd = drawConfig(scene, { ...left, y: configY });
  const config = across(configY + FOLDER_TOP + 10, configEnd + 4, column.x);
  if (machine.host.hasConfig) sheet.line(config, ARROW);
  const y = drawManifests(scene, pods.manifests, { ...left, y: configY + CONFIG_HEIGHT + 6 }, column);
  return drawCertificate(scene, { ...left, y });
}

/** The disk on the left, the services and the pods in the middle, and what is outside the machine on the right. */
function drawWide(scene: Scene, pods: Pods, frame: Column, detail: Detail): number {
  const { sheet } = scene;
  const { width, height } = sheet.room;
  const left = { x: PAD, width: detail === 'runtime' ? 116 : clamp(width - 520, 170, 238) };
  const middle = { x: left.x + left.width + 16, width: frame.width - left.width - 16 - 2 * PAD };
  const top = HEADER_HEIGHT + 18;
  const [isBrief, isRuntime] = [detail === 'brief', detail === 'runtime'];
  const { kubelet, runtime } = drawServices(scene, { ...middle, y: top, height: serviceHeight(detail) });
  const networkY = top + kubelet.height + 8;
  const podsY = networkY + (isBrief || isRuntime ? 0 : NETWORK_HEIGHT + 8);
  // The network, the gauges and the images.
  if (isBrief) sheet.omit('details', 3);
  else if (!isRuntime) drawNetwork(scene, { ...middle, y: networkY });
  const folderEnd = isRuntime ? top - 4 : drawFiles(scene, pods, left, { ...middle, y: podsY }, isBrief);
  const podsEnd = drawOthers(scene, pods, { ...middle, y: podsY + pods.manifests.length * POD_STEP }, detail);
  const bottom = Math.max(podsEnd, Math.min(height, USUAL_HEIGHT) - PAD);
  const diskEnd = isBrief
    ? folderEnd
    : drawImages(scene, { ...left, y: folderEnd + 4 }, detail === 'all' ? Infinity : bottom);

  const right = { x: frame.width + GUTTER, width: width - frame.width - GUTTER - 1 };
  const registry = drawRegistry(scene, { ...right, y: drawApiServer(scene, { ...right, y: 1 }) + 10 });
  const [fromX, overY] = [kubelet.x + kubelet.width / 2, top - 9];
  drawUplink(scene, [{ x: fromX, y: top }, ...across(overY, fromX, right.x)]);
  const [turnX, fromY, toY] = [frame.width + GUTTER / 2, registry.y + 16, runtime.y + 0.7 * runtime.height];
  const download = [...across(fromY, right.x, turnX), ...across(toY, turnX, rightOf(runtime))];
  sheet.line(download, pullOf(scene) ? { ...ARROW, flows: true } : IDLE);
  return Math.max(bottom, diskEnd) + 4;
}

/** One column: the services and the pods first, then the disk, and what is outside the machine last. */
function drawNarrow(scene: Scene, pods: Pods, frame: Column, detail: Detail): number {
  const all = { x: PAD, width: frame.width - 2 * PAD };
  const half = { x: PAD, width: (all.width - PAD) / 2 };
  const other = { ...half, x: half.width + 2 * PAD };
  drawServices(scene, { ...all, y: HEADER_HEIGHT + 6, height: serviceHeight(detail) });
  let y = HEADER_HEIGHT + serviceHeight(detail) + 12;
  const column = { x: all.x + 142, y: y + FOLDER_TOP, width: all.width - 145 };
  if (pods.manifests.length > 0) y = drawManifests(scene, pods.manifests, { ...all, y }, column) + 6;
  y = drawOthers(scene, pods, { ...all, y }, detail);
  // The network, the gauges, the configuration and the images, and then the API server and the registry.
  scene.sheet.omit('details', { all: 0, most: 4, core: 6, brief: 6, runtime: 4 }[detail]);
  if (detail === 'core' || detail === 'brief') return y + 2;
  if (detail === 'all') {
    drawNetwork(scene, { ...all, y });
    y += NETWORK_HEIGHT + 8;
    const configY = drawGauges(scene, { ...half, y });
    drawConfig(scene, { ...half, y: configY });
    y = Math.max(configY + CONFIG_HEIGHT, drawImages(scene, { ...other, y }, Infinity)) + PAD;
  }
  drawApiServer(scene, { ...half, y: y + PAD });
  drawRegistry(scene, { ...other, y: y + PAD });
  return y;
}

function layOut(scene: Scene, pods: Pods, isNarrow: boolean, detail: Detail): Drawing {
  const { sheet, snapshot, machine } = scene;
  const [{ room }, { name }, t] = [sheet, machine, translate('nodeView')];
  const frame = { x: 0, y: 0, width: room.width - (isNarrow ? 0 : GUTTER + clamp(room.width / 5, 150, 180)) };
  const problem = machine.node && !machine.host.hasNetwork ? `${machine.node.node!.status}: ${t('noNetwork')}` : '';
  const note = !machine.isPowered ? '' : machine.node ? problem : t('notJoined');
  sheet.say(`${name}: ${note || (machine.isPowered ? machine.node!.node!.status : translate('views')('noPower'))}`);
  const height = (isNarrow ? drawNarrow : drawWide)(scene, pods, frame, detail);
  // The machine's card goes behind everything, but its height is known only now.
  const back = new Sheet(room);
  drawNode(back, snapshot.world, name, { ...frame, height }, note ? { note } : {});
  const [behind, drawing] = [back.finish(), sheet.finish()];
  return { ...drawing, height: Math.max(behind.height, drawing.height), items: [...behind.items, ...drawing.items] };
}

/** One machine. With little room, the pods that are subjects or aren't Ready stay. Undefined if it has no kubelet. */
export function nodeFigure(snapshot: Snapshot, name: string, isAboutCri = false): Figure | undefined {
  const machine = readMachine(snapshot, name);
  if (!machine) return undefined;
  const { manifests, others } = readPods(snapshot, machine);
  const closeUp = closeUpFigure(snapshot, machine, manifests);
  if (closeUp) return closeUp;
  const rankOf = (pod: LocalPod | undefined): number =>
    pod?.record && snapshot.subjects.includes(keyOf(pod.record))
      ? 0
      : pod?.record && podStatusOf(pod.record).ready
        ? 2
        : 1;
  const ranks = [
    ...manifests.map((one) => [one, rankOf(one.pod)] as const),
    ...others.map((one) => [one, rankOf(one)] as const),
  ];
  const ranked = ranks.sort(([, a], [, b]) => a - b).map(([one]) => one);
  const level = (isNarrow: boolean, detail: Detail, least: number): Level => ({
    minWidth: isNarrow ? 0 : detail === 'runtime' ? 640 : 690,
    counts: { least, most: ranked.length },
    draw(room, count) {
      const sheet = new Sheet(room);
      const isShown = (one: Manifest | LocalPod): boolean => ranked.indexOf(one) < count;
      const pods = {
        manifests: manifests.filter(isShown),
        others: others.filter(isShown),
        isEmpty: ranked.length === 0,
      };
      sheet.omit('pods', ranked.length - count);
      return layOut({ sheet, snapshot, machine }, pods, isNarrow, detail);
    },
  });
  const few = Math.max(2, manifests.length);
  const wide = [level(false, 'all', Infinity), level(false, 'most', few), level(false, 'brief', 1)];
  const ofCri = isAboutCri && manifests.length === 0 ? [level(false, 'runtime', few)] : [];
  const narrow = [
    level(true, 'all', Infinity),
    level(true, 'most', few),
    level(true, 'core', 1),
    level(true, 'brief', 1),
  ];
  return { subject: `nodes/${name}`, levels: [...ofCri, ...wide, ...narrow] };
}
