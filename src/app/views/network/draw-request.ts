import { translate } from '../../i18n/index.ts';
import { inset, sum } from '../../kit/look/geometry.ts';
import type { World } from '../../state/index.ts';
import type { Figure, Level, LineStyle, Point, Rect } from '../drawing/model.ts';
import { down } from '../drawing/parts.ts';
import { Sheet } from '../drawing/sheet.ts';
import { drawMark, drawMetPod, drawNodeFrame, drawStation, leftOf, rightOf } from './draw-station.ts';
import { drawNumber, drawSteps, drawSummary, drawTitle, keySteps, type Stepper, type StepsLook } from './draw-steps.ts';
import { drawTable, tableHeight, tableWidth, trimmed } from './draw-table.ts';
import type { Journey, Peer, Station, Table } from './model.ts';
import { DNS_SERVER_WIDTH, legStyle, MARGIN, placePath, type Placement } from './place-path.ts';
import { proxyWarning } from './node-rules.ts';
import { stretch } from './stretch.ts';

/** The width that the steps need to have their destinations beside them. */
const WIDE = 500;

interface Scene {
  readonly world: World;
  readonly journey: Journey;
  readonly peers: readonly Peer[];
  readonly stepper: Stepper;
}

/** Draws what is between the title and the steps, and returns where the steps start. */
type DrawBody = (sheet: Sheet, scene: Scene, top: number, air: number) => number;

/** A copy of the journey with at most `limit` rows in each table, and with each kube-proxy's present state. */
function abridged({ world, journey, peers, stepper }: Scene, limit: number): Scene {
  const copies = new Map<Station | Table, Station | Table>();
  const copy = <T extends Station | Table>(one: T): T => copies.get(one) as T;
  for (const station of journey.stations) {
    const { rules, node = '', tables } = station;
    for (const table of tables) copies.set(table, trimmed(table, limit));
    const own = rules && { rules: { ...trimmed(rules, limit), warning: proxyWarning(world, node) } };
    copies.set(station, { ...station, ...own, tables: tables.map(copy) });
  }
  const steps = journey.steps.map((step) => ({ ...step, at: copy(step.at), station: copy(step.station) }));
  return {
    world,
    stepper,
    journey: { ...journey, stations: journey.stations.map(copy), steps, end: copy(journey.end) },
    peers: peers.map((peer) => ({ ...peer, to: copy(peer.to) })),
  };
}

function drawFrames(sheet: Sheet, world: World, { frames }: Placement): void {
  frames.forEach(({ node, ...box }, at) => {
    const isAgain = frames.slice(0, at).some((other) => other.node === node);
    const label = isAgain ? translate('networkView')('sameNode', { node }) : node;
    drawNodeFrame(sheet, world, node, label, box);
  });
}

/** Connects the stations. */
function drawPath(sheet: Sheet, journey: Journey, { boxes, rows }: Placement, reached: Station): void {
  const { stations } = journey;
  stations.slice(1).forEach((station, at) => {
    const [from, to] = [rightOf(boxes.get(stations[at]!)!), leftOf(boxes.get(station)!)];
    const row = rows.find((one) => one.stations.at(-1) === stations[at]);
    const [right, left] = [sheet.room.width - MARGIN - 4, MARGIN];
    const around = row ? [...down(right, from.y, row.bottom), ...down(left, row.bottom, to.y)] : [];
    sheet.line([from, ...around, to], legStyle(journey, at, reached));
  });
}

/** Where a line from below meets a station. */
function footOf(anchor: Rect, x: number): Point {
  return { x: Math.max(anchor.x + 18, Math.min(anchor.x + anchor.width - 18, x)), y: anchor.y + anchor.height };
}

