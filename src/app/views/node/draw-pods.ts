import { Container, SquareDashed } from 'lucide-react';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import { gridCell, sum } from '../../kit/look/geometry.ts';
import type { Paint, Rect } from '../drawing/model.ts';
import { CARD, drawPod, SMALL } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { isRunning, type Machine } from './machine.ts';
import { isMirror, isUp, type LocalPod } from './pods.ts';

export const POD_HEIGHT = 40;
export const POD_STEP = 45;
const MIN_POD_WIDTH = 205;
const CHIP = 24;

export interface Scene {
  readonly sheet: Sheet;
  readonly snapshot: Snapshot;
  readonly machine: Machine;
}

/** A pod's status: what kubectl prints, unless the machine knows better. */
function statusOf(machine: Machine, { record, containers, pull }: LocalPod): string {
  const t = translate('nodeView');
  if (!machine.isPowered) return translate('views')('noPower');
  if (pull) return t('pod.pulling', { percent: Math.floor((100 * pull.bytes) / Math.max(1, pull.totalBytes)) });
  const view = record && podStatusOf(record);
  const isAlive = containers.some(isUp);
  if (record?.object['status']?.reason === 'Evicted' && view!.status !== 'Evicted') return `Evicted (${view!.status})`;
  if (view?.status === 'Running' && !view.ready && isAlive) return `Running (${t('pod.unready')})`;
  // The runtime counts restarts even while the kubelet can't report them to the API server.
  const count = sum(containers.map(({ attempt }) => attempt));
  if (isAlive && count > 0 && (view?.status ?? 'Running') === 'Running') return t('static.running', { count });
  if (view && (isAlive || view.tone !== 'ok')) return view.status;
  if (isAlive) return t('pod.running');
  return t(containers.length === 0 && isRunning(machine, machine.kubelet) ? 'pod.starting' : 'pod.notRunning');
}

/** Draws the sandbox and the containers at a pod's right end. Returns where they start. */
function drawContainers({ sheet }: Scene, pod: LocalPod, box: Rect, room: number): number {
  const chips = [
    ...(pod.ip !== undefined
      ? [{ name: translate('nodeView')('pod.sandboxChip'), icon: SquareDashed, isAlive: true }]
      : []),
    ...pod.containers.map((one) => ({ name: one.name, icon: Container, isAlive: isUp(one) })),
  ].slice(0, Math.max(2, Math.floor(room / (CHIP + 3))));
  const named = (name: string): number => CHIP + sheet.widthOf(name, SMALL) + 5;
  const hasNames = sum(chips.map(({ name }) => named(name) + 3)) <= room;
  let x = box.x + box.width - 4;
  for (const { name, icon, isAlive } of chips.toReversed()) {
    const width = hasNames ? named(name) : CHIP;
    x -= width + 3;
    const chip = { x, y: box.y + 8, width, height: CHIP };
    sheet.shape('box', chip, { ...CARD, ...(!isAlive && { stroke: 'ink-soft', dashed: true }), radius: 4 });
    sheet.icon(icon, { x: x + 5, y: chip.y + 5 }, 14, isAlive ? 'ok' : 'ink-soft');
    if (hasNames) sheet.text(name, { x: x + CHIP - 1, y: chip.y + 4, paint: 'ink', ...SMALL });
  }
  return x;
}

/** Says what a pod's icons are, since their names don't always fit. */
function contentsOf(pod: LocalPod): string {
  const t = translate('nodeView');
  const containers = pod.containers.map((one) => `${one.name} (${t(isUp(one) ? 'pod.running' : 'pod.notRunning')})`);
  return [
    pod.ip === undefined ? t('pod.noSandbox') : t('pod.sandbox', { ip: pod.ip || 'hostNetwork' }),
    ...(containers.length > 0 ? [t('pod.containers', { names: containers.join(', ') })] : []),
    ...(pod.record ? [] : [t('pod.notInApi')]),
  ].join('. ');
}

/** Draws a pod with its containers. One that isn't in the API has no workload, so it's gray. */
export function drawLocalPod(scene: Scene, pod: LocalPod, box: Rect, label: string): void {
  const { sheet, snapshot, machine } = scene;
  const t = translate('nodeView');
  const status = statusOf(machine, pod);
  const isStatic = pod.file !== undefined || isMirror(pod.record);
  const isAlive = pod.containers.some(isUp);
  const face = (paint?: Paint): void => {
    const ink = paint && { paint };
    const notes = [isStatic ? t('pod.static') : pod.record ? pod.ip : t('pod.notInApi')];
    const detail = [status, ...notes].filter(Boolean).join(' · ');
    const wanted = Math.max(sheet.widthOf(label, { bold: true }), sheet.widthOf(detail, SMALL));
    const end = drawContainers(scene, pod, box, box.width - wanted - 22);
    const text = { x: box.x + 7, maxWidth: end - box.x - 9, ...ink };
    const line = sheet.widthOf(detail, SMALL) <= text.maxWidth ? detail : status.split(' (')[0]!;
    sheet.text(label, { ...text, y: box.y + 3, bold: true });
    sheet.text(line, { ...text, y: box.y + 20, ...SMALL });
  };
  const note = contentsOf(pod);
  sheet.say(`${pod.name}: ${status}. ${note}`);
  if (pod.record) {
    const isStale = machine.isPowered && !isAlive && podStatusOf(pod.record).tone === 'ok';
    return drawPod(sheet, snapshot.world, pod.record, box, { draw: face, note, ...(isStale && { state: 'wait' }) });
  }
  sheet.thing({ ...box, name: pod.name, description: `${status}. ${note}` }, () => {
    sheet.shape('box', box, { fill: isAlive ? 'done' : 'card', stroke: 'done', strokeWidth: 2 });
    face(isAlive ? 'on-color' : 'ink');
  });
}

/** Draws pods in a grid. Returns the bottom. */
export function drawPodGrid(scene: Scene, pods: readonly LocalPod[], area: Omit<Rect, 'height'>): number {
  const { sheet } = scene;
  const columns = pods.length > 2 ? Math.max(1, Math.floor(area.width / MIN_POD_WIDTH)) : 1;
  const width = (area.width + 5) / columns - 5;
  const names = pods.map(({ name }) => shortPodName(name));
  const labels = sheet.shortNames(names, width - 2 * CHIP - 22, { bold: true });
  const first = { ...area, width, height: POD_HEIGHT };
  pods.forEach((pod, at) => drawLocalPod(scene, pod, gridCell(first, columns, 5, at), labels.get(names[at]!)!));
  return area.y + Math.ceil(pods.length / columns) * POD_STEP;
}
