// An Ingress or an HTTPRoute as a document, with an arrow from each rule to its Service and that Service's pods.
import { Signpost } from 'lucide-react';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { endpointsOf } from '../../../read-cluster/endpoints.ts';
import { gridCell } from '../../kit/look/geometry.ts';
import type { World } from '../../state/index.ts';
import type { Drawing, Figure, Level, Room } from '../drawing/model.ts';
import { across, CARD, CODE, drawPod, LABEL, NOTE, SMALL } from '../drawing/parts.ts';
import { objectTarget } from '../drawing/values.ts';
import { Sheet } from '../drawing/sheet.ts';
import { drawServicePill } from './draw-station.ts';
import { drawTable, tableHeight, tableWidth } from './draw-table.ts';
import { MARGIN } from './place-path.ts';
import { routingOf, type Backend, type Routing, type RuleSet } from './routers.ts';
import { stretch } from './stretch.ts';

const [TITLE_HEIGHT, PILL_HEIGHT, LINE, GAP] = [42, 30, 16, 10];

const [POD_PITCH, NAMED_POD_PITCH] = [26, 100];

interface Detail {
  readonly isNarrow: boolean;
  /** How many pods each Service has at most. */
  readonly pods: number;
  /** Whether it has the listeners, the warning, and the status even if that is fine. */
  readonly hasHead: boolean;
}

interface Layout extends Detail {
  /** The width of the documents. */
  readonly document: number;
  /** Where the backends start, how wide they are, and how much of that their Service takes. */
  readonly x: number;
  readonly width: number;
  readonly pill: number;
  /** The space under each backend. */
  readonly gap: number;
}

function layoutOf(room: Room, detail: Detail, air: number): Layout {
  const [document, arrow] = detail.isNarrow
    ? [Math.max(136, room.width * 0.33), 44]
    : [Math.min(300, room.width * 0.3), 70];
  const x = MARGIN + document + arrow;
  const width = room.width - MARGIN - x;
  return { ...detail, document, x, width, pill: Math.min(220, detail.isNarrow ? width - 60 : width / 2), gap: 6 + air };
}

const podsOf = (world: World, service: string): ObjectRecord[] =>
  endpointsOf(world, service).flatMap(({ pod }) => world.object(pod) ?? []);

const podsPerRow = ({ width, pill }: Layout): number => Math.floor((width - pill - 6) / POD_PITCH);

/** The height of a Service with its pods. */
function heightOf(world: World, service: string, layout: Layout): number {
  const rows = Math.ceil(Math.min(layout.pods, podsOf(world, service).length) / podsPerRow(layout));
  return Math.max(PILL_HEIGHT, rows * POD_PITCH + 4);
}

function drawPods(sheet: Sheet, world: World, service: string, layout: Layout, top: number): void {
  const [pods, columns] = [podsOf(world, service), podsPerRow(layout)];
  const shown = pods.slice(0, layout.pods);
  const pitch = shown.length * NAMED_POD_PITCH <= columns * POD_PITCH ? NAMED_POD_PITCH : POD_PITCH;
  const first = { x: layout.x + layout.pill + 6, y: top, width: pitch - 2, height: POD_PITCH - 2 };
  shown.forEach((pod, at) => drawPod(sheet, world, pod, gridCell(first, columns, 2, at)));
  sheet.omit('pods', pods.length - shown.length);
}

/** Without `isServed`, no rule leads to it. */
function drawBackend(
  sheet: Sheet,
  world: World,
  backend: Omit<Backend, 'from'> & { readonly isServed?: boolean },
  layout: Layout,
  y: number,
): void {
  const { service, to, percent, works, diagnosis, isServed } = backend;
  const { document, x, width, pill } = layout;
  const exists = world.object(service) !== undefined;
  const [left, level] = [MARGIN + document, y + PILL_HEIGHT / 2];
  const stroke = !works ? 'bad' : isServed ? 'accent' : 'edge-strong';
  const ends = across(level, left, x);
  const strokeWidth = percent === undefined ? 2 : 1 + percent / 40;
  if (isServed !== undefined)
    sheet.line(ends, { stroke, strokeWidth, arrow: true, dashed: !works || !isServed || percent === 0 });
  if (percent !== undefined) sheet.text(`${percent}%`, { x: left + 4, y: level - 20, ...LABEL });
  const box = { x, y, width: pill, height: PILL_HEIGHT };
  const name = `Service ${nameIn(service)}`;
  sheet.thing({ ...box, name, description: diagnosis, ...(exists && { target: objectTarget(service) }) }, () => {
    drawServicePill(sheet, [`Service ${to}`, to], box, exists ? undefined : 'bad');
  });
  drawPods(sheet, world, service, layout, y + 3);
  const under = { x, y: y + heightOf(world, service, layout) + 2, maxWidth: width };
  sheet.paragraph(diagnosis, { ...under, paint: works ? 'ink-soft' : 'bad', bold: !works, ...SMALL });
}

