// Where images are: on the user's computer, in the registry, and on each node under its runtime.
import { Laptop, Layers, Warehouse, type LucideIcon } from 'lucide-react';
import { inspectionOf, type ActorRecord } from '../../../protocol/index.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import { gridCell, rightOf } from '../../kit/look/geometry.ts';
import type { Figure, Level, Point, Rect } from '../drawing/model.ts';
import {
  across,
  ARROW,
  CARD,
  CODE,
  down,
  drawComponent,
  drawNode,
  drawPod,
  drawTitle,
  HEADER_HEIGHT,
  LABEL,
  NOTE,
} from '../drawing/parts.ts';
import { onSheet, type Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { pullOf } from './draw-outside.ts';
import type { Scene } from './draw-pods.ts';
import { imageName, isRunning, readMachine, registryOf } from './machine.ts';
import { readPods } from './pods.ts';

/** This figure's name as a subject. */
export const IMAGE_FLOW = 'image';
const [PAD, ROW, CHIP] = [6, 17, 20];
export const MAX_NODES = 3;
const RUNTIMES: Readonly<Record<string, string>> = { crio: 'CRI-O', dockerd: 'Docker Engine' };

interface Detail {
  /** Leaves out the kubelets. */
  readonly isBrief: boolean;
  /** The most images in a list, and the most pods on a node. */
  readonly images: number;
  readonly pods: number;
}

interface Place {
  readonly part: 'computer' | 'registry';
  readonly name: string;
  readonly icon: LucideIcon;
  readonly images: readonly string[];
  readonly none: string;
}

/** Draws the newest images that fit, with the user's own in bold. Returns all of them as text. */
function drawList(
  sheet: Sheet,
  { images, none }: Pick<Place, 'images' | 'none'>,
  own: readonly string[],
  box: Rect,
): string {
  const shown = images.slice(-Math.floor(box.height / ROW));
  sheet.omit('details', images.length - shown.length);
  if (shown.length === 0) sheet.text(none, { x: box.x, y: box.y, size: 12, maxWidth: box.width, paint: 'ink-soft' });
  shown.forEach((image, at) => {
    const [y, bold] = [box.y + at * ROW, own.includes(image)];
    const paint = bold ? 'accent' : 'ink-soft';
    sheet.icon(Layers, { x: box.x, y: y + 2 }, 13, paint);
    sheet.text(imageName(image), { x: box.x + 16, y, ...CODE, bold, paint, maxWidth: box.width - 16 });
  });
  return images.map(imageName).join(', ') || none;
}

function drawPlace(sheet: Sheet, place: Place, box: Rect): void {
  sheet.thing({ ...box, name: place.name, part: place.part }, () => {
    sheet.shape('box', box, CARD);
    drawTitle(sheet, [place.icon, 'ink-soft'], place.name, box);
    const list = { x: box.x + 9, y: box.y + 26, width: box.width - 14, height: box.height - 30 };
    sheet.say(`${place.name}: ${drawList(sheet, place, place.images, list)}`);
  });
}

const nameOf = ({ component }: ActorRecord): string => RUNTIMES[component] ?? component;

/** Draws the processes that a CRI call passes through, from the top of `box` to its bottom. */
function drawChain({ sheet, machine }: Scene, chain: readonly ActorRecord[], box: Rect): void {
  const step = (box.height - CHIP) / Math.max(1, chain.length - 1);
  const x = box.x + box.width / 2;
  chain.forEach((actor, at) => {
    const chip = { ...box, y: box.y + box.height - CHIP - (chain.length - 1 - at) * step, height: CHIP };
    const [label, state] = [nameOf(actor), isRunning(machine, actor) ? 'running' : 'stopped'] as const;
    sheet.thing({ ...chip, name: `${label} (${machine.name})`, target: { kind: 'actor', key: actor.id } }, () =>
      drawComponent(sheet, actor.component, chip, { label, state }),
    );
    if (actor === machine.runtime) return;
    sheet.line(down(x, chip.y + CHIP, chip.y + step), { stroke: 'accent', arrow: step > 30 });
    if (actor === machine.kubelet) sheet.text('CRI', { x: x + 8, y: chip.y + CHIP, ...NOTE });
  });
}

const imagesOn = ({ machine }: Pick<Scene, 'machine'>): string[] =>
  machine.runtimeState?.images.map(({ name }) => name) ?? [];

const podsOn = ({ snapshot, machine }: Omit<Scene, 'sheet'>) =>
  readPods(snapshot, machine).others.flatMap(({ id, record }) => (record && !id.startsWith('kube-') ? [record] : []));

function drawMachine(scene: Scene, own: readonly string[], area: Omit<Rect, 'height'>, detail: Detail): void {
  const { sheet, snapshot, machine } = scene;
  const inner = { x: area.x + PAD, width: area.width - 2 * PAD };
  const processes = { ...inner, y: area.y + HEADER_HEIGHT + PAD, height: detail.isBrief ? 44 : 92 };
  const list = { ...inner, y: processes.y + processes.height + 4, height: detail.images * ROW };
  const [podsY, columns] = [list.y + list.height + 3, detail.isBrief ? 1 : 2];
  const height = podsY + Math.ceil(detail.pods / columns) * 42 + 2 - area.y;
  drawNode(sheet, snapshot.world, machine.name, { ...area, height });
  const chain = [machine.kubelet, machine.adapter, machine.runtime].filter((one) => one !== undefined);
  drawChain(scene, chain.slice(detail.isBrief ? 1 : 0), processes);
  const images = drawList(sheet, { images: imagesOn(scene), none: translate('nodeView')('flow.noImages') }, own, list);
  sheet.say(`${machine.name}: ${chain.map(nameOf).join(' → ')}. ${images}`);
  const pods = podsOn(scene);
  const first = { x: inner.x, y: podsY, width: (inner.width + 4) / Math.min(columns, pods.length) - 4, height: 38 };
  sheet.omit('pods', pods.length - detail.pods);
  pods.slice(0, detail.pods).forEach((pod, at) => {
    drawPod(sheet, snapshot.world, pod, gridCell(first, columns, 4, at));
    sheet.say(`${pod.object.metadata.name}: ${podStatusOf(pod).status}`);
  });
}

/** Links the registry to a node that is pulling an image, has failed to, or has one that the user pushed. */
function drawPull(scene: Scene, pushed: readonly string[], from: Point, to: Point): void {
  const { sheet, machine } = scene;
  const flows = pullOf(scene) !== undefined;
  const hasFailed = !flows && podsOn(scene).some((pod) => /ImagePull/.test(podStatusOf(pod).status));
  if (!flows && !hasFailed && !imagesOn(scene).some((image) => pushed.includes(image))) return;
  const [y, paint] = [from.y + 7, hasFailed ? 'bad' : 'accent'] as const;
  const label = translate('nodeView')(hasFailed ? 'flow.failed' : 'flow.pull');
  const points = from.x === to.x ? [from, to] : [from, { ...from, y }, { ...to, y }, to];
  sheet.line(points, { stroke: paint, strokeWidth: 2, arrow: true, dashed: hasFailed, flows });
  sheet.text(label, { x: to.x + 8, y: to.y - 17, ...LABEL, paint });
  sheet.say(`${machine.name}: ${label}`);
}

/** The way of the user's images to the first few worker nodes. */
export function imageFlowFigure(snapshot: Snapshot): Figure {
  const { world } = snapshot;
  const t = translate('nodeView');
  const built = inspectionOf(world.get('actors', 'users/kubectl'), 'kubectl')?.images ?? [];
  const pushed = inspectionOf(registryOf(world), 'registry')?.pushed ?? [];
  const names = world.machinesByRole.keys('worker').slice(0, MAX_NODES);
  const nodes = names.flatMap((name) => readMachine(snapshot, name) ?? []).map((machine) => ({ snapshot, machine }));
  const level = (isBrief: boolean, limit: number): Level => ({
    minWidth: isBrief ? 0 : 560,
    draw: onSheet((sheet) => {
      const { room } = sheet;
      const most = (lists: readonly (readonly unknown[])[]): number =>
        Math.min(limit, Math.max(1, ...lists.map(({ length }) => length)));
      const detail = { isBrief, images: most(nodes.map(imagesOn)), pods: most(nodes.map(podsOn)) };
      const computer = { x: 1, y: 1, width: room.width * 0.42, height: 30 + most([built, pushed]) * ROW };
      const registry = { ...computer, x: room.width - computer.width - 1 };
      drawPlace(
        sheet,
        { part: 'computer', name: t('flow.computer'), icon: Laptop, images: built, none: t('flow.noImages') },
        computer,
      );
      drawPlace(
        sheet,
        { part: 'registry', name: t('registry.name'), icon: Warehouse, images: pushed, none: t('flow.public') },
        registry,
      );
      if (pushed.length > 0) {
        sheet.line(across(30, rightOf(computer), registry.x), ARROW);
        sheet.text(t('flow.push'), { x: room.width / 2, y: 10, align: 'center', ...LABEL, paint: 'accent' });
      }
      const step = (room.width - 2 + PAD) / MAX_NODES;
      const linkX = (at: number): number => 1 + (at + 0.25) * step;
      nodes.forEach((node, at) => {
        const area = { x: 1 + at * step, y: computer.height + (isBrief ? 27 : 33), width: step - PAD };
        const from = { x: linkX(MAX_NODES - 1), y: computer.height + 1 };
        drawPull({ ...node, sheet }, pushed, from, { x: linkX(at), y: area.y });
        drawMachine({ ...node, sheet }, [...built, ...pushed], area, detail);
      });
    }),
  });
  const wide = [Infinity, 2].map((limit) => level(false, limit));
  return { subject: IMAGE_FLOW, levels: [...wide, ...[Infinity, 2, 1].map((limit) => level(true, limit))] };
}
