import {
  Check,
  CircleHelp,
  Clock,
  Globe,
  Network,
  Server,
  Shield,
  SquareTerminal,
  Users,
  X,
  type LucideIcon,
} from 'lucide-react';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { isPoweredOff, nodeAddress } from '../../../read-cluster/nodes.ts';
import { keyOf } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { nameParts } from '../../../read-cluster/pod-names.ts';
import type { World } from '../../state/index.ts';
import type { Tone } from '../../ui/index.ts';
import { inset, type Size } from '../../kit/look/geometry.ts';
import type { Paint, Point, Rect } from '../drawing/model.ts';
import { CARD, CODE, drawNode, drawPod, drawSign, LABEL, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { drawTable, tableHeight } from './draw-table.ts';
import type { Station } from './model.ts';

const RULES_WIDTH = 196;
const POD_HEIGHT = 48;
const FENCE = 12;

export const stationIcons: Partial<Record<Station['kind'], LucideIcon>> = {
  users: Users,
  terminal: SquareTerminal,
  internet: Globe,
  host: Server,
  nobody: CircleHelp,
};

export const leftOf = ({ x, y, height }: Rect): Point => ({ x, y: y + height / 2 });
export const rightOf = ({ x, y, width, height }: Rect): Point => ({ x: x + width, y: y + height / 2 });

/** A StatefulSet's pods aren't interchangeable, so they keep their ordinals. */
const podLabel = (pod: ObjectRecord, showsNamespace = false): string =>
  (showsNamespace ? `${pod.object.metadata.namespace}/` : '') +
  (pod.object.metadata.labels?.['statefulset.kubernetes.io/pod-name'] ?? nameParts(pod).workload);

/** `podWidth` limits a pod, whose name is the part of a station that can be shortened. */
export function stationSize(
  sheet: Sheet,
  { kind, label, address, rules, fence, pod, showsNamespace }: Station,
  podWidth: number,
): Size {
  const [name, code] = [sheet.widthOf(label, LABEL), sheet.widthOf(address, CODE)];
  if (rules) return { width: RULES_WIDTH, height: tableHeight(rules) };
  if (kind === 'port') return { width: Math.max(60, name + 2), height: 28 };
  if (kind === 'balancer') return { width: Math.max(name, code) + 24, height: 48 };
  if (kind === 'users' || kind === 'terminal') return { width: Math.min(podWidth, Math.max(48, name + 4)), height: 52 };
  const wanted = sheet.widthOf(pod ? podLabel(pod, showsNamespace) : label, { bold: true }) + 34;
  const margin = fence ? 2 * FENCE : 0;
  return { width: Math.max(code + 16, Math.min(podWidth, wanted), 110) + margin, height: POD_HEIGHT + margin };
}

/** Draws a node with its address, or with its status if it isn't Ready. */
export function drawNodeFrame(sheet: Sheet, world: World, node: string, label: string, box: Rect): void {
  const record = world.object(`nodes/${node}`);
  const address = !isPoweredOff(world, node) && record?.node?.status === 'Ready' ? nodeAddress(record) : undefined;
  drawNode(sheet, world, node, box, { label, ...(address ? { note: address } : {}) });
}

/** Draws a Service with the first of its names that fits. A `bad` one doesn't exist. The icon gives way to the name. */
export function drawServicePill(sheet: Sheet, names: string[], box: Rect, stroke: Paint = 'done-fill'): void {
  const [font, maxWidth] = [{ bold: true, struck: stroke === 'bad' }, box.width - 12];
  const name = names.find((one) => sheet.widthOf(one, font) <= maxWidth - 28) ?? names.at(-1)!;
  const icon = sheet.widthOf(name, font) <= maxWidth - 28 ? 20 : 0;
  const at = { x: box.x + (box.width + icon) / 2, y: box.y + Math.min(6, box.height / 2 - 8.5) };
  sheet.shape('pill', box, { ...CARD, stroke, dashed: true });
  const { x } = sheet.text(name, { ...at, ...font, align: 'center', maxWidth });
  if (icon > 0) sheet.icon(Network, { x: x - icon, y: at.y + 1.5 }, 14, font.struck ? 'bad' : 'accent');
}

/** Draws a pod that a request met, in the state that it has now. */
export function drawMetPod(
  sheet: Sheet,
  world: World,
  pod: ObjectRecord,
  box: Rect,
  detail: string,
  label = podLabel(pod),
): void {
  const now = world.object(keyOf(pod));
  const isThere = now?.object.metadata.uid === pod.object.metadata.uid;
  drawPod(sheet, world, isThere ? now! : pod, box, { label, detail, ...(isThere ? {} : { state: 'gone' }) });
}

/** Draws the outline of the NetworkPolicies that isolate a pod. */
export function drawFence(sheet: Sheet, box: Rect): void {
  sheet.shape('box', box, { fill: 'well', stroke: 'done-fill', strokeWidth: 3, dashed: true, radius: 14 });
  drawSign(sheet, Shield, { x: box.x + box.width - 3, y: box.y + 3 }, 20, { fill: 'ink' });
}

/** Draws a check mark, a cross or a clock in a circle. */
export function drawMark(sheet: Sheet, center: Point, tone: Tone): void {
  const icon = tone === 'ok' ? Check : tone === 'bad' ? X : Clock;
  drawSign(sheet, icon, center, 22, { fill: tone, stroke: 'card', strokeWidth: 2 });
}

export function drawStation(sheet: Sheet, world: World, station: Station, box: Rect): void {
  const { kind, label, address, pod, rules, fence } = station;
  const part = `network/${kind}` as const;
  if (rules) return drawTable(sheet, { ...rules, part }, box);
  if (fence) drawFence(sheet, box);
  const inner = fence ? inset(box, FENCE) : box;
  if (pod) return drawMetPod(sheet, world, pod, inner, address, podLabel(pod, station.showsNamespace));
  const { x, y, width, height } = inner;
  const center = { x: x + width / 2, align: 'center', maxWidth: width } as const;
  const description = address || translate('networkView')('outside');
  const name = kind === 'users' ? translate('networkView')('sender') : label;
  sheet.thing({ ...inner, height: height + (kind === 'port' ? 18 : 0), name, description, part }, () => {
    const icon = stationIcons[kind] ?? Server;
    if (kind === 'users' || kind === 'terminal') {
      sheet.icon(icon, { x: center.x - 16, y: y + 2 }, 32);
      sheet.text(label, { ...center, y: y + 35, ...LABEL });
    } else if (kind === 'port') {
      sheet.shape('box', inner, { ...CARD, radius: 6 });
      sheet.text(address, { ...center, y: y + 6, bold: true, ...CODE });
      sheet.text(label, { ...center, y: y + height + 2, ...NOTE });
    } else if (kind === 'balancer') {
      sheet.shape('pointer', inner, CARD);
      sheet.text(label, { x: x + 7, y: y + 7, ...LABEL });
      sheet.text(address, { x: x + 7, y: y + 25, ...CODE });
    } else {
      sheet.shape('box', inner, { ...CARD, dashed: kind === 'nobody' });
      sheet.icon(icon, { x: x + 7, y: y + 8 }, 14);
      sheet.text(label, { x: x + 25, y: y + 6, bold: true, maxWidth: width - 30 });
      sheet.text(address, { x: x + 7, y: y + 25, maxWidth: width - 12, ...CODE });
    }
  });
}
