// What the Storage, Configuration and Desired state views share.
import { Box, File, Folder } from 'lucide-react';
import type { FileListing, ObjectRecord } from '../../../protocol/index.ts';
import { podStateOf, podStatusOf } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { World } from '../../state/index.ts';
import type { Tone } from '../../ui/index.ts';
import type { Paint, Rect } from '../drawing/model.ts';
import { badgeWidth, drawBadge, drawPod } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';

const FILE_HEIGHT = 19;
export const SOFT = { size: 12, paint: 'ink-soft' } as const;

/** A narrow pod has its status under its name. */
export const podTitleHeight = (width: number): number => (width < 260 ? 52 : 30);

/** Draws and says what is going on, and returns the height that it takes. */
export function drawHeadline(sheet: Sheet, text: string, paint: Paint, size: 13 | 15): number {
  sheet.say(text);
  return sheet.paragraph(text, { x: 4, y: 2, maxWidth: sheet.room.width - 8, size, bold: true, paint }) + 10;
}

/** Draws a pod's outline with its name, a note and its status. `draw` fills the rest. */
export function drawOpenPod(
  sheet: Sheet,
  world: World,
  record: ObjectRecord,
  box: Rect,
  { isGone = false, note = '', draw }: { readonly isGone?: boolean; readonly note?: string; readonly draw: () => void },
): void {
  const t = translate('dataView');
  const view = podStatusOf(record);
  const state = isGone ? 'gone' : podStateOf(world, record);
  const status = state === 'gone' ? t('deleted') : state === 'dead' ? translate('views')('noPower') : view.status;
  const tone: Tone = state === 'gone' ? 'done' : state === 'dead' ? 'bad' : view.tone;
  const isStacked = podTitleHeight(box.width) > 30;
  const badge = Math.min(badgeWidth(sheet, status, tone), isStacked ? box.width - 14 : box.width * 0.6);
  const title = (): void => {
    const room = box.width - (isStacked ? 0 : badge) - 40;
    sheet.icon(Box, { x: box.x + 9, y: box.y + 8 }, 16, isGone ? 'ink-soft' : `workload:${versionOf(record)}`);
    const name = sheet.text(shortPodName(view.name), { x: box.x + 29, y: box.y + 7.5, bold: true, maxWidth: room });
    if (sheet.widthOf(note, SOFT) <= room - name.width - 10)
      sheet.text(note, { x: name.x + name.width + 10, y: box.y + 8, ...SOFT });
    const at = isStacked ? { x: box.x + 7, y: box.y + 28 } : { x: box.x + box.width - 7 - badge, y: box.y + 6 };
    drawBadge(sheet, status, tone, { ...at, maxWidth: badge });
    draw();
  };
  drawPod(sheet, world, record, box, { state, isOpen: true, draw: title });
}

/** The top level of a volume, with the directories last. Every new disk has `lost+found`, so that is left out. */
export function entriesOf({ files }: FileListing): string[] {
  const names = new Set(files.map(({ name }) => name.replace(/\/.*/, '/')));
  names.delete('lost+found/');
  return [...names].sort((a, b) => Number(a.endsWith('/')) - Number(b.endsWith('/')));
}

export const describeFiles = (listing: FileListing): string =>
  entriesOf(listing).join(', ') || translate('dataView')('noFiles');

/** The height of a list of at most `limit` files. */
export const filesHeight = (listing: FileListing | undefined, limit: number): number =>
  FILE_HEIGHT * Math.max(1, Math.min(limit, linesOf(listing)));

/** A listing that wasn't recorded in full has one more line, which says so. */
export const linesOf = (listing: FileListing | undefined): number =>
  listing ? entriesOf(listing).length + (listing.hasMore ? 1 : 0) : 0;

/** Draws at most `limit` lines. The caller counts the rest, because a disk's files are drawn in several places. */
export function drawFiles(sheet: Sheet, listing: FileListing, box: Rect, limit: number, { isLost = false } = {}): void {
  const t = translate('dataView');
  const entries = entriesOf(listing);
  const shown = entries.slice(0, limit);
  const paint = isLost ? 'bad' : 'ink';
  shown.forEach((name, at) => {
    const y = box.y + at * FILE_HEIGHT;
    sheet.icon(name.endsWith('/') ? Folder : File, { x: box.x, y: y + 1 }, 15, paint);
    sheet.text(name, { x: box.x + 19, y, mono: true, bold: true, paint, struck: isLost, maxWidth: box.width - 19 });
  });
  const rest = listing.hasMore ? t('moreFiles') : entries.length === 0 ? t('noFiles') : '';
  if (shown.length < limit)
    sheet.text(rest, { x: box.x, y: box.y + shown.length * FILE_HEIGHT, maxWidth: box.width, ...SOFT });
}
