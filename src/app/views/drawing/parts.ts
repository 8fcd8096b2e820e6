// The things that several views draw, so that each looks the same everywhere.
import { Box, Check, Clock, PowerOff, Server, Trash2, X, type LucideIcon } from 'lucide-react';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { isPoweredOff, nodeHealthOf } from '../../../read-cluster/nodes.ts';
import { isTerminating, keyOf } from '../../../read-cluster/objects.ts';
import { describePod, podStateOf, podStatusOf } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import { nameParts, workloadLabel } from '../../../read-cluster/pod-names.ts';
import { componentIcon } from '../../kit/look/component-icons.ts';
import { rightOf, squareAt } from '../../kit/look/geometry.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { World } from '../../state/index.ts';
import type { Tone } from '../../ui/index.ts';
import type { Paint, PodItem, PodState, Point, Rect, Style, Thing } from './model.ts';
import type { Sheet } from './sheet.ts';

export const BADGE_HEIGHT = 20;
/** The height of the line with a node's or a component's name. */
export const HEADER_HEIGHT = 26;
/** A card at rest. Only the current subject gets an `accent` border, and only a state gets a tone. */
export const CARD = { fill: 'card', stroke: 'edge-strong' } as const;
/** Secondary text. */
export const NOTE = { size: 12, paint: 'ink-soft' } as const;
/** Small text: plain, bold, and as Kubernetes would print it. */
export const SMALL = { size: 12 } as const;
export const LABEL = { size: 12, bold: true } as const;
export const CODE = { size: 12, mono: true } as const;
/** A link that is in use, and one that isn't. */
export const ARROW = { stroke: 'accent', strokeWidth: 2, arrow: true } as const;
export const IDLE = { stroke: 'wire', dashed: true } as const;

type Line = Point & { readonly width: number };

/** The points of a horizontal line at `y`, and of a vertical line at `x`. */
export const across = (y: number, ...xs: number[]): Point[] => xs.map((x) => ({ x, y }));
export const down = (x: number, ...ys: number[]): Point[] => ys.map((y) => ({ x, y }));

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
    const hasIcon = icon !== Box || sheet.widthOf(label, { bold: true }) <= width - 30;
    if (hasIcon) sheet.icon(icon, { x: x + width - 20, y: top + 1.5 }, 14);
    sheet.text(label, { x: x + 7, y: top, bold: true, maxWidth: width - (hasIcon ? 30 : 12) });
    if (hasDetail) sheet.text(detail, { x: x + 7, y: top + 17, size: 12, mono: true, maxWidth: width - 12 });
  };
  const description = [describePod(view), options.note].filter(Boolean).join(', ');
  const facts = {
    key: keyOf(record),
    name: view.name,
    version: versionOf(record),
    status: view.status,
    part: options.part,
  };
  sheet.pod({ x, y, width, height, ...facts, state, isOpen, description }, options.draw ?? face);
}

export interface HeaderOptions {
  /** Replaces the name. */
  readonly label?: string;
  /** Goes at the right end, if there is room. */
  readonly note?: string;
}

/** Draws an icon and a name in a line `HEADER_HEIGHT` high. The icon gives way to the name. Returns the name's box. */
export function drawTitle(sheet: Sheet, [icon, paint]: [LucideIcon, Paint], name: string, at: Line): Rect {
  const { x, y, width } = at;
  const left = sheet.widthOf(name, { bold: true }) <= width - 32 ? 27 : 6;
  if (left > 6) sheet.icon(icon, { x: x + 8, y: y + 6 }, 14, paint);
  return sheet.text(name, { x: x + left, y: y + 4.5, bold: true, paint: 'ink', maxWidth: width - left - 4 });
}

/** Draws a node's name and status as the node's `group`. The default `note` is the STATUS of `kubectl get nodes`. */
export function drawNodeHeader(sheet: Sheet, world: World, name: string, at: Line, options: HeaderOptions = {}): void {
  const record = world.object(`nodes/${name}`);
  const isOff = isPoweredOff(world, name);
  const status = isOff ? translate('views')('noPower') : (record?.node?.status ?? '');
  const { label = name, note = status } = options;
  const box = { x: at.x, y: at.y, width: at.width, height: HEADER_HEIGHT };
  sheet.thing({ ...box, name, description: status, target: { kind: 'object', key: `nodes/${name}` } }, () => {
    const isReady = !isOff && nodeHealthOf(record).tone === 'ok';
    // A node that isn't Ready keeps its sign, even if that shortens its name.
    const width = box.width - (isReady ? 0 : 20);
    const free = rightOf(box) - rightOf(drawTitle(sheet, [Server, 'ink-soft'], label, { ...box, width })) - 26;
    const text = sheet.widthOf(note, NOTE) + 4 <= free ? note : '';
    const x = sheet.text(text, { x: rightOf(box) - (text ? 8 : 2), y: box.y + 5, align: 'end', ...NOTE }).x - 18;
    if (!isReady) sheet.icon(isOff ? PowerOff : X, { x, y: box.y + 6 }, 14, isOff ? 'ink' : 'bad');
    else if (free >= 0) sheet.shape('pill', { x: x + 4, y: box.y + 9, width: 8, height: 8 }, { fill: 'ok-fill' });
  });
}

