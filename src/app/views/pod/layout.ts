import { conditionOf, keyOf } from '../../../read-cluster/objects.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { translate } from '../../i18n/index.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { World } from '../../state/index.ts';
import type { Drawing, Figure, Level, Room } from '../drawing/model.ts';
import { badgeWidth, drawPod, drawStatus, NOTE } from '../drawing/parts.ts';
import { onSheet, Sheet } from '../drawing/sheet.ts';
import { drawInside, type InsideDetail } from './draw-inside.ts';
import { drawStop } from './draw-stop.ts';
import { drawTimeline, type TimelineDetail } from './draw-timeline.ts';
import type { PodFacts } from './facts.ts';
import type { StopFacts } from './stop.ts';

const INSET = 12;
const HEADER = 34;

/** Draws the pod's name, its status and its address. Returns the bottom edge. */
function drawHeader(sheet: Sheet, world: World, { pod, isGone, stop }: PodFacts, y: number): number {
  const t = translate('podView');
  const width = sheet.room.width - 2 * INSET;
  const view = podStatusOf(pod);
  const [status, tone] = isGone ? ([t('deleted'), 'done'] as const) : [view.status, view.tone];
  const text = status === 'Running' && !view.ready ? `Running, ${t('notReady').toLowerCase()}` : status;
  const badge = Math.min(width / 2, badgeWidth(sheet, text, tone));
  const label = sheet.widthOf(view.name, { bold: true }) <= sheet.room.width / 3 ? view.name : shortPodName(view.name);
  const chip = Math.max(64, Math.min(width - badge - 8, sheet.widthOf(label, { bold: true }) + 34));
  drawPod(
    sheet,
    world,
    pod,
    { x: INSET, y: y + 6, width: chip, height: 24 },
    { label, ...(isGone && { state: 'gone' }) },
  );
  drawStatus(sheet, text, tone, { x: INSET + chip + 8, y: y + 8, maxWidth: badge });
  const { podIP, qosClass } = pod.object['status'] ?? {};
  const node = nodeNameOf(pod);
  const all = stop ? [podIP] : [podIP && t('address', { ip: podIP }), node, qosClass && `QoS ${qosClass}`];
  const facts = all.filter(Boolean);
  const x = INSET + chip + badge + 20;
  const line = [facts, facts.slice(0, 1), [podIP ?? '']]
    .map((parts) => parts.join(' · '))
    .find((one) => sheet.widthOf(one, { size: 12 }) <= INSET + width - x);
  sheet.text(line ?? '', { x, y: y + 10, ...NOTE });
  sheet.say([`${view.name}: ${text}`, ...facts].join(', '));
  if (node !== '') return y + HEADER;
  const problem = [t('unscheduled'), conditionOf(pod, 'PodScheduled')?.message].filter(Boolean).join(' ');
  sheet.say(problem);
  return (
    y + HEADER + 4 + sheet.paragraph(problem, { x: INSET, y: y + HEADER, size: 12, paint: 'wait', maxWidth: width })
  );
}

function layOut(world: World, facts: PodFacts, room: Room, inside: InsideDetail, timeline?: TimelineDetail): Drawing {
  const sheet = new Sheet(room);
  const { width, height } = room;
  const y = drawHeader(sheet, world, facts, 0);
  const bottom = drawInside(sheet, facts, { x: INSET, y, width: width - 2 * INSET, height: 0 }, inside) + 3;
  const style = {
    stroke: `workload:${versionOf(facts.pod)}`,
    strokeWidth: 2,
    radius: 14,
    dashed: facts.isGone,
  } as const;
  sheet.shape('box', { x: 0, y: 0, width, height: bottom }, style);
  if (timeline) drawTimeline(sheet, facts, { x: 0, y: bottom + 6, width, height: height - bottom - 8 }, timeline);
  else sheet.omit('details');
  return sheet.finish();
}

function stopLevels(world: World, facts: PodFacts, stop: StopFacts): Level[] {
  return [false, true].map((isNarrow) => ({
    minWidth: isNarrow ? 0 : 560,
    draw: onSheet((sheet) => {
      const [{ width, height }, y] = [sheet.room, drawHeader(sheet, world, facts, 0) + 2];
      drawStop(sheet, facts, stop, { x: 0, y, width, height: height - y }, isNarrow);
    }),
  }));
}

/** What is inside a pod, and what happened there over time. If only one fits, the timeline stays if it tells something. */
export function podFigure(world: World, facts: PodFacts, onFocus?: (container: string) => void): Figure {
  const { focus, containers, volumes, pod, stop } = facts;
  if (stop) return { subject: 'termination', levels: stopLevels(world, facts, stop) };
  const all = containers.length + volumes.length;
  const hasStory = focus.probes.some(({ beats }) => beats.length > 0) || focus.exits.some(({ code }) => code !== 0);
  const levels = [false, true].flatMap((isNarrow) => {
    const level = (isBrief: boolean, lanes: TimelineDetail['lanes'] | undefined, least = all, most = all): Level => ({
      minWidth: isNarrow ? 0 : 560,
      counts: { least, most },
      draw: (room, cards) => layOut(world, facts, room, { cards, isBrief, onFocus }, lanes && { isNarrow, lanes }),
    });
    return [
      level(false, 'all'),
      level(false, 'telling'),
      ...(hasStory ? [level(true, 'telling', 0), level(true, 'focus', 0, 0)] : []),
      level(false, undefined, 1),
      level(true, undefined, 0),
    ];
  });
  return { subject: keyOf(pod), levels };
}
