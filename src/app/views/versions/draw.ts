import { Ban } from 'lucide-react';
import { conditionOf } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { bottomOf, rightOf, splitColumns, sum } from '../../kit/look/geometry.ts';
import type { World } from '../../state/index.ts';
import { componentIcon } from '../../kit/look/component-icons.ts';
import type { Figure, Level, Rect } from '../drawing/model.ts';
import { across, drawComponent, drawNode, drawPod, HEADER_HEIGHT, LABEL, NOTE } from '../drawing/parts.ts';
import { onSheet, type Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { drawVersion } from './draw-version.ts';
import { ownPodsOn, readVersions, type ControlPlane, type NodeVersions, type Part } from './facts.ts';

const [GAP, LABEL_WIDTH, LEAST_PITCH, POD_PITCH] = [3, 88, 88, 26];
/** More pods than this on a node are only counted. */
const MAX_PODS = 3;
/** How much taller a row gets when there is room to spare. */
const MAX_SPARE = 12;
const MAX_SKEW = 3;

type Row = Part | 'skew' | 'pods';
/** A node's rows from top to bottom, with their heights. */
type Rows = readonly (readonly [Row, number])[];

const ROOMY: Rows = [
  ['kubelet', 38],
  ['skew', 18],
  ['kube-proxy', 22],
  ['kubeadm', 22],
  ['repository', 22],
  ['pods', 26],
];
const TIGHT: Rows = [
  ['kubelet', 24],
  ['skew', 16],
  ['kube-proxy', 18],
  ['kubeadm', 18],
  ['repository', 18],
  ['pods', 24],
];

const heightOf = (rows: Rows): number => HEADER_HEIGHT + GAP + 1 + sum(rows.map(([, row]) => row + GAP));

function stretched(rows: Rows, height: number): Rows {
  const spare = Math.max(0, Math.min(MAX_SPARE, Math.floor((height - heightOf(rows)) / rows.length)));
  return rows.map(([row, own]) => [row, own + spare]);
}

const labelOf = (row: Row): string =>
  row === 'skew' || row === 'pods' || row === 'repository' ? translate('versionsView')(row) : row;

/** Draws one machine's control plane components side by side, with versions of the given height. Returns the lowest y. */
function drawControlPlane(
  sheet: Sheet,
  { machine, components }: ControlPlane,
  title: string,
  top: number,
  height: number,
): number {
  const { width } = sheet.room;
  const row = { x: 0, y: top + (title ? 18 : 0), width, height: 22 + height + GAP };
  sheet.text(title, { x: 2, y: top, maxWidth: width - 4, ...NOTE });
  const labels = components.map(({ name }) => (width < 600 ? name.replace('kube-', '') : name));
  const needs = labels.map((label) => Math.max(width < 600 ? 56 : 120, sheet.widthOf(label, { bold: true }) + 12));
  splitColumns(row, needs, 4).forEach((card, at) => {
    const version = components[at]!;
    drawVersion(sheet, `${version.name} (${machine})`, version, card, () => {
      drawComponent(sheet, version.name, card, { label: labels[at]! });
      return { x: card.x + GAP, y: card.y + 22, width: card.width - 2 * GAP, height };
    });
  });
  return bottomOf(row);
}

function drawSkew(sheet: Sheet, { name: node, skew }: NodeVersions, box: Rect): void {
  const t = translate('versionsView');
  const problem = skew < 0 ? t('newer') : skew > MAX_SKEW ? t('tooOld') : undefined;
  const text = problem ?? (skew === 0 ? t('same') : t('behind', { count: skew }));
  const look = {
    size: box.width < 120 ? 12 : 13,
    bold: skew !== 0,
    paint: problem ? 'bad' : skew > 0 ? 'wait' : 'ink-soft',
  } as const;
  const name = `${t('skew')} (${node})`;
  const shown = sheet.widthOf(text, look) <= box.width ? text : String(skew);
  sheet.thing(
    { ...box, name, description: `${text}. ${t('policy')}` },
    () => void sheet.text(shown, { x: box.x + box.width / 2, y: box.y + box.height / 2 - 8, align: 'center', ...look }),
  );
  sheet.say(`${name}: ${text}`);
}

/** The pods that a drain has to move, and the cordon that keeps new ones out. */
function drawPods(sheet: Sheet, world: World, { name, pods, isCordoned }: NodeVersions, box: Rect): void {
  const t = translate('versionsView');
  const end = { x: box.x + box.width - 2, y: box.y + box.height / 2 - 8, align: 'end', size: 12 } as const;
  const labelWidth = sheet.widthOf(t('cordoned'), LABEL) + 4;
  const hasLabel = labelWidth + Math.min(MAX_PODS, pods.length) * POD_PITCH <= box.width;
  if (isCordoned && hasLabel) sheet.text(t('cordoned'), { ...end, bold: true, paint: 'wait' });
  else if (isCordoned) sheet.icon(Ban, { x: end.x - 14, y: end.y + 1 }, 14, 'wait');
  const room = box.width - (!isCordoned ? 0 : hasLabel ? labelWidth : 16);
  const pitch = Math.min(90, room / pods.length);
  if (pods.length > MAX_PODS) sheet.text(`×${pods.length}`, { x: box.x + 2, y: end.y, size: 12 });
  else pods.forEach((pod, at) => drawPod(sheet, world, pod, { ...box, x: box.x + at * pitch, width: pitch - 2 }));
  if (isCordoned) sheet.say(`${name}: ${t('cordoned')}`);
  sheet.say(`${t('pods')} (${name}): ${pods.length}`);
}

/** Counts the pods that have no node, as after a drain while the others are cordoned. Returns the height. */
function drawPending(sheet: Sheet, world: World, y: number): number {
  const count = ownPodsOn(world, '').filter((pod) => conditionOf(pod, 'PodScheduled')?.status === 'False').length;
  if (count === 0) return 0;
  const text = translate('versionsView')('pending', { count });
  sheet.say(text);
  return sheet.text(text, { x: LABEL_WIDTH, y: y - 3, ...LABEL, paint: 'wait' }).height;
}

/** Draws nodes as the columns of a table. Returns the lowest y. */
function drawNodes(
  sheet: Sheet,
  world: World,
  nodes: readonly NodeVersions[],
  rows: Rows,
  { y: top, width }: Pick<Rect, 'y' | 'width'>,
): number {
  const height = heightOf(rows);
  const xOf = (at: number): number => LABEL_WIDTH + at * (width + 4);
  const names = nodes.map(({ name }) => name);
  const labels = sheet.shortNames(names, width - 30, { bold: true });
  for (const [at, { name }] of nodes.entries())
    drawNode(sheet, world, name, { x: xOf(at), y: top, width, height }, { label: labels.get(name)! });
  let y = top + HEADER_HEIGHT + GAP;
  for (const [row, rowHeight] of rows) {
    const label = { x: LABEL_WIDTH - 5, y: y + rowHeight / 2 - 8, align: 'end', maxWidth: LABEL_WIDTH - 5 } as const;
    const { x } = sheet.text(labelOf(row), { ...label, ...(row === 'kubelet' ? { bold: true } : NOTE) });
    if (row === 'kubelet') sheet.icon(componentIcon(row), { x: x - 19, y: label.y + 1.5 }, 14, 'accent');
    for (const [at, node] of nodes.entries()) {
      const box = { x: xOf(at) + 4, y, width: width - 8, height: rowHeight };
      if (row !== 'skew') sheet.line(across(y - GAP / 2, box.x, rightOf(box)), { stroke: 'edge', isGuide: true });
      if (row === 'skew') drawSkew(sheet, node, box);
      else if (row === 'pods') drawPods(sheet, world, node, box);
      else if (node[row]) drawVersion(sheet, `${labelOf(row)} (${node.name})`, node[row], box);
    }
    y += rowHeight + GAP;
  }
  return top + height;
}

/** The control plane's components above a table of the nodes. Undefined without nodes. */
export function versionsFigure(snapshot: Snapshot): Figure | undefined {
  const { controlPlanes, nodes } = readVersions(snapshot);
  if (nodes.length === 0) return undefined;
  const weightOf = ({ name, skew }: NodeVersions): number =>
    (snapshot.subjects.includes(`nodes/${name}`) ? 2 : 0) + Number(skew !== 0);
  const ranked = nodes.toSorted((a, b) => weightOf(b) - weightOf(a));
  const used = (rows: Rows): Rows =>
    rows.filter(([row]) =>
      row === 'pods' ? !snapshot.largeCluster.exists : nodes.some((node) => node[row] !== undefined),
    );
  const level = (rows: Rows, least: number, planes = controlPlanes): Level => ({
    counts: { least, most: nodes.length },
    draw: onSheet((sheet, count) => {
      const { room } = sheet;
      const shown = nodes.filter((node) => ranked.indexOf(node) < count);
      sheet.omit('nodes', nodes.length - count);
      sheet.omit('details', used(ROOMY).length - used(rows).length + controlPlanes.length - planes.length);
      let y = 0;
      for (const plane of planes)
        y = drawControlPlane(sheet, plane, controlPlanes.length > 1 ? plane.machine : '', y, rows[0]![1]) + 6;
      y += drawPending(sheet, snapshot.world, y);
      const lines = Math.ceil(count / Math.floor((room.width - LABEL_WIDTH) / LEAST_PITCH));
      const columns = Math.ceil(count / lines);
      const width = (room.width - LABEL_WIDTH + 3) / columns - 4;
      const tall = stretched(used(rows), (room.height - y) / lines - 6);
      for (let at = 0; at < count; at += columns)
        y = drawNodes(sheet, snapshot.world, shown.slice(at, at + columns), tall, { y, width }) + 6;
    }),
  });
  const hasProxy = snapshot.subjects.some((id) => id.endsWith('/kube-proxy'));
  const brief = TIGHT.filter(([row]) => row !== (hasProxy ? 'kubeadm' : 'kube-proxy') && row !== 'repository');
  return {
    subject: '',
    levels: [
      level(ROOMY, nodes.length),
      level(TIGHT, 3),
      level(brief, 2),
      level(TIGHT.slice(0, hasProxy ? 3 : 2), 1, controlPlanes.slice(0, 1)),
    ],
  };
}
