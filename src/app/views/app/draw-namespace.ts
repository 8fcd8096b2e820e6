import { Bot, User, Users, type LucideIcon } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import type { Rect } from '../drawing/model.ts';
import { across, CARD, NOTE } from '../drawing/parts.ts';
import { objectTarget } from '../drawing/values.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { labelsFor, type Context } from './context.ts';
import { describeRow, drawRow, nameWidth } from './draw-row.ts';
import type { Grant, Namespace, Quota, Row } from './model.ts';
import {
  FOLD_HEIGHT,
  GRANT_HEIGHT,
  QUOTA_HEIGHT,
  ROW_GAP,
  TILE_HEIGHT,
  tilesPerLine,
  TITLE_HEIGHT,
  type PlannedNamespace,
} from './plan.ts';

const MAX_PIPS = 4;

/** Draws a gauge for each of a quota's limits, and returns their height. */
function drawQuota({ sheet, columns: { frame, isNarrow } }: Context, { key, name, limits }: Quota, y: number): number {
  const description = limits.map(({ resource, text }) => `${resource} ${text}`).join(', ');
  const height = Math.max(1, limits.length) * QUOTA_HEIGHT;
  const box = { x: frame.x + 8, y, width: Math.min(440, frame.width - 16), height };
  sheet.thing({ ...box, name: `ResourceQuota ${name}`, description, target: objectTarget(key) }, () => {
    const title = sheet.text(`ResourceQuota ${name}`, { x: box.x + 2, y: y + 1, maxWidth: 150, ...NOTE });
    limits.forEach(({ resource, text, share }, at) => {
      const bar = { x: title.x + title.width + 8, y: y + at * QUOTA_HEIGHT + 4, width: isNarrow ? 40 : 90, height: 11 };
      sheet.shape('box', bar, { ...CARD, strokeWidth: 1, radius: 3 });
      const used = { ...bar, width: bar.width * Math.min(1, share) };
      sheet.shape('box', used, { fill: share >= 1 ? 'bad-fill' : 'accent', radius: 3 });
      const x = bar.x + bar.width + 6;
      const font = { size: 12, mono: true, bold: share >= 1, paint: share >= 1 ? 'bad' : 'ink' } as const;
      sheet.text(`${resource} ${text}`, { x, y: bar.y - 3, maxWidth: box.x + box.width - x, ...font });
    });
  });
  sheet.say(`ResourceQuota ${name}: ${description}`);
  return height;
}

export const subjectIcon = (kind: string): LucideIcon => (kind === 'User' ? User : kind === 'Group' ? Users : Bot);

/** Draws who → binding → role. */
export function drawGrant(
  sheet: Sheet,
  { key, name, subjects, role }: Grant,
  { y, ...frame }: Omit<Rect, 'height'>,
): void {
  const t = translate('appView');
  const bindingKind = key.startsWith('cluster') ? 'ClusterRoleBinding' : 'RoleBinding';
  const unit = Math.min(140, Math.floor((frame.width - 56) / 3.4));
  const height = GRANT_HEIGHT - 4;
  const boxAt = (at: number, width: number) => ({ x: frame.x + 8 + at * (unit + 20), y, width, height });
  const [who, binding] = [boxAt(0, unit), boxAt(1, unit)];
  const granted = boxAt(2, Math.min(420, frame.width - 56 - 2 * unit));
  const lines = (box: Rect, kind: string, title: string, detail = '', inset = 8): void => {
    const at = { x: box.x + inset, maxWidth: box.width - inset - 6 };
    const top = box.y + (detail === '' ? 10 : 2);
    sheet.text(kind, { ...at, y: top, ...NOTE });
    sheet.text(title, { ...at, y: top + 16, bold: true });
    sheet.text(detail, { ...at, y: top + 33, size: 12, mono: true, paint: role.rules === undefined ? 'bad' : 'ink' });
  };
  const kind = subjects[0]?.kind ?? '';
  const everyone = subjects.map((subject) => `${subject.kind} ${subject.name}`).join(', ') || t('nobody');
  const rules = role.rules ?? t('notFound');
  sheet.thing({ ...who, name: everyone }, () => {
    sheet.icon(subjectIcon(kind), { x: who.x, y: y + 14 }, 26, 'ink');
    lines(who, kind, subjects.map((subject) => subject.name).join(', ') || t('nobody'), '', 30);
  });
  const description = t('grants', { role: `${role.kind} ${role.name}`, who: everyone });
  sheet.thing({ ...binding, name: `${bindingKind} ${name}`, description, target: objectTarget(key) }, () => {
    sheet.shape('document', binding, CARD);
    lines(binding, bindingKind, name);
  });
  sheet.thing(
    { ...granted, name: `${role.kind} ${role.name}`, description: rules, target: objectTarget(role.key) },
    () => {
      sheet.shape('document', granted, { ...CARD, dashed: role.rules === undefined });
      lines(granted, role.kind, role.name, rules);
    },
  );
  for (const { x } of [binding, granted])
    sheet.line(across(y + height / 2, x - 19, x - 1), { stroke: 'ink-soft', arrow: true });
  sheet.say(`${bindingKind} ${name}: ${description} ${rules}`);
}

