// Each node's rules and pods for one Service.
import type { ObjectRecord } from '../../../protocol/index.ts';
import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { selects } from '../../../read-cluster/selectors.ts';
import { translate } from '../../i18n/index.ts';
import { nameParts } from '../../../read-cluster/pod-names.ts';
import { inset } from '../../kit/look/geometry.ts';
import type { Endpoint } from '../../../read-cluster/endpoints.ts';
import type { World } from '../../state/index.ts';
import type { Rect } from '../drawing/model.ts';
import { drawPod, HEADER_HEIGHT } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { LINK } from './draw-endpoints.ts';
import { CONTROL_LINE, drawProxy, hidesProxy, hidesRules, isAboutRules, PROXY_HEIGHT } from './draw-proxy.ts';
import { drawFence, drawNodeFrame } from './draw-station.ts';
import { drawTable, tableHeight, trimmed } from './draw-table.ts';
import type { Table } from './model.ts';
import { nodeRules, proxyWarning } from './node-rules.ts';
import { MARGIN } from './place-path.ts';

const [GAP, PADDING, POD_PITCH] = [8, 5, 50];
const [MIN_STACKED_WIDTH, MIN_WIDTH, MAX_WIDTH] = [160, 280, 400];

export interface NodeFacts {
  readonly node: string;
  readonly rules: Table;
  /** What the line from the Service stands for, if there is one. */
  readonly link: 'requests' | 'watch' | undefined;
  readonly pods: readonly { readonly pod: ObjectRecord; readonly isFenced: boolean }[];
}

export interface NodeDetail {
  /** How many rows each table has at most, and how many pods each node. */
  readonly rows: number;
  readonly pods: number;
  /** Puts the pods under the rules instead of beside them. */
  readonly isStacked: boolean;
  /** Draws the kube-proxy process above the rules. */
  readonly hasProxy: boolean;
}

/** The width for a row of nodes that aren't stacked. */
export const widthOfNodes = (count: number): number => count * (MIN_WIDTH + GAP) - GAP + 2 * MARGIN;

const problemOf = (world: World, node: string): string | undefined =>
  isPoweredOff(world, node) ? translate('views')('noPower') : proxyWarning(world, node);

export function nodesOf(
  snapshot: Snapshot,
  service: string,
  endpoints: readonly Endpoint[],
  fences: readonly ObjectRecord[],
): NodeFacts[] {
  const { world } = snapshot;
  const hasPods = (node: string): boolean => endpoints.some((one) => one.node === node);
  const workers = world.machinesByRole.keys('worker').filter((node) => world.object(`nodes/${node}`));
  const isWatching = (node: string): boolean => !hidesProxy(snapshot) && !problemOf(world, node);
  const linkTo = (node: string): NodeFacts['link'] => {
    if (isAboutRules(snapshot)) return isWatching(node) ? 'watch' : undefined;
    return hidesRules(snapshot) && !hasPods(node) ? undefined : 'requests';
  };
  const ready = endpoints.filter((one) => one.ready);
  return world.byResource
    .keys('nodes')
    .map(nameIn)
    .filter((node) => workers.length === 0 || workers.includes(node) || hasPods(node) || proxyWarning(world, node))
    .sort((a, b) => a.length - b.length || a.localeCompare(b))
    .map((node) => ({
      node,
      rules: nodeRules(snapshot, node, service, ready),
      link: linkTo(node),
      pods: endpoints
        .flatMap((one) => (one.node === node ? (world.object(one.pod) ?? []) : []))
        .map((pod) => ({ pod, isFenced: fences.some((policy) => selects(policy, pod)) })),
    }));
}

function drawContents(
  sheet: Sheet,
  world: World,
  { node, rules, pods }: NodeFacts,
  box: Rect,
  { isStacked, hasProxy }: NodeDetail,
): void {
  const width = isStacked ? box.width - 8 : Math.min(210, box.width - 116);
  const y = box.y + HEADER_HEIGHT + PADDING + (hasProxy ? PROXY_HEIGHT : 0);
  const table = { x: box.x + 4, y, width, height: tableHeight(rules) };
  const [x, top] = isStacked ? [table.x, table.y + table.height + 4] : [table.x + width + 4, table.y];
  if (hasProxy) drawProxy(sheet, node, problemOf(world, node), table);
  drawTable(sheet, { ...rules, part: `network/rules-${node}` }, table);
  pods.forEach(({ pod, isFenced }, at) => {
    const place = { x, y: top + at * POD_PITCH, width: box.x + box.width - 4 - x, height: POD_PITCH - 4 };
    if (isFenced) drawFence(sheet, inset(place, -2));
    const detail = String(pod.object['status']?.podIP ?? '');
    drawPod(sheet, world, pod, inset(place, isFenced ? 2 : 1), { label: nameParts(pod).workload, detail });
    sheet.say(`${node}: ${pod.object.metadata.name}, ${detail}.`);
  });
}

const rank = ({ rules, pods }: NodeFacts): number => (rules.warning ? 0 : pods.length > 0 ? 1 : 2);

/** Draws `count` nodes, `gap` under the Service, and keeps those whose rules are wrong. Returns the bottom. */
export function drawNodes(
  sheet: Sheet,
  world: World,
  nodes: readonly NodeFacts[],
  service: Rect,
  detail: NodeDetail & Readonly<Record<'count' | 'gap', number>>,
): number {
  const { count, gap, isStacked, hasProxy } = detail;
  const room = sheet.room.width - 2 * MARGIN + GAP;
  const columns = Math.max(1, Math.min(count, Math.floor(room / ((isStacked ? MIN_STACKED_WIDTH : MIN_WIDTH) + GAP))));
  const width = Math.min(isStacked ? MIN_WIDTH : MAX_WIDTH, Math.floor(room / columns) - GAP);
  const left = MARGIN + (room - columns * (width + GAP)) / 2;
  const names = nodes.map(({ node }) => node);
  const labels = sheet.shortNames(names, width - 30, { bold: true, mono: true });
  const kept = (nodes.length > columns ? nodes.toSorted((a, b) => rank(a) - rank(b)) : nodes).slice(0, count);
  const shown = kept.map(({ rules, pods, ...rest }) => ({
    ...rest,
    rules: trimmed(hasProxy ? { ...rules, warning: undefined } : rules, detail.rows),
    pods: pods.slice(0, detail.pods),
  }));
  const heightOf = ({ rules, pods: { length } }: NodeFacts): number =>
    isStacked ? tableHeight(rules) + length * POD_PITCH : Math.max(tableHeight(rules), length * POD_PITCH);
  sheet.omit('nodes', nodes.length - kept.length);
  for (const { pods } of kept) sheet.omit('pods', pods.length - detail.pods);
  let y = service.y + service.height + gap;
  for (let first = 0; first < shown.length; first += columns) {
    const row = shown.slice(first, first + columns);
    const height = HEADER_HEIGHT + Math.max(...row.map(heightOf)) + 2 * PADDING + (hasProxy ? PROXY_HEIGHT : 0);
    for (const [at, facts] of row.entries()) {
      const box = { x: left + at * (width + GAP), y, width, height };
      const from = { x: service.x + service.width / 2 + (at - (columns - 1) / 2) * 24, y: y - gap };
      drawNodeFrame(sheet, world, facts.node, labels.get(facts.node)!, box);
      drawContents(sheet, world, facts, box, detail);
      const style = facts.link === 'watch' ? { ...LINK, ...CONTROL_LINE } : LINK;
      if (first === 0 && facts.link) sheet.line([from, { x: box.x + width / 2, y }], style);
    }
    y += height + GAP;
  }
  return y - GAP;
}
