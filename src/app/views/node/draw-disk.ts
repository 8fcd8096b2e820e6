import { FileText, FileX, Layers } from 'lucide-react';
import type { ResourceUse } from '../../../protocol/index.ts';
import { shortImage } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import { drawMeter } from '../drawing/meter.ts';
import type { Rect } from '../drawing/model.ts';
import { CODE, LABEL, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Scene } from './draw-pods.ts';
import { imageName, megabytes } from './machine.ts';

export const MANIFESTS = '/etc/kubernetes/manifests';
export const FOLDER_TOP = 28;
export const CONFIG_HEIGHT = 52;
const GAUGE_HEIGHT = 31;
const IMAGE_ROW = 18;

export function drawFolder(sheet: Sheet, path: string, box: Rect): void {
  sheet.shape('folder', box, { fill: 'well', stroke: 'edge-strong', strokeWidth: 1 });
  sheet.text(path, { x: box.x + 6, y: box.y + 10, maxWidth: box.width - 10, bold: true, ...CODE });
}

interface File {
  readonly name: string;
  readonly label?: string;
  readonly exists: boolean;
  readonly description: string;
  readonly isBad?: boolean;
}

/** Draws a file's icon and name in a row that is 20 px high. Returns where the name ends. */
export function drawFile(
  sheet: Sheet,
  { name, label = name, exists, description, isBad }: File,
  at: Omit<Rect, 'height'>,
): number {
  const paint = isBad || !exists ? 'bad' : 'ink';
  const width = Math.min(at.width, sheet.widthOf(label, CODE) + 21);
  sheet.thing({ ...at, width, height: 20, name, description }, () => {
    sheet.icon(paint === 'bad' ? FileX : FileText, { x: at.x, y: at.y + 1 }, 18, paint);
    sheet.text(label, { x: at.x + 20, y: at.y + 2, maxWidth: width - 20, struck: !exists, paint, ...CODE });
  });
  sheet.say(`${name}: ${description}`);
  return at.x + width;
}

/** Draws the kubelet's configuration file in its directory, `CONFIG_HEIGHT` high. Returns where its name ends. */
export function drawConfig({ sheet, machine: { host } }: Scene, { x, y, width }: Omit<Rect, 'height'>): number {
  const t = translate('nodeView');
  drawFolder(sheet, '/var/lib/kubelet', { x, y, width, height: CONFIG_HEIGHT });
  const description = t(host.hasConfig ? 'file.config' : 'file.noConfig');
  const row = { x: x + 6, y: y + FOLDER_TOP, width: width - 10 };
  const end = drawFile(sheet, { name: 'config.yaml', exists: host.hasConfig, description }, row);
  if (!host.hasConfig) sheet.text(t('file.missing'), { x: end + 6, y: row.y + 2, ...LABEL, paint: 'bad' });
  return end;
}

/** Draws the CA certificate of a machine that isn't in a cluster, which stops `kubeadm join`. Returns the bottom. */
export function drawCertificate({ sheet, machine }: Scene, { x, y, width }: Omit<Rect, 'height'>): number {
  if (!machine.host.hasCertificate || machine.host.hasConfig) return y;
  drawFolder(sheet, '/etc/kubernetes/pki', { x, y: y + 4, width, height: CONFIG_HEIGHT });
  const file = { name: 'ca.crt', exists: true, description: translate('nodeView')('file.certificate') };
  drawFile(sheet, file, { x: x + 6, y: y + 4 + FOLDER_TOP, width: width - 10 });
  return y + 4 + CONFIG_HEIGHT;
}

function drawGauge(sheet: Sheet, resource: 'memory' | 'disk', use: ResourceUse, box: Rect): void {
  const t = translate('nodeView');
  const share = (bytes: number): number => Math.min(1, bytes / use.capacityBytes);
  const [percent, limit] = [Math.floor(100 * share(use.usedBytes)), Math.round(100 * share(use.evictionBytes))];
  const isOver = use.usedBytes > use.evictionBytes;
  const [name, description] = [t(`gauge.${resource}`), t('gauge.about', { percent, limit })];
  sheet.thing({ ...box, name, description }, () => {
    const text = { y: box.y, size: 12, bold: isOver, paint: isOver ? 'bad' : 'ink-soft' } as const;
    sheet.text(name, { ...text, x: box.x });
    const used = t(isOver ? 'gauge.over' : 'gauge.used', { percent });
    sheet.text(used, { ...text, x: box.x + box.width, align: 'end' });
    const bar = { ...box, y: box.y + 17, height: 8 };
    drawMeter(sheet, bar, share(use.usedBytes), isOver ? 'bad' : 'ok');
    const x = bar.x + (bar.width - 2) * share(use.evictionBytes);
    sheet.shape('box', { x, y: bar.y - 2, width: 2, height: 12 }, { fill: 'ink', radius: 0 });
  });
  sheet.say(`${name}: ${description}`);
}

/** Draws how full the memory and the disk are, with a mark where eviction starts. Returns the bottom. */
export function drawGauges({ sheet, machine: { host } }: Scene, area: Omit<Rect, 'height'>): number {
  (['memory', 'disk'] as const).forEach((resource, at) => {
    const use = host[resource];
    if (use) drawGauge(sheet, resource, use, { ...area, y: area.y + at * GAUGE_HEIGHT, height: GAUGE_HEIGHT - 2 });
  });
  return area.y + 2 * GAUGE_HEIGHT;
}

/** Draws the runtime's images, newest first, in as many rows as reach down to `bottom`. Returns its own bottom. */
export function drawImages({ sheet, machine }: Scene, area: Omit<Rect, 'height'>, bottom: number): number {
  const t = translate('nodeView');
  const all = machine.runtimeState?.images.toReversed() ?? [];
  const rows = Math.max(1, Math.floor((bottom - area.y - FOLDER_TOP - 4) / IMAGE_ROW));
  const shown = all.slice(0, rows);
  sheet.omit('details', all.length - shown.length);
  const box = { ...area, height: FOLDER_TOP + Math.max(1, shown.length) * IMAGE_ROW + 4 };
  const title = t('images.title', { amount: all.length });
  const list = all.map(({ name, sizeBytes }) => `${imageName(name)} (${megabytes(sizeBytes)})`).join(', ');
  const description = `${machine.runtimeState?.imageStore ?? ''}: ${list || t('images.none')}`;
  const labelOf = (image: string): string => shortImage(image).name + shortImage(image).tag;
  const names = shown.map(({ name }) => labelOf(name));
  const labels = sheet.shortNames(names, area.width - 30, CODE);
  sheet.thing({ ...box, name: title, description }, () => {
    drawFolder(sheet, '', box);
    sheet.text(title, { x: box.x + 6, y: box.y + 10, ...LABEL });
    const top = box.y + FOLDER_TOP;
    if (all.length === 0) sheet.text(t('images.none'), { x: box.x + 6, y: top, ...NOTE });
    shown.forEach(({ name }, at) => {
      sheet.icon(Layers, { x: box.x + 7, y: top + at * IMAGE_ROW + 1 }, 14, 'ink-soft');
      sheet.text(labels.get(labelOf(name))!, { x: box.x + 26, y: top + at * IMAGE_ROW, ...CODE });
    });
  });
  sheet.say(`${title}, ${description}`);
  return box.y + box.height;
}
