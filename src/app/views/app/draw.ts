import { Power, Server } from 'lucide-react';
import { SECOND_US } from '../../../protocol/time.ts';
import { formatSpan, translate } from '../../i18n/index.ts';
import { sum } from '../../kit/look/geometry.ts';
import { sharedPrefix, shortNames } from '../../kit/names/short-names.ts';
import type { World } from '../../state/index.ts';
import type { Drawing, Rect, Room } from '../drawing/model.ts';
import { NOTE } from '../drawing/parts.ts';
import { Sheet } from '../drawing/sheet.ts';
import { objectTarget } from '../drawing/values.ts';
import { type AppActions, type Context } from './context.ts';
import { bodyOffset, drawNamespace } from './draw-namespace.ts';
import { drawRouters, drawUsers } from './draw-traffic.ts';
import type { AppFacts, Health, Namespace } from './model.ts';
import { isOff, NO_NODE, type Place } from './places.ts';
import { NAMESPACE_GAP, planOf, ROW_GAP, type Detail } from './plan.ts';

const HEADER_HEIGHT = 36;
const HEADLINE = { size: 13, bold: true } as const;

/** What has lost power, what Kubernetes knows about it, and what that does to the workloads. */
function headlineOf({ places, namespaces, evictionSeconds }: AppFacts, t: Context['t']) {
  const rows = namespaces.flatMap((one) => one.rows).filter(({ kind }) => kind !== 'Service');
  const count = (health: Health): number => rows.filter((row) => row.health === health).length;
  const hit = places.filter(({ off }) => off > 0);
  const names = hit.map(({ members }) => members.join(', ')).join(', ');
  const off = sum(hit.map((place) => place.off));
  const outage = hit.every(isOff) ? t('headline.off', { names }) : t('headline.someOff', { count: off });
  const knowledge = hit.some(({ unnoticed }) => unnoticed > 0)
    ? t('headline.unnoticed')
    : evictionSeconds !== undefined && t('headline.eviction', { time: formatSpan(evictionSeconds * SECOND_US) });
  const parts: string[] = (['down', 'degraded', 'recovered'] as const).flatMap((health) =>
    count(health) > 0 ? t(`headline.${health}`, { number: count(health) }) : [],
  );
  if (parts.length > 0 && count('fine') > 0) parts.push(t('headline.fine', { number: count('fine') }));
  const total = t('workloads', { count: rows.length });
  const sentences = [hit.length > 0 && outage, knowledge, parts.length > 0 ? `${total}: ${parts.join(', ')}.` : total];
  const paint = count('down') > 0 ? 'bad' : count('degraded') > 0 || off > 0 ? 'wait' : 'ink-soft';
  return { text: sentences.filter(Boolean).join(' '), paint } as const;
}

/** Draws a column's name. A zone's is the button that switches its power. */
function drawPlaceHeader({ sheet, t, actions }: Context, place: Place, box: Rect, label: string): void {
  const { id, kind, nodes, off, members, onlyNode } = place;
  const namesNode = onlyNode !== undefined && sheet.widthOf(onlyNode, { size: 12 }) <= box.width - 2;
  const count = kind === 'node' ? '' : namesNode ? onlyNode : t('nodes', { count: nodes });
  const isWide = sheet.widthOf(t('noPower'), { size: 12 }) <= box.width - 2;
  const status = isOff(place) ? t(isWide ? 'noPower' : 'off') : off > 0 ? t('nodesOff', { off, nodes }) : count;
  const switchPower = kind === 'zone' ? actions.switchPower : undefined;
  const thing = switchPower
    ? { name: t(isOff(place) ? 'powerOn' : 'powerOff', { name: id }), onPress: () => switchPower(place) }
    : { name: members.join(', '), ...(kind === 'node' && { target: objectTarget(`nodes/${id}`) }) };
  sheet.thing({ ...box, ...thing, description: status }, () => {
    const at = { x: box.x + box.width / 2, align: 'center', maxWidth: box.width - 2, size: 12 } as const;
    const hasRoom = sheet.widthOf(label, { size: 12, bold: true }) + 18 <= box.width;
    const icon = hasRoom && (kind === 'node' ? Server : switchPower && Power);
    const y = box.y + (status === '' ? 10 : 2);
    const title = sheet.text(label, { ...at, x: at.x + (icon ? 8 : 0), y, bold: true });
    sheet.text(status, { ...at, y: box.y + 18, paint: off > 0 ? 'bad' : 'ink-soft' });
    if (icon) sheet.icon(icon, { x: title.x - 16, y: y + 2 }, 12, 'ink-soft');
  });
  sheet.say(`${members.join(', ')}: ${status || t('hasPower')}`);
}