/** Draws a node as a card with its header at the top. */
export function drawNode(sheet: Sheet, world: World, name: string, box: Rect, options?: HeaderOptions): void {
  sheet.shape('box', box, isPoweredOff(world, name) ? { ...CARD, fill: 'no-power' } : CARD);
  drawNodeHeader(sheet, world, name, box, options);
}

/** The style of a component's card, and the color of its icon. */
const COMPONENT_LOOKS = {
  running: [CARD, 'accent'],
  subject: [{ ...CARD, stroke: 'accent' }, 'accent'],
  stopped: [{ fill: 'bad-soft', stroke: 'bad-fill', dashed: true }, 'bad'],
  absent: [{ stroke: 'ink-soft', dashed: true }, 'ink-soft'],
} as const;

export interface ComponentOptions extends HeaderOptions {
  readonly state?: keyof typeof COMPONENT_LOOKS;
  /** A second line, under the name. An empty one leaves that line to the caller. */
  readonly detail?: string;
  /** Makes only the header a `thing`, for a card with other things in it. */
  readonly header?: Omit<Thing, keyof Rect> & { readonly width?: number };
}

/**
 * Draws a component, such as `kube-apiserver` or `etcd`, as a card with its icon and name at the top. A card that is too
 * low for anything else has them in the middle. Wrap it in a `thing` to make it selectable. Returns the name's box.
 */
export function drawComponent(sheet: Sheet, component: string, box: Rect, options: ComponentOptions = {}): Rect {
  const { label = component, note = '', state = 'running', detail, header } = options;
  const [style, paint] = COMPONENT_LOOKS[state];
  const isLow = detail === undefined && box.height < HEADER_HEIGHT + 16;
  const y = box.y + (isLow ? (box.height - HEADER_HEIGHT) / 2 : Math.min(1, (box.height - 40) / 2));
  let name = box;
  const draw = (): void => {
    name = drawTitle(sheet, [componentIcon(component), paint], label, { ...box, y });
    if (sheet.widthOf(note, NOTE) <= rightOf(box) - rightOf(name) - 16)
      sheet.text(note, { x: rightOf(box) - 8, y: y + 5, align: 'end', ...NOTE });
  };
  sheet.shape('box', box, style);
  if (header) sheet.thing({ ...box, y, height: HEADER_HEIGHT, ...header }, draw);
  else draw();
  sheet.text(detail ?? '', { x: box.x + 8, y: y + 22, maxWidth: box.width - 12, ...NOTE });
  return name;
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

/** Like `drawBadge`, but a healthy state is only a dot and a word, as on a node. */
export function drawStatus(sheet: Sheet, text: string, tone: Tone, at: Point & { readonly maxWidth: number }): void {
  if (tone !== 'ok') return void drawBadge(sheet, text, tone, at);
  sheet.shape('pill', { x: at.x + 6, y: at.y + 6, width: 8, height: 8 }, { fill: 'ok-fill' });
  sheet.text(text, { x: at.x + 20, y: at.y + 2, maxWidth: at.maxWidth - 20, ...NOTE });
}

/** Draws an icon on a circle. A circle under 12 px has no room for it. */
export function drawSign(sheet: Sheet, icon: LucideIcon, center: Point, size: number, style: Style): void {
  const face = squareAt(center, Math.min(14, size - 4));
  sheet.shape('pill', squareAt(center, size), style);
  if (size >= 12) sheet.icon(icon, face, face.width, 'card');
}

/** Draws a button with an icon or a word on it. */
export function drawButton(sheet: Sheet, button: Thing, face: LucideIcon | string): void {
  const [x, y] = [button.x + button.width / 2, button.y + button.height / 2];
  sheet.thing({ ...button, isControl: true }, () => {
    sheet.shape('box', button, { ...CARD, fill: button.isPressed ? 'accent-soft' : 'card', radius: 7 });
    if (typeof face === 'string') sheet.text(face, { x, y: y - 8, align: 'center', ...LABEL });
    else sheet.icon(face, squareAt({ x, y }, 14), 14);
  });
}
