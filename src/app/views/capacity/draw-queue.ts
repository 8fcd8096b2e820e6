import { Ban, MapPin } from 'lucide-react';
import { GPU } from '../../../read-cluster/nodes.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { translate } from '../../i18n/index.ts';
import { shortPodName, workloadLabel } from '../../../read-cluster/pod-names.ts';
import type { Rect } from '../drawing/model.ts';
import { drawPod, NOTE } from '../drawing/parts.ts';
import { LINE } from './draw-bin.ts';
import { priorityFont, priorityOf, type Scene } from './draw-block.ts';
import type { Subject } from './facts.ts';
import { amountText } from './resources.ts';
import { rulesOf } from './rules.ts';

function headingOf({ pod, isLifted, isTrial }: Subject): string {
  const t = translate('capacity');
  return isLifted ? t(isTrial ? 'trying' : 'waiting') : t('assigned', { node: nodeNameOf(pod) });
}

/** A subject that is in no node, at the same scale as the blocks in the nodes. */
function drawSubject({ sheet, world, facts, labelOf }: Scene, subject: Subject, box: Rect): void {
  const { pod, request, isTrial } = subject;
  const t = translate('capacity');
  const label = labelOf(workloadLabel(world, pod));
  const priority = priorityOf(facts, pod);
  const amount =
    priority ?? amountText(request, facts.resource) + { cpu: ' CPU', memory: '', [GPU]: ' GPU' }[facts.resource];
  const size = priority ?? (request > 0 ? t('requests', { request: amount }) : t('noRequest'));
  const { x, y, width, height } = box;
  // The amount has a line of its own under the status, or else takes the status's place, or else follows the name.
  const hasOwnLine = height >= 62 && !nodeNameOf(pod);
  const brief = request > 0 ? amount : size;
  const face = hasOwnLine ? { label } : { label: height < 38 ? `${label} · ${amount}` : label, detail: brief };
  drawPod(sheet, world, pod, box, { ...face, note: size, part: 'waiting', ...(isTrial && { state: 'wait' }) });
  const line = { x: x + 7, y: y + 41, maxWidth: width - 14, ...(priority ? priorityFont(box) : { size: 12 as const }) };
  if (hasOwnLine) sheet.text(sheet.widthOf(size, line) <= line.maxWidth ? size : brief, line);
}

/** Names a subject that is drawn in its node. */
function drawName({ sheet }: Scene, { pod }: Subject, { x, y, width }: Omit<Rect, 'height'>): Rect {
  sheet.icon(MapPin, { x, y: y + 1 }, 14);
  return sheet.text(shortPodName(pod.object.metadata.name!), { x: x + 16, y, bold: true, maxWidth: width - 16 });
}

/** Why a pod without a node isn't getting one, if the nodes' verdicts don't say. */
function obstacleOf({ pod, decision }: Subject): string {
  if (nodeNameOf(pod)) return '';
  if (pod.object['spec'].schedulingGates?.length > 0) return translate('capacity')('gated');
  return decision ? decision.message : translate('capacity')('noScheduler');
}

/**
 * Draws the subject with its rules, and the other pods that wait. In a column, the subject stands on the box's bottom
 * edge, level with the nodes' floors. In a strip, as on a phone, its rules are beside it. Returns the lowest y.
 */
export function drawQueue(scene: Scene, subject: Subject, box: Rect, isStrip: boolean): number {
  const { sheet, world, facts, scale } = scene;
  const t = translate('capacity');
  const { isLifted } = subject;
  const x = isStrip && isLifted ? box.x + 128 : box.x;
  const width = box.x + box.width - x;
  let y = box.y + (isLifted ? 0 : drawName(scene, subject, box).height);
  y += sheet.paragraph(headingOf(subject), { x, y, maxWidth: width, bold: isLifted, ...NOTE });
  const lines = [...rulesOf(subject.pod).slice(0, 3), [Ban, obstacleOf(subject)] as const].filter(([, text]) => text);
  const large = { size: 15, bold: true } as const;
  for (const [icon, text] of lines) {
    const font =
      isLifted && facts.namesRules && sheet.widthOf(text, large) <= width - 16 ? large : ({ size: 12 } as const);
    sheet.icon(icon, { x, y: y + 4 }, 12, 'ink-soft');
    y += 2 + sheet.paragraph(text, { x: x + 16, y: y + 2, maxWidth: width - 16, ...font });
  }
  const least = isStrip || nodeNameOf(subject.pod) ? 42 : 62;
  const height = isStrip ? least : Math.max(least, Math.min(subject.request * scale, box.y + box.height - y - 6));
  const top = isStrip ? box.y : Math.max(y + 6, box.y + box.height - height);
  if (isLifted) drawSubject(scene, subject, { x: box.x, y: top, width: isStrip ? 120 : width, height });
  const { name } = subject.pod.object.metadata;
  const request = amountText(subject.request, facts.resource);
  sheet.say(
    [`${headingOf(subject)}: ${name}, ${t('requests', { request })}`, ...lines.map(([, text]) => text)].join('. '),
  );
  y = Math.max(y, isLifted ? top + height : 0) + 4;
  if (facts.waiting.length === 0) return y;
  const others = t('alsoWaiting', { count: facts.waiting.length });
  y += sheet.paragraph(others, { x: box.x, y, maxWidth: box.width, ...NOTE });
  facts.waiting
    .slice(0, Math.floor((box.width + 2) / 26))
    .forEach((pod, at) => drawPod(sheet, world, pod, { x: box.x + at * 26, y: y + 2, width: 24, height: 24 }));
  sheet.say(others);
  return y + LINE + 14;
}

/** Draws only the subject and its heading, in one line. Returns the lowest y. */
export function drawQueueLine(scene: Scene, subject: Subject, { x, y, width }: Rect): number {
  const { sheet, facts } = scene;
  const heading = headingOf(subject);
  const title = sheet.text(heading, { x, y: y + 4, maxWidth: width - 138, bold: true, ...NOTE });
  const box = { x: x + title.width + 8, y, width: Math.min(220, width - title.width - 8), height: 24 };
  if (subject.isLifted) drawSubject(scene, subject, box);
  else drawName(scene, subject, { ...box, y: y + 3 });
  sheet.say(`${heading}: ${subject.pod.object.metadata.name}`);
  sheet.omit('pods', facts.waiting.length);
  sheet.omit('details', rulesOf(subject.pod).length + Number(obstacleOf(subject) !== ''));
  return y + 28;
}
