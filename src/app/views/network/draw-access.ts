// A grid of who may connect to whom: a row for each client pod, and a column for each port behind a Service.
import type { ObjectRecord } from '../../../protocol/index.ts';
import { arePoliciesEnforced } from '../../../read-cluster/nodes.ts';
import { nameIn, objectsOf } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { nameParts } from '../../../read-cluster/pod-names.ts';
import type { World } from '../../state/index.ts';
import type { Figure, Level, Rect } from '../drawing/model.ts';
import { drawPod } from '../drawing/parts.ts';
import { onSheet, type Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { objectTarget } from '../drawing/values.ts';
import {
  allowedBy,
  blockedAt,
  clientsOf,
  destinationsOf,
  DNS,
  isOnlyItself,
  unmatchedPeer,
  type Destination,
} from './access.ts';
import { flow, tablePart } from './draw-service.ts';
import { drawServicePill } from './draw-station.ts';
import type { Table } from './model.ts';
import { MARGIN } from './place-path.ts';
import { policyTable, selectorText } from './tables.ts';

/** The subject that asks for this picture. */
export const POLICIES = 'networkpolicy';
const COLUMN = { least: 88, most: 160 };
const GAP = 4;

const labelOf = ({ service, port }: Destination): string => `${service === DNS ? 'DNS' : nameIn(service)}:${port}`;

function drawCell(sheet: Sheet, { world, topology }: Snapshot, client: ObjectRecord, to: Destination, box: Rect): void {
  const t = translate('networkView');
  if (isOnlyItself(world, client, to)) return sheet.shape('box', box, { fill: 'well', radius: 6 });
  const ends = arePoliciesEnforced(world, topology) ? blockedAt(world, client, to) : [];
  const tone = ends.length > 0 ? 'bad' : 'ok';
  const verdict = t(ends.length > 0 ? 'policy.blocked' : 'policy.allowed');
  const policies =
    arePoliciesEnforced(world, topology) && ends.length === 0 ? allowedBy(world, client, to).join(', ') : '';
  const reason = ends.join(', ');
  const name = `${nameParts(client).workload} → ${labelOf(to)}`;
  const description = reason ? `${verdict} (${reason})` : verdict;
  sheet.say(`${name}: ${description}.`);
  if (policies) sheet.say(t('policy.allowedBy', { policies }));
  const part = `network/${nameParts(client).workload}-to-${nameIn(to.service)}` as const;
  sheet.thing({ ...box, name, description: policies ? t('policy.allowedBy', { policies }) : description, part }, () => {
    const note = reason || (sheet.widthOf(policies, { size: 12 }) <= box.width - 4 ? policies : '');
    const hasReason = note !== '' && box.height >= 38;
    const y = box.y + (box.height - (hasReason ? 34 : 17)) / 2;
    const center = { x: box.x + box.width / 2, align: 'center', maxWidth: box.width - 4 } as const;
    sheet.shape('box', box, { fill: `${tone}-soft`, radius: 6 });
    sheet.text(verdict, { ...center, y, bold: true, paint: tone });
    if (hasReason) sheet.text(note, { ...center, y: y + 17, size: 12 });
  });
}

/** Returns the bottom. */
function drawGrid(
  sheet: Sheet,
  snapshot: Snapshot,
  clients: readonly ObjectRecord[],
  columns: readonly Destination[],
  first: Rect,
): number {
  const { x, y: top, width, height } = first;
  const xOf = (column: number): number => x + (column + 1) * (width + GAP);
  const heading = { y: top + 5, align: 'center', size: 12, maxWidth: width - 8 } as const;
  sheet.text(translate('networkView')('access.axes'), { ...heading, x: x + width / 2, paint: 'ink-soft' });
  columns.forEach((to, at) => {
    const box = { x: xOf(at), y: top, width, height: 26 };
    const name = labelOf(to);
    sheet.thing({ ...box, name, target: objectTarget(to.service) }, () => drawServicePill(sheet, [name], box));
  });
  let y = top + 26 + GAP;
  for (const client of clients) {
    const [label = []] = Object.entries(client.object.metadata.labels ?? {});
    drawPod(sheet, snapshot.world, client, { ...first, y }, { detail: label.join('=') });
    for (const [at, to] of columns.entries()) drawCell(sheet, snapshot, client, to, { ...first, x: xOf(at), y });
    y += height + GAP;
  }
  return y;
}

/** Names the policy's namespace if the selector is limited to it, and the user has pods elsewhere. */
function unmatchedWarning(world: World, policy: ObjectRecord): string | undefined {
  const { podSelector = {}, namespaceSelector } = unmatchedPeer(world, policy) ?? {};
  const [labels, { namespace = '' }] = [selectorText(podSelector), policy.object.metadata];
  if (labels === '') return undefined;
  const isLimited =
    !namespaceSelector && clientsOf(world).some(({ object }) => object.metadata.namespace !== namespace);
  return translate('networkView')(isLimited ? 'policy.unmatchedIn' : 'policy.unmatched', { labels, namespace });
}

/** A policy with the pods that it applies to, and a warning about a selector that matches none. */
function tableOf({ world, topology }: Snapshot, policy: ObjectRecord): Table {
  const t = translate('networkView');
  const table = policyTable(policy, arePoliciesEnforced(world, topology));
  const labels = selectorText(policy.object['spec'].podSelector ?? {}) || t('policy.allPods');
  const warning = table.warning ?? unmatchedWarning(world, policy);
  return { ...table, rows: [{ text: t('policy.appliesTo', { labels }) }, ...table.rows], warning };
}

/** Undefined if there is nothing to connect, or the cluster is too large. */
export function accessFigure(snapshot: Snapshot): Figure | undefined {
  const { world, largeCluster } = snapshot;
  if (largeCluster.exists) return undefined;
  const [clients, destinations] = [clientsOf(world), destinationsOf(world)];
  if (clients.length === 0 || destinations.length === 0) return undefined;
  const policies = objectsOf(world, 'networkpolicies').map((one) => tableOf(snapshot, one));
  const draw = (sheet: Sheet, count: number, height: number, isComplete: boolean): void => {
    const maxWidth = sheet.room.width - 2 * MARGIN;
    const title = translate('networkView')(
      destinations[0]!.service.startsWith('pods/') ? 'access.podsTitle' : 'access.title',
    );
    sheet.text(title, { x: sheet.room.width / 2, y: 2, align: 'center', size: 15, bold: true, maxWidth });
    const across = Math.max(1, Math.min(destinations.length, Math.floor(maxWidth / COLUMN.least) - 1));
    const pitch = Math.min(COLUMN.most, maxWidth / (across + 1));
    const cell = { x: (sheet.room.width - pitch * (across + 1) + GAP) / 2, width: pitch - GAP, height };
    let y = 28;
    for (let at = 0; at < (isComplete ? destinations.length : 1); at += across)
      y = drawGrid(sheet, snapshot, clients.slice(0, count), destinations.slice(at, at + across), { ...cell, y }) + 8;
    sheet.omit('pods', clients.length - count);
    if (!isComplete) sheet.omit('details', policies.length + destinations.length - across);
    else if (policies.length > 0)
      flow(
        sheet,
        policies.map((table) => tablePart(sheet, table)),
        y,
        8,
      );
  };
  const level = (least: number, height: number, isComplete: boolean): Level => ({
    counts: { least, most: clients.length },
    draw: onSheet((sheet, count) => draw(sheet, count, height, isComplete)),
  });
  return { subject: POLICIES, levels: [level(Infinity, 40, true), level(Infinity, 40, false), level(1, 24, false)] };
}
