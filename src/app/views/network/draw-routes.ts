// An Ingress or an HTTPRoute as a document, with an arrow from each rule to its Service and that Service's pods.
import { Signpost } from 'lucide-react';
import { endpointsOf } from '../../stage/traffic/endpoints.ts';
import type { World } from '../../state/index.ts';
import type { Drawing, Rect, Room } from '../drawing/model.ts';
import { drawPod } from '../drawing/parts.ts';
import { objectTarget } from '../drawing/records.ts';
import { Sheet } from '../drawing/sheet.ts';
import { drawTable, tableHeight, tableWidth } from './draw-table.ts';
import { MARGIN } from './place-path.ts';
import { nameOf } from './requests.ts';
import { routingOf, type Backend, type RuleSet } from './routers.ts';

const [TITLE_HEIGHT, PILL_HEIGHT, LINE, GAP] = [42, 30, 16, 10];
const SMALL = { size: 12 } as const;
const CODE = { size: 12, mono: true } as const;

/** The width of the documents, and where the backends start and how wide they are. */
function columnsOf({ width }: Room) {
  const [document, arrow] = width < 560 ? [136, 44] : [Math.min(300, width * 0.3), 90];
  const x = MARGIN + document + arrow;
  return { document, x, width: width - MARGIN - x, pill: Math.min(220, width - MARGIN - x - 60) };
}

/** Draws as many of a Service's pods as fit in a box. */
function drawPods(sheet: Sheet, world: World, service: string, { x, y, width, height }: Rect): void {
  const pods = endpointsOf(world, service).flatMap(({ pod }) => world.object(pod) ?? []);
  const pitch = pods.length * 124 <= width ? 124 : 26;
  const places = Math.floor(width / pitch);
  const shown = pods.length > places ? pods.slice(0, places - 1) : pods;
  shown.forEach((pod, at) => drawPod(sheet, world, pod, { x: x + at * pitch, y, width: pitch - 2, height }));
  if (shown.length < pods.length)
    sheet.text(`+${pods.length - shown.length}`, { x: x + shown.length * pitch, y: y + 4, maxWidth: pitch, ...SMALL });
}

function drawBackend(sheet: Sheet, world: World, backend: Backend, isServed: boolean, y: number): void {
  const { service, to, percent, works, diagnosis } = backend;
  const { document, x, width, pill } = columnsOf(sheet.room);
  const exists = world.object(service) !== undefined;
  const [left, level] = [MARGIN + document, y + PILL_HEIGHT / 2];
  const stroke = !works ? 'bad' : isServed ? 'accent' : 'edge-strong';
  const ends = [left, x].map((end) => ({ x: end, y: level }));
  const strokeWidth = percent === undefined ? 2 : 1 + percent / 40;
  sheet.line(ends, { stroke, strokeWidth, arrow: true, dashed: !works || !isServed || percent === 0 });
  if (percent !== undefined) sheet.text(`${percent}%`, { x: left + 4, y: level - 20, bold: true, ...SMALL });
  const box = { x, y, width: pill, height: PILL_HEIGHT };
  const name = `Service ${nameOf(service)}`;
  sheet.thing({ ...box, name, description: diagnosis, ...(exists && { target: objectTarget(service) }) }, () => {
    sheet.shape('pill', box, { fill: 'card', stroke: exists ? 'accent' : 'bad', strokeWidth: 2, dashed: true });
    const text = sheet.widthOf(`Service ${to}`, { bold: true }) <= pill - 20 ? `Service ${to}` : to;
    sheet.text(text, { x: x + pill / 2, y: y + 6, align: 'center', bold: true, struck: !exists, maxWidth: pill - 20 });
  });
  drawPods(sheet, world, service, { x: x + pill + 6, y: y + 3, width: width - pill - 6, height: 24 });
  const paint = works ? 'ink-soft' : 'bad';
  sheet.paragraph(diagnosis, { x, y: y + PILL_HEIGHT + 2, maxWidth: width, paint, bold: !works, ...SMALL });
}

/** Returns the bottom of the document. */
function drawRuleSet(sheet: Sheet, world: World, { key, kind, status, backends }: RuleSet, top: number): number {
  const columns = columnsOf(sheet.room);
  const text = { x: MARGIN + 8, maxWidth: columns.document - 14 };
  // A host and its path get a line each if they don't fit on one.
  const linesOf = (from: string): string[] =>
    sheet.widthOf(from, CODE) <= text.maxWidth ? [from] : from.replace('/', '\n/').split('\n');
  const tops = [top + TITLE_HEIGHT];
  for (const { diagnosis, works } of backends) {
    const lines = sheet.wrap(diagnosis, columns.width, { bold: !works, ...SMALL }).length;
    tops.push(tops.at(-1)! + PILL_HEIGHT + lines * LINE + GAP);
  }
  const box = { x: MARGIN, y: top, width: columns.document, height: tops.at(-1)! - top };
  const name = `${kind} ${nameOf(key)}`;
  sheet.thing({ ...box, name, description: status.text, target: objectTarget(key) }, () => {
    sheet.shape('document', box, { fill: 'card', stroke: 'ink-soft' });
    sheet.icon(Signpost, { x: text.x, y: top + 6 }, 14);
    sheet.text(kind, { x: text.x + 18, y: top + 5, paint: 'ink-soft', ...SMALL });
    sheet.text(nameOf(key), { ...text, y: top + 22, bold: true });
    backends.forEach(({ from }, at) =>
      linesOf(from).forEach((line, row) => sheet.text(line, { ...text, y: tops[at]! + 7 + row * LINE, ...CODE })),
    );
  });
  backends.forEach((backend, at) => {
    const { from, to, percent, diagnosis } = backend;
    drawBackend(sheet, world, backend, status.isServed, tops[at]!);
    sheet.say(`${name}: ${from} → ${to}${percent === undefined ? '' : ` (${percent}%)`}. ${diagnosis}`);
  });
  return box.y + box.height;
}

/** Draws the rules of the Ingress, Gateway or HTTPRoute with this key. */
export function drawRoutes(world: World, key: string, room: Room): Drawing {
  const sheet = new Sheet(room);
  const { status, warning, listeners, ruleSets } = routingOf(world, key);
  const maxWidth = room.width - 2 * MARGIN;
  let y = 4;
  const state = (text: string, paint: 'ink' | 'bad' | 'wait', size: 13 | 15 = 13): void => {
    y += sheet.paragraph(text, { x: MARGIN, y, maxWidth, size, bold: true, paint }) + 6;
    sheet.say(text);
  };
  state(
    `${world.object(key)!.object.kind} ${nameOf(key)}: ${status.text}`,
    status.isServed ? 'ink' : 'bad',
    room.width < 560 ? 13 : 15,
  );
  if (warning) state(warning, 'wait');
  if (listeners) {
    const width = Math.min(maxWidth, Math.max(columnsOf(room).document, tableWidth(sheet, listeners) + 40));
    drawTable(sheet, listeners, { x: MARGIN, y, width, height: tableHeight(listeners) });
    y += tableHeight(listeners) + GAP;
  }
  for (const ruleSet of ruleSets) {
    if (ruleSet.key !== key && status.isServed && !ruleSet.status.isServed) state(ruleSet.status.text, 'bad');
    y = drawRuleSet(sheet, world, ruleSet, y) + GAP;
  }
  return sheet.finish();
}
