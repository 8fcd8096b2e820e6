import { Check, Clock, File, FileLock, SquareTerminal } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import { nodeNameOf, type World } from '../../state/index.ts';
import type { Drawing, Paint, Rect, Room } from '../drawing/model.ts';
import { Sheet } from '../drawing/sheet.ts';
import { createdUs, objectTarget, oneLine } from '../drawing/records.ts';
import { clockText } from '../drawing/time-chart.ts';
import { isOld, type ConfigFacts, type Entry, type Holding, type Reader } from './config-facts.ts';
import { drawHeadline, drawOpenPod, podTitleHeight, SOFT } from './draw-parts.ts';

const [MAX_ENTRIES, MAX_READERS, MAX_HOLDINGS] = [8, 8, 3];
const [DOCUMENT_TITLE_HEIGHT, PANEL_TITLE_HEIGHT, NOTE_HEIGHT, GAP] = [46, 28, 18, 8];

function headlineOf({ kind, name, exists, readers, entries, isLarge }: ConfigFacts): [string, Paint] {
  const t = translate('dataView');
  const all = readers.flatMap(({ holdings }) => holdings);
  const count = readers.filter(({ holdings }) => holdings.some(isOld)).length;
  const subject = { kind, name };
  if (!exists) return [t('config.missing', subject), 'bad'];
  if (isLarge) return [t('large'), 'ink'];
  if (readers.length === 0) return [t('config.unused', subject), 'ink'];
  if (count > 0) return [t('config.old', { ...subject, count, total: readers.length }), 'wait'];
  if (all.length === 0 || all.some(({ state }) => state === 'unknown'))
    return [t('config.used', { ...subject, count: readers.length }), 'ink'];
  return [t(entries.some(({ change }) => change) ? 'config.updated' : 'config.current', subject), 'ink'];
}

const entryHeight = ({ change }: Entry): number => 34 + (change ? NOTE_HEIGHT : 0);

/** Draws `name value`, with the value on a tag. */
function drawPair(
  sheet: Sheet,
  name: string,
  value: string,
  { x, y, width }: Omit<Rect, 'height'>,
  tone?: 'wait',
): void {
  const font = { mono: true, bold: true, size: width < 200 ? 13 : 15 } as const;
  const wanted = sheet.widthOf(value, font) + 14;
  const label = sheet.text(name, { x, y: y + 4, mono: true, maxWidth: width - 6 - Math.min(wanted, width * 0.45) });
  const tag = { x: x + label.width + 6, y, width: Math.min(wanted, width - label.width - 6), height: 25 };
  sheet.shape('box', tag, { fill: tone ? 'wait-soft' : 'card', stroke: tone ?? 'ink-soft', radius: 6 });
  sheet.text(value, { x: tag.x + 7, y: y + (21 - font.size) / 2, maxWidth: tag.width - 13, paint: 'ink', ...font });
}

function drawEntry(sheet: Sheet, { name, value, change }: Entry, box: Omit<Rect, 'height'>): void {
  const t = translate('dataView');
  const text = value === undefined ? t('removed') : oneLine(value);
  const time = clockText(change?.atUs ?? 0);
  const note =
    change &&
    (change.from === undefined ? t('addedAt', { time }) : t('changedAt', { time, value: oneLine(change.from) }));
  drawPair(sheet, `${name}:`, text, box);
  if (note) sheet.text(note, { x: box.x, y: box.y + 28, size: 12, bold: true, paint: 'ink', maxWidth: box.width });
  sheet.say(`${name}: ${text}. ${note ?? ''}`.trim());
}

/** Draws the ConfigMap or Secret with its current values, and returns its box. */
function drawDocument(sheet: Sheet, facts: ConfigFacts, at: Omit<Rect, 'height'>, most: number): Rect {
  const t = translate('dataView');
  const { key, kind, name, exists, entries } = facts;
  const shown = entries.slice(0, most);
  const rest = entries.length - shown.length;
  const note = !exists
    ? t('notFound')
    : rest > 0
      ? t('moreKeys', { count: rest })
      : entries.length === 0
        ? t('noKeys')
        : '';
  const height = shown.reduce((sum, entry) => sum + entryHeight(entry), DOCUMENT_TITLE_HEIGHT + (note ? 22 : 4));
  const box = { ...at, height };
  const description = exists ? t(kind === 'Secret' ? 'hidden' : 'keys', { count: entries.length }) : note;
  sheet.say(`${kind} ${name}: ${description}`);
  sheet.thing({ ...box, name: `${kind} ${name}`, description, ...(exists && { target: objectTarget(key) }) }, () => {
    sheet.shape('document', box, { fill: 'card', stroke: exists ? 'ink' : 'bad', strokeWidth: 2, dashed: !exists });
    sheet.icon(kind === 'Secret' ? FileLock : File, { x: box.x + 10, y: box.y + 11 }, 24, 'ink-soft');
    sheet.text(kind, { x: box.x + 40, y: box.y + 6, ...SOFT });
    sheet.text(name, { x: box.x + 40, y: box.y + 22, size: 15, bold: true, maxWidth: box.width - 50 });
    let y = box.y + DOCUMENT_TITLE_HEIGHT + 2;
    for (const entry of shown) {
      drawEntry(sheet, entry, { x: box.x + 12, y, width: box.width - 24 });
      y += entryHeight(entry);
    }
    sheet.text(note, { x: box.x + 12, y, size: 12, paint: exists ? 'ink-soft' : 'bad', maxWidth: box.width - 24 });
  });
  return box;
}

/** A pod's variables, or its files. */
interface Panel {
  readonly kind: 'variables' | 'files';
  readonly holdings: readonly Holding[];
}

