// A row for each pod of a workload: its kubelet, the queue that the kubelet's probe joins, and the pod.
import { SECOND_US } from '../../../protocol/time.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { formatSpan, translate } from '../../i18n/index.ts';
import { nameParts } from '../../../read-cluster/pod-names.ts';
import type { World } from '../../state/index.ts';
import { percentOf } from '../../state/queries/traffic.ts';
import { drawMeter } from '../drawing/meter.ts';
import type { Drawing, Figure, Rect, Room } from '../drawing/model.ts';
import { drawComponent, drawPod, LABEL } from '../drawing/parts.ts';
import { Sheet } from '../drawing/sheet.ts';
import { keepFirst } from '../drawing/values.ts';
import { handlerText } from '../pod/spec.ts';
import { drawTrack, placeIn } from './draw-lane.ts';
import type { Lane, QueueFacts } from './facts.ts';
import { cpuText, queueText, verdictOf } from './words.ts';

/** The waiting times that a track can have room for. It has few, so that its scale rarely changes. */
const SPANS_US = [3, 6, 12].map((seconds) => seconds * SECOND_US);
const [HEAD, FOOT, GAP] = [22, 18, 6];

/** The widths of the first and last columns, and the least and the largest height of a row. */
const WIDE = { kubelet: 156, pod: 140, least: 52, most: 104 };
const NARROW = { kubelet: 0, pod: 104, least: 46, most: 72 };

function spanOf(lanes: readonly Lane[]): number {
  const timeouts = lanes.map(({ probe }) =>
    probe?.joinsQueue && probe.timeoutUs <= SPANS_US.at(-1)! ? probe.timeoutUs : 0,
  );
  const longestUs = Math.max(...timeouts, ...lanes.map(({ load }) => load?.waitUs ?? 0));
  return SPANS_US.find((us) => us >= longestUs) ?? SPANS_US.at(-1)!;
}

function drawKubelet(sheet: Sheet, lane: Lane, box: Rect): void {
  const node = nodeNameOf(lane.pod);
  if (!node) return;
  const name = translate('queueView')('kubelet', { node });
  const { text, paint } = verdictOf(lane);
  const part = lane.probe?.last?.passed === false && ({ part: 'queue/probe' } as const);
  sheet.thing({ ...box, ...part, name, description: text, target: { kind: 'actor', key: `${node}/kubelet` } }, () => {
    drawComponent(sheet, 'kubelet', box, { label: name });
    sheet.text(text, { x: box.x + 8, y: box.y + box.height / 2 + 1, maxWidth: box.width - 12, bold: true, paint });
  });
}

/** The pod, under its CPU use. */
function drawServer(sheet: Sheet, world: World, lane: Lane, { x, y, width, height }: Rect): void {
  const { pod, load, state } = lane;
  const count = pod.pod!.restarts;
  const restarts = count > 0 ? translate('stage')('pod.restarts', { count }) : '';
  const cpu = { x, y, width, height: height >= 66 ? 24 : 16 };
  if (state === 'running')
    sheet.thing({ ...cpu, name: cpuText(lane), part: 'queue/cpu' }, () => {
      sheet.text(cpuText(lane), { x, y, size: 12, maxWidth: width });
      if (cpu.height > 16) drawMeter(sheet, { x, y: y + 17, width, height: 6 }, load ? percentOf(load) / 100 : 0);
    });
  const box = { x, y: y + cpu.height + 3, width, height: height - cpu.height - 3 };
  const detail = [width >= WIDE.pod && nameParts(pod).suffix, restarts].filter(Boolean).join(', ');
  drawPod(sheet, world, pod, box, restarts && state !== 'stopped' ? { detail } : {});
  const facts = [queueText(lane), state === 'running' && cpuText(lane), verdictOf(lane).text, restarts];
  sheet.say(`${pod.object.metadata.name}: ${facts.filter(Boolean).join('. ')}`);
}