function drawTables(sheet: Sheet, world: World, station: Station, { boxes, linked, withServer }: Placement): void {
  for (const table of station.tables) {
    const whole = boxes.get(table)!;
    const server = withServer.has(table) ? table.server : undefined;
    const box = server ? { ...whole, width: whole.width - DNS_SERVER_WIDTH - 16 } : whole;
    const foot = footOf(boxes.get(station)!, box.x + box.width / 2);
    const head = { x: Math.max(box.x + 30, Math.min(box.x + box.width - 30, foot.x)), y: box.y };
    const style: LineStyle =
      table.kind === 'names' ? { stroke: 'accent', strokeWidth: 2 } : { stroke: 'ink-soft', dashed: true };
    if (linked.has(table)) sheet.line([foot, head], { ...style, curve: 'y' });
    drawTable(sheet, table, box);
    if (!server) continue;
    const pod = { x: box.x + box.width + 16, y: box.y + 2, width: DNS_SERVER_WIDTH, height: 42 };
    sheet.line([{ x: box.x + box.width, y: pod.y + 21 }, leftOf(pod)], style);
    drawMetPod(sheet, world, server, pod, String(server.object['status']?.podIP));
  }
}

function drawPeer(sheet: Sheet, world: World, peer: Peer, { boxes, linked }: Placement, index: number): void {
  const [box, fence] = [boxes.get(peer)!, boxes.get(peer.to)!];
  const tone = peer.isAllowed ? 'ok' : 'bad';
  const verdict = translate('networkView')(peer.isAllowed ? 'policy.allowed' : 'policy.blocked');
  const foot = { x: fence.x + 20 + index * 26, y: fence.y + fence.height };
  const style: LineStyle = { stroke: `${tone}-fill`, strokeWidth: 2.5, dashed: !peer.isAllowed, curve: 'y' };
  if (linked.has(peer)) sheet.line([{ x: box.x + box.width / 2, y: box.y }, foot], style);
  drawMetPod(sheet, world, peer.pod, box, verdict);
  drawMark(sheet, linked.has(peer) ? foot : rightOf(box), tone);
  sheet.say(`${peer.pod.object.metadata.name} → ${peer.to.label}: ${verdict}.`);
}

/** Marks what each fence decided, and where the request ended. */
function drawVerdicts(sheet: Sheet, { stations, steps, end, isLost }: Journey, { boxes }: Placement): void {
  for (const station of stations) {
    const box = boxes.get(station)!;
    const { ingress, egress } = station.fence ?? {};
    if (ingress) drawMark(sheet, leftOf(box), ingress === 'allowed' ? 'ok' : 'bad');
    if (egress) drawMark(sheet, rightOf(box), egress === 'allowed' ? 'ok' : 'bad');
    if (station !== end || ingress === 'blocked' || egress === 'blocked') continue;
    const { x, y, width, height } = station.fence ? inset(box, 12) : box;
    const corner = { x: x + width - 2, y: station.kind === 'port' ? y - 4 : y + height - 2 };
    drawMark(sheet, isLost ? { x: box.x - 8, y: leftOf(box).y } : corner, steps.at(-1)?.tone ?? 'wait');
  }
}

function drawNumbers(sheet: Sheet, { steps }: Journey, { boxes }: Placement, current: number | undefined): void {
  steps.forEach(({ at: place }, at) => {
    const { x, y } = boxes.get(place)!;
    const before = steps.slice(0, at).filter((step) => step.at === place).length;
    drawNumber(sheet, { x: x + 12 + before * 20, y: y - 6 }, at, at === current);
  });
}

const drawStations: DrawBody = (sheet, { world, journey, peers, stepper }, top, air) => {
  const placement = placePath(sheet, journey.stations, peers, top + air / 2, air);
  const current = journey.steps[stepper.at ?? -1];
  drawFrames(sheet, world, placement);
  drawPath(sheet, journey, placement, current?.station ?? journey.end);
  if (current)
    sheet.shape('box', inset(placement.boxes.get(current.at)!, -4), { stroke: 'accent', strokeWidth: 2, radius: 12 });
  for (const station of journey.stations) {
    drawStation(sheet, world, station, placement.boxes.get(station)!);
    drawTables(sheet, world, station, placement);
  }
  peers.forEach((peer, index) => drawPeer(sheet, world, peer, placement, index));
  drawVerdicts(sheet, journey, placement);
  drawNumbers(sheet, journey, placement, stepper.at);
  return placement.bottom + 8 + air / 2;
};

