import { BookA, Shield, Signpost, type LucideIcon } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import type { Rect } from '../drawing/model.ts';
import { across, CARD, CODE, LABEL, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Row, Table } from './model.ts';

const TITLE_HEIGHT = 24;
const ROW_HEIGHT = 18;
const icons: Partial<Record<Table['kind'], LucideIcon>> = { names: BookA, routes: Signpost, policy: Shield };

/** Keeps at most `limit` rows, which include those that decided something and one that counts the rest. */
export function trimmed(table: Table, limit: number): Table {
  const { rows, omitted = 0 } = table;
  if (rows.length <= limit && omitted === 0) return table;
  const weight = ({ isMarked, tone }: Row): number => (isMarked ? 0 : tone ? 1 : 2);
  const kept = rows.toSorted((a, b) => weight(a) - weight(b)).slice(0, limit - 1);
  const more = translate('networkView')('more', { count: rows.length + omitted - kept.length });
  return {
    ...table,
    omitted: 0,
    hidden: rows.length - kept.length,
    rows: [...rows.filter((row) => kept.includes(row)), { text: more, tone: 'done' }],
  };
}

export const tableHeight = ({ heading, rows, warning }: Table): number =>
  TITLE_HEIGHT + (rows.length + (heading ? 1 : 0) + (warning ? 1 : 0)) * ROW_HEIGHT + 5;

/** The width at which nothing in a table is shortened. */
export function tableWidth(sheet: Sheet, { title, note = '', rows, warning = '' }: Table): number {
  const row = ({ text, note: right = '' }: Row): number => sheet.widthOf(text, CODE) + sheet.widthOf(right, CODE) + 36;
  const top = sheet.widthOf(title, LABEL) + sheet.widthOf(note, CODE) + 60;
  return Math.max(top, sheet.widthOf(warning, LABEL) + 20, ...rows.map(row));
}

const describeTable = ({ heading, rows, warning }: Table): string =>
  [heading, ...rows.map(({ text, note = '' }) => `${text} ${note}`.trim()), warning].filter(Boolean).join(', ');

function drawRow(sheet: Sheet, row: Row, { x, y, width }: Rect, isBranch: boolean): void {
  const { text, note = '', tone, isMarked, isStruck = false, version } = row;
  const highlight = { x: x + (isBranch ? 17 : 4), y, width: width - (isBranch ? 21 : 8), height: ROW_HEIGHT };
  if (isMarked) sheet.shape('box', highlight, { fill: tone === 'bad' ? 'bad-soft' : 'accent-soft', radius: 5 });
  if (version)
    sheet.shape('box', { x: x + 20, y: y + 4, width: 10, height: 10 }, { fill: `workload:${version}`, radius: 3 });
  const left = x + (isBranch ? (version ? 34 : 22) : 9);
  const paint = tone === 'bad' ? 'bad' : isMarked ? 'ink' : 'ink-soft';
  const font = isBranch ? LABEL : CODE;
  const right = sheet.text(note, { x: x + width - 8, y: y + 1, align: 'end', maxWidth: width * 0.45, paint, ...font });
  const maxWidth = right.x - left - (note ? 4 : 0);
  sheet.text(text, { x: left, y: y + 1, maxWidth, paint, struck: isStruck, ...CODE });
}

/** Rules fan out from the Service's address to its endpoints. */
function drawBranches(sheet: Sheet, rows: readonly Row[], x: number, top: number): void {
  const ordered = [...rows.entries()].sort(([, a], [, b]) => Number(a.isMarked ?? 0) - Number(b.isMarked ?? 0));
  for (const [at, { isMarked }] of ordered) {
    const y = top + (at + 0.5) * ROW_HEIGHT;
    const points = [{ x: x + 10, y: top }, ...across(y, x + 10, x + 18)];
    sheet.line(points, isMarked ? { stroke: 'accent', strokeWidth: 2 } : { stroke: 'edge-strong' });
  }
}

export function drawTable(sheet: Sheet, table: Table, box: Rect): void {
  const { kind, title, name = title, note = '', heading, rows, warning, key, part, explanation = '' } = table;
  const { x, y, width } = box;
  const isRules = kind === 'rules';
  const target = key === undefined ? {} : { target: { kind: isRules ? 'actor' : 'object', key } as const };
  const description = `${describeTable(table)}. ${explanation}`.trim();
  sheet.say(`${name}${note && ` (${note})`}: ${describeTable(table)}.`);
  sheet.omit(kind === 'names' || kind === 'endpoints' ? 'details' : 'rules', table.hidden ?? 0);
  sheet.thing({ ...box, name, description, ...target, ...(part && { part }) }, () => {
    sheet.shape(isRules || kind === 'names' ? 'box' : 'document', box, isRules ? { ...CARD, fill: 'ground' } : CARD);
    const icon = icons[kind];
    if (icon) sheet.icon(icon, { x: x + 8, y: y + 6 }, 14);
    const left = x + (icon ? 26 : 8);
    const top = sheet.text(title, { x: left, y: y + 5, maxWidth: x + width - left - 14, ...LABEL });
    if (sheet.widthOf(note, { size: 12 }) <= x + width - left - top.width - 12)
      sheet.text(note, { x: x + width - 7, y: y + 5, align: 'end', ...NOTE });
    if (heading) sheet.text(heading, { x: x + 7, y: y + TITLE_HEIGHT, maxWidth: width - 12, ...CODE });
    const rowsTop = y + TITLE_HEIGHT + (heading ? ROW_HEIGHT : 0);
    rows.forEach((row, at) => drawRow(sheet, row, { ...box, y: rowsTop + at * ROW_HEIGHT }, isRules));
    if (isRules && heading) drawBranches(sheet, rows, x, rowsTop);
    const bottom = rowsTop + rows.length * ROW_HEIGHT + 1;
    if (warning) sheet.text(warning, { x: x + 8, y: bottom, maxWidth: width - 14, paint: 'wait', ...LABEL });
  });
}
