import { Check, Clock, File, FileLock, SquareTerminal } from 'lucide-react';
import { createdUs } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { clockText, translate } from '../../i18n/index.ts';
import { sum } from '../../kit/look/geometry.ts';
import type { World } from '../../state/index.ts';
import type { Drawing, Figure, Level, Paint, Rect, Room } from '../drawing/model.ts';
import { ARROW, CARD, down, LABEL, NOTE } from '../drawing/parts.ts';
import { Sheet } from '../drawing/sheet.ts';
import { objectTarget, oneLine } from '../drawing/values.ts';
import { isOld, type ConfigFacts, type Entry, type Holding, type Reader } from './config-facts.ts';
import { drawHeadline, drawOpenPod, podTitleHeight } from './draw-parts.ts';

const [DOCUMENT_TITLE_HEIGHT, PANEL_TITLE_HEIGHT, NOTE_HEIGHT, GAP] = [46, 28, 18, 8];

interface Detail {
  /**
   * Where the pods are. `tall` is `beside` with a pod's panels one under the other. The `tight` arrangements have no
   * headline, `tight-beside` has one panel in each pod, and `tight-rows-under` only a line. `low` is `beside` with a
   * panel's note on its title's line.
   */
  readonly arrangement: 'tall' | 'beside' | 'low' | 'under' | 'tight-under' | 'tight-rows-under' | 'tight-beside';
  /** How many keys the document has at most, and how many each panel. */
  readonly entries: number;
  readonly holdings: number;
}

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
  sheet.shape('box', tag, { fill: tone ? 'wait-soft' : 'card', stroke: tone ?? CARD.stroke, radius: 6 });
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
  if (note) sheet.text(note, { x: box.x, y: box.y + 28, ...LABEL, paint: 'ink', maxWidth: box.width });
  sheet.say(`${name}: ${text}. ${note ?? ''}`.trim());
}

