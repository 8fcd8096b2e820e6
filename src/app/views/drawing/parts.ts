// The things that several views draw, so that each looks the same everywhere.
import { Box, Check, Clock, PowerOff, Trash2, X, type LucideIcon } from 'lucide-react';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { isPoweredOff, nodeHealthOf } from '../../../read-cluster/nodes.ts';
import { isTerminating, keyOf } from '../../../read-cluster/objects.ts';
import { describePod, podStateOf, podStatusOf } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import { nameParts, workloadLabel } from '../../../read-cluster/pod-names.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { World } from '../../state/index.ts';
import type { Tone } from '../../ui/index.ts';
import type { PodItem, PodState, Point, Rect } from './model.ts';
import type { Sheet } from './sheet.ts';

export const BADGE_HEIGHT = 20;
export const NODE_HEADER_HEIGHT = 26;

export interface PodOptions {
  /** The first line. Default: its workload's name. */
  readonly label?: string;
  /** The second line, if there is room for one. Default: its status if it isn't Ready, or else its name's suffix. */
  readonly detail?: string;
  /** Follows its phase in its description. */
  readonly note?: string;
  /** Overrides the state that the world gives it, such as `gone` for a pod that has been deleted. */
  readonly state?: PodState;
  /** Draws only its outline, for a pod with things inside it. */
  readonly isOpen?: boolean;
  /** What a lesson's choice calls the pods in its role. */
  readonly part?: PodItem['part'];
  /** Draws its content instead of the icon and the two lines. It is a button, so that can't include a `thing`. */
  readonly draw?: () => void;
}

/** Draws a pod with as much of its icon, label and detail as its box has room for. */
export function drawPod(sheet: Sheet, world: World, record: ObjectRecord, box: Rect, options: PodOptions = {}): void {
  const view = podStatusOf(record);
  const { suffix } = nameParts(record);
  const { state = podStateOf(world, record), isOpen = false, label = workloadLabel(world, record) } = options;
  const { detail = view.tone === 'ok' || view.status === 'Running' ? suffix : view.status } = options;
  const { x, y, width, height } = box;
  const face = (): void => {
    const isDeleted = isTerminating(record);
    const icon = isDeleted ? Trash2 : state === 'bad' ? X : state === 'dead' ? PowerOff : Box;
    if (Math.min(width, height) < 18) return;
    if (width < 64) return sheet.icon(icon, { x: x + width / 2 - 7, y: y + height / 2 - 7 }, 14);
    const hasDetail = height >= 38 && detail !== '';
    const top = y + Math.min(8, (height - (hasDetail ? 33 : 17)) / 2);
    // The usual icon gives way to the name.
    const left = icon === Box && sheet.widthOf(label, { bold: true }) > width - 30 ? 7 : 25;
    if (left > 7) sheet.icon(icon, { x: x + 7, y: top + 1.5 }, 14);
    sheet.text(label, { x: x + left, y: top, bold: true, maxWidth: width - left - 5 });
    if (hasDetail) sheet.text(detail, { x: x + 7, y: top + 17, size: 12, mono: true, maxWidth: width - 12 });
  };
  const { isStandIn } = view;
  const notes = [options.note, isStandIn && translate('stage')('pod.standIn')];
  const description = [describePod(view), ...notes].filter(Boolean).join(', ');
  const facts = {
    key: keyOf(record),
    name: view.name,
    version: versionOf(record),
    status: view.status,
    part: options.part,
  };
  sheet.pod({ x, y, width, height, ...facts, state, isOpen, isStandIn, description }, options.draw ?? face);
}

/**
 * Draws a node's dark name bar, `NODE_HEADER_HEIGHT` high, as the node's `group`. `note` goes at its right end, if there
 * is room, and defaults to the STATUS column of `kubectl get nodes`.
 */
export function drawNodeHeader(
  sheet: Sheet,
  world: World,
  name: string,
  { x, y, width }: Point & { readonly width: number },
  { label = name, note }: { readonly label?: string; readonly note?: string } = {},
): void {
  const record = world.object(`nodes/${name}`);
  const isOff = isPoweredOff(world, name);
  const status = isOff ? translate('views')('noPower') : (record?.node?.status ?? '');
  const box = { x, y, width, height: NODE_HEADER_HEIGHT };
  sheet.thing({ ...box, name, description: status, target: { kind: 'object', key: `nodes/${name}` } }, () => {
    const { tone } = nodeHealthOf(record);
    sheet.shape('box', box, { fill: isOff ? 'no-power' : 'well', radius: 7 });
    if (isOff) sheet.icon(PowerOff, { x: x + 6, y: y + 6 }, 14, 'ink');
    else if (tone === 'ok') sheet.shape('pill', { x: x + 8, y: y + 8, width: 10, height: 10 }, { fill: 'ok-fill' });
    else sheet.icon(X, { x: x + 6, y: y + 6 }, 14, 'bad');
    const font = { bold: true, paint: 'ink' } as const;
    const title = sheet.text(label, { x: x + 24, y: y + 4.5, maxWidth: width - 28, ...font });
    const right = note ?? status;
    if (sheet.widthOf(right, { size: 12 }) <= width - title.width - 40)
      sheet.text(right, { x: x + width - 8, y: y + 5, align: 'end', size: 12, paint: 'ink-soft' });
  });
}

const badgeIcons: Partial<Record<Tone, LucideIcon>> = { ok: Check, bad: X, wait: Clock };

export const badgeWidth = (sheet: Sheet, text: string, tone: Tone): number =>
  sheet.widthOf(text, { size: 12, bold: true }) + (badgeIcons[tone] ? 30 : 16);

/** Draws a state in a pill, `BADGE_HEIGHT` high, with its tone's icon. Returns its box. */
export function drawBadge(
  sheet: Sheet,
  text: string,
  tone: Tone,
  at: Point & { readonly align?: 'start' | 'center' | 'end'; readonly maxWidth?: number },
): Rect {
  const { y, align = 'start', maxWidth = Infinity } = at;
  const width = Math.min(maxWidth, badgeWidth(sheet, text, tone));
  const x = at.x - (align === 'start' ? 0 : align === 'end' ? width : width / 2);
  const box = { x, y, width, height: BADGE_HEIGHT };
  const icon = badgeIcons[tone];
  sheet.shape('pill', box, { fill: `${tone}-soft` });
  if (icon) sheet.icon(icon, { x: x + 7, y: y + 4 }, 12, tone);
  const inset = icon ? 22 : 8;
  sheet.text(text, { x: x + inset, y: y + 2, size: 12, bold: true, paint: tone, maxWidth: width - inset - 8 });
  return box;
}
