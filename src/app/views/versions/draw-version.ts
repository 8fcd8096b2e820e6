import { ArrowRight } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import type { Rect } from '../drawing/model.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Version } from './facts.ts';

const ARROW = 18;

/** Draws a version on a tile that turns green with its upgrade. The old version stays beside it if there is room. */
export function drawVersion(sheet: Sheet, name: string, version: Version, box: Rect): void {
  const t = translate('versionsView');
  const { now, before, next, actor, isStopped } = version;
  const note = isStopped ? t('stopped') : next && t('restart', { version: next });
  const description = [before ? `${before} → ${now}` : now, note].filter(Boolean).join(', ');
  const tone = note ? 'wait' : before ? 'ok' : undefined;
  sheet.say(`${name}: ${description}`);
  sheet.thing({ ...box, name, description, ...(actor && { target: { kind: 'actor', key: actor } }) }, () => {
    sheet.shape('box', box, {
      fill: tone ? `${tone}-soft` : 'card',
      stroke: tone ?? 'edge-strong',
      dashed: isStopped === true,
      radius: 6,
    });
    const hasNote = note && box.height >= 36 && sheet.widthOf(note, { size: 12 }) <= box.width - 4;
    const font = {
      size: box.height < 24 ? 13 : hasNote || box.width < 90 || box.height < 36 ? 15 : 18,
      bold: true,
      paint: tone ?? 'ink',
    } as const;
    const old = { size: 12, paint: 'ink-soft', struck: true } as const;
    const [center, middle] = [box.x + box.width / 2, box.y + box.height / 2 - (hasNote ? 8 : 0)];
    const noted = `${now} · ${note}`;
    if (note && !hasNote && sheet.widthOf(noted) <= box.width - 8)
      return void sheet.text(noted, { x: center, y: middle - 8.5, align: 'center', paint: 'wait' });
    const width = sheet.widthOf(now, font);
    const wanted = before ? sheet.widthOf(before, old) + ARROW : 0;
    const lead = wanted + width <= box.width - 8 ? wanted : 0;
    const x = center - (lead + width) / 2;
    if (lead > 0) {
      sheet.text(before!, { x, y: middle - 8, ...old });
      sheet.icon(ArrowRight, { x: x + lead - ARROW + 3, y: middle - 6 }, 12, 'ink-soft');
    }
    sheet.text(now, { x: x + lead, y: middle - font.size / 2 - 2, ...font });
    if (hasNote) sheet.text(note, { x: center, y: middle + 10, align: 'center', size: 12, paint: 'wait' });
  });
}
