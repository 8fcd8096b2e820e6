import { ArrowRight } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import type { Rect } from '../drawing/model.ts';
import { NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Version } from './facts.ts';

const ARROW_WIDTH = 18;

/**
 * Draws a version, after the one that it replaced if there is room. Only one that needs attention is on a tile.
 * `drawCard` draws the card that it's in, and returns the part of `whole` that is left.
 */
export function drawVersion(
  sheet: Sheet,
  name: string,
  version: Version,
  whole: Rect,
  drawCard = (): Rect => whole,
): void {
  const t = translate('versionsView');
  const { now, before, next, actor, isStopped } = version;
  const note = isStopped ? t('stopped') : next && t('restart', { version: next });
  const description = [before ? `${before} → ${now}` : now, note].filter(Boolean).join(', ');
  sheet.say(`${name}: ${description}`);
  sheet.thing({ ...whole, name, description, ...(actor && { target: { kind: 'actor', key: actor } }) }, () => {
    const box = drawCard();
    if (note)
      sheet.shape('box', box, { fill: 'wait-soft', radius: 6, ...(isStopped && { stroke: 'wait', dashed: true }) });
    const hasNote = note && box.height >= 36 && sheet.widthOf(note, { size: 12 }) <= box.width - 4;
    const font = {
      size: box.height < 24 ? 13 : hasNote || box.width < 90 || box.height < 36 ? 15 : 18,
      bold: true,
      paint: note ? 'wait' : before ? 'accent' : 'ink',
    } as const;
    const old = { ...NOTE, struck: true };
    const [center, middle] = [box.x + box.width / 2, box.y + box.height / 2 - (hasNote ? 8 : 0)];
    const noted = `${now} · ${note}`;
    if (note && !hasNote && sheet.widthOf(noted) <= box.width - 8)
      return void sheet.text(noted, { x: center, y: middle - 8.5, align: 'center', paint: 'wait' });
    const width = sheet.widthOf(now, font);
    const wanted = before ? sheet.widthOf(before, old) + ARROW_WIDTH : 0;
    const lead = wanted + width <= box.width - 8 ? wanted : 0;
    const x = center - (lead + width) / 2;
    if (lead > 0) {
      sheet.text(before!, { x, y: middle - 8, ...old });
      sheet.icon(ArrowRight, { x: x + lead - ARROW_WIDTH + 3, y: middle - 6 }, 12, 'ink-soft');
    }
    sheet.text(now, { x: x + lead, y: middle - font.size / 2 - 2, ...font });
    if (hasNote) sheet.text(note, { x: center, y: middle + 10, align: 'center', size: 12, paint: 'wait' });
  });
}
