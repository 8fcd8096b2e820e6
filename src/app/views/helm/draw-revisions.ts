import { Check, Clock, Undo2, X } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import type { Rect } from '../drawing/model.ts';
import { CARD, LABEL, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { HelmFacts } from './facts.ts';
import { drawPieces } from './pieces.ts';
import type { Revision } from './releases.ts';

export type SelectRevision = (number: number) => void;

const GAP = 5;
/** A card of this height names its status and its values. */
export const FULL_HEIGHT = 98;

function signOf({ status }: Revision) {
  if (status === 'deployed') return { icon: Check, paint: 'ok' } as const;
  if (status === 'failed') return { icon: X, paint: 'bad' } as const;
  return /^pending|ing$/.test(status) ? ({ icon: Clock, paint: 'wait' } as const) : undefined;
}

const rollbackTarget = ({ description }: Revision): string | undefined => /^Rollback to (\d+)$/.exec(description)?.[1];

function drawFace(sheet: Sheet, facts: HelmFacts, revision: Revision, box: Rect): void {
  const t = translate('helmView');
  const { number, status } = revision;
  const [sign, target, summary] = [signOf(revision), rollbackTarget(revision), facts.summaries.get(number)!];
  const [x, y, maxWidth] = [box.x + 6, box.y + 3, box.width - 11];
  if (box.height >= FULL_HEIGHT) {
    sheet.text(t('revision', { number }), { x, y: y + 1, maxWidth, bold: true });
    sheet.text(status, { x, y: y + 18, maxWidth, size: 12, bold: !!sign, paint: sign?.paint ?? 'ink-soft' });
    for (const [at, value] of summary.entries())
      drawPieces(sheet, [{ text: `${value.path.split('.').at(-1)}: ` }, value], { x, y: y + 37 + at * 19 }, maxWidth);
    if (target) sheet.text(t('rollback', { number: target }), { ...NOTE, x, y: y + 75, maxWidth });
    return;
  }
  const left = maxWidth - (sign ? 13 : 0) - (target ? 16 + sheet.widthOf(target, NOTE) : 0);
  const title = [t('revision', { number }), t('short', { number })].find((one) => sheet.widthOf(one, LABEL) <= left);
  const { width } = sheet.text(title ?? String(number), { ...LABEL, x, y });
  if (target) {
    sheet.icon(Undo2, { x: x + width + 3, y: y + 2 }, 12, 'ink-soft');
    sheet.text(target, { ...NOTE, x: x + width + 16, y });
  }
  if (sign) sheet.icon(sign.icon, { x: x + maxWidth - 12, y: y + 2 }, 12, sign.paint);
  const pieces = summary.flatMap((value) => [{ text: ' ' }, value]).slice(1);
  drawPieces(sheet, pieces, { x, y: y + 17 }, maxWidth);
}

function describe(facts: HelmFacts, { number, status, description }: Revision): string {
  const values = facts.summaries.get(number)!.map(({ path, text }) => `${path}: ${text}`);
  return [status, ...values, description].join(', ');
}

/**
 * Draws the revisions in a row, and returns their boxes. If there are too many, it draws the latest one and those around
 * the selected one, so that selecting the first in the row brings earlier ones into sight.
 */
export function drawRevisions(sheet: Sheet, facts: HelmFacts, area: Rect, select: SelectRevision): Map<Revision, Rect> {
  const t = translate('helmView');
  const { history, selected } = facts;
  const [least, most] = area.height >= FULL_HEIGHT ? [92, 136] : [64, 104];
  const count = Math.min(history.length, Math.max(4, Math.floor((area.width + GAP) / (least + GAP))));
  const first = Math.max(0, Math.min(history.length - count, history.indexOf(selected) - 1));
  const shown = [...history.slice(first, first + count - 1), history.at(-1)!];
  const width = Math.min(most, (area.width + GAP) / count - GAP);
  const boxes = new Map(shown.map((one, at) => [one, { ...area, x: area.x + at * (width + GAP), width }]));
  for (const revision of history) {
    const { number } = revision;
    const [name, description, box] = [t('revision', { number }), describe(facts, revision), boxes.get(revision)];
    sheet.say(`${name}: ${description}`);
    if (!box) continue;
    const isPressed = revision === selected;
    const onPress = (): void => select(number);
    sheet.thing({ ...box, name, description, part: `helm/revision-${number}`, isPressed, onPress }, () => {
      const stroke = isPressed ? 'accent' : revision.status === 'failed' ? 'bad' : CARD.stroke;
      sheet.shape('box', box, { ...CARD, stroke, ...(isPressed && { strokeWidth: 2 }) });
      drawFace(sheet, facts, revision, box);
    });
  }
  return boxes;
}
