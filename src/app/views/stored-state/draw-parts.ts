// What the Storage, Configuration and Desired state views share.
import { Box, File, Folder } from 'lucide-react';
import type { FileListing, ObjectRecord } from '../../../protocol/index.ts';
import { podStateOf, podStatusOf } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { World } from '../../state/index.ts';
import type { Tone } from '../../ui/index.ts';
import { rightOf } from '../../kit/look/geometry.ts';
import type { Paint, Rect } from '../drawing/model.ts';
import { badgeWidth, drawNode, drawPod, drawStatus, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';

const FILE_HEIGHT = 19;

/** A narrow pod has its status under its name. */
export const podTitleHeight = (width: number): number => (width < 260 ? 52 : 30);

/** Draws and says what is going on, and returns the height that it takes. */
export function drawHeadline(sheet: Sheet, text: string, paint: Paint, size: 13 | 15): number {
  sheet.say(text);
  return sheet.paragraph(text, { x: 4, y: 2, maxWidth: sheet.room.width - 8, size, bold: true, paint }) + 10;
}

/** Draws a node, or for a pod that has none, an outline. `label` is the node's short name, or the outline's text. */
export function drawHost(sheet: Sheet, world: World, node: string, box: Rect, label: string): void {
  if (node !== '') return drawNode(sheet, world, node, box, { label });
  sheet.shape('box', box, { stroke: 'ink-faint', dashed: true });
  sheet.text(label, { x: box.x + 8, y: box.y + 6, ...NOTE });
}

/** Draws a pod's outline with its name, a note, and its status unless it's simply running. `draw` fills the rest. */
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
  const hasStatus = isStacked || tone !== 'ok' || status !== 'Running';
  const badge = Math.min(badgeWidth(sheet, status, tone), isStacked ? box.width - 14 : box.width * 0.6);
  const title = (): void => {
    const hasIcon = isStacked || !hasStatus;
    const room = box.width - (hasIcon ? 18 : badge) - 20;
    const paint = isGone ? 'ink-soft' : (`workload:${versionOf(record)}` as const);
    if (hasIcon) sheet.icon(Box, { x: rightOf(box) - 23, y: box.y + 9 }, 14, paint);
    const name = sheet.text(shortPodName(view.name), { x: box.x + 9, y: box.y + 7.5, bold: true, maxWidth: room });
    if (sheet.widthOf(note, NOTE) <= room - name.width - 10)
      sheet.text(note, { x: name.x + name.width + 10, y: box.y + 8, ...NOTE });
    const at = isStacked ? { x: box.x + 7, y: box.y + 28 } : { x: box.x + box.width - 7 - badge, y: box.y + 6 };
    if (hasStatus) drawStatus(sheet, status, tone, { ...at, maxWidth: badge });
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
    sheet.text(rest, { x: box.x, y: box.y + shown.length * FILE_HEIGHT, maxWidth: box.width, ...NOTE });
}
