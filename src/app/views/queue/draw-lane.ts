// One pod's queue. Its length is the time that a new request has to wait, so it can be compared with a probe's timeout.
import { HeartPulse } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import type { Rect } from '../drawing/model.ts';
import { across, down, LABEL } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { handlerText } from '../pod/spec.ts';
import type { Lane, QueuedProbe } from './facts.ts';

/** The room that a full queue leaves for the probe behind it. */
const PROBE_WIDTH = 68;
/** In a denser queue, each mark stands for several requests. */
const LEAST_PITCH = 5;

/** Where a request that has to wait `us` stands, in a track that has room for `spanUs`. */
export const placeIn = ({ x, width }: Pick<Rect, 'x' | 'width'>, spanUs: number, us: number): number =>
  x + width - 3 - (width - PROBE_WIDTH - 8) * Math.min(1, us / spanUs);

function drawProbe(sheet: Sheet, probe: QueuedProbe, box: Rect, track: Rect, isLate: boolean): void {
  const t = translate('queueView');
  const middle = box.y + box.height / 2;
  const description = t('probe.help', { request: handlerText(probe.spec) });
  const withQueue = { ...track, x: box.x - 2, width: track.x + track.width - box.x + 2 };
  sheet.thing({ ...withQueue, name: t(`type.${probe.type}`), description, part: 'queue/probe' }, () => {
    const tone = probe.isChoice ? 'ink' : isLate ? 'bad' : 'ok';
    sheet.shape('pill', box, { fill: tone === 'ink' ? 'card' : `${tone}-soft`, stroke: tone });
    sheet.icon(HeartPulse, { x: box.x + 6, y: middle - 7 }, 14, tone);
    sheet.text(t('probe.name'), { x: box.x + 23, y: middle - 8, ...LABEL, paint: tone });
  });
}

/** Draws the requests, the timeout and the probe, whose arrow starts at `fromX`. */
export function drawTrack(
  sheet: Sheet,
  { state, load, probe }: Lane,
  track: Rect,
  { spanUs, fromX }: { readonly spanUs: number; readonly fromX: number },
): void {
  const { y, height } = track;
  const isRunning = state === 'running';
  sheet.shape('box', track, {
    radius: 6,
    stroke: 'edge-strong',
    strokeWidth: 1,
    ...(isRunning ? { fill: 'card' } : { dashed: true }),
  });
  const { waiting = 0, waitUs = 0 } = load ?? {};
  const [front, back] = [placeIn(track, spanUs, 0), placeIn(track, spanUs, waitUs)];
  const marks = Math.min(waiting, Math.ceil((front - back) / LEAST_PITCH));
  const pitch = (front - back) / marks;
  for (let at = 0; at < marks; at++)
    sheet.shape(
      'box',
      { x: back + at * pitch, y: y + 4, width: 0.72 * pitch, height: height - 8 },
      { fill: 'wait-fill', radius: 2 },
    );
  if (!probe?.joinsQueue) return;
  const x = placeIn(track, spanUs, probe.timeoutUs);
  if (probe.timeoutUs <= spanUs)
    sheet.line(down(x, y - 1, y + height + 4), {
      stroke: isRunning ? 'ink' : 'edge-strong',
      strokeWidth: 2,
      dashed: true,
      isGuide: true,
    });
  if (!isRunning || !probe.last) return;
  const [middle, tall] = [y + height / 2, Math.min(26, height - 2)];
  const box = { x: back - PROBE_WIDTH - 2, y: middle - tall / 2, width: PROBE_WIDTH, height: tall };
  if (box.x - fromX > 10) sheet.line(across(middle, fromX, box.x), { stroke: 'wire', arrow: true });
  drawProbe(sheet, probe, box, track, waitUs > probe.timeoutUs || (waiting === 0 && !probe.last.passed));
}
