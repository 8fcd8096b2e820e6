// One key in etcd, with a document for each of its values.
import { translate } from '../../i18n/index.ts';
import type { Rect } from '../drawing/model.ts';
import { CARD, CODE, LABEL } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { caughtUp, drawEtcd, type Keys } from './draw-keys.ts';
import type { Etcd } from './members.ts';
import { isCompacted, type KeyHistory, type Version } from './revisions.ts';
import { mainFieldsOf } from './values.ts';

const [PAD, GAP, TOP, BOTTOM] = [10, 8, 50, 32];
const [LEAST_CARD, MOST_CARD] = [116, 240];
const FIELDS = 2;
export const KEY_HISTORY_HEIGHT = 208;

interface Card {
  readonly version: Version;
  readonly state: 'current' | 'old' | 'compacted' | 'deleted';
  /** For an old value, the revisions at which a read returns it. */
  readonly revisions: string;
  /** The last two values are open, and an earlier one while it's selected. A pod's whole life is open. */
  readonly isOpen: boolean;
}

function cardsOf(history: KeyHistory, selected: Version | undefined, compactRevision: number): Card[] {
  const isPod = history.key.startsWith('pods/');
  // A pod's card has only its node and its phase, which many of its writes don't change.
  const faces = history.versions.map(
    (version) =>
      version.record &&
      mainFieldsOf(history, version)
        .map(({ value }) => value)
        .join(),
  );
  const versions = history.versions.filter(
    (_, at, all) => !isPod || at === all.length - 1 || faces[at] !== faces[at - 1],
  );
  return versions.map((version, at, all) => {
    const next = all[at + 1];
    const isGone = isCompacted({ ...history, versions }, version, compactRevision);
    const state = !version.record ? 'deleted' : isGone ? 'compacted' : next ? 'old' : 'current';
    const range =
      state === 'old' ? [Math.max(version.revision, compactRevision), next!.revision - 1] : [version.revision];
    return {
      version,
      state,
      revisions: [...new Set(range)].join('–'),
      isOpen: isPod || at >= all.length - 2 || version === selected,
    };
  });
}

function drawCard(sheet: Sheet, keys: Keys, { version, state, revisions, isOpen }: Card, box: Rect): void {
  const t = translate('controlPlaneView');
  const history = keys.histories[0]!;
  const [isCurrent, isReadable] = [state === 'current', state === 'current' || state === 'old'];
  const fields = isReadable && isOpen ? mainFieldsOf(history, version).slice(0, FIELDS) : [];
  const note = !isReadable ? t('history.unreadable') : isOpen ? '' : t('history.select');
  const title = t('history.revision', { revisions });
  const values = fields.map(({ path, value = t('history.unset') }) => `${path}: ${value}`).join(', ');
  const description = `${t(`history.${state}`)}. ${note || values}`;
  const name = t('etcd.version', { key: history.path, revision: revisions });
  const press = { isPressed: version === keys.selected, onPress: () => keys.onSelect(version) };
  sheet.thing({ ...box, name, description, part: `value/${state}`, ...press }, () => {
    const paint = isCurrent ? 'accent' : 'ink-soft';
    const at = { x: box.x + 7, maxWidth: box.width - 12 };
    const fits = (text: string, size: 12 | 15 | 18, mono: boolean): boolean =>
      sheet.widthOf(text, { size, mono, bold: true }) <= at.maxWidth;
    const fill = isReadable ? 'card' : 'well';
    sheet.shape('document', box, { fill, stroke: isCurrent ? 'accent' : CARD.stroke, dashed: !isReadable });
    sheet.text(t(`history.${state}`), { ...at, y: box.y + 5, ...LABEL, paint });
    sheet.text(fits(title, 12, false) ? title : revisions, { ...at, y: box.y + 22, ...LABEL });
    if (note) sheet.paragraph(note, { ...at, y: box.y + 56, size: 12, paint: isReadable ? 'accent' : 'ink-soft' });
    const pitch = (box.height - 46) / FIELDS;
    fields.forEach(({ path, value = t('history.unset'), isChanged }, index) => {
      const y = box.y + 44 + index * pitch + (pitch - 40) / 2;
      const size = ([18, 15] as const).find((one) => fits(value, one, true)) ?? 12;
      const ink = isChanged && isCurrent ? 'accent' : 'ink';
      sheet.text(path, { ...at, y, ...CODE, paint: 'ink-soft' });
      sheet.text(value, { ...at, y: y + 16, size, mono: true, bold: true, paint: ink });
    });
  });
  sheet.say(`${title}: ${description}`);
}

/** Draws the first key's values. If they don't all fit, it keeps the oldest that can be read, and the newest. */
export function drawKeyHistory(sheet: Sheet, etcd: Etcd, keys: Keys, box: Rect): void {
  const t = translate('controlPlaneView');
  const history = keys.histories[0]!;
  const compactRevision = etcd.store?.compactRevision ?? 0;
  const inner = box.width - 2 * PAD;
  const all = cardsOf(history, keys.selected, compactRevision);
  const ranked = new Set([all.at(-1), all.find(({ state }) => state === 'old') ?? all[0], ...all.toReversed()]);
  const kept = [...ranked].slice(0, Math.floor((inner + GAP) / (LEAST_CARD + GAP)));
  const cards = all.filter((card) => kept.includes(card));
  const step = Math.min(MOST_CARD, (inner + GAP) / cards.length);
  const center = { x: box.x + box.width / 2, align: 'center', maxWidth: inner } as const;
  drawEtcd(sheet, caughtUp(etcd, keys), box);
  sheet.text(history.path, { ...center, y: box.y + 26, size: 15, mono: true, bold: true });
  sheet.say(history.path);
  cards.forEach((card, at) => {
    const x = center.x + (at - cards.length / 2) * step + GAP / 2;
    drawCard(sheet, keys, card, { x, y: box.y + TOP, width: step - GAP, height: box.height - TOP - BOTTOM });
  });
  const note = [
    ...(cards.length < all.length ? [t('history.some', { shown: cards.length, total: all.length })] : []),
    ...(compactRevision > 0 ? [t('etcd.compactedUpTo', { revision: compactRevision })] : []),
  ].join(' · ');
  if (!note) return;
  sheet.text(note, { ...center, y: box.y + box.height - 25, ...LABEL });
  sheet.say(note);
}