/** Draws the ConfigMap or Secret with its current values, and returns its box. */
function drawDocument(sheet: Sheet, facts: ConfigFacts, at: Omit<Rect, 'height'>, detail: Detail): Rect {
  const t = translate('dataView');
  const { key, kind, name, exists, entries } = facts;
  const shown = entries.slice(0, detail.entries);
  const note = !exists ? t('notFound') : entries.length === 0 ? t('noKeys') : '';
  const isLow = /^tight.*under/.test(detail.arrangement);
  const titleHeight = isLow ? 28 : DOCUMENT_TITLE_HEIGHT;
  sheet.omit('keys', entries.length - shown.length);
  const height = titleHeight + sum(shown.map(entryHeight)) + (note ? 22 : isLow ? -2 : 4);
  const box = { ...at, height };
  const description = exists ? t(kind === 'Secret' ? 'hidden' : 'keys', { count: entries.length }) : note;
  sheet.say(`${kind} ${name}: ${description}`);
  sheet.thing({ ...box, name: `${kind} ${name}`, description, ...(exists && { target: objectTarget(key) }) }, () => {
    sheet.shape('document', box, exists ? CARD : { ...CARD, stroke: 'bad', dashed: true });
    sheet.icon(
      kind === 'Secret' ? FileLock : File,
      { x: box.x + 10, y: box.y + (isLow ? 5 : 11) },
      isLow ? 20 : 24,
      'ink-soft',
    );
    const label = sheet.text(kind, { x: box.x + 40, y: box.y + 6, ...NOTE });
    const left = isLow ? 46 + label.width : 40;
    sheet.text(name, {
      x: box.x + left,
      y: box.y + (isLow ? 4 : 22),
      size: 15,
      bold: true,
      maxWidth: box.width - left - 10,
    });
    let y = box.y + titleHeight + 2;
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

const panelHeight = ({ holdings: { length } }: Panel, { holdings: limit, arrangement }: Detail): number =>
  PANEL_TITLE_HEIGHT + Math.min(length, limit) * 28 + (arrangement === 'low' ? 0 : NOTE_HEIGHT) + 4;

const isCurrent = (holdings: readonly Holding[]): boolean => holdings.every(({ state }) => state === 'current');

function drawPanel(sheet: Sheet, { kind, holdings }: Panel, box: Rect, { holdings: limit, arrangement }: Detail): void {
  const t = translate('dataView');
  const old = holdings.find(isOld);
  const state = old ? (`old.${old.kind}` as const) : isCurrent(holdings) ? 'current' : 'unknown';
  const paint = old ? 'wait' : 'ink-soft';
  const [x, width] = [box.x + 8, box.width - 16];
  const shown = holdings.slice(0, limit);
  sheet.omit('details', holdings.length - shown.length);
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
  const heading = sheet.text(title, { x: x + 18, y: box.y + 10, maxWidth: width - 18, ...NOTE });
  sheet.say(`${title}: ${t(`held.${state}`)}`);
  shown.forEach((holding, at) => {
    const value = holding.value === undefined ? (isOld(holding) ? t('notSet') : '?') : oneLine(holding.value);
    const place = { x, y: box.y + PANEL_TITLE_HEIGHT + at * 28, width };
    const name = isNarrow ? holding.name.replace(/.*\//, '') : holding.name;
    drawPair(sheet, name + (kind === 'files' ? ':' : ' ='), value, place, isOld(holding) ? 'wait' : undefined);
    sheet.say(`${holding.name}: ${value}`);
  });
  const [indent, y] =
    arrangement === 'low' ? [heading.width + 34, box.y + 10] : [0, box.y + box.height - NOTE_HEIGHT - 3];
  const inset = indent + (state === 'unknown' ? 0 : 18);
  if (state !== 'unknown') sheet.icon(old ? Clock : Check, { x: x + indent, y: y + 1 }, 14, paint);
  const font = { size: 12, bold: old !== undefined, paint } as const;
  const note =
    old && sheet.widthOf(t(`held.${state}`), font) > width - inset ? t('held.oldInShort') : t(`held.${state}`);
  sheet.text(note, { x: x + inset, y, maxWidth: width - inset, ...font });
}

/** What a pod holds, in a few words: its first old value, or else its first value. */
function rowText({ holdings }: Reader): string {
  const old = holdings.find(isOld);
  const state = old ? 'oldInShort' : isCurrent(holdings) ? 'current' : 'unknown';
  return `${oneLine((old ?? holdings[0])?.value ?? '?').slice(0, 12)} · ${translate('dataView')(`held.${state}`)}`;
}

/** Draws a pod with what it holds, and returns its box. */
function drawReader(sheet: Sheet, world: World, reader: Reader, at: Omit<Rect, 'height'>, detail: Detail): Rect {
  const t = translate('dataView');
  const { record } = reader;
  const all = panelsOf(reader);
  const isRow = detail.arrangement === 'tight-rows-under';
  const isFirst = ({ holdings }: Panel): boolean => holdings[0] === reader.holdings[0];
  const panels = isRow ? [] : detail.arrangement === 'tight-beside' ? all.filter(isFirst) : all;
  sheet.omit('details', all.length - panels.length);
  const isTall = detail.arrangement === 'tall';
  const heights = panels.map((panel) => panelHeight(panel, detail) + GAP);
  const height = isTall ? sum(heights) : Math.max(0, ...heights);
  const box = { ...at, height: podTitleHeight(at.width) + Math.max(2, height) };
  const pitch = (box.width - GAP) / (isTall ? 1 : Math.max(1, panels.length));
  const note = `${t('created', { time: clockText(createdUs(record)) })} · ${nodeNameOf(record) || t('noNode')}`;
  sheet.say(`${record.object.metadata.name}: ${record.pod?.status}. ${note}`);
  const boxOf = (index: number): Rect => ({
    x: box.x + GAP + (isTall ? 0 : index * pitch),
    y: box.y + podTitleHeight(at.width) + (isTall ? index * heights[0]! : 0),
    width: pitch - GAP,
    height: (isTall ? heights[index]! : height) - GAP,
  });
  const draw = (): void => panels.forEach((panel, index) => drawPanel(sheet, panel, boxOf(index), detail));
  const held = isRow ? rowText(reader) : '';
  if (isRow) sheet.say(held);
  drawOpenPod(sheet, world, record, box, { note: isRow ? held : note, draw });
  return box;
}

/** The pods with old values, but also one that is up to date, to compare them with. */
function keptReaders({ readers }: ConfigFacts, count: number): Reader[] {
  const current = readers.findIndex(({ holdings }) => !holdings.some(isOld));
  return count > 1 && current >= count ? [...readers.slice(0, count - 1), readers[current]!] : readers.slice(0, count);
}

function drawConfig(facts: ConfigFacts, world: World, room: Room, detail: Detail, count: number): Drawing {
  const sheet = new Sheet(room);
  const [isNarrow, isTight] = [detail.arrangement.endsWith('under'), detail.arrangement.startsWith('tight')];
  const hasHeadline = !isTight || count === 0;
  const top = hasHeadline ? drawHeadline(sheet, ...headlineOf(facts), isNarrow || isTight ? 13 : 15) : 2;
  const width = isNarrow ? room.width - 4 : Math.min(320, room.width * (isTight ? 0.45 : 0.3));
  const source = drawDocument(sheet, facts, { x: 2, y: top, width }, detail);
  const x = isNarrow ? 24 : width + (isTight ? 24 : 40);
  let y = isNarrow ? top + source.height + (isTight ? 4 : GAP) : top;
  for (const reader of keptReaders(facts, count)) {
    const box = drawReader(sheet, world, reader, { x, y, width: room.width - x - 2 }, detail);
    const to = { x, y: y + (box.height > 70 ? 60 : box.height / 2) };
    const start = isNarrow ? { x: 10, y: top + source.height } : { x: width + 2, y: top + 60 };
    const bend = isNarrow ? start.x : (width + x) / 2;
    sheet.line([start, ...down(bend, start.y, to.y), to], { ...ARROW, stroke: 'ink-soft' });
    y += box.height + (box.height < 40 ? 3 : GAP);
  }
  sheet.omit('pods', facts.readers.length - count);
  if (!hasHeadline) sheet.omit('details');
  return sheet.finish();
}

/** A ConfigMap or Secret with as many of the pods that use it as fit. Old values and changed keys are kept. */
export function configFigure(facts: ConfigFacts, world: World): Figure {
  const level = (arrangement: Detail['arrangement'], entries: number, holdings: number, least: number): Level => ({
    minWidth: ['tall', 'beside', 'low'].includes(arrangement) ? 600 : 0,
    counts: { least, most: facts.readers.length },
    draw: (room, count) => drawConfig(facts, world, room, { arrangement, entries, holdings }, count),
  });
  const isMixed = new Set(facts.readers.map(({ holdings }) => holdings.some(isOld))).size > 1;
  const hasWidePanels = facts.readers.every((reader) => panelsOf(reader).length < 2);
  const levels = (['beside', 'under'] as const).flatMap((arrangement) => [
    level(arrangement, Infinity, Infinity, 2),
    level(arrangement, 8, 3, 2),
    level(arrangement, 4, 2, 2),
    ...(arrangement === 'under' && isMixed ? [level('tight-under', 1, 1, 2)] : []),
    ...(arrangement === 'under' && (isMixed || hasWidePanels) ? [level('tight-rows-under', 1, 1, 2)] : []),
    level(arrangement, 2, 1, 1),
  ]);
  return {
    subject: facts.key,
    levels: [
      level('tall', Infinity, Infinity, Infinity),
      ...(hasWidePanels ? [level('low', Infinity, Infinity, Infinity)] : []),
      ...levels,
      level('tight-under', 1, 1, 1),
      level('tight-beside', 1, 1, 1),
    ],
  };
}
