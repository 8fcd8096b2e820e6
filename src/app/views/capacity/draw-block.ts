// One pod in a node's bin.
import { Ban, Magnet, MapPin, Trash2 } from 'lucide-react';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { keyOf } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { shortPodName, workloadLabel } from '../../../read-cluster/pod-names.ts';
import type { World } from '../../state/index.ts';
import type { Font, Rect } from '../drawing/model.ts';
import { across, down, drawPod } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Bin, Block, Capacity } from './facts.ts';
import { amountText, limitOf, requestOf } from './resources.ts';
import { rulesOf } from './rules.ts';
import { isPreempted } from './preemptions.ts';

/** What all the bins of a picture share. */
export interface Scene {
  readonly sheet: Sheet;
  readonly world: World;
  readonly facts: Capacity;
  /** Pixels per unit of the resource. */
  readonly scale: number;
  /** The short name of a workload, or of a node. */
  readonly labelOf: (name: string) => string;
}

/** The least height at which a block has a label. Lower ones share a shelf, with their areas still to scale. */
export const LABELED = 20;

const relationIcons = { attracts: Magnet, repels: Ban, victim: Trash2 };

/** Why a pod's block is hollow. Empty for a pod that is Ready. */
function statusOf(record: ObjectRecord): string {
  const { status = '', ready = 0, total = 0 } = record.pod ?? {};
  if (isPreempted(record)) return translate('capacity')('preempted');
  return status !== 'Running' ? status : ready < total ? translate('capacity')('notReady') : '';
}

export const priorityOf = ({ namesPriorities }: Capacity, { object }: ObjectRecord): string | undefined =>
  namesPriorities ? translate('capacity')('priority', { value: String(object['spec'].priority ?? 0) }) : undefined;

/** A step that names priorities is about comparing them. */
export const priorityFont = ({ width, height }: Rect): Font =>
  width >= 112 && height >= 100 ? { size: 15, bold: true } : { size: 12 };

function memoryRequestText(pod: ObjectRecord): string {
  const [t, bytes] = [translate('capacity'), requestOf(pod, 'memory')];
  return bytes > 0 ? t('requests', { request: amountText(bytes, 'memory') }) : t('noRequest');
}

/** Marks the level of a pod's request in a block that has the size of what it uses. */
function drawRequestLevel({ sheet, scale }: Scene, pod: ObjectRecord, { x, y, width, height }: Rect): void {
  const level = y + height - requestOf(pod, 'memory') * scale;
  const isInside = level >= y + 22 && level <= y + height - 20;
  if (isInside) sheet.line(across(level, x + 2, x + width - 2), { stroke: 'on-color', dashed: true, isGuide: true });
  const limit = limitOf(pod, 'memory');
  const texts = [
    memoryRequestText(pod),
    limit && translate('capacity')('limit', { limit: amountText(limit, 'memory') }),
  ];
  sheet.text(texts.filter(Boolean).join(', '), {
    x: x + 7,
    y: isInside ? level + 2 : y + height - 19,
    size: 12,
    bold: true,
    maxWidth: width - 14,
  });
}