const panelsOf = ({ holdings }: Reader): Panel[] =>
  (['variables', 'files'] as const)
    .map((kind) => ({ kind, holdings: holdings.filter((one) => (one.kind === 'variable') === (kind === 'variables')) }))
    .filter((panel) => panel.holdings.length > 0);

const panelHeight = ({ holdings: { length } }: Panel): number =>
  PANEL_TITLE_HEIGHT + Math.min(length, MAX_HOLDINGS) * 28 + NOTE_HEIGHT + 4;

function drawPanel(sheet: Sheet, { kind, holdings }: Panel, box: Rect): void {
  const t = translate('dataView');
  const old = holdings.find(isOld);
  const state = old
    ? (`old.${old.kind}` as const)
    : holdings.every((one) => one.state === 'current')
      ? 'current'
      : 'unknown';
  const paint = old ? 'wait' : state === 'current' ? 'ok' : 'ink-soft';
  const [x, width] = [box.x + 8, box.width - 16];
  const shown = holdings.slice(0, MAX_HOLDINGS);
  const isNarrow = width < 200;
  const title =
    t(kind === 'variables' && isNarrow ? 'variablesInShort' : kind) +
    (holdings.length > shown.length ? ` (${shown.length}/${holdings.length})` : '');
  sheet.shape(kind === 'files' ? 'folder' : 'box', box, {
    fill: 'ground',
    stroke: old ? 'wait' : 'edge-strong',
    radius: 6,
  });
  sheet.icon(kind === 'files' ? File : SquareTerminal, { x, y: box.y + 11 }, 14, 'ink-soft');
  sheet.text(title, { x: x + 18, y: box.y + 10, maxWidth: width - 18, ...SOFT });
  sheet.say(`${title}: ${t(`held.${state}`)}`);
  shown.forEach((holding, at) => {
    const value = holding.value === undefined ? (isOld(holding) ? t('notSet') : '?') : oneLine(holding.value);
    const place = { x, y: box.y + PANEL_TITLE_HEIGHT + at * 28, width };
    const name = isNarrow ? holding.name.replace(/.*\//, '') : holding.name;
    drawPair(sheet, name + (kind === 'files' ? ':' : ' ='), value, place, isOld(holding) ? 'wait' : undefined);
    sheet.say(`${holding.name}: ${value}`);
  });
  const y = box.y + box.height - NOTE_HEIGHT - 3;
  const inset = state === 'unknown' ? 0 : 18;
  if (inset > 0) sheet.icon(old ? Clock : Check, { x, y: y + 1 }, 14, paint);
  const font = { size: 12, bold: true, paint } as const;
  const note =
    old && sheet.widthOf(t(`held.${state}`), font) > width - inset ? t('held.oldInShort') : t(`held.${state}`);
  sheet.text(note, { x: x + inset, y, maxWidth: width - inset, ...font });
}

/** Draws a pod with what it holds, and returns its box. */
function drawReader(sheet: Sheet, world: World, reader: Reader, at: Omit<Rect, 'height'>): Rect {
  const t = translate('dataView');
  const { record } = reader;
  const panels = panelsOf(reader);
  const height = Math.max(0, ...panels.map(panelHeight));
  const box = { ...at, height: podTitleHeight(at.width) + (height > 0 ? height + GAP : 2) };
  const pitch = (box.width - GAP) / Math.max(1, panels.length);
  const note = `${t('created', { time: clockText(createdUs(record)) })} · ${nodeNameOf(record) || t('noNode')}`;
  sheet.say(`${record.object.metadata.name}: ${record.pod?.status}. ${note}`);
  const draw = (): void =>
    panels.forEach((panel, index) =>
      drawPanel(sheet, panel, {
        x: box.x + GAP + index * pitch,
        y: box.y + podTitleHeight(at.width),
        width: pitch - GAP,
        height,
      }),
    );
  drawOpenPod(sheet, world, record, box, { note, draw });
  return box;
}

/** Lays out a ConfigMap or Secret beside the pods that use it, or in a narrow room above them. */
export function drawConfig(facts: ConfigFacts, world: World, room: Room): Drawing {
  const t = translate('dataView');
  const sheet = new Sheet(room);
  const isNarrow = room.width < 600;
  const top = drawHeadline(sheet, ...headlineOf(facts));
  const width = isNarrow ? room.width - 4 : Math.min(320, room.width * 0.29);
  const source = drawDocument(sheet, facts, { x: 2, y: top, width }, isNarrow ? 2 : MAX_ENTRIES);
  const x = isNarrow ? 24 : width + 56;
  let y = isNarrow ? top + source.height + GAP : top;
  for (const reader of facts.readers.slice(0, MAX_READERS)) {
    const box = drawReader(sheet, world, reader, { x, y, width: room.width - x - 2 });
    const to = { x, y: y + (box.height > 70 ? 60 : box.height / 2) };
    const start = isNarrow ? { x: 10, y: top + source.height } : { x: width + 2, y: top + 60 };
    const bend = isNarrow ? start.x : width + 26;
    sheet.line([start, { x: bend, y: start.y }, { x: bend, y: to.y }, to], {
      stroke: 'ink-soft',
      strokeWidth: 2,
      arrow: true,
    });
    y += box.height + GAP;
  }
  if (facts.readers.length > MAX_READERS) {
    const more = t('morePods', { count: facts.readers.length - MAX_READERS });
    sheet.paragraph(more, { x, y, maxWidth: room.width - x, ...SOFT });
    sheet.say(more);
  }
  return sheet.finish();
}