/** The table of the step that the user is on, or else the one that did most to decide the request. */
function keyTable({ journey, stepper }: Scene): { readonly table: Table; readonly station: Station } | undefined {
  return [...keySteps(journey, stepper), ...journey.steps.toReversed()].flatMap(({ at, station }) => {
    const table = 'rows' in at ? at : at.rules;
    return table ? { table, station } : [];
  })[0];
}

/** The tables, the peers, and one for the nodes and addresses. */
const detailsIn = ({ journey, peers }: Scene): number =>
  sum(journey.stations.map(({ tables, rules }) => tables.length + (rules ? 1 : 0))) + peers.length + 1;

const drawIcons: DrawBody = (sheet, scene, top, air) => {
  sheet.omit('details', detailsIn(scene));
  return drawSummary(sheet, scene.journey, scene.stepper, top + air / 2) + air / 2;
};

const drawIconsAndTable: DrawBody = (sheet, scene, top, air) => {
  const key = keyTable(scene);
  if (!key) return drawIcons(sheet, scene, top, air);
  const { journey, stepper } = scene;
  const bottom = drawSummary(sheet, journey, stepper, top + air / 2);
  const room = sheet.room.width - 2 * MARGIN;
  const width = Math.min(room, Math.max(240, tableWidth(sheet, key.table)));
  const center = (room * (journey.stations.indexOf(key.station) + 0.5)) / journey.stations.length;
  const x = MARGIN + Math.max(0, Math.min(room - width, center - width / 2));
  const box = { x, y: bottom + 8 + air / 4, width, height: tableHeight(key.table) };
  sheet.line(down(MARGIN + center, bottom - 2, box.y), { stroke: 'ink-soft', dashed: true });
  drawTable(sheet, key.table, box);
  sheet.omit('details', detailsIn(scene) - 1);
  return box.y + box.height + 6 + air / 2;
};

/** First the tables get shorter, then the list of steps, and then the path becomes a row of icons. */
export function requestFigure(whole: Scene, subject = ''): Figure {
  const most = whole.journey.steps.length;
  const level = (
    drawBody: DrawBody,
    rows: number,
    least: number,
    destinations: StepsLook['destinations'],
    size: StepsLook['size'] = 13,
  ): Level => ({
    minWidth: destinations === 'beside' ? WIDE : 0,
    counts: { least, most },
    draw(room, count) {
      const scene = abridged(whole, rows);
      const { journey, stepper } = scene;
      return stretch(room.height, 64, (air) => {
        const sheet = new Sheet(room);
        const top = drawBody(
          sheet,
          scene,
          drawTitle(sheet, journey, stepper, destinations === 'beside' ? 15 : 13),
          air,
        );
        drawSteps(sheet, journey, stepper, { size, destinations }, { top, air, count });
        return sheet.finish();
      });
    },
  });
  const needed = keySteps(whole.journey, { ...whole.stepper, at: undefined }).length;
  const levels = [
    level(drawStations, Infinity, most, 'beside', 15),
    level(drawStations, Infinity, most, 'beside'),
    level(drawStations, Infinity, most, 'under'),
    level(drawStations, 4, most, 'beside'),
    level(drawStations, 3, 1, 'beside'),
    level(drawStations, 2, 1, 'beside'),
    level(drawIconsAndTable, 4, needed, 'beside'),
    level(drawIconsAndTable, 3, needed, 'none'),
    level(drawIcons, Infinity, 1, 'none'),
  ];
  return { subject, levels };
}
