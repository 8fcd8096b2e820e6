import { Trash2 } from 'lucide-react';
import { SECOND_US } from '../../../protocol/time.ts';
import { translate } from '../../i18n/index.ts';
import { bottomOf, rightOf } from '../../kit/look/geometry.ts';
import type { Rect } from '../drawing/model.ts';
import { across, CARD, CODE, drawComponent, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { isUp, type Etcd } from './members.ts';
import { isCompacted, type KeyHistory, type Version } from './revisions.ts';
import { fieldsOf, labelerOf } from './values.ts';

export const KEY_ROW = 26;
/** The height of etcd's header with the column headings, and of the note under the keys. */
export const KEYS_TOP = 44;
export const KEYS_BOTTOM = 30;
const COLUMN = 58;
const MAX_COLUMN = 96;
/** A field and its value that have more characters than this are shown without the middle of the path. */
const MAX_LINE = 28;
const REGISTRY = '/registry/';

/** The keys to draw, the first of which is the subject, and the version whose value is shown. */
export interface Keys {
  /** The moment that is shown. */
  readonly atUs: number;
  readonly histories: readonly KeyHistory[];
  readonly selected: Version | undefined;
  readonly onSelect: (version: Version) => void;
}

/** Draws etcd's card with its revision, which a small card has under its name. */
export function drawEtcd(sheet: Sheet, { members, store, quorum }: Etcd, box: Rect): void {
  const t = translate('controlPlaneView');
  const absence = members.some(isUp) ? '' : t('etcd.down');
  const summary = store ? t('etcd.summary', { revision: store.revision, keys: store.keys }) : absence;
  const target = { kind: 'actor', key: `${(members.find(isUp) ?? members[0])?.machine}/etcd` } as const;
  const thing = { name: 'etcd', description: summary, ...(members.length > 0 && { target }) };
  const state = quorum === 'lost' ? 'stopped' : 'running';
  if (box.width >= 300) drawComponent(sheet, 'etcd', box, { state, note: summary, header: thing });
  else sheet.thing({ ...box, ...thing }, () => drawComponent(sheet, 'etcd', box, { state, detail: summary }));
  sheet.say(`etcd: ${summary}`);
}

/** The revisions that get a column: the selected one, the subject's latest, each key's latest, and then the newest. */
function columnsOf({ histories, selected }: Keys, count: number): number[] {
  const ranked = [
    ...(selected ? [selected] : []),
    ...(histories[0]?.versions.slice(-3).reverse() ?? []),
    ...histories.flatMap(({ versions }) => versions.slice(-1)),
    ...histories.flatMap(({ versions }) => versions.slice(-count).reverse()),
  ];
  return [...new Set(ranked.map(({ revision }) => revision))].slice(0, count).sort((a, b) => a - b);
}

interface Grid extends Rect {
  readonly columns: readonly number[];
  readonly step: number;
  readonly compactRevision: number;
}

const centerOf = ({ x, columns, step }: Grid, revision: number): number => x + (columns.indexOf(revision) + 0.5) * step;

function drawVersion(
  sheet: Sheet,
  cell: Rect,
  label: string | undefined,
  look: 'current' | 'old' | 'compacted' | 'deleted',
) {
  const [x, y] = [cell.x + cell.width / 2, cell.y + cell.height / 2];
  const hasLabel = Boolean(label) && (look === 'current' || look === 'old');
  const width = hasLabel ? Math.min(cell.width, sheet.widthOf(label!, CODE) + 12) : look === 'deleted' ? 20 : 12;
  const height = hasLabel || look === 'deleted' ? 20 : 12;
  const box = { x: x - width / 2, y: y - height / 2, width, height };
  const stroke = look === 'compacted' || look === 'deleted' ? 'ink-soft' : 'accent';
  sheet.shape('box', box, {
    fill: look === 'current' ? 'accent' : 'card',
    stroke,
    dashed: look === 'compacted',
    radius: 6,
  });
  if (look === 'deleted') sheet.icon(Trash2, { x: x - 6, y: y - 6 }, 12, 'ink-soft');
  const paint = look === 'current' ? 'on-accent' : 'accent';
  if (hasLabel) sheet.text(label!, { x, y: y - 8, align: 'center', maxWidth: width - 2, paint, ...CODE });
}

function drawRow(sheet: Sheet, keys: Keys, history: KeyHistory, grid: Grid, y: number): void {
  const t = translate('controlPlaneView');
  const { versions, path } = history;
  const labelOf = labelerOf(history);
  const xOf = ({ revision }: Version): number =>
    grid.columns.includes(revision)
      ? centerOf(grid, revision)
      : grid.x + grid.columns.filter((one) => one < revision).length * grid.step;
  const last = versions.at(-1)!;
  const ends = across(y + KEY_ROW / 2, xOf(versions[0]!), last.record ? rightOf(grid) : xOf(last));
  sheet.line(ends, { stroke: 'accent-edge', isGuide: true });
  const drawn = versions.filter(({ revision }) => grid.columns.includes(revision));
  for (const version of drawn) {
    const isGone = isCompacted(history, version, grid.compactRevision);
    const look = !version.record ? 'deleted' : isGone ? 'compacted' : version === last ? 'current' : 'old';
    const description = !version.record ? t('etcd.deleted') : isGone ? t('etcd.gone') : (labelOf(version) ?? '');
    const cell = { x: xOf(version) - grid.step / 2 + 1, y: y + 1, width: grid.step - 2, height: KEY_ROW - 2 };
    const name = t('etcd.version', { key: path, revision: version.revision });
    const press = { isPressed: version === keys.selected, onPress: () => keys.onSelect(version) };
    // Only the subject's value is worth showing in part.
    const isShown = history === keys.histories[0] || sheet.widthOf(description, CODE) < cell.width - 2;
    const label = isShown ? labelOf(version) : undefined;
    sheet.thing({ ...cell, name, description, ...press }, () => drawVersion(sheet, cell, label, look));
  }
  sheet.say(
    t('etcd.key', {
      key: path,
      revisions: versions
        .slice(-5)
        .map(({ revision }) => revision)
        .join(', '),
    }),
  );
}

function drawColumns(sheet: Sheet, grid: Grid, selected: Version | undefined): void {
  const compacted = grid.columns.filter((revision) => revision < grid.compactRevision).length;
  if (compacted > 0) sheet.shape('box', { ...grid, width: compacted * grid.step }, { fill: 'well', radius: 6 });
  for (const revision of grid.columns) {
    const x = centerOf(grid, revision);
    const bold = revision === selected?.revision;
    if (bold)
      sheet.shape('box', { ...grid, x: x - grid.step / 2, width: grid.step }, { fill: 'accent-soft', radius: 6 });
    const font = { ...CODE, bold, paint: bold ? 'ink' : 'ink-soft' } as const;
    sheet.text(String(revision), { x, y: grid.y + 2, align: 'center', maxWidth: grid.step, ...font });
  }
}

/** etcd reports its state a moment after a write, which would leave its revision behind that of a key. */
export function caughtUp(etcd: Etcd, { histories, atUs }: Keys): Etcd {
  if (!etcd.store) return etcd;
  // An older version may have been undone by a restore.
  const fresh = histories.flatMap(({ versions }) => versions.filter((one) => one.atUs > atUs - SECOND_US));
  const revision = Math.max(etcd.store.revision, ...fresh.map((one) => one.revision));
  return { ...etcd, store: { ...etcd.store, revision } };
}

/** Draws etcd with a row for each key and a column for each revision. */
export function drawKeys(sheet: Sheet, etcd: Etcd, keys: Keys, box: Rect): void {
  const t = translate('controlPlaneView');
  drawEtcd(sheet, caughtUp(etcd, keys), box);
  const paths = keys.histories.map(({ path }) => path.slice(REGISTRY.length));
  const longest = Math.max(130, ...paths.map((path) => sheet.widthOf(path, { ...CODE, bold: true })));
  const nameWidth = Math.min(longest, Math.max(box.width * 0.46, box.width - 28 - 3 * COLUMN));
  const names = sheet.shortNames(paths, nameWidth, { ...CODE, bold: true });
  const area = {
    x: box.x + nameWidth + 18,
    y: box.y + 24,
    width: box.width - nameWidth - 28,
    height: 22 + paths.length * KEY_ROW,
  };
  const columns = columnsOf(keys, Math.floor(area.width / COLUMN));
  const compactRevision = etcd.store?.compactRevision ?? 0;
  const grid = {
    ...area,
    columns,
    step: Math.min(MAX_COLUMN, area.width / Math.max(1, columns.length)),
    compactRevision,
  };
  drawColumns(sheet, grid, keys.selected);
  const soft = { x: box.x + 10, ...NOTE };
  sheet.text(t('etcd.keyColumn'), { ...soft, y: area.y + 2, maxWidth: nameWidth });
  keys.histories.forEach((history, at) => {
    const y = box.y + KEYS_TOP + at * KEY_ROW;
    const exists = history.versions.at(-1)!.record !== null;
    const label = { x: box.x + 6, y, width: nameWidth + 8, height: KEY_ROW, name: history.path };
    sheet.thing({ ...label, ...(exists && { target: { kind: 'object', key: history.key } }) }, () => {
      const bold = history.key === keys.selected?.key;
      sheet.text(names.get(paths[at]!)!, {
        x: box.x + 10,
        y: y + 5,
        ...CODE,
        bold,
        struck: !exists,
        paint: bold ? 'ink' : 'ink-soft',
      });
    });
    drawRow(sheet, keys, history, grid, y);
  });
  const note =
    compactRevision > 0
      ? t('etcd.compactedUpTo', { revision: compactRevision })
      : t(paths.length > 0 ? 'etcd.hint' : 'etcd.none');
  sheet.text(note, { ...soft, y: bottomOf(box) - 24, maxWidth: box.width - 20 });
  sheet.say(note);
}

/** Draws the selected version's value as a document, with the fields that its write changed first. */
export function drawValue(sheet: Sheet, etcd: Etcd, { histories, selected }: Keys, box: Rect): void {
  const t = translate('controlPlaneView');
  const history = histories.find(({ key }) => key === selected?.key);
  if (!history || !selected) return;
  const title = t('etcd.value', { revision: selected.revision });
  const compactRevision = etcd.store?.compactRevision ?? 0;
  const gone = !selected.record
    ? t('etcd.deleted')
    : isCompacted(history, selected, compactRevision)
      ? t('etcd.gone')
      : '';
  const previous = history.versions[history.versions.indexOf(selected) - 1];
  const hasPrevious = previous !== undefined && !isCompacted(history, previous, compactRevision);
  const fields = gone ? [] : fieldsOf(history, selected);
  const lines = fields
    .flatMap(({ path, value = t('etcd.removed'), before, isChanged }) => [
      {
        text: `${path.replace(/\..*\.(?=[^.]+$)/, (middle) => (path.length + value.length > MAX_LINE && !path.startsWith('data.') ? '…' : middle))}: ${value}`,
        isChanged,
      },
      ...(isChanged && hasPrevious && before !== undefined
        ? [{ text: `  ${t('etcd.was', { value: before })}`, isOld: true }]
        : []),
    ])
    .slice(0, Math.floor((box.height - 32) / 17));
  const description = gone || lines.map(({ text }) => text.trim()).join(', ');
  sheet.thing({ ...box, name: title, description }, () => {
    sheet.shape('document', box, { ...CARD, dashed: gone !== '' });
    const at = { x: box.x + 10, maxWidth: box.width - 20, size: 12 } as const;
    sheet.text(title, { ...at, y: box.y + 6, bold: true });
    if (gone) sheet.paragraph(gone, { ...at, y: box.y + 28, paint: 'ink-soft' });
    lines.forEach((line, index) => {
      const bold = 'isChanged' in line && line.isChanged;
      const paint = bold ? 'accent' : 'isOld' in line ? 'ink-soft' : 'ink';
      sheet.text(line.text, { ...at, y: box.y + 27 + index * 17, mono: true, bold, paint });
    });
  });
  sheet.say(`${title}: ${description}`);
}
