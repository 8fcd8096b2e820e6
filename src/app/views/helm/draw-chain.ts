// The upper part of the view: the two sources of values, the template lines and the rendered lines.
import { translate } from '../../i18n/index.ts';
import type { Point, Rect } from '../drawing/model.ts';
import { CARD, CODE, down, LABEL, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { HelmFacts } from './facts.ts';
import { drawPieces, joined, LOOKS, piecesWidth } from './pieces.ts';
import type { Piece, Source, TracedLine, TracedValue } from './values.ts';

export interface Spacing {
  readonly isWide: boolean;
  readonly header: number;
  readonly row: number;
  readonly padding: number;
  /** Between the rows of cards. */
  readonly gap: number;
}

interface Row {
  readonly pieces: readonly Piece[];
  readonly note?: string;
  readonly isStruck?: boolean;
  /** Its note is never left out. */
  readonly isWarning?: boolean;
  /** The template line that this value goes to. */
  readonly feeds?: TracedLine | undefined;
}

interface Card {
  readonly title: string;
  readonly aside: string;
  readonly rows: readonly Row[];
}

const CARDS = ['defaults', 'values', 'template', 'manifest'] as const;
type CardName = (typeof CARDS)[number];
type Cards<T> = Readonly<Record<CardName, T>>;

function cardsOf(facts: HelmFacts, values: readonly TracedValue[], lines: readonly TracedLine[]): Cards<Card> {
  const t = translate('helmView');
  const used = ({ path, line }: TracedValue, text: string, source: Source): Row => ({
    pieces: [{ text: `${path}: ` }, { text, source }],
    feeds: line,
  });
  const struck = (text: string, note: string): Row => ({ pieces: [{ text }], note, isStruck: true });
  const defaults = values.flatMap((one) => {
    if (one.byDefault === undefined) return [];
    if (one.given === undefined) return used(one, one.byDefault, 'defaults');
    return { pieces: [{ text: `${one.path}: ${one.byDefault}` }], note: t('overridden') };
  });
  const given = values.flatMap((one) => {
    if (one.given !== undefined && one.isUnused)
      return { pieces: [{ text: `${one.path}: ${one.given}` }], note: t('unused'), isWarning: true };
    if (one.given !== undefined) return used(one, one.given, 'values');
    return one.dropped === undefined ? [] : struck(`${one.path}: ${one.dropped}`, t('notGiven'));
  });
  const card = (name: CardName, aside: string, rows: readonly Row[], note: string): Card => ({
    title: t(`card.${name}`),
    aside,
    rows: rows.length > 0 ? rows : [{ pieces: [], note }],
  });
  const source = (name: Source, usual: string, rows: readonly Row[]): Card => {
    const [shown, total] = [rows.filter(({ isStruck }) => !isStruck).length, facts.totals[name]];
    return card(name, shown < total ? t('some', { shown, total }) : usual, rows, total > 0 ? '…' : t('none'));
  };
  const { number } = facts.selected;
  const files = [...new Set(lines.map(({ file }) => file.replace('templates/', '')))];
  const templates = lines.map(({ template }) => ({ pieces: template }));
  const output = lines.map(({ rendered }) => (rendered ? { pieces: rendered } : { pieces: [], note: t('untraced') }));
  return {
    defaults: source('defaults', 'values.yaml', defaults),
    values: source('values', '--set, -f', given),
    template: card('template', files.join(', '), templates, t('noLine')),
    manifest: facts.install
      ? card('manifest', '', [], t('notRendered'))
      : facts.selected === facts.history.at(-1)
        ? card('manifest', t('revision', { number }), output, t('untraced'))
        : { ...card('manifest', '', output, t('untraced')), title: t('earlierManifest', { number }) },
  };
}

function placeCards(sheet: Sheet, cards: Cards<Card>, { isWide, header, row, gap }: Spacing): Cards<Rect> {
  const { width } = sheet.room;
  // Room for two rows from the start keeps the cards in place when values are added.
  const least = Math.min(2, cards.defaults.rows.length);
  const heightOf = (name: CardName): number => header + Math.max(least, cards[name].rows.length) * row + 2;
  const [upper, lower, height] = [heightOf('defaults'), heightOf('values'), heightOf('template')];
  if (!isWide) {
    const half = { y: 0, width: width / 2 - 3, height: Math.max(upper, lower) };
    const [y, split] = [half.height + gap, Math.round(width * 0.603)];
    return {
      defaults: { ...half, x: 0 },
      values: { ...half, x: width / 2 + 3 },
      template: { x: 0, y, width: split, height },
      manifest: { x: split + 9, y, width: width - split - 9, height },
    };
  }
  const y = Math.max(0, (upper + 8 + lower - height) / 2);
  return {
    defaults: { x: 0, y: 0, width: width * 0.28, height: upper },
    values: { x: 0, y: upper + 8, width: width * 0.28, height: lower },
    template: { x: width * 0.335, y, width: width * 0.385, height },
    manifest: { x: width * 0.75, y, width: width * 0.25, height },
  };
}

function drawRow(
  sheet: Sheet,
  { pieces, note, isStruck = false, isWarning = isStruck }: Row,
  at: Point,
  maxWidth: number,
): void {
  if (note === undefined) return drawPieces(sheet, pieces, at, maxWidth);
  const font = isWarning ? ({ ...LABEL, paint: 'wait' } as const) : NOTE;
  const beside = maxWidth - sheet.widthOf(note, font) - 6;
  const hasNote = isWarning || pieces.length === 0 || piecesWidth(sheet, pieces) <= beside;
  const look = { ...CODE, ...NOTE, struck: isStruck };
  const { width } = sheet.text(joined(pieces), { ...look, ...at, maxWidth: hasNote ? beside : maxWidth });
  if (hasNote) sheet.text(note, { ...font, x: at.x + (width && width + 6), y: at.y, maxWidth });
}

function drawCard(sheet: Sheet, name: CardName, { title, aside, rows }: Card, box: Rect, spacing: Spacing): void {
  const { isWide, header, row, padding } = spacing;
  const texts = rows.map(({ pieces, note }) =>
    note && pieces[0] ? `${joined(pieces)} (${note})` : (note ?? joined(pieces)),
  );
  const description = texts.join('; ');
  sheet.say(`${title}${aside && ` (${aside})`}: ${description}`);
  sheet.thing({ ...box, name: title, description, part: `helm/${name}` }, () => {
    sheet.shape('document', box, CARD);
    const [x, y, maxWidth] = [box.x + padding, box.y + (header - 18) / 2, box.width - 2 * padding];
    const paint = name === 'values' ? 'accent' : 'ink';
    const { width } = sheet.text(title, { x, y, maxWidth, paint, bold: true, size: isWide ? 13 : 12 });
    const left = maxWidth - width - 10;
    if (left >= Math.min(120, sheet.widthOf(aside, NOTE)))
      sheet.text(aside, { ...NOTE, x: x + width + 6, y: y + Number(isWide), maxWidth: left });
    rows.forEach((one, at) => drawRow(sheet, one, { x, y: box.y + header + at * row }, maxWidth));
  });
}

/** Draws the first `count` values. Returns the rendered manifest's box, and the lower edge of all cards. */
export function drawChain(
  sheet: Sheet,
  facts: HelmFacts,
  count: number,
  spacing: Spacing,
): { readonly manifest: Rect; readonly bottom: number } {
  // In the order of their names, values keep their places from one revision to the next.
  const values = facts.values.slice(0, count).sort((a, b) => (a.path < b.path ? -1 : 1));
  sheet.omit('keys', facts.values.length - values.length);
  const lines = [...new Set(values.flatMap(({ line }) => line ?? []))];
  const cards = cardsOf(facts, values, lines);
  const boxes = placeCards(sheet, cards, spacing);
  const { template, manifest } = boxes;
  const start = ({ x, y }: Rect, at: number): Point => ({ x, y: y + spacing.header + at * spacing.row + 8 });
  const end = (box: Rect, at: number): Point => ({ ...start(box, at), x: box.x + box.width });
  const wire = (source: Source) => ({ stroke: LOOKS[source].line, strokeWidth: 2, arrow: true });
  for (const source of ['defaults', 'values'] as const) {
    const [box, { rows }] = [boxes[source], cards[source]];
    const x = source === 'values' ? box.x + 16 : box.width / 2;
    if (!spacing.isWide && rows.some(({ feeds }) => feeds)) sheet.line(down(x, box.height, template.y), wire(source));
    for (const [at, { feeds }] of rows.entries())
      if (spacing.isWide && feeds)
        sheet.line([end(box, at), start(template, lines.indexOf(feeds))], { ...wire(source), curve: 'x' });
  }
  for (const [at, { rendered }] of lines.entries()) {
    const source = rendered?.some((piece) => piece.source === 'values') ? 'values' : 'defaults';
    if (rendered) sheet.line([end(template, at), start(manifest, at)], wire(source));
  }
  for (const name of CARDS) drawCard(sheet, name, cards[name], boxes[name], spacing);
  return { manifest, bottom: Math.max(...CARDS.map((name) => boxes[name].y + boxes[name].height)) };
}
