import { Users as UsersIcon } from 'lucide-react';
import { splitObjectKey } from '../../state/index.ts';
import type { LineStyle, Point, Rect } from '../drawing/model.ts';
import { objectTarget } from '../drawing/records.ts';
import { labelsFor, type Context } from './context.ts';
import type { Router, Users } from './model.ts';
import { ROUTER_HEIGHT, ROW_GAP, type PlannedNamespace } from './plan.ts';

/** Connects two things that requests pass. The line is red if the Service at its end can't answer. */
function connect(
  { sheet, namespaces }: Context,
  users: Users | undefined,
  from: Rect,
  to: Rect,
  key: string,
  via: readonly Point[] = [],
): void {
  const service = namespaces
    .flatMap(({ rows }) => rows.flatMap(({ row }) => row.services))
    .find((one) => one.key === key);
  const flows = users?.busy.includes(key) === true;
  const stroke = service?.tone === 'bad' ? 'bad' : flows ? 'accent' : 'edge-strong';
  const style: LineStyle = { stroke, strokeWidth: flows ? 2.5 : 1.5, curve: 'x', flows };
  const ends = [{ x: from.x + from.width, y: from.y + from.height / 2 }, ...via, { x: to.x, y: to.y + to.height / 2 }];
  sheet.line(ends, style);
}

function drawRouter({ sheet }: Context, { key, kind, name, routes }: Router, box: Rect, label: string): void {
  const description = routes.map(({ match, service }) => `${match} → ${splitObjectKey(service).name}`).join(', ');
  sheet.thing({ ...box, name: `${kind} ${name}`, description, target: objectTarget(key) }, () => {
    const at = { x: box.x + 7, maxWidth: box.width - 12 };
    sheet.shape('document', box, { fill: 'card', stroke: 'ink-soft' });
    sheet.text(kind, { ...at, y: box.y + 5, size: 12, paint: 'ink-soft' });
    sheet.text(label, { ...at, y: box.y + 21, bold: true });
  });
  sheet.say(`${kind} ${name}: ${description}`);
}

/** Draws each namespace's routers, with lines to the Services in `boxes`, and adds the routers to `boxes`. */
export function drawRouters(
  context: Context,
  users: Users | undefined,
  { namespace, bodyHeight }: PlannedNamespace,
  top: number,
  boxes: Map<string, Rect>,
): void {
  const { sheet, columns } = context;
  const span = columns.isNarrow ? { x: columns.names.x, width: 200 } : columns.routers;
  const names = namespace.routers.map(({ name }) => name);
  const label = labelsFor(sheet, namespace, names, span.width - 12, { bold: true });
  const pitch = ROUTER_HEIGHT + ROW_GAP;
  let free = top;
  namespace.routers.forEach((router, at) => {
    const targets = [...new Set(router.routes.map(({ service }) => service))].filter((key) => boxes.has(key));
    const middles = targets.map((key) => boxes.get(key)!.y + boxes.get(key)!.height / 2);
    const wanted = middles.length > 0 ? (Math.min(...middles) + Math.max(...middles) - ROUTER_HEIGHT) / 2 : free;
    const lowest = top + bodyHeight - (namespace.routers.length - at) * pitch;
    const y = columns.isNarrow ? lowest : Math.max(free, Math.min(wanted, lowest, top + 160));
    const box = { ...span, y, height: ROUTER_HEIGHT };
    free = y + pitch;
    if (!columns.isNarrow) for (const key of targets) connect(context, users, box, boxes.get(key)!, key);
    drawRouter(context, router, box, label(router.name));
    boxes.set(router.key, box);
  });
}

/** The points that take the users' line to a Service past the routers, instead of through them. */
function detour({ columns: { routers: span } }: Context, key: string, boxes: ReadonlyMap<string, Rect>): Point[] {
  const isService = (one: string): boolean => one.startsWith('services/');
  if (span.width === 0 || !isService(key)) return [];
  const level = boxes.get(key)!.y + boxes.get(key)!.height / 2;
  const [, router] =
    [...boxes].find(([one, { y, height }]) => !isService(one) && level >= y && level <= y + height) ?? [];
  const y = router ? router.y + router.height + ROW_GAP / 2 : level;
  return [span.x - 4, span.x + span.width].map((x) => ({ x, y }));
}

/** Draws the users outside the namespaces, level with where their requests enter. The strip has their numbers. */
export function drawUsers(context: Context, users: Users, top: number, boxes: ReadonlyMap<string, Rect>): void {
  const { sheet, t, columns } = context;
  const entrances = users.entrances.filter((key) => boxes.has(key));
  const first = boxes.get(entrances.find((key) => users.busy.includes(key)) ?? entrances[0] ?? '');
  const y = Math.max(top, Math.min(first ? first.y + first.height / 2 - 14 : top, top + 220));
  const { x, width } = columns.users;
  const icon = { x: x + width / 2 - 14, y, width: 32, height: 28 };
  for (const key of entrances) connect(context, users, icon, boxes.get(key)!, key, detour(context, key, boxes));
  sheet.icon(UsersIcon, icon, 28, 'ink');
  sheet.text(t('users'), { x: x + width / 2, y: y + 28, align: 'center', maxWidth: width, bold: true });
}