/** What the probe asks for, above the rows, and its timeout, under the line that marks it. */
function drawSettings(sheet: Sheet, { probe }: Lane, track: Omit<Rect, 'height'>, spanUs: number): void {
  const t = translate('queueView');
  const { width } = sheet.room;
  const period = formatSpan((probe?.spec.periodSeconds ?? 10) * SECOND_US);
  const title = probe
    ? t('title', { type: t(`type.${probe.type}`), request: handlerText(probe.spec), period })
    : t('titleWithout');
  sheet.text(title, { x: 1, y: 0, bold: true, maxWidth: width - 2 });
  sheet.say(title);
  if (!probe) return;
  const note = probe.joinsQueue ? `timeoutSeconds: ${probe.timeoutUs / SECOND_US}` : t('skipsQueue');
  const x = probe.joinsQueue ? placeIn(track, spanUs, probe.timeoutUs) : width / 2;
  sheet.text(note, { x, y: track.y, align: 'center', ...LABEL, mono: probe.joinsQueue, maxWidth: 2 * x });
  sheet.say(note);
}

/** The pods that matter most, in their usual order. */
function mostTroubled(lanes: readonly Lane[], count: number): Lane[] {
  const rank = (lane: Lane): number => Number(Boolean(lane.load?.waiting)) + Number(verdictOf(lane).paint === 'bad');
  return keepFirst(lanes, count, (lane) => -rank(lane));
}

function drawRows(world: World, { lanes: all }: QueueFacts, sizes: typeof WIDE, room: Room, count: number): Drawing {
  const sheet = new Sheet(room);
  const lanes = mostTroubled(all, count);
  const spanUs = spanOf(lanes);
  const pitch = Math.max(
    sizes.least,
    Math.min(sizes.most * Math.max(1, 2.4 / count), (room.height - HEAD - FOOT) / count),
  );
  const height = Math.min(84, pitch - GAP);
  const [left, right] = [sizes.kubelet && sizes.kubelet + 14, room.width - sizes.pod - 1];
  const across = { x: left + 1, width: right - left - 6 };
  const topOf = (at: number): number => HEAD + (at + 1) * pitch - height - 4;
  drawSettings(sheet, lanes.at(-1)!, { ...across, y: topOf(count - 1) + height + 5 }, spanUs);
  for (const [at, lane] of lanes.entries()) {
    const [y, above] = [topOf(at), height >= 66 ? 27 : 19];
    const track = { ...across, y: y + above, height: height - above };
    const isRunning = lane.state === 'running';
    const card = Math.max(46, track.height);
    if (sizes.kubelet) drawKubelet(sheet, lane, { x: 1, y: y + height - card, width: sizes.kubelet, height: card });
    drawTrack(sheet, lane, track, { spanUs, fromX: sizes.kubelet + 1 });
    const { text, paint } = verdictOf(lane);
    const line = { y: track.y - 18, size: 12, maxWidth: track.width } as const;
    const used = sizes.kubelet ? 0 : sheet.text(text, { ...line, x: 1, bold: true, paint }).width + 6;
    const place = isRunning
      ? { maxWidth: track.width - used - 6 }
      : ({ x: track.x + 8, y: track.y + track.height / 2 - 8, align: 'start' } as const);
    const look = lane.load?.waiting ? ({ bold: true, paint: 'wait' } as const) : ({ paint: 'ink-soft' } as const);
    sheet.text(queueText(lane), { ...line, x: right - 11, align: 'end', ...place, ...look });
    drawServer(sheet, world, lane, { x: right, y, width: sizes.pod, height });
  }
  sheet.omit('pods', all.length - count);
  return sheet.finish();
}

export function queueFigure(world: World, facts: QueueFacts): Figure {
  const counts = { least: 1, most: facts.lanes.length };
  return {
    subject: facts.workload,
    levels: [
      { minWidth: 600, counts, draw: drawRows.bind(null, world, facts, WIDE) },
      { counts, draw: drawRows.bind(null, world, facts, NARROW) },
    ],
  };
}