/** Draws the folded workloads as small tiles. Returns their height. */
function drawFolded(context: Context, { namespace, folded }: PlannedNamespace, y: number): number {
  const { sheet, t, columns, hasFoldTitle } = context;
  const x = columns.frame.x + 8;
  const title = hasFoldTitle ? FOLD_HEIGHT : 0;
  const place = { x: x + 2, y: y + 4, maxWidth: columns.frame.width - 20 };
  if (hasFoldTitle) sheet.text(t('up', { count: folded.length }), { ...place, bold: true, ...NOTE });
  const perLine = tilesPerLine(columns);
  const pitch = Math.floor((columns.frame.width - 12) / perLine);
  const names = folded.map((row) => row.name);
  const label = labelsFor(sheet, namespace, names, pitch - 32, { size: 12 });
  folded.forEach((row, at) => {
    const top = y + title + Math.floor(at / perLine) * TILE_HEIGHT;
    drawTile(context, row, { x: x + (at % perLine) * pitch, y: top, width: pitch - 4, height: 21 }, label(row.name));
  });
  return title + Math.ceil(folded.length / perLine) * TILE_HEIGHT;
}

function drawTile(context: Context, row: Row, box: Rect, label: string): void {
  const { sheet } = context;
  const [name, description] = [`${row.kind} ${row.name}`, describeRow(context, row)];
  sheet.thing({ ...box, name, description, target: objectTarget(row.key) }, () => {
    sheet.shape('box', box, { fill: 'card', radius: 6 });
    const pods = row.pods.slice(0, MAX_PIPS);
    const top = box.y + (pods.length > 2 ? 3 : 7);
    pods.forEach(({ version, state }, at) => {
      const pip = { x: box.x + 4 + (at % 2) * 8, y: top + Math.floor(at / 2) * 8, width: 7, height: 7 };
      sheet.shape('box', pip, { [state === 'ok' ? 'fill' : 'stroke']: `workload:${version}`, radius: 2 });
    });
    sheet.text(label, { x: box.x + 23, y: box.y + 2.5, size: 12, maxWidth: box.width - 26 });
  });
  sheet.say(`${name}: ${description}`);
}

function drawTitle({ sheet, t, columns: { frame } }: Context, { name, prefix, rows }: Namespace, y: number): void {
  const title = t('namespace', { name });
  const width = Math.min(sheet.widthOf(title, { bold: true }), frame.width * (prefix ? 0.45 : 0.9)) + 4;
  const box = { x: frame.x + 8, y: y + 2, width, height: 20 };
  const description = t('workloads', { count: rows.filter(({ kind }) => kind !== 'Service').length });
  sheet.thing({ ...box, name: `Namespace ${name}`, description, target: objectTarget(`namespaces/${name}`) }, () => {
    sheet.text(title, { x: box.x + 2, y: y + 4, bold: true, maxWidth: width - 3 });
  });
  const note = prefix ? t('prefix', { prefix }) : '';
  sheet.text(note, { x: box.x + width + 8, y: y + 5, maxWidth: frame.width - width - 24, ...NOTE });
  sheet.say(`${title}: ${description}. ${note}`);
}

/** The distance from a namespace's top to its first row. */
export const bodyOffset = ({ quotas }: Namespace): number =>
  TITLE_HEIGHT + quotas.reduce((sum, { limits }) => sum + Math.max(1, limits.length), 0) * QUOTA_HEIGHT;

/** Draws everything in a namespace except its routers. `services` collects the boxes of the Services. */
export function drawNamespace(context: Context, planned: PlannedNamespace, top: number, services: Map<string, Rect>) {
  const { sheet, columns } = context;
  const { namespace, rows, folded, bodyHeight } = planned;
  drawTitle(context, namespace, top);
  namespace.quotas.reduce((y, quota) => y + drawQuota(context, quota, y), top + TITLE_HEIGHT);
  const workloadNames = namespace.rows.map(({ name }) => name);
  const serviceNames = namespace.rows.flatMap((row) => row.services.map(({ name }) => name));
  const pillWidth = columns.isNarrow ? columns.names.width - 12 : columns.services.width;
  const labels = {
    prefix: namespace.prefix,
    workload: labelsFor(sheet, namespace, workloadNames, nameWidth(context), { bold: true }),
    service: labelsFor(sheet, namespace, serviceNames, pillWidth - 16, { size: 12, bold: true }),
  };
  let y = top + bodyOffset(namespace);
  for (const row of rows) {
    drawRow(context, row, y, labels, services);
    y += row.height + ROW_GAP;
  }
  y = top + bodyOffset(namespace) + bodyHeight;
  if (folded.length > 0) y += drawFolded(context, planned, y);
  namespace.grants.forEach((grant, at) => drawGrant(sheet, grant, { ...columns.frame, y: y + at * GRANT_HEIGHT }));
}
