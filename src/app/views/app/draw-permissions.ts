// Who may do what: for each namespace, a grid of subjects and resources, and the bindings that explain it.
import { translate } from '../../i18n/index.ts';
import type { Figure, Level, Rect } from '../drawing/model.ts';
import { Sheet } from '../drawing/sheet.ts';
import { drawGrant, subjectIcon } from './draw-namespace.ts';
import { VERBS, type Access, type NamespacePermissions } from './permissions.ts';
import { GRANT_HEIGHT } from './plan.ts';

const [GAP, LINE, MIN_COLUMN, MAX_WIDTH, WIDE] = [3, 16, 70, 820, 540];
const CELL = { size: 12, bold: true } as const;

interface Detail {
  /** A cell's height beyond its text. */
  readonly padding: number;
  readonly hasGrants: boolean;
  /** Limits the subjects, and the resources to one grid. */
  readonly rows?: number;
}

function textOf({ verbs, byName }: Access): string {
  const t = translate('appView');
  if (verbs.length === VERBS.length) return t('permissions.all');
  const named = byName.length > 0 ? [t('permissions.byName', { verbs: byName.join(', ') })] : [];
  return [verbs.join(', '), ...named].filter(Boolean).join('; ') || t('permissions.none');
}

const linesOf = (sheet: Sheet, access: Access, width: number): number =>
  sheet.wrap(textOf(access), width - 4, CELL).length;

function drawCell(sheet: Sheet, name: string, access: Access, box: Rect): void {
  const description = textOf(access);
  const isAllowed = access.verbs.length + access.byName.length > 0;
  sheet.say(`${name}: ${description}.`);
  sheet.thing({ ...box, name, description }, () => {
    const y = box.y + (box.height - linesOf(sheet, access, box.width) * LINE) / 2;
    const at = { x: box.x + box.width / 2, y, align: 'center', maxWidth: box.width - 4 } as const;
    sheet.shape('box', box, { radius: 6, ...(isAllowed ? { fill: 'ok-soft', stroke: 'ok' } : { fill: 'well' }) });
    sheet.paragraph(description, { ...at, ...CELL, bold: isAllowed, paint: isAllowed ? 'ok' : 'ink-soft' });
  });
}

/** Returns the bottom. */
function drawPermissions(sheet: Sheet, namespace: NamespacePermissions, top: number, detail: Detail): number {
  const t = translate('appView');
  const { name, resources, grants } = namespace;
  const width = Math.min(MAX_WIDTH, sheet.room.width - 2);
  const [x, isWide] = [(sheet.room.width - width) / 2, width >= WIDE];
  const label = isWide ? 150 : 62;
  const across = Math.min(resources.length, Math.floor((width - label - GAP) / (isWide ? 96 : MIN_COLUMN)));
  const pitch = (width - label - GAP) / across;
  const rows = namespace.rows.slice(0, detail.rows);
  const title = isWide ? t('namespace', { name }) : name;
  sheet.text(title, { x: x + 8, y: top + 5, bold: true, maxWidth: label - 10 });
  let y = top;
  for (let first = 0; first < (detail.rows ? 1 : resources.length); first += across) {
    const columns = resources.slice(first, first + across);
    const heading = { y: y + 6, align: 'center', size: 12, mono: isWide, maxWidth: pitch } as const;
    columns.forEach((one, at) => sheet.text(one, { ...heading, x: x + label + (at + 0.5) * pitch - GAP / 2 }));
    y += 26;
    for (const { subject, access } of rows) {
      const cells = access.slice(first, first + across);
      const height = Math.max(...cells.map((one) => linesOf(sheet, one, pitch - GAP))) * LINE + detail.padding;
      const inset = isWide ? 32 : 8;
      if (isWide) sheet.icon(subjectIcon(subject.kind), { x: x + 10, y: y + height / 2 - 8 });
      sheet.text(subject.name, { x: x + inset, y: y + height / 2 - 8.5, maxWidth: label - inset - 2 });
      for (const [at, one] of cells.entries()) {
        const about = t('permissions.cell', { who: subject.name, resource: columns[at], namespace: name });
        drawCell(sheet, about, one, { x: x + label + at * pitch, y, width: pitch - GAP, height });
      }
      y += height + GAP;
    }
  }
  if (detail.rows) sheet.omit('details', namespace.rows.length - rows.length + resources.length - across);
  const drawn = detail.hasGrants ? grants : [];
  sheet.omit('details', grants.length - drawn.length);
  drawn.forEach((grant, at) => drawGrant(sheet, grant, { x, y: y + 2 + at * GRANT_HEIGHT, width }));
  y += drawn.length * GRANT_HEIGHT + GAP;
  sheet.shape('box', { x, y: top, width, height: y - top }, { stroke: 'edge-strong' });
  return y;
}

export function permissionsFigure(namespaces: readonly NamespacePermissions[]): Figure {
  const level = (least: number, detail: Detail): Level => ({
    counts: { least, most: namespaces.length },
    draw(room, count) {
      const sheet = new Sheet(room);
      const title = translate('appView')('permissions.title');
      sheet.text(title, { x: room.width / 2, y: 0, align: 'center', size: 15, bold: true, maxWidth: room.width - 8 });
      sheet.say(title);
      namespaces.slice(0, count).reduce((y, one) => drawPermissions(sheet, one, y, detail) + detail.padding / 2, 24);
      sheet.omit('details', namespaces.length - count);
      return sheet.finish();
    },
  });
  const levels = [
    level(Infinity, { padding: 26, hasGrants: true }),
    level(Infinity, { padding: 8, hasGrants: true }),
    level(Infinity, { padding: 26, hasGrants: false }),
    level(2, { padding: 6, hasGrants: false }),
    level(1, { padding: 6, hasGrants: false, rows: 1 }),
  ];
  return { subject: 'permissions', levels };
}
