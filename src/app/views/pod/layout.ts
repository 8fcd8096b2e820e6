import { nodeNameOf } from '../../../protocol/index.ts';
import { translate } from '../../i18n/index.ts';
import { podView, shortPodName } from '../../stage/pod-view.ts';
import { versionOf } from '../../stage/workload-colors.ts';
import { conditionOf, type World } from '../../state/index.ts';
import type { Drawing, Room } from '../drawing/model.ts';
import { badgeWidth, drawBadge, drawPod } from '../drawing/parts.ts';
import { Sheet } from '../drawing/sheet.ts';
import { drawInside } from './draw-inside.ts';
import { drawTimeline } from './draw-timeline.ts';
import type { PodFacts } from './facts.ts';

const INSET = 12;
const HEADER = 34;

/** Draws the pod's name, its status and its address. Returns the bottom edge. */
function drawHeader(sheet: Sheet, world: World, { pod, isGone }: PodFacts, y: number): number {
  const t = translate('podView');
  const width = sheet.room.width - 2 * INSET;
  const view = podView(pod);
  const [status, tone] = isGone ? ([t('deleted'), 'done'] as const) : [view.status, view.tone];
  const text = status === 'Running' && !view.ready ? `Running, ${t('notReady').toLowerCase()}` : status;
  const badge = Math.min(width / 2, badgeWidth(sheet, text, tone));
  const label = shortPodName(view.name);
  const chip = Math.max(64, Math.min(width - badge - 8, sheet.widthOf(label, { bold: true }) + 34));
  drawPod(
    sheet,
    world,
    pod,
    { x: INSET, y: y + 6, width: chip, height: 24 },
    { label, ...(isGone && { state: 'gone' }) },
  );
  drawBadge(sheet, text, tone, { x: INSET + chip + 8, y: y + 8, maxWidth: badge });
  const { podIP, qosClass } = pod.object['status'] ?? {};
  const node = nodeNameOf(pod);
  const facts = [podIP && t('address', { ip: podIP }), node, qosClass && `QoS ${qosClass}`].filter(Boolean);
  const x = INSET + chip + badge + 20;
  const line = [facts, facts.slice(0, 1), [podIP ?? '']]
    .map((parts) => parts.join(' · '))
    .find((one) => sheet.widthOf(one, { size: 12 }) <= INSET + width - x);
  sheet.text(line ?? '', { x, y: y + 10, size: 12, paint: 'ink-soft' });
  sheet.say([`${view.name}: ${text}`, ...facts].join(', '));
  if (node !== '') return y + HEADER;
  const problem = [t('unscheduled'), conditionOf(pod, 'PodScheduled')?.message].filter(Boolean).join(' ');
  sheet.say(problem);
  return (
    y + HEADER + 4 + sheet.paragraph(problem, { x: INSET, y: y + HEADER, size: 12, paint: 'wait', maxWidth: width })
  );
}

/** Draws what is inside a pod, and what happened there over time. */
export function layOutPod(world: World, facts: PodFacts, room: Room, onFocus?: (container: string) => void): Drawing {
  const sheet = new Sheet(room);
  const { focus, pod, isGone } = facts;
  // A phone shows one part at a time, so the timeline comes first when it has something to tell.
  const hasStory = focus.probes.length > 0 || focus.exits.some(({ code }) => code !== 0);
  const isTimelineFirst = room.width < 560 && hasStory;
  const timeline = (y: number, height: number): number =>
    drawTimeline(sheet, facts, { x: 0, y, width: room.width, height });
  const top = isTimelineFirst ? timeline(0, room.height - HEADER - 40) + 8 : 0;
  const y = drawHeader(sheet, world, facts, top);
  const bottom = drawInside(sheet, facts, { x: INSET, y, width: room.width - 2 * INSET, height: 0 }, onFocus) + 3;
  const frame = { x: 0, y: top, width: room.width, height: bottom - top };
  sheet.shape('box', frame, { stroke: `workload:${versionOf(pod)}`, strokeWidth: 2, radius: 14, dashed: isGone });
  if (!isTimelineFirst) timeline(bottom + 6, room.height - bottom - 8);
  return sheet.finish();
}
