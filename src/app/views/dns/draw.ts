// One lookup: the pod that asks, each full name that it tries, and CoreDNS.
import type { LookupTry } from '../../../protocol/index.ts';
import { formatNumber, translate } from '../../i18n/index.ts';
import { workloadLabel } from '../../../read-cluster/pod-names.ts';
import type { World } from '../../state/index.ts';
import type { Drawing, Figure, LineStyle, Rect, Room } from '../drawing/model.ts';
import { across, down, drawPod } from '../drawing/parts.ts';
import { Sheet } from '../drawing/sheet.ts';
import { drawServers, leastServersHeight } from './draw-servers.ts';
import { drawTries, paintOf, wireY } from './draw-tries.ts';
import { queriesOf, type Asker, type DnsFacts } from './facts.ts';

const LEAST_ROW = 19;

const wireOf = (one: LookupTry, { perSecond }: Asker): LineStyle => ({
  stroke: one.code ? paintOf(one) : 'edge',
  strokeWidth: one.found ? 2.5 : 1.5,
  dashed: one.code === undefined || one.code === 'unanswered',
  flows: perSecond > 0 && one.code !== undefined,
});

/** What decides whether the search domains come first. */
function dotsOf({ lookup: { host, ndots } }: Asker): string {
  const t = translate('dnsView');
  if (host.endsWith('.')) return t('finalDot');
  return ndots === undefined ? t('noNdots') : t('dots', { count: host.split('.').length - 1, ndots });
}

/** What the lookup costs, or that it failed. */
function totalOf({ lookup, perSecond }: Asker): { readonly text: string; readonly paint: 'ink' | 'bad' } {
  const t = translate('dnsView');
  const { tries } = lookup;
  if (tries.some(({ code }) => code === 'unanswered') && !tries.some(({ found }) => found))
    return { text: t('failed'), paint: 'bad' };
  const values = { count: queriesOf(lookup), rate: formatNumber(Math.round(perSecond)) };
  return { text: t(perSecond > 0 ? 'totalRate' : 'total', values), paint: 'ink' };
}

const whoOf = (world: World, { pods, lookup, perSecond }: Asker): string =>
  translate('dnsView')(lookup.isCommand ? 'commandAsks' : perSecond > 0 ? 'asks' : 'asked', {
    name: workloadLabel(world, pods[0]!),
  });

function startSheet(room: Room, world: World, asker: Asker): Sheet {
  const sheet = new Sheet(room);
  sheet.say(`${whoOf(world, asker)} ${asker.lookup.host} (${dotsOf(asker)})`);
  sheet.say(totalOf(asker).text);
  return sheet;
}

function drawAsker(sheet: Sheet, world: World, { pods }: Asker, box: Rect): void {
  const detail = translate('dnsView')('pods', { count: pods.length });
  drawPod(sheet, world, pods[0]!, box, pods.length > 1 ? { detail } : {});
}

const rowsOf = (count: number, first: Rect): Rect[] =>
  Array.from({ length: count }, (_, at) => ({ ...first, y: first.y + at * first.height }));

/** From left to right. `count` limits both the tries and the CoreDNS pods. */
function drawWide(world: World, facts: DnsFacts, room: Room, count: number): Drawing {
  const { asker } = facts;
  const { lookup } = asker;
  const sheet = startSheet(room, world, asker);
  const [tries, servers] = [Math.min(count, lookup.tries.length), Math.min(count, facts.servers.length)];
  const [top, foot, left, right] = [48, 28, 122, room.width - 171];
  const height = Math.max(
    tries * LEAST_ROW,
    leastServersHeight(Math.max(1, servers)),
    Math.min(0.44 * room.width, room.height - top - foot),
  );
  const who = sheet.text(whoOf(world, asker), { x: 1, y: 2, size: 15, maxWidth: room.width / 2 });
  const name = { x: who.width + 9, maxWidth: room.width - who.width - 10 };
  sheet.text(lookup.host, { ...name, y: 2, size: 15, bold: true, mono: true });
  sheet.text(dotsOf(asker), { ...name, y: 23, paint: 'ink-soft' });
  const pitch = Math.min(76, height / tries);
  const middle = top + height / 2;
  const rows = rowsOf(tries, { x: left, y: middle - (tries * pitch) / 2, width: right - left - 4, height: pitch });
  for (const [at, row] of rows.entries()) {
    const [one, y] = [lookup.tries[at]!, wireY(row)];
    const points = [{ x: 93, y: middle }, ...across(y, left, right)];
    sheet.line(points, { ...wireOf(one, asker), curve: 'x', arrow: one.code !== undefined });
  }
  drawAsker(sheet, world, asker, { x: 1, y: middle - 26, width: 92, height: 52 });
  drawTries(sheet, lookup, rows);
  drawServers(sheet, world, facts, { x: right, y: top, width: 170, height }, servers);
  const { text, paint } = totalOf(asker);
  sheet.text(text, { x: (left + right) / 2, y: top + height + 6, align: 'center', size: 15, bold: true, paint });
  return sheet.finish();
}

/** From top to bottom. */
function drawNarrow(world: World, facts: DnsFacts, room: Room, count: number): Drawing {
  const { asker } = facts;
  const { lookup } = asker;
  const sheet = startSheet(room, world, asker);
  const tries = Math.min(count, lookup.tries.length);
  const [top, card, right] = [53, 56, room.width - 12];
  const words = { x: 88, maxWidth: room.width - 88, size: 12 } as const;
  const { text, paint } = totalOf(asker);
  sheet.text(lookup.host, { ...words, y: 0, bold: true, mono: true });
  sheet.text(dotsOf(asker), { ...words, y: 16, paint: 'ink-soft' });
  sheet.text(text, { ...words, y: 32, bold: true, paint });
  const pitch = Math.max(LEAST_ROW, Math.min(60, (room.height - top - card - 10) / tries));
  const rows = rowsOf(tries, { x: 12, y: top, width: right - 12, height: pitch });
  const bottom = top + tries * pitch + 9;
  // The wires share their ends, so those in use are drawn last.
  const order = [...rows.keys()].sort((a, b) => Number(!lookup.tries[b]!.code) - Number(!lookup.tries[a]!.code));
  for (const at of order) {
    const y = wireY(rows[at]!);
    const points = [...down(10, 45, y), ...down(right, y, bottom)];
    sheet.line(points, { ...wireOf(lookup.tries[at]!, asker), arrow: true });
  }
  drawAsker(sheet, world, asker, { x: 1, y: 1, width: 80, height: 44 });
  drawTries(sheet, lookup, rows);
  // Its whole list of pods needs the tall card.
  const servers = Math.min(facts.servers.length, count > lookup.tries.length ? Infinity : 2);
  const height = servers > 2 ? leastServersHeight(servers) : card;
  drawServers(sheet, world, facts, { x: 1, y: bottom, width: room.width - 2, height }, servers);
  return sheet.finish();
}

export function dnsFigure(world: World, facts: DnsFacts): Figure {
  const [tries, servers] = [facts.asker.lookup.tries.length, facts.servers.length];
  const wide = { counts: { least: 4, most: Math.max(tries, servers) }, draw: drawWide.bind(null, world, facts) };
  return {
    subject: facts.asker.id,
    levels: [
      // At this width, a Service's full name fits beside the longest search domain.
      { ...wide, minWidth: 720 },
      { ...wide, minWidth: 560 },
      { counts: { least: 1, most: tries + Number(servers > 2) }, draw: drawNarrow.bind(null, world, facts) },
    ],
  };
}