/** `rim` is the top of the node. The name of a pod that sticks out stays clear of it. */
export function drawBlock(scene: Scene, block: Block, box: Rect, rim = -Infinity): void {
  const { sheet, world, facts, labelOf } = scene;
  const t = translate('capacity');
  const { pod, request, used, relation } = block;
  const text = (amount: number): string => amountText(amount, facts.resource);
  const { x, y, width, height } = box;
  const workload = workloadLabel(world, pod);
  const label = labelOf(workload);
  const whole = label.includes('…') ? workload : label;
  const icon = pod === facts.subject?.pod && facts.subject.decision ? MapPin : relation && relationIcons[relation];
  const priority = priorityOf(facts, pod);
  const preemptor = facts.preemptors?.get(keyOf(pod));
  const by = preemptor && t('preemptedBy', { name: shortPodName(preemptor.pod.object.metadata.name!) });
  const use = /^(OOMKilled|CrashLoopBackOff)$/.test(statusOf(pod)) ? 'needed' : 'using';
  const measure = facts.isInUse ? t(use, { used: text(request) }) : t('requests', { request: text(request) });
  const stopped = facts.isInUse && request === 0 ? statusOf(pod) : '';
  const draw = (): void => {
    const rule = facts.namesRules ? (rulesOf(pod).at(-1)?.[1] ?? '') : priority;
    const hasRuleLine = rule !== undefined && height >= 36;
    const isCrossed = rim > y + 4 && rim < y + 22 && y + height - rim >= 40;
    const top = isCrossed ? rim + 2 : y + Math.min(5, (height - (hasRuleLine ? 33 : 17)) / 2);
    if (hasRuleLine)
      sheet.text(rule, {
        x: x + 7,
        y: top + 17,
        maxWidth: width - 14,
        ...(priority ? priorityFont(box) : { size: 12 }),
      });
    const size = hasRuleLine ? '' : (rule ?? (stopped || (width >= 170 ? measure : text(request))));
    // The name matters more than the amount, which the block's area shows too.
    const isCrowded = sheet.widthOf(label + size, { bold: true }) > width - (icon ? 33 : 17);
    const amount =
      (request === 0 && !stopped) || size === '' || isCrowded
        ? { width: 0 }
        : sheet.text(size, { x: x + width - 6, y: top, align: 'end', bold: true });
    if (icon) sheet.icon(icon, { x: x + 5, y: top + 1.5 }, 14);
    const left = icon ? 23 : 7;
    const maxWidth = width - amount.width - left - 10;
    const name = sheet.widthOf(whole, { bold: true }) <= maxWidth ? whole : label;
    sheet.text(name, { x: x + left, y: top, bold: true, maxWidth });
    if (height >= (hasRuleLine || used !== undefined ? 90 : facts.namesRequests ? 80 : 56))
      sheet.text(statusOf(pod), { x: x + width / 2, y: y + height / 2 - 6, align: 'center', maxWidth: width - 14 });
    else if (priority && height >= 54)
      sheet.text(statusOf(pod), { x: x + 7, y: top + 33, size: 12, maxWidth: width - 14 });
    if (by && height >= 90)
      sheet.text(by, { x: x + width / 2, y: y + height / 2 + 11, align: 'center', size: 12, maxWidth: width - 8 });
    if (facts.namesRequests && height >= 40) drawRequestLevel(scene, pod, box);
    if (used === undefined || height < 52 || hasRuleLine) return;
    sheet.text(t('using', { used: text(used) }), { x: x + 7, y: y + height - 29, size: 12, maxWidth: width - 14 });
    const bar = { x: x + 7, y: y + height - 11, width: width - 14, height: 5 };
    sheet.shape('pill', bar, { fill: 'on-color', opacity: 0.35 });
    sheet.shape('pill', { ...bar, width: bar.width * Math.min(1, used / request) }, { fill: 'on-color' });
  };
  const mark = (): void => sheet.icon(icon!, { x: x + width / 2 - 7, y: y + height / 2 - 7 }, 14);
  const limit = limitOf(pod, facts.resource);
  const note = [
    request > 0 || facts.isInUse ? measure : t('noRequest'),
    limit !== undefined && t('limit', { limit: text(limit) }),
    used !== undefined && t('using', { used: text(used) }),
    facts.namesRequests && memoryRequestText(pod),
    priority,
    by && `${t('preempted')} ${by}`,
    relation && t(`relation.${relation}`),
  ];
  const face = height >= LABELED - 2 && width >= 80 ? draw : icon && Math.min(width, height) >= 14 ? mark : undefined;
  const part = isPreempted(pod) ? 'preempted' : undefined;
  drawPod(sheet, world, pod, box, { label, part, note: note.filter(Boolean).join(', '), ...(face && { draw: face }) });
}

/** Draws the pod that waits for a victim's place, in the space above a node's pods. */
export function drawPreemptor({ sheet, world, facts }: Scene, { blocks }: Bin, { x, y, width, height }: Rect): void {
  const [preemptor] = blocks.flatMap(({ pod }) => facts.preemptors?.get(keyOf(pod)) ?? []);
  if (!preemptor || !facts.isChain || height < LABELED) return;
  const { pod, number } = preemptor;
  const box = { x, y, width, height: Math.min(48, height) };
  const label = `${number}. ${shortPodName(pod.object.metadata.name!)}`;
  const priority = priorityOf({ ...facts, namesPriorities: true }, pod)!;
  const draw = (): void => {
    const line = { x: x + 7, maxWidth: width - 12 };
    if (box.height >= 34) sheet.text(label, { ...line, y: y + box.height / 2 - 17, bold: true, size: 12 });
    sheet.text(priority, {
      ...line,
      y: y + box.height / 2 - (box.height >= 34 ? 1 : 8),
      ...priorityFont({ ...box, height }),
    });
  };
  const ends = down(x + width / 2, y + box.height, y + height);
  if (height - box.height >= 10) sheet.line(ends, { stroke: 'bad', strokeWidth: 3, arrow: true });
  drawPod(sheet, world, pod, box, { note: priority, part: 'waiting', draw });
  sheet.say(`${label}: ${priority}`);
}