function drawHeader(context: Context, places: readonly Place[], y: number): void {
  const { sheet, t, columns, density } = context;
  const font = { size: 12, bold: true } as const;
  const ids = places.map(({ id }) => id);
  const fits = (text: string): boolean => sheet.widthOf(text, font) <= (columns.places.get(ids[0]!)?.width ?? 0) - 6;
  const labels = shortNames(ids, fits, ids.every(fits) ? '' : sharedPrefix(ids));
  for (const [id, { x, width }] of columns.places) {
    const box = { x: x + 2, y, width: width - 4, height: HEADER_HEIGHT };
    const place = places.find((one) => one.id === id);
    const label = place?.kind === 'others' ? t('otherZones', { count: place.members.length }) : labels.get(id)!;
    const hasTwoLines = sheet.widthOf(t('noNode'), font) > width - 2;
    const at = { x: x + width / 2, y: y + (hasTwoLines ? 2 : 10), align: 'center', maxWidth: width - 2 } as const;
    if (place) drawPlaceHeader(context, place, box, label);
    else sheet.paragraph(t('noNode'), { ...at, ...font, paint: 'wait' });
  }
  if (density !== 'dense') return;
  const caption = { y: y + HEADER_HEIGHT - 18, ...NOTE };
  const { services, names } = columns;
  if (services.width > 0) sheet.text(t('columns.services'), { x: services.x + 8, ...caption });
  sheet.text(t('columns.workloads'), { x: names.x + 8, maxWidth: names.width - 8, ...caption });
}

/** Shades each place's column behind a part of the picture. */
function drawBands({ sheet, columns }: Context, places: readonly Place[], y: number, height: number): void {
  for (const [id, { x, width }] of columns.places) {
    const isDown = places.some((place) => place.id === id && isOff(place));
    const fill = id === NO_NODE ? 'wait-soft' : isDown ? 'no-power' : 'card';
    sheet.shape('box', { x: x + 2, y, width: width - 4, height }, { fill, opacity: isDown ? 1 : 0.7, radius: 8 });
  }
}

function countOmitted({ sheet, namespaces }: Context, facts: AppFacts, { shown }: Detail): void {
  const objectsIn = (all: readonly Namespace[]): number =>
    sum(all.map((one) => one.routers.length + one.quotas.length + one.grants.length + Number(one.rows.length === 0)));
  sheet.omit('workloads', facts.namespaces.flatMap(({ rows }) => rows).length - shown.size);
  sheet.omit('details', objectsIn(facts.namespaces) - objectsIn(namespaces.map(({ namespace }) => namespace)));
}

export function drawApp(facts: AppFacts, world: World, room: Room, actions: AppActions, detail: Detail): Drawing {
  const sheet = new Sheet(room);
  const t = translate('appView');
  const { places, users } = facts;
  const { text, paint } = headlineOf(facts, t);
  const headerTop = sheet.paragraph(text, { x: 4, y: 0, maxWidth: room.width - 8, paint, ...HEADLINE }) + 3;
  const top = headerTop + HEADER_HEIGHT + 2;
  const plan = planOf(facts, { width: room.width, height: room.height - top }, detail);
  const context = { ...plan, sheet, world, t, actions };
  sheet.say(text);
  countOmitted(context, facts, detail);
  drawBands(context, places, headerTop, HEADER_HEIGHT);
  drawHeader(context, places, headerTop);
  const boxes = new Map<string, Rect>();
  let y = top;
  const bodies = plan.namespaces.map((planned) => {
    const frame = { ...plan.columns.frame, y, height: planned.height };
    const body = y + bodyOffset(planned.namespace);
    const rowsHeight = sum(planned.rows.map(({ height }) => height + ROW_GAP));
    sheet.shape('box', frame, { fill: 'well', stroke: 'edge', strokeWidth: 1, radius: 12 });
    if (rowsHeight > 0) drawBands(context, places, body - 3, rowsHeight + 2);
    drawNamespace(context, planned, y, boxes);
    y += planned.height + NAMESPACE_GAP;
    return body;
  });
  plan.namespaces.forEach((planned, at) => drawRouters(context, users, planned, bodies[at]!, boxes));
  if (users)
    sheet.say(
      `${t('users')}: ${translate('stage')('traffic.description', { count: users.rate, failed: users.failedLastMinute })}`,
    );
  if (users && !detail.isNarrow) drawUsers(context, users, [top, y - NAMESPACE_GAP], boxes);
  return sheet.finish();
}
