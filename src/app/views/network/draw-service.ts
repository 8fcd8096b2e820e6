// The ways in to a Service, the Service, and each node's rules and pods for it.
import { Boxes } from 'lucide-react';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { arePoliciesEnforced } from '../../../read-cluster/nodes.ts';
import { nameIn, objectsOf, splitObjectKey } from '../../../read-cluster/objects.ts';
import { selects } from '../../../read-cluster/selectors.ts';
import { translate } from '../../i18n/index.ts';
import { type Endpoint, endpointsOf, portsOf } from '../../../read-cluster/endpoints.ts';
import { entriesOf } from '../../kit/traffic/entries.ts';
import { sum, type Size } from '../../kit/look/geometry.ts';
import type { Drawing, Figure, Level, Rect } from '../drawing/model.ts';
import { CODE, LABEL } from '../drawing/parts.ts';
import { onSheet, Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { drawEndpointPods, drawSlice, formerEndpoints, isAboutEndpoints, LINK, sliceTable } from './draw-endpoints.ts';
import { hidesProxy, isAboutRules } from './draw-proxy.ts';
import { drawNodes, nodesOf, widthOfNodes, type NodeDetail, type NodeFacts } from './draw-service-nodes.ts';
import { drawServicePill, drawStation, leftOf, rightOf, stationSize } from './draw-station.ts';
import { drawTable, tableHeight, tableWidth, trimmed } from './draw-table.ts';
import type { Station, Table } from './model.ts';
import { MARGIN } from './place-path.ts';
import { balancerOf, hasDns } from './services.ts';
import { stretch } from './stretch.ts';
import { policyTable, selectorText } from './tables.ts';
import { captionsOf, type Caption } from './pod-captions.ts';

const GAP = 12;
const PORT_CAPTION = 20;
/** This many nodes or endpoints are worth more than the words around them. */
const FEW = 3;

interface ServiceFacts {
  readonly snapshot: Snapshot;
  readonly key: string;
  /** Undefined in a large cluster. */
  readonly endpoints: readonly Endpoint[] | undefined;
  readonly slice: Table | undefined;
  readonly policies: readonly Table[];
  readonly nodes: readonly NodeFacts[];
}

interface Detail extends NodeDetail {
  /** What is drawn around the Service. `ways` has no title or notes, and no policies except one beside it. */
  readonly around: 'all' | 'ways' | 'nothing';
  readonly under: 'nodes' | 'slice' | 'pods';
}

interface Part extends Size {
  readonly kind?: Station['kind'];
  readonly draw: (box: Rect) => void;
}

export const tablePart = (sheet: Sheet, table: Table): Part => ({
  width: Math.min(300, tableWidth(sheet, table)),
  height: tableHeight(table),
  draw: (box) => drawTable(sheet, table, box),
});

function waysIn(sheet: Sheet, { world }: Snapshot, key: string, limit: number): Part[] {
  const t = translate('networkView');
  const service = world.object(key)!;
  const { name, namespace } = splitObjectKey(key);
  const routes = entriesOf(world).flatMap((entry) => {
    const rules = entry.kind === 'LoadBalancer' ? [] : entry.rules.filter((rule) => rule.service === key);
    const rows = rules.map(({ host = '', path }) => ({ text: host + path, note: `→ ${name}` }));
    const table: Table = { kind: 'routes', title: `${entry.kind} ${nameIn(entry.key)}`, rows, key: entry.key };
    return rows.length > 0 ? [tablePart(sheet, trimmed(table, limit))] : [];
  });
  const station = (kind: Station['kind'], label: string, address: string): Part => {
    const one = { kind, label, address, tables: [] };
    const size = stationSize(sheet, one, 200);
    sheet.say(`${label}: ${address}.`);
    const draw = (box: Rect): void => drawStation(sheet, world, one, { ...box, ...size });
    return { ...size, kind, height: size.height + (kind === 'port' ? PORT_CAPTION : 0), draw };
  };
  const { type, clusterIP } = service.object['spec'] ?? {};
  const nodePorts = portsOf(service).flatMap(({ nodePort }) => nodePort ?? []);
  const title = t(hasDns(world) ? 'ways.inside' : 'ways.insideByAddress');
  const address = hasDns(world) ? `${name}.${namespace}.svc.cluster.local` : String(clusterIP ?? '');
  const inside = (box: Rect): void =>
    sheet.thing({ ...box, name: title, description: address }, () => {
      sheet.icon(Boxes, { x: box.x, y: box.y + 4 }, 30);
      sheet.text(title, { x: box.x + 36, y: box.y + 2, ...LABEL });
      sheet.text(address, { x: box.x + 36, y: box.y + 19, ...CODE, maxWidth: box.width - 36 });
    });
  sheet.say(`${title}: ${address}.`);
  const width = Math.max(sheet.widthOf(address, CODE), sheet.widthOf(title, LABEL));
  return [
    ...routes,
    ...(type === 'LoadBalancer' ? [station('balancer', t('balancer'), balancerOf(service) ?? '<pending>')] : []),
    ...nodePorts.map((port) => station('port', t('nodePort'), `:${port}`)),
    { width: Math.min(340, width + 38), height: 40, draw: inside },
  ];
}

/** Draws parts in centered rows. Returns the boxes of the last row, which all end at the same height. */
export function flow(sheet: Sheet, parts: readonly Part[], top: number, gap: number): Rect[] {
  const room = sheet.room.width - 2 * MARGIN;
  let total = -gap;
  const count = parts.findIndex(({ width }) => (total += width + gap) > room);
  const row = parts.slice(0, count < 0 ? undefined : Math.max(1, count));
  const bottom = top + Math.max(...row.map(({ height }) => height));
  let x = MARGIN + (room - sum(row.map(({ width }) => width + gap)) + gap) / 2;
  const boxes = row.map(({ width, height, draw }) => {
    const box = { x, y: bottom - height, width, height };
    draw(box);
    x += width + gap;
    return box;
  });
  return row.length < parts.length ? flow(sheet, parts.slice(row.length), bottom + GAP, gap) : boxes;
}

/** Returns the boxes that arrows start from. Ways that need several rows share a frame and one arrow. */
function drawWays(sheet: Sheet, parts: readonly Part[], top: number): Rect[] {
  const spare = sheet.room.width - 2 * MARGIN - sum(parts.map(({ width }) => width));
  const gap = Math.min(28, Math.floor(spare / Math.max(1, parts.length - 1)));
  if (gap >= 6) return flow(sheet, parts, top, gap);
  const [last] = flow(sheet, parts, top + 6, GAP) as [Rect];
  const frame = { x: 4, y: top, width: sheet.room.width - 8, height: last.y + last.height + 4 - top };
  sheet.shape('box', frame, { stroke: 'wire' });
  return [frame];
}

function servicePart(
  sheet: Sheet,
  service: ObjectRecord,
  key: string,
  endpoints: readonly Endpoint[] | undefined,
): Part {
  const t = translate('networkView');
  const name = `Service ${nameIn(key)}`;
  const { clusterIP, externalName } = service.object['spec'] ?? {};
  const [{ port, targetPort = port } = { port: 0 }] = portsOf(service);
  const ip = clusterIP === 'None' ? t('ways.headless') : String(clusterIP);
  const address = String(externalName ?? (port ? `${ip}:${port} → :${targetPort}` : ip));
  const ready = endpoints?.filter((one) => one.ready).length;
  const description = endpoints && !externalName ? t('ways.ready', { ready: ready!, total: endpoints.length }) : '';
  const draw = (box: Rect): void =>
    sheet.thing({ ...box, name, description, target: { kind: 'object', key } }, () => {
      const center = { x: box.x + box.width / 2, align: 'center', maxWidth: box.width - 36 } as const;
      drawServicePill(sheet, [name], box, 'accent');
      sheet.text(address, { ...center, y: box.y + 23, ...CODE });
      sheet.text(description, { ...center, y: box.y + 39, size: 12, paint: ready === 0 ? 'bad' : 'ink-soft' });
    });
  sheet.say(`${name}: ${address}. ${description}`);
  return { width: Math.min(340, Math.max(250, sheet.widthOf(name, { bold: true }) + 70)), height: 60, draw };
}

/** Draws the Service's selector to the left of its box, or returns it as a note if there is no room. */
function drawSelector(sheet: Sheet, { object }: ObjectRecord, { x, y }: Rect): string {
  const labels = selectorText({ matchLabels: object['spec']?.selector ?? {} });
  if (labels === '') return '';
  const title = translate('networkView')('ways.selector');
  const place = { x: x - GAP, align: 'end', size: 12, maxWidth: x - GAP - MARGIN } as const;
  if (place.maxWidth < sheet.widthOf(title, place)) return `${title}: ${labels}.`;
  sheet.say(`${title}: ${labels}.`);
  sheet.text(title, { ...place, y: y + 13, paint: 'ink-soft' });
  sheet.text(labels, { ...place, y: y + 29, mono: true, bold: true });
  return '';
}

/** Draws the title, the ways in and the Service, and returns the Service's box. */
function drawHead(
  sheet: Sheet,
  { snapshot, key, endpoints }: ServiceFacts,
  { around, rows }: Detail,
  gap: number,
): Rect {
  const t = translate('networkView');
  const maxWidth = sheet.room.width - 2 * MARGIN;
  const hasWays = !isAboutRules(snapshot);
  if (around === 'all') {
    const topic = hasWays ? 'title' : hidesProxy(snapshot) ? 'rulesTitle' : 'proxyTitle';
    sheet.text(t(`ways.${topic}`, { name: nameIn(key) }), { x: MARGIN, y: 4, size: 15, bold: true, maxWidth });
  }
  const parts = hasWays ? waysIn(sheet, snapshot, key, rows) : [];
  const top = around === 'all' ? 22 + gap / 2 : 1;
  const ways = around === 'nothing' || !hasWays ? [] : drawWays(sheet, parts, top);
  if (around === 'nothing') sheet.omit('details', parts.length);
  const service = servicePart(sheet, snapshot.world.object(key)!, key, endpoints);
  const [pill] = flow(sheet, [service], ways[0] ? ways[0].y + ways[0].height + gap : top, 0) as [Rect];
  ways.forEach((way, at) => {
    // A load balancer forwards to the node port beside it.
    const port = parts[at]!.kind === 'balancer' && parts[at + 1]?.kind === 'port' && ways[at + 1];
    const entry = port && leftOf({ ...port, height: port.height - PORT_CAPTION });
    if (entry) return sheet.line([rightOf(way), entry], { ...LINK, curve: 'x' });
    const to = { x: pill.x + pill.width / 2 + (at - (ways.length - 1) / 2) * 24, y: pill.y };
    sheet.line([{ x: way.x + way.width / 2, y: way.y + way.height }, to], LINK);
  });
  return pill;
}

function drawService(sheet: Sheet, facts: ServiceFacts, detail: Detail, count: number, gap: number): Drawing {
  const { snapshot, key, endpoints = [], policies, nodes } = facts;
  const [{ world }, { width }, { around, under }] = [snapshot, sheet.room, detail];
  const pill = drawHead(sheet, facts, detail, gap);
  // The explanation of the rules would answer a question about them.
  const isAsked = snapshot.shown?.some((name) => name.startsWith('network/rules'));
  const notes = [
    drawSelector(sheet, world.object(key)!, pill),
    ...new Set(isAsked ? [] : nodes.map(({ rules }) => rules.explanation ?? '')),
    facts.endpoints ? '' : translate('networkView')('ways.large'),
  ].filter(Boolean);
  const tables = policies.map((policy) => tablePart(sheet, trimmed(policy, detail.rows)));
  const [beside] = tables;
  if (beside && beside.width < pill.x - MARGIN - GAP && beside.height <= pill.height + GAP)
    tables.shift()!.draw({ ...beside, x: width - MARGIN - beside.width, y: pill.y });
  const above = facts.slice ? drawSlice(sheet, facts.slice, Math.max(2, count), pill, gap) : pill;
  const pods = [...endpoints, ...formerEndpoints(world, facts.slice)];
  const captions = (pod: ObjectRecord): Caption[] =>
    captionsOf(world, pod, world.object(key)).filter(
      ({ isMismatch }) => isMismatch || (under === 'slice' && around !== 'nothing'),
    );
  const bottom =
    under === 'nodes'
      ? drawNodes(sheet, world, nodes, pill, { ...detail, count, gap })
      : drawEndpointPods(sheet, world, pods, above, { limit: Math.min(count, detail.pods), gap, captions });
  if (under === 'pods') sheet.omit('nodes', nodes.length);
  if (around !== 'all') {
    sheet.omit('details', notes.length + tables.length);
    return sheet.finish();
  }
  let y = bottom + 8;
  for (const text of notes) {
    y += sheet.paragraph(text, { x: width / 2, y, align: 'center', maxWidth: width - 2 * MARGIN, paint: 'ink-soft' });
    sheet.say(text);
  }
  if (tables.length > 0) flow(sheet, tables, y + 4, GAP);
  return sheet.finish();
}

function factsOf(snapshot: Snapshot, key: string): ServiceFacts {
  const { world, largeCluster, topology } = snapshot;
  const endpoints = largeCluster.exists ? undefined : endpointsOf(world, key);
  const pods = (endpoints ?? []).flatMap(({ pod }) => world.object(pod) ?? []);
  const policies = objectsOf(world, 'networkpolicies').filter((policy) => pods.some((pod) => selects(policy, pod)));
  const isEnforced = arePoliciesEnforced(world, topology);
  const nodes =
    endpoints && !isAboutEndpoints(snapshot) ? nodesOf(snapshot, key, endpoints, isEnforced ? policies : []) : [];
  const slice = endpoints && isAboutEndpoints(snapshot) ? sliceTable(snapshot, key, endpoints) : undefined;
  return {
    snapshot,
    key,
    endpoints,
    slice,
    nodes,
    policies: policies.map((policy) => policyTable(policy, isEnforced)),
  };
}

/** Only the nodes, for a question that needs their kube-proxies more than the Service. */
const proxiesLevel = ({ snapshot, nodes }: ServiceFacts): Level => ({
  counts: { least: 2, most: nodes.length },
  draw: onSheet((sheet, count) => {
    const unlinked = nodes.map((node) => ({ ...node, link: undefined }));
    const detail = { rows: 3, pods: 0, isStacked: true, hasProxy: true, count, gap: 1 };
    drawNodes(sheet, snapshot.world, unlinked, { x: 0, y: 0, width: sheet.room.width, height: 0 }, detail);
    sheet.omit('details');
  }),
});

/** First the lists get shorter, then the words go, then the ways in, until only the Service and its pods remain. */
export function serviceFigure(snapshot: Snapshot, key: string): Figure {
  const facts = factsOf(snapshot, key);
  const { nodes, endpoints } = facts;
  const under = !endpoints ? 'pods' : isAboutEndpoints(snapshot) ? 'slice' : 'nodes';
  const level = (least: number, changes: Partial<Detail>): Level => {
    const hasProxy = isAboutRules(snapshot) && !hidesProxy(snapshot) && changes.around !== 'nothing';
    const detail: Detail = {
      around: 'all',
      under,
      hasProxy,
      rows: Infinity,
      pods: Infinity,
      isStacked: false,
      ...changes,
    };
    const hasNodes = detail.under === 'nodes';
    return {
      minWidth: hasNodes && !detail.isStacked ? widthOfNodes(Math.min(FEW, nodes.length)) : 0,
      counts: { least, most: hasNodes ? nodes.length : ((facts.slice?.rows ?? endpoints)?.length ?? 0) },
      draw: (room, count) =>
        stretch(room.height, hasNodes ? room.height / 8 : 16, (air) =>
          drawService(new Sheet(room), facts, detail, count, 14 + air),
        ),
    };
  };
  // The ways in to an exposed Service say more than the nodes' rules do, unless some of those are wrong.
  const isAboutWays =
    portsOf(snapshot.world.object(key)).some(({ nodePort }) => nodePort) && !nodes.some(({ rules }) => rules.warning);
  const withNodes = (isStacked: boolean): Level[] => [
    level(FEW, { isStacked }),
    level(FEW, { isStacked, rows: 4, pods: 2 }),
    level(FEW, { isStacked, rows: 4, pods: 2, around: 'ways' }),
    level(isAboutRules(snapshot) ? 2 : FEW, { isStacked, rows: 3, pods: isStacked ? 1 : 2, around: 'ways' }),
    ...(isAboutWays && isStacked ? [level(1, { rows: 2, around: 'ways', under: 'pods' })] : []),
    ...(snapshot.shown?.some((name) => name.startsWith('network/proxy-'))
      ? [{ ...proxiesLevel(facts), minWidth: isStacked ? 0 : widthOfNodes(FEW) }]
      : []),
    level(2, { isStacked, rows: 3, pods: isStacked ? 1 : 2, around: 'nothing' }),
  ];
  const levels =
    under === 'nodes'
      ? [
          ...(isAboutRules(snapshot) ? [level(FEW, { isStacked: true })] : []),
          ...[false, true].flatMap(withNodes),
          ...[3, 2].map((rows) => level(1, { isStacked: true, rows, pods: 0, around: 'nothing' })),
          level(1, { around: 'nothing', under: 'pods' }),
        ]
      : [
          level(Infinity, {}),
          level(FEW + 1, { around: 'ways', rows: 2 }),
          level(FEW, { around: 'nothing' }),
          level(1, { around: 'nothing', pods: 0 }),
        ];
  return { subject: key, levels };
}