/** Returns the bottom of the document. */
function drawRuleSet(
  sheet: Sheet,
  world: World,
  { key, kind, status, backends }: RuleSet,
  layout: Layout,
  top: number,
): number {
  const text = { x: MARGIN + 8, maxWidth: layout.document - 14 };
  // A host and its path get a line each if they don't fit on one.
  const linesOf = (from: string): string[] =>
    sheet.widthOf(from, CODE) <= text.maxWidth ? [from] : from.replace('/', '\n/').split('\n');
  const tops = [top + TITLE_HEIGHT];
  for (const { service, diagnosis, works } of backends) {
    const lines = sheet.wrap(diagnosis, layout.width, { bold: !works, ...SMALL }).length;
    tops.push(tops.at(-1)! + heightOf(world, service, layout) + lines * LINE + layout.gap);
  }
  const box = { x: MARGIN, y: top, width: layout.document, height: tops.at(-1)! - top };
  const name = `${kind} ${nameIn(key)}`;
  sheet.thing({ ...box, name, description: status.text, target: objectTarget(key) }, () => {
    sheet.shape('document', box, CARD);
    sheet.icon(Signpost, { x: text.x, y: top + 6 }, 14);
    sheet.text(kind, { x: text.x + 18, y: top + 5, ...NOTE });
    sheet.text(nameIn(key), { ...text, y: top + 22, bold: true });
    backends.forEach(({ from }, at) =>
      linesOf(from).forEach((line, row) => sheet.text(line, { ...text, y: tops[at]! + 7 + row * LINE, ...CODE })),
    );
  });
  backends.forEach((backend, at) => {
    const { from, to, percent, diagnosis } = backend;
    drawBackend(sheet, world, { ...backend, isServed: status.isServed }, layout, tops[at]!);
    sheet.say(`${name}: ${from} → ${to}${percent === undefined ? '' : ` (${percent}%)`}. ${diagnosis}`);
  });
  return box.y + box.height;
}

/** Keeps `count` backends, the broken ones first. One that loses its rule's first backend says what the rule matches. */
function abridged(ruleSets: readonly RuleSet[], count: number): readonly RuleSet[] {
  const all = ruleSets.flatMap(({ backends }) => backends);
  if (count >= all.length) return ruleSets;
  const kept = new Set(all.toSorted((a, b) => Number(a.works) - Number(b.works)).slice(0, count));
  return ruleSets.flatMap((ruleSet) => {
    const backends = ruleSet.backends.flatMap((backend, at) => {
      const first = ruleSet.backends.slice(0, at + 1).findLast(({ from }) => from !== '') ?? backend;
      return !kept.has(backend) ? [] : kept.has(first) ? backend : { ...backend, from: first.from };
    });
    return backends.length > 0 ? { ...ruleSet, backends } : [];
  });
}

function drawRoutes(
  sheet: Sheet,
  world: World,
  key: string,
  routing: Routing & { readonly unrouted: readonly string[] },
  layout: Layout,
): Drawing {
  const { status, warning, listeners, ruleSets } = routing;
  const { hasHead, isNarrow } = layout;
  const maxWidth = sheet.room.width - 2 * MARGIN;
  let y = 4;
  const state = (text: string, paint: 'ink' | 'bad' | 'wait', size: 13 | 15 = 13): void => {
    y += sheet.paragraph(text, { x: MARGIN, y, maxWidth, size, bold: true, paint }) + 6;
    sheet.say(text);
  };
  const hasStatus = hasHead || !status.isServed || ruleSets.length === 0;
  if (!hasHead) sheet.omit('details', [!hasStatus, warning, listeners, ...routing.unrouted].filter(Boolean).length);
  if (hasStatus)
    state(
      `${world.object(key)!.object.kind} ${nameIn(key)}: ${status.text}`,
      status.isServed ? 'ink' : 'bad',
      isNarrow ? 13 : 15,
    );
  if (hasHead && warning) state(warning, 'wait');
  if (hasHead && listeners) {
    const width = Math.min(maxWidth, Math.max(layout.document, tableWidth(sheet, listeners) + 40));
    drawTable(sheet, listeners, { x: MARGIN, y, width, height: tableHeight(listeners) });
    y += tableHeight(listeners) + GAP;
  }
  for (const ruleSet of ruleSets) {
    if (ruleSet.key !== key && status.isServed && !ruleSet.status.isServed) state(ruleSet.status.text, 'bad');
    y = drawRuleSet(sheet, world, ruleSet, layout, y) + GAP;
  }
  for (const service of hasHead ? routing.unrouted : []) {
    const [to, diagnosis] = [nameIn(service), translate('networkView')('route.unrouted')];
    drawBackend(sheet, world, { service, to, diagnosis, works: true }, layout, y);
    sheet.say(`Service ${to}: ${diagnosis}.`);
    y += heightOf(world, service, layout) + LINE + layout.gap;
  }
  return sheet.finish();
}

/** The rules of the Ingress, Gateway or HTTPRoute with this key, and the Services among `subjects` that have none. */
export function routesFigure(world: World, key: string, subjects: readonly string[] = []): Figure {
  const routing = routingOf(world, key);
  const routed = routing.ruleSets.flatMap(({ backends }) => backends.map(({ service }) => service));
  const unrouted = subjects.filter((one) => one.startsWith('services/') && !routed.includes(one));
  const most = routed.length;
  const level = (least: number, detail: Detail): Level => ({
    minWidth: detail.isNarrow ? 0 : 560,
    counts: { least, most },
    draw: (room, count) =>
      stretch(room.height, 24, (air) => {
        const sheet = new Sheet(room);
        const ruleSets = abridged(routing.ruleSets, count);
        sheet.omit('rules', most - count);
        return drawRoutes(sheet, world, key, { ...routing, ruleSets, unrouted }, layoutOf(room, detail, air));
      }),
  });
  const levels = [false, true].flatMap((isNarrow) => [
    level(most, { isNarrow, pods: Infinity, hasHead: true }),
    level(3, { isNarrow, pods: isNarrow ? 2 : 5, hasHead: true }),
    level(1, { isNarrow, pods: isNarrow ? 2 : 5, hasHead: false }),
  ]);
  return { subject: key, levels };
}
