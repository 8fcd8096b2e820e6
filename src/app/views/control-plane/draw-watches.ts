import { ArrowUpDown } from 'lucide-react';
import type { MessageRecord } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { translate } from '../../i18n/index.ts';
import { gridCell, rightOf, squareAt } from '../../kit/look/geometry.ts';
import type { Rect } from '../drawing/model.ts';
import { across, ARROW, drawComponent, LABEL, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { keepFirst } from '../drawing/values.ts';
import type { Version } from './revisions.ts';
import { componentOf, isWatchEvent, notificationsOf, watchersOf, type Watcher } from './watches.ts';

const PITCH = 42;
const KUBECTL = 'users/kubectl';
const WINDOW_SECONDS = 60;

function watchedText({ count, first }: Watcher): string {
  const t = translate('controlPlaneView');
  const resources = first.join(', ');
  return count > first.length
    ? t('watch.more', { resources, more: count - first.length })
    : t('watch.resources', { resources });
}

/** A component's name, with its machine if only one kubelet was notified, or with the number of its processes. */
function nameOf(component: string, events: readonly MessageRecord[]): string {
  const receivers = [...new Set(events.map(({ to }) => to))];
  if (receivers.length > 1) return `${component} ×${receivers.length}`;
  return component === 'kubelet' && receivers[0] ? `kubelet (${receivers[0].split('/')[0]})` : component;
}

/** Draws who watches, on wires from the API server at `wireTop`, and who was notified of a write. Returns the bottom. */
export function drawWatchers(
  sheet: Sheet,
  snapshot: Snapshot,
  version: Version | undefined,
  box: Rect,
  wireTop: number,
): number {
  const t = translate('controlPlaneView');
  const sent = version && notificationsOf(snapshot, version);
  const all = watchersOf(snapshot).map((one) => ({
    ...one,
    events: sent?.filter(({ to }) => componentOf(to) === one.component) ?? [],
  }));
  const room = Math.max(2, Math.floor((box.height - 14) / PITCH));
  const shown = keepFirst(all, room, ({ events }) => Number(events.length === 0));
  sheet.omit('details', all.length - shown.length);
  const title = t(all.length === 0 ? 'watch.none' : 'watch.title');
  sheet.text(title, { x: box.x + 2, y: box.y, ...LABEL, paint: 'ink-soft', maxWidth: box.width - 16 });
  const wireX = box.x + box.width - 6;
  const first = { x: box.x, y: box.y + 18, width: box.width - 20, height: PITCH - 4 };
  const cards = shown.map((_, at) => gridCell(first, 1, 4, at));
  for (const isNotified of [false, true])
    cards.forEach(({ x, y, width }, at) => {
      if (shown[at]!.events.length > 0 !== isNotified) return;
      const points = [{ x: wireX, y: wireTop }, ...across(y + 19, wireX, x + width)];
      sheet.line(points, isNotified ? ARROW : { stroke: 'wire' });
    });
  shown.forEach((watcher, at) => {
    const [card, event] = [cards[at]!, watcher.events[0]];
    const name = nameOf(watcher.component, watcher.events);
    const news = event && t('watch.notified', { type: event.method.split(' ')[0]!, revision: version!.revision });
    const description = [watchedText(watcher), news ?? (sent && t('watch.notNotified'))].filter(Boolean).join('. ');
    const look = { label: name, detail: news ?? watchedText(watcher), state: news ? 'subject' : 'running' } as const;
    sheet.thing({ ...card, name, description }, () => drawComponent(sheet, watcher.component, card, look));
    sheet.say(`${name}: ${description}`);
  });
  return box.y + 14 + shown.length * PITCH;
}

/** One command's requests follow each other within this time. */
const SAME_COMMAND_US = 50_000;

interface Lane {
  readonly name: string;
  readonly note: string;
  readonly total: string;
  readonly isPolling?: true;
  /** The times of its requests or events. */
  readonly times: readonly number[];
  /** When its watch was open, within the window. */
  readonly open?: readonly [number, number] | undefined;
}

/** Polling and each watch in the last minute, kubectl's first. A step about kubectl gets only those two. */
export function lanesOf(snapshot: Snapshot): Lane[] {
  const fromUs = snapshot.atUs - WINDOW_SECONDS * SECOND_US;
  const t = translate('controlPlaneView');
  const recent = snapshot.messages.between(fromUs, snapshot.atUs);
  const events = recent.filter(isWatchEvent);
  const asked = recent.filter(({ from, kind }) => from === KUBECTL && kind === 'request');
  // `kubectl scale` and `kubectl get --watch` start with a read too, which isn't polling.
  const others = asked.filter(({ method }) => /^(watch|create|update|patch|delete) /.test(method));
  const polls = asked
    .filter(({ method }) => /^(get|list) /.test(method))
    .map(({ sentUs }) => sentUs)
    .filter((us) => !others.some(({ sentUs }) => sentUs > us && sentUs - us < SAME_COMMAND_US));
  const watchers = watchersOf(snapshot).filter(
    ({ component }) => component === 'kubectl' || !snapshot.subjects.includes(KUBECTL),
  );
  const laneOf = (component: string, watcher: Watcher | undefined, sinceUs: number): Lane => {
    const times = events.filter(({ to }) => componentOf(to) === component).map(({ sentUs }) => sentUs);
    const untilUs = watcher ? snapshot.atUs : times.at(-1);
    const note = watcher ? watchedText(watcher) : t('watch.closed');
    const total = t('watch.events', { count: times.length });
    return {
      name: component,
      note,
      total,
      times,
      open: untilUs === undefined ? undefined : [Math.min(sinceUs, untilUs), untilUs],
    };
  };
  const sinceUs = asked.find(({ method }) => method.startsWith('watch '))?.sentUs ?? fromUs;
  return [
    {
      name: 'kubectl get',
      note: t('watch.asks'),
      total: t('watch.polls', { count: polls.length }),
      isPolling: true,
      times: polls,
    },
    {
      ...laneOf(
        'kubectl',
        watchers.find(({ component }) => component === 'kubectl'),
        sinceUs,
      ),
      name: 'kubectl get --watch',
    },
    ...watchers.filter(({ component }) => component !== 'kubectl').map((one) => laneOf(one.component, one, fromUs)),
  ];
}

function drawLane(sheet: Sheet, lane: Lane, box: Rect, axis: Rect, xOf: (us: number) => number): void {
  const isStacked = axis.x < box.x + 20;
  const y = box.y + (isStacked ? 30 : box.height / 2);
  sheet.thing({ ...box, name: lane.name, description: `${lane.note}. ${lane.total}` }, () => {
    drawComponent(sheet, lane.name.split(' ')[0]!, box, { label: lane.name, detail: '' });
    if (!isStacked) sheet.text(lane.note, { x: box.x + 8, y: box.y + 22, maxWidth: axis.x - box.x - 14, ...NOTE });
    sheet.text(lane.total, { x: rightOf(box) - 8, y: isStacked ? box.y + 5 : y - 8, align: 'end', ...LABEL });
    sheet.line(across(y, axis.x, rightOf(axis)), { stroke: 'edge', isGuide: true });
    if (lane.open) sheet.line(across(y, ...lane.open.map(xOf)), { stroke: 'accent-edge', strokeWidth: 6 });
    for (const x of new Set(lane.times.map((us) => Math.round(xOf(us) / 3) * 3)))
      if (lane.isPolling) sheet.icon(ArrowUpDown, { x: x - 7, y: y - 7 }, 14, 'ink');
      else sheet.shape('pill', squareAt({ x, y }, 10), { fill: 'accent', stroke: 'card', strokeWidth: 1 });
  });
  sheet.say(`${lane.name}: ${lane.note}. ${lane.total}`);
}

function drawLegend(sheet: Sheet, y: number, isNarrow: boolean, hasWatch: boolean): void {
  const t = translate('controlPlaneView');
  let x = 4;
  for (const what of ['poll', 'open', 'event'] as const) {
    if (what !== 'poll' && !hasWatch) return;
    if (what === 'poll') sheet.icon(ArrowUpDown, { x, y: y + 1 }, 14, 'ink');
    else if (what === 'open')
      sheet.shape('box', { x, y: y + 5, width: 14, height: 6 }, { fill: 'accent-edge', radius: 0 });
    else sheet.shape('pill', { x: x + 2, y: y + 3, width: 10, height: 10 }, { fill: 'accent' });
    x += sheet.text(t(`watch.legend.${what}`), { x: x + 18, y, ...NOTE }).width + (isNarrow ? 24 : 34);
  }
}

/** Draws the last minute of polling and of each watch, side by side on one time axis. */
export function drawWatchTimeline(
  sheet: Sheet,
  snapshot: Snapshot,
  lanes: readonly Lane[],
  top: number,
  isNarrow: boolean,
): void {
  const t = translate('controlPlaneView');
  const { width } = sheet.room;
  const fromUs = snapshot.atUs - WINDOW_SECONDS * SECOND_US;
  const left = isNarrow ? 12 : 210;
  const axis = { x: left, y: top, width: width - left - (isNarrow ? 12 : 110), height: 16 };
  const xOf = (us: number): number => axis.x + ((us - fromUs) / (snapshot.atUs - fromUs)) * axis.width;
  const soft = { y: top, ...NOTE };
  sheet.text(t('watch.recent', { seconds: WINDOW_SECONDS }), { ...soft, x: axis.x });
  sheet.text(t('watch.now'), { ...soft, x: axis.x + axis.width, align: 'end' });
  lanes.forEach((lane, at) => drawLane(sheet, lane, { x: 0, y: top + 18 + at * 44, width, height: 40 }, axis, xOf));
  drawLegend(
    sheet,
    top + 20 + lanes.length * 44,
    isNarrow,
    lanes.some(({ open }) => open),
  );
}
