// How pods reach each other: each node's range of pod addresses, its pods and routes, and the path of one packet.
import type { FollowedRequest, ObjectRecord } from '../../../protocol/index.ts';
import { endpointsOf, portsOf } from '../../../read-cluster/endpoints.ts';
import { nodeAddress } from '../../../read-cluster/nodes.ts';
import { isInKubeSystem, keyOf, nameIn, objectsOf, shownOf } from '../../../read-cluster/objects.ts';
import { topOwnerKeyOf } from '../../../read-cluster/owners.ts';
import { nameParts } from '../../../read-cluster/pod-names.ts';
import { isActive, nodeNameOf } from '../../../read-cluster/pods.ts';
import { ipOf, isPing } from '../../../read-cluster/traced-requests.ts';
import { translate } from '../../i18n/index.ts';
import { sum } from '../../kit/look/geometry.ts';
import type { Figure, Point, Rect } from '../drawing/model.ts';
import { across, ARROW, badgeWidth, CODE, down, drawBadge, drawPod, LABEL, NOTE } from '../drawing/parts.ts';
import { onSheet, type Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { drawMark, drawNodeFrame } from './draw-station.ts';
import { drawTable, tableHeight, trimmed } from './draw-table.ts';
import type { Row, Table } from './model.ts';
import { nodeRules } from './node-rules.ts';
import { outcomeOf, senderOf, titleOf, type Outcome } from './requests.ts';

export const POD_NETWORK = 'pod-network';
const [GAP, GUTTER, LEAST_WIDTH, NARROW, WIDE] = [8, 9, 164, 182, 240];
const [TOP, PODS_TOP, POD_PITCH, BRIDGE_HEIGHT] = [26, 76, 28, 24];

/** Where a link enters a pod, and where its node's line runs. */
type End = Point & { readonly lineX: number };

interface NodeFacts {
  readonly node: string;
  /** Its `spec.podCIDR`, which is a /24 here. */
  readonly range: string;
  readonly address: string | undefined;
  readonly pods: readonly ObjectRecord[];
}

/** A packet from a pod. `to` is its destination after the rules of the sender's node, unless they stopped it. */
interface Path {
  readonly request: FollowedRequest;
  readonly from: string;
  readonly to: string | undefined;
  readonly isRewritten: boolean;
  readonly outcome: Outcome;
}

const heightOf = (tables: readonly Table[]): number => sum(tables.map((one) => tableHeight(one) + 4));
const ipOfPod = ({ object }: ObjectRecord): string => object['status']?.podIP ?? '';
const prefixOf = (address: string): string => address.replace(/[^.]+$/, '');
const bridgeOf = (range: string): string => `${prefixOf(range)}1`;
const isInRange = (ip: string | undefined, range: string): boolean => !!ip && prefixOf(ip) === prefixOf(range);

/** The latest request that the user sent from a pod in this step, or that a pod which the step names has sent. */
function pathOf(snapshot: Snapshot, recent: readonly FollowedRequest[]): Path | undefined {
  const { world, subjects, period, stepFromUs = period?.fromUs ?? 0, explainsFromUs = stepFromUs } = snapshot;
  const [request] = recent
    .filter(({ by, packet, isCommand }) => {
      const pod = by.startsWith('pods/') ? world.object(by) : undefined;
      if (!pod || !packet) return false;
      return isCommand ? packet.askedUs >= explainsFromUs : subjects.includes(topOwnerKeyOf(world, pod));
    })
    .sort((a, b) => b.id - a.id);
  if (!request) return undefined;
  const { asked, hops } = request.packet!;
  const { chosen, rule, stopped } = hops[0] ?? {};
  const to = stopped || (rule && !chosen) ? undefined : ipOf(chosen ?? asked);
  const isBridge = objectsOf(world, 'nodes').some(({ object }) => to === bridgeOf(object['spec']?.podCIDR ?? ''));
  const outcome = isBridge
    ? { tone: 'done' as const, label: translate('networkView')('pods.unsimulated') }
    : outcomeOf(request);
  return { request, from: ipOfPod(world.object(request.by)!), to, isRewritten: !!chosen, outcome };
}

/** The simulated nodes have no route table. These are the routes that follow from their ranges. */
function routesOf(own: string, nodes: readonly NodeFacts[], to: string | undefined, width: number): Table {
  const t = translate('networkView');
  const arrow = width > WIDE ? '→ ' : '';
  const rows = nodes.map(({ node, range }): Row => {
    // The ranges differ only at their end.
    const text = width < NARROW ? range.replace(/^\d+\.\d+\./, '…') : range;
    return { text, note: arrow + (node === own ? t('pods.bridge') : node), isMarked: isInRange(to, range) };
  });
  const isMarked = to !== undefined && !nodes.some(({ range, address }) => isInRange(to, range) || to === address);
  rows.push({ text: 'default', note: arrow + t('pods.outside'), isMarked });
  const about = {
    name: t('pods.routesOn', { node: own }),
    explanation: t('pods.diagram'),
    part: `network/routes-${own}`,
  } as const;
  return trimmed({ kind: 'routes', title: t('pods.routes'), note: t('pods.byPlugin'), rows, ...about }, 5);
}

function rulesOf(snapshot: Snapshot, node: string, service: string, path: Path | undefined): Table {
  const t = translate('networkView');
  const { clusterIP } = snapshot.world.object(service)!.object['spec'];
  const [{ port = 0, protocol = 'TCP' } = {}] = portsOf(snapshot.world.object(service));
  const table = nodeRules(
    snapshot,
    node,
    service,
    endpointsOf(snapshot.world, service).filter(({ ready }) => ready),
  );
  const rows = table.rows.map((row) => ({ ...row, isMarked: !!path?.isRewritten && row.text === path.to }));
  const isMissed = path && !path.isRewritten && path.to === clusterIP;
  const about = {
    title: t('pods.rules'),
    note: 'kube-proxy',
    heading: `${protocol} ${clusterIP}:${port}`,
    part: `network/rules-${node}`,
  } as const;
  return trimmed(
    {
      ...table,
      ...about,
      rows,
      ...(isMissed && { title: t(isPing(path.request.packet!) ? 'pods.noPingRule' : 'pods.noMatch') }),
    },
    3,
  );
}

/** Draws a node's pods, each with its link to the line at the left. Returns their ends by address. */
function drawPods(sheet: Sheet, { world }: Snapshot, { node, pods }: NodeFacts, box: Rect): [string, End][] {
  const [hasLabel, lineX] = [box.width > WIDE, box.x - GUTTER];
  return pods.map((pod, at) => {
    const [x, y] = [box.x + (hasLabel ? 40 : 0), box.y + at * POD_PITCH];
    const place = { x, y, width: Math.min(260, box.x + box.width - x), height: POD_PITCH - 4 };
    const ip = ipOfPod(pod);
    sheet.line(across(y + 16, lineX, x));
    if (hasLabel) sheet.text('eth0', { x: x - 12, y: y - 2, align: 'end', ...CODE, paint: 'ink-soft' });
    const draw = (): void => {
      const address = sheet.text(ip, { x: x + place.width - 5, y: y + 4, align: 'end', ...CODE });
      sheet.text(nameParts(pod).workload, { x: x + 6, y: y + 4, maxWidth: address.x - x - 9, ...LABEL });
    };
    drawPod(sheet, world, pod, place, { draw, note: ip });
    sheet.say(`${node}: ${pod.object.metadata.name}, ${ip}.`);
    return [ip, { x, y: y + 16, lineX }];
  });
}

function drawTitle(sheet: Sheet, path: Path | undefined): void {
  const t = translate('networkView');
  const { width } = sheet.room;
  const outcome = path?.outcome;
  const title = path ? t('pods.packet', { what: titleOf(path.request), who: senderOf(path.request) }) : t('pods.title');
  const maxWidth = width - (outcome ? badgeWidth(sheet, outcome.label, outcome.tone) + GAP : 0);
  const box = sheet.text(title, { x: 0, y: 1, bold: true, maxWidth });
  if (outcome) drawBadge(sheet, outcome.label, outcome.tone, { x: box.width + GAP, y: 0 });
  sheet.say(outcome ? `${title}: ${outcome.label}.` : title);
}

/** Draws what is under a node's pods: its bridge, and then its tables. */
function drawKernel(sheet: Sheet, { node, range }: NodeFacts, tables: readonly Table[], box: Rect): void {
  const t = translate('networkView');
  // The node's line runs through the bridge.
  const bridge = {
    x: box.x - GUTTER - 6,
    y: box.y,
    width: Math.min(190, box.width + GUTTER + 6),
    height: BRIDGE_HEIGHT - 4,
  };
  sheet.thing({ ...bridge, name: t('pods.bridgeOn', { node }), description: t('pods.bridgeHelp') }, () => {
    sheet.shape('box', bridge, { fill: 'well', stroke: 'edge-strong', radius: 6 });
    sheet.text(`${t('pods.bridge')} ${bridgeOf(range)}`, { x: box.x + 8, y: box.y + 2, ...CODE });
  });
  tables.forEach((table, at) => {
    const y = box.y + BRIDGE_HEIGHT + heightOf(tables.slice(0, at));
    sheet.line(across(y + 12, box.x - GUTTER, box.x), { stroke: 'wire', strokeWidth: 2 });
    drawTable(sheet, table, { ...box, y, height: tableHeight(table) });
  });
}

/** `ends` has the pods' and nodes' addresses, and each range's bridge. Any other packet ends on the nodes' network. */
function drawPath(sheet: Sheet, path: Path, ends: ReadonlyMap<string, End>, rulesY: number, wireY: number): void {
  const [from, to] = [ends.get(path.from), ends.get(path.to ?? '') ?? ends.get(bridgeOf(path.to ?? ''))];
  if (!from || from === to) return;
  const isLocal = !path.to || to?.lineX === from.lineX;
  const turnY = !isLocal ? wireY : to && !path.isRewritten ? to.y : rulesY;
  const end = to ? [...down(to.lineX, turnY, to.y), to] : across(turnY, from.lineX + (isLocal ? 2 : 30));
  sheet.line([from, ...down(from.lineX, from.y, turnY), ...end], {
    ...ARROW,
    strokeWidth: 3,
    arrow: !!to && to.x > to.lineX,
  });
  if (path.outcome.tone === 'bad') drawMark(sheet, to ? { x: to.lineX + 2, y: to.y } : end[0]!, 'bad');
  if (isLocal) return;
  const addresses = `${ipOf(path.request.packet!.hops.at(-1)?.source ?? path.from)} → ${path.to}`;
  sheet.text(addresses, { x: 52, y: wireY + 3, ...CODE, paint: 'accent' });
  sheet.say(addresses);
}

/** The first `count` items in their own order, if those that `matters` come first. */
function keep<T>(items: readonly T[], count: number, matters: (item: T) => boolean): T[] {
  const kept = items.toSorted((a, b) => Number(matters(b)) - Number(matters(a))).slice(0, count);
  return items.filter((item) => kept.includes(item));
}

function draw(
  sheet: Sheet,
  snapshot: Snapshot,
  all: readonly NodeFacts[],
  path: Path | undefined,
  most: Record<'pods' | 'tables', number>,
): void {
  const t = translate('networkView');
  const { world, subjects, shown = [] } = snapshot;
  const hasPath = ({ range }: NodeFacts): boolean => isInRange(path?.from, range) || isInRange(path?.to, range);
  const kept = keep(all, Math.max(1, Math.floor((sheet.room.width + GAP) / (LEAST_WIDTH + GAP))), hasPath);
  const width = Math.min(420, (sheet.room.width + GAP) / kept.length - GAP);
  const service = subjects.find((key) => key.startsWith('services/') && world.object(key));
  const nodes = kept.map((one) => {
    const pods = keep(one.pods, most.pods, (pod) => [path?.from, path?.to].includes(ipOfPod(pod)));
    const own = isInRange(path?.from, one.range) ? path : undefined;
    const tables = service ? [rulesOf(snapshot, one.node, service, own)] : [];
    // A lesson brings in the routes with its first packet.
    if (path || service || shown.length === 0)
      tables.push(routesOf(one.node, all, hasPath(one) ? path?.to : undefined, width));
    sheet.omit('pods', one.pods.length - pods.length);
    sheet.omit('details', tables.length - most.tables);
    return { ...one, pods, tables: tables.slice(0, most.tables) };
  });
  sheet.omit('nodes', all.length - nodes.length);
  drawTitle(sheet, path);
  const bridgeY = PODS_TOP + POD_PITCH * Math.max(1, ...nodes.map(({ pods }) => pods.length));
  const bottom = bridgeY + BRIDGE_HEIGHT + 2 + Math.max(...nodes.map(({ tables }) => heightOf(tables)));
  const [wireY, right] = [bottom + 10, nodes.length * (width + GAP) - GAP];
  const ends = nodes.flatMap((facts, at) => {
    const [{ node, range }, x] = [facts, at * (width + GAP)];
    const inner = { x: x + 2 * GUTTER, y: PODS_TOP, width: width - 2 * GUTTER - 4, height: 0 };
    drawNodeFrame(sheet, world, node, node, { x, y: TOP, width, height: bottom - TOP });
    sheet.text(t('pods.range', { range }), { x: x + 8, y: TOP + 26, maxWidth: width - 12, ...NOTE });
    sheet.say(`${node}: ${t('pods.range', { range })}.`);
    sheet.line(down(x + GUTTER, PODS_TOP + 16, wireY), { stroke: 'wire', strokeWidth: 2 });
    drawKernel(sheet, facts, facts.tables, { ...inner, y: bridgeY });
    const onLine = (y: number): End => ({ x: x + GUTTER, y, lineX: x + GUTTER });
    const own: [string, End][] = [
      [bridgeOf(range), onLine(bridgeY + 10)],
      [facts.address ?? node, onLine(bottom - 8)],
    ];
    return [...own, ...drawPods(sheet, snapshot, facts, inner)];
  });
  sheet.line(across(wireY, 0, right), { stroke: 'wire', strokeWidth: 3 });
  sheet.text(t('pods.network'), { x: right, y: wireY + 3, align: 'end', ...NOTE });
  if (path) drawPath(sheet, path, new Map(ends), bridgeY + BRIDGE_HEIGHT + 12, wireY);
}

/** `recent` is the topic `recent/US` of the traffic details. Undefined if no node has a range yet. */
export function podNetworkFigure(snapshot: Snapshot, recent: readonly FollowedRequest[]): Figure | undefined {
  const { world } = snapshot;
  const pods = shownOf(world, 'pods')
    .filter((pod) => isActive(pod) && !isInKubeSystem(pod) && ipOfPod(pod) !== '' && !pod.object['spec'].hostNetwork)
    .sort((a, b) => keyOf(a).localeCompare(keyOf(b)));
  const workers = new Set(world.machinesByRole.keys('worker'));
  const nodes = world.byResource.keys('nodes').flatMap((key) => {
    const [node, record] = [nameIn(key), world.object(key)!];
    const facts = {
      node,
      address: nodeAddress(record),
      range: String(record.object['spec']?.podCIDR ?? ''),
      pods: pods.filter((pod) => nodeNameOf(pod) === node),
    };
    return facts.range !== '' && (workers.has(node) || facts.pods.length > 0) ? [facts] : [];
  });
  if (nodes.length === 0) return undefined;
  const path = pathOf(snapshot, recent);
  const counts = { least: 2, most: Math.max(2, ...nodes.map((one) => one.pods.length)) };
  const levels = [2, 1, 0].map((tables) => ({
    counts,
    draw: onSheet((sheet, count) => draw(sheet, snapshot, nodes, path, { pods: count, tables })),
  }));
  return { subject: POD_NETWORK, levels };
}
