import { Users as UsersIcon } from 'lucide-react';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import type { LineStyle, Point, Rect } from '../drawing/model.ts';
import { CARD, NOTE } from '../drawing/parts.ts';
import { objectTarget } from '../drawing/values.ts';
import { labelsFor, type Context, type Painter } from './context.ts';
import type { Router, Users } from './model.ts';
import { ROUTER_HEIGHT, ROW_GAP, type PlannedNamespace } from './plan.ts';

/** Whether requests go straight to `key` from this router, or without one from the users. */
const isBusy = (users: Users | undefined, key: string, router?: string): boolean =>
  users?.paths.some((path) => path.includes(key) && path[path.indexOf(key) - 1] === router) === true;

/** Connects two things that requests can pass. The line is red if the Service at its end can't answer. */
function connect(
  { sheet, namespaces }: Context,
  flows: boolean,
  from: Rect,
  to: Rect,
  key: string,
  via: readonly Point[] = [],
): void {
  const service = namespaces
    .flatMap(({ rows }) => rows.flatMap(({ row }) => row.services))
    .find((one) => one.key === key);
  const stroke = service?.tone === 'bad' ? 'bad' : flows ? 'accent' : 'edge-strong';
  const style: LineStyle = { stroke, strokeWidth: flows ? 2 : 1.5, curve: 'x', flows };
  const ends = [{ x: from.x + from.width, y: from.y + from.height / 2 }, ...via, { x: to.x, y: to.y + to.height / 2 }];
  sheet.line(ends, style);
}

const problemOf = ({ problem }: Router): string => (problem ? translate('mechanism')(`entry.${problem}`) : '');

export function describeRouter(router: Router): string {
  const routes = router.routes.map(({ match, service }) => `${match} → ${splitObjectKey(service).name}`).join(', ');
  return [routes, problemOf(router)].filter(Boolean).join('. ');
}

/** Draws its kind, name and problem on a line each. With fewer lines, the problem replaces the name. */
export function drawRouter({ sheet, t }: Painter, router: Router, box: Rect, label: string): void {
  const { key, kind, name } = router;
  const inFull = problemOf(router);
  const isCut = sheet.widthOf(inFull, { size: 12, bold: true }) > box.width - 10;
  const problem = isCut && router.problem === 'controllerDown' ? t('routerDown') : inFull;
  const count = Math.min(problem ? 3 : 2, Math.floor((box.height - 8) / 16));
  const at = (line: number) => ({
    x: box.x + 6,
    y: box.y + box.height / 2 + (line - count / 2) * 16,
    maxWidth: box.width - 10,
  });
  sheet.thing(
    { ...box, name: `${kind} ${name}`, description: describeRouter(router), target: objectTarget(key) },
    () => {
      sheet.shape('document', box, problem ? { ...CARD, stroke: 'bad' } : CARD);
      const hasKind = count > 1 || sheet.widthOf(`${kind} ${problem || label}`, { bold: true }) + 14 <= box.width;
      const title = sheet.text(hasKind ? kind : '', { ...at(0), ...NOTE });
      const last = count === 1 && hasKind ? { ...at(0), x: title.x + title.width + 5 } : at(count - 1);
      if (count === 3) sheet.text(label, { ...at(1), bold: true });
      sheet.text(problem || label, { ...last, bold: true, ...(problem && { size: 12, paint: 'bad' }) });
    },
  );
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
    if (!columns.isNarrow)
      for (const key of targets) connect(context, isBusy(users, key, router.key), box, boxes.get(key)!, key);
    drawRouter(context, router, box, label(router.name));
    sheet.say(`${router.kind} ${router.name}: ${describeRouter(router)}`);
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

/** The room for an icon and its label, and for those with two more lines. */
const [OUTSIDE_HEIGHT, INSIDE_HEIGHT] = [52, 84];

/**
 * Draws the users beside the namespaces, level with where their requests enter. Those inside the cluster get their own
 * icon, in a frame like a namespace's. The strip has their numbers.
 */
export function drawUsers(
  context: Context,
  users: Users,
  [top, bottom]: readonly [number, number],
  boxes: ReadonlyMap<string, Rect>,
): void {
  const { sheet, t, columns } = context;
  const { x, width } = columns.users;
  const label = { x: x + width / 2, align: 'center', maxWidth: width } as const;
  let free = top;
  for (const { entrances, level, isInside } of groupsOf(users, boxes)) {
    const y = Math.max(free, Math.min(level - 14, top + 220, isInside ? bottom - INSIDE_HEIGHT : bottom));
    const icon = { x: x + width / 2 - 14, y, width: 32, height: 28 };
    const frame = { x, y: y - 3, width, height: INSIDE_HEIGHT };
    if (isInside) sheet.shape('box', frame, { fill: 'well', stroke: 'edge', strokeWidth: 1, radius: 8 });
    for (const key of entrances)
      connect(context, isBusy(users, key), icon, boxes.get(key)!, key, detour(context, key, boxes));
    sheet.icon(UsersIcon, icon, 28, 'ink');
    sheet.text(t('users'), { ...label, y: y + 28, bold: true });
    if (isInside) sheet.paragraph(t('inCluster'), { ...label, y: y + 46, size: 12 });
    free = y + (isInside ? INSIDE_HEIGHT : OUTSIDE_HEIGHT);
  }
}

/** The users outside and inside the cluster, from top to bottom. `level` is the middle of their main entrance. */
function groupsOf(users: Users, boxes: ReadonlyMap<string, Rect>) {
  const group = (keys: readonly string[], isInside: boolean) => {
    const entrances = keys.filter((key) => boxes.has(key));
    const first = boxes.get(entrances.find((key) => isBusy(users, key)) ?? entrances[0] ?? '');
    return { entrances, isInside, level: first ? first.y + first.height / 2 : 0 };
  };
  const [outside, inside] = [group(users.entrances, false), group(users.internalEntrances, true)];
  if (users.internalEntrances.length === 0) return [outside];
  return users.entrances.length === 0 ? [inside] : [outside, inside].sort((a, b) => a.level - b.level);
}
