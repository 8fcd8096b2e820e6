import { Check, X, type LucideIcon } from 'lucide-react';
import { conditionOf, isTrue, keyOf } from '../../../read-cluster/objects.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import { squareAt, sum } from '../../kit/look/geometry.ts';
import type { Tone } from '../../ui/index.ts';
import { badgeWidth, drawBadge, drawButton, drawSign } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { arithmeticOf } from './draw-autoscaler.ts';
import type { History } from './facts.ts';
import { missingRequest } from './missing-request.ts';

export interface Action {
  readonly icon: LucideIcon;
  readonly name: string;
  readonly description?: string;
  readonly isPressed?: boolean;
  /** Text that is drawn before the button. */
  readonly label?: string;
  readonly onPress: () => void;
}

const ROW = 26;
const MAX_SLOTS = 12;
const MIN_TITLE_WIDTH = 200;

function statusOf({ workload, desired, ready }: History): readonly [string, Tone] {
  const t = translate('history');
  const { spec, status } = workload.object;
  if (workload.resource === 'pods') return [podStatusOf(workload).status, podStatusOf(workload).tone];
  if (workload.resource === 'cronjobs')
    return [spec.suspend ? 'Suspended' : t('active', { count: status?.active?.length ?? 0 }), 'done'];
  if (workload.resource === 'jobs') {
    const failed = conditionOf(workload, 'Failed');
    if (failed?.status === 'True') return [`Failed: ${failed.reason}`, 'bad'];
    if (isTrue(workload, 'Complete')) return ['Complete', 'ok'];
    return [spec.suspend ? 'Suspended' : 'Running', 'wait'];
  }
  const [count, total] = [ready.at(-1)?.value ?? 0, desired.at(-1)?.value ?? 0];
  const updated: number = status?.updatedReplicas ?? status?.updatedNumberScheduled ?? 0;
  const existing: number = status?.replicas ?? status?.currentNumberScheduled ?? 0;
  if (workload.resource !== 'replicasets' && updated < existing) return [t('updating', { updated, total }), 'wait'];
  return [t('ready', { ready: count, total }), count >= total ? 'ok' : 'wait'];
}

/** Draws a Job's successes and failures as slots that fill up. */
function drawSlots(sheet: Sheet, { workload: { object } }: History, y: number): number {
  const t = translate('history');
  const { completions = 1, backoffLimit = 6 } = object['spec'];
  const { succeeded = 0, failed = 0 } = object['status'] ?? {};
  const groups = [
    { text: t('job.succeeded', { succeeded, completions }), filled: succeeded, slots: completions, paint: 'ok' },
    { text: t('job.failed', { failed, backoffLimit }), filled: failed, slots: backoffLimit + 1, paint: 'bad' },
  ] as const;
  let x = 0;
  for (const { text, filled, slots, paint } of groups) {
    const textWidth = sheet.widthOf(text) + 6;
    const count = slots <= MAX_SLOTS && textWidth + 18 * slots <= sheet.room.width ? slots : 0;
    if (x > 0 && x + textWidth + 18 * count > sheet.room.width) [x, y] = [0, y + 20];
    x += sheet.text(text, { x, y, maxWidth: sheet.room.width }).width + 6;
    for (let slot = 0; slot < count; slot++, x += 18) {
      const center = { x: x + 8, y: y + 8 };
      if (slot < filled) drawSign(sheet, paint === 'ok' ? Check : X, center, 16, { fill: paint });
      else sheet.shape('pill', squareAt(center, 16), { stroke: paint, dashed: true });
    }
    x += 20;
    sheet.say(text);
  }
  return y + 22;
}

/** The settings or the calculation that explain the picture. */
function noteOf({ workload: { resource, object }, autoscaler, revisions, ticks }: History): string {
  const missing = autoscaler && missingRequest(autoscaler);
  if (missing) return translate('history')('noRequest', { resource: missing });
  const last = autoscaler?.calculations.at(-1);
  if (last) return `HPA: ${arithmeticOf(last).join(' → ')}`;
  if (resource === 'cronjobs') {
    // The policy explains nothing until a second run has been due.
    const hasPolicy = ticks.filter(({ outcome }) => outcome !== 'due').length > 1;
    return `schedule: ${object['spec'].schedule}${hasPolicy ? `, concurrencyPolicy: ${object['spec'].concurrencyPolicy}` : ''}`;
  }
  if (revisions.size < 2) return '';
  const { type, rollingUpdate: rolling } = object['spec'].strategy ?? {};
  return rolling ? `${type}: maxSurge ${rolling.maxSurge}, maxUnavailable ${rolling.maxUnavailable}` : (type ?? '');
}

/** Draws the workload's name, its state and the buttons that act on it. Returns the height. */
export function drawHeader(sheet: Sheet, facts: History, actions: readonly Action[]): number {
  const { workload } = facts;
  const { width } = sheet.room;
  const labelWidth = ({ label }: Action): number => (label ? Math.max(ROW, sheet.widthOf(label) + 16) : 0);
  const buttonsWidth = sum(actions.map((action) => labelWidth(action) + ROW));
  // In a narrow room, the buttons get a row of their own.
  const top = width - buttonsWidth < MIN_TITLE_WIDTH ? ROW + 2 : 0;
  const end = top > 0 ? width : width - buttonsWidth - 4;
  const name = `${workload.object.kind} ${workload.object.metadata.name}`;
  const [status, tone] = statusOf(facts);
  // A status that is too long keeps only its part before the colon.
  const brief = badgeWidth(sheet, status, tone) <= end - 90 ? status : status.split(':')[0]!;
  const badge = Math.min(badgeWidth(sheet, brief, tone), end - 90);
  const full = sheet.widthOf(name, { bold: true }) + badge + 8 <= end;
  const title = full ? name : (workload.object.metadata.name ?? '');
  const titleWidth = Math.min(sheet.widthOf(title, { bold: true }), end - badge - 8);
  const used = titleWidth + 8 + badge;
  const target = { kind: 'object', key: keyOf(workload) } as const;
  sheet.thing({ x: 0, y: 0, width: used, height: ROW - 2, name, description: status, target }, () => {
    sheet.text(title, { x: 0, y: 3.5, bold: true, maxWidth: titleWidth });
    drawBadge(sheet, brief, tone, { x: titleWidth + 8, y: 2, maxWidth: badge });
  });
  sheet.say(`${name}: ${status}`);
  let x = width - buttonsWidth;
  actions.forEach(({ icon, label, ...action }, at) => {
    const gap = labelWidth(actions[at]!);
    if (label) sheet.text(label, { x: x + gap / 2 - 1, y: top + 3.5, align: 'center' });
    const box = { x: x + gap, y: top + 1, width: ROW - 2, height: ROW - 2 };
    x += gap + ROW;
    drawButton(sheet, { ...box, ...action }, icon);
  });
  if (workload.resource === 'jobs') return drawSlots(sheet, facts, top + ROW + 2);
  const note = noteOf(facts);
  if (note === '') return top + ROW + 2;
  sheet.say(note);
  if (used + 24 + sheet.widthOf(note, { size: 12 }) > end)
    return top + ROW + 2 + sheet.paragraph(note, { x: 0, y: top + ROW, size: 12, maxWidth: width });
  sheet.text(note, { x: used + 14, y: 4, size: 12 });
  return top + ROW + 2;
}
