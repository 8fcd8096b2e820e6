import { ArrowUp, Cpu, Key, Tag, type LucideIcon } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import { workloadLabel } from '../../../read-cluster/pod-names.ts';
import { sum, type Rect } from '../../kit/look/geometry.ts';
import {
  across,
  BADGE_HEIGHT,
  CODE,
  down,
  drawBadge,
  drawNodeHeader,
  HEADER_HEIGHT,
  LABEL,
  NOTE,
} from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { keepFirst } from '../drawing/values.ts';
import { drawResizes, resizingOf } from './draw-resize.ts';
import type { Bin, Block, Capacity } from './facts.ts';
import { amountText } from './resources.ts';
import type { FitVerdict } from './verdict.ts';
import { drawBlock, drawPreemptor, LABELED, type Scene } from './draw-block.ts';

const INSET = 4;
export const LID_HEIGHT = 20;
export const CHIP_ROW = 28;
export const LINE = 16;
/** Room that a pod would take. */
const OUTLINE = { strokeWidth: 2, dashed: true, radius: 8 } as const;

/** Draws what the namespace filter hides as one block at the bottom, and returns the space above it. */
function drawHidden({ sheet, scale, facts }: Scene, { hidden }: Bin, space: Rect): Rect {
  const height = Math.min(hidden * scale, space.height);
  if (height === 0) return space;
  const box = { ...space, y: space.y + space.height - height, height: Math.max(1, height - 1) };
  sheet.shape('box', box, { fill: 'edge', radius: 4 });
  const at = { x: box.x + 7, y: box.y + Math.min(5, (height - 17) / 2), size: 12, maxWidth: box.width - 14 } as const;
  const values = { amount: amountText(hidden, facts.resource) };
  const [long, short] = [translate('capacity')('hidden', values), translate('capacity')('hiddenShort', values)];
  if (height >= LABELED - 2) sheet.text(sheet.widthOf(long, { size: 12 }) <= at.maxWidth ? long : short, at);
  return { ...space, height: space.height - height };
}

/** Stacks the blocks in a space. A top shelf that is too low for labels gets a caption, if `headroom` allows. */
function drawStack(scene: Scene, blocks: readonly Block[], space: Rect, headroom: number, rim: number): void {
  const { x, y: ceiling, width, height: room } = space;
  const shelves: Block[][] = [];
  const heightOf = (shelf: readonly Block[]): number => scene.scale * sum(shelf.map(({ request }) => request));
  for (const block of blocks.filter(({ request }) => request > 0)) {
    const shelf = shelves.at(-1);
    if (shelf && heightOf(shelf) < LABELED && heightOf([block]) < LABELED) shelf.push(block);
    else shelves.push([block]);
  }
  let floor = ceiling + room;
  for (const shelf of shelves) {
    const height = Math.min(heightOf(shelf), floor - ceiling);
    let left = x;
    for (const block of shelf) {
      const share = (width * heightOf([block])) / heightOf(shelf);
      const gap = (length: number): number => (length > 6 ? 1 : 0);
      const box = {
        x: left,
        y: floor - height,
        width: share - (shelf.length > 1 ? gap(share) : 0),
        height: height - gap(height),
      };
      drawBlock(scene, block, box, rim);
      left += share;
    }
    floor -= height;
  }
  const top = shelves.at(-1);
  if (!top || heightOf(top) >= LABELED - 1 || headroom < 3 * LINE) return;
  const caption = top
    .map(
      ({ pod, request }) =>
        `${scene.labelOf(workloadLabel(scene.world, pod))} ${amountText(request, scene.facts.resource)}`,
    )
    .join(', ');
  scene.sheet.text(caption, { x: x + 3, y: floor - LINE - 2, ...LABEL, maxWidth: width - 6 });
}

/** The room that deferred resizes are waiting for, as an outline on top of the pods. `box` is all that is requested. */
function drawDeferred({ sheet, scale }: Scene, { blocks, hidden, requested }: Bin, box: Rect): void {
  const held = hidden + sum(blocks.map(({ request }) => request));
  const height = box.height - held * scale - 1;
  if (requested > held && height > 0)
    sheet.shape('box', { ...box, height }, { ...OUTLINE, fill: 'wait-soft', stroke: 'wait' });
}

/** The subject as it would sit on this node's pods. It sticks out of a node that is too full. */
function drawGhost(
  { sheet, world, facts, scale, labelOf }: Scene,
  verdict: FitVerdict,
  space: Rect,
  rim: number,
): void {
  const { request, pod } = facts.subject!;
  const height = Math.min(space.height, Math.max(4, request * scale));
  const box = { ...space, y: space.y + space.height - height, height };
  const tone = verdict.fits ? 'ok' : 'bad';
  sheet.shape('box', box, { ...OUTLINE, fill: `${tone}-soft`, stroke: tone });
  if (height < LABELED) return;
  const isCut = request * scale > height + 1;
  if (isCut) sheet.icon(ArrowUp, { x: box.x + 4, y: box.y + 3 }, 14, tone);
  const label = `${labelOf(workloadLabel(world, pod))}?`;
  // The node's rim runs through a pod that doesn't fit, so the label goes above or below it.
  const y = verdict.fits ? box.y + height / 2 - 8 : rim - box.y >= LABELED || rim < box.y ? box.y + 2 : rim + 2;
  if (y + LINE > box.y + height + 1) return;
  sheet.text(label, {
    x: box.x + box.width / 2,
    y,
    align: 'center',
    bold: true,
    paint: tone,
    maxWidth: box.width - 40,
  });
}

/** A taint closes the node like a lid, to which a toleration is the key. */
function drawLid({ sheet }: Scene, { taints }: Bin, isOpen: boolean, box: Rect): void {
  const t = translate('capacity');
  const name = t('taint', { taint: taints.join(', ') });
  sheet.thing({ ...box, name, description: t(isOpen ? 'tolerated' : 'taintHelp') }, () => {
    sheet.shape('box', box, { fill: isOpen ? 'card' : 'wait-soft', stroke: 'wait', dashed: isOpen, radius: 5 });
    const options = { ...CODE, bold: true, paint: 'wait', maxWidth: box.width - (isOpen ? 40 : 8) } as const;
    if (isOpen) sheet.icon(Key, { x: box.x + 4, y: box.y + 3 }, 14, 'ok');
    const whole = taints[0] + (taints.length > 1 ? ` +${taints.length - 1}` : '');
    const text = sheet.widthOf(whole, options) <= options.maxWidth ? whole : whole.replace(/:\w+/, '');
    sheet.text(text, { x: box.x + box.width / 2, y: box.y + 2, align: 'center', ...options });
  });
}

const TILE_PITCH = 28;

/** Pods without a request take no room. They lie at the bottom of the node's `free` space, or in a row under a full node. */
function drawUnsized(scene: Scene, blocks: readonly Block[], free: Rect, { x, y, width }: Rect): void {
  const columns = free.width >= 180 && !scene.facts.isInUse ? 2 : 1;
  const fitInside = Math.ceil(blocks.length / columns) * TILE_PITCH <= free.height;
  const pitch = (free.width + 2) / columns;
  const places = Math.floor((width + 2) / 26);
  const shown = fitInside || blocks.length <= places ? blocks : blocks.slice(0, places - 1);
  shown.forEach((block, at) => {
    const tile = {
      x: free.x + (at % columns) * pitch,
      y: free.y + free.height - (1 + Math.floor(at / columns)) * TILE_PITCH,
    };
    const box = fitInside ? { ...tile, width: pitch - 2 } : { x: x + at * 26, y: y + 3, width: 24 };
    drawBlock(scene, block, { ...box, height: 24 });
  });
  const rest = blocks.length - shown.length;
  const t = translate('capacity');
  const text = rest > 0 ? `+${rest}` : fitInside ? t('unsized', { amount: blocks.length }) : t('noRequest');
  const left = fitInside ? 1 : shown.length * 26 + 1;
  if (rest > 0 || (shown.length > 0 && !scene.facts.isInUse && scene.sheet.widthOf(text, { size: 12 }) <= width - left))
    scene.sheet.text(text, { x: x + left, y: y + 7, ...NOTE });
}

/** Draws a node's score at the top of its column. A node that has one isn't overfull, so nothing else is there. */
function drawScore(sheet: Sheet, name: string, verdict: FitVerdict, { scores, line }: Rows, column: Rect): void {
  const t = translate('capacity');
  const { total, isBest, detail: description } = verdict;
  if (total === undefined || scores === 0) return;
  const { x, y, width } = column;
  const parts = keepFirst(verdict.parts, scores - 1, ({ spread }) => -spread);
  const [paint, fill] = isBest ? (['accent', 'accent'] as const) : (['ink', 'wire'] as const);
  const size = line > 2 * LINE && width >= 170 ? 18 : line > LINE ? 13 : 12;
  sheet.thing({ x, y, width, height: (parts.length + 1) * line, name: t('scoreOf', { name }), description }, () => {
    sheet.text(t('total', { total }), { x, y, size: size > 12 ? 18 : 12, bold: true, paint });
    parts.forEach(({ label, points, most }, row) => {
      const number = sheet.text(String(points), { x: x + width, y: y + (row + 1) * line, size, align: 'end' });
      sheet.text(label, { x, y: number.y, size, maxWidth: number.x - x - 4 });
      const track = { x, y: number.y + number.height - 1, width, height: Math.max(2, line - number.height - 4) };
      sheet.shape('pill', track, { fill: 'card' });
      sheet.shape('pill', { ...track, width: width * Math.min(1, points / most) }, { fill });
    });
  });
}

/** Draws the result in a badge, and under it the reason. */
function drawVerdict({ sheet }: Scene, name: string, { headline, detail, reason, tone }: FitVerdict, box: Rect): void {
  const center = { x: box.x + box.width / 2, align: 'center', maxWidth: box.width } as const;
  const top = box.y + BADGE_HEIGHT + 2;
  const rows = Math.ceil((box.height - BADGE_HEIGHT - 3) / LINE);
  const description = `${headline}. ${detail}`;
  sheet.thing({ ...box, name: translate('capacity')('verdictOf', { name }), description }, () => {
    drawBadge(sheet, headline, tone, { ...center, y: box.y });
    const lines = reason === '' || rows <= 0 ? [] : sheet.wrap(reason, box.width, { size: 12 });
    [...lines.slice(0, rows - 1), lines.slice(rows - 1).join(' ')].forEach((text, row) =>
      sheet.text(text, { ...center, y: top + row * LINE, paint: tone, size: 12 }),
    );
  });
}

/** The lines under a node's name: its labels and its GPUs. */
export const traitsOf = ({ labels, gpus }: Bin): (readonly [LucideIcon, string])[] => [
  ...(labels.length > 0 ? [[Tag, labels.join(' ')] as const] : []),
  ...(gpus > 0 ? [[Cpu, translate('capacity')('gpus', { count: gpus })] as const] : []),
];

/** The heights of the rows under the name bars, which are the same for all nodes so that their floors line up. */
export interface Rows {
  readonly labels: number;
  readonly resizes: number;
  readonly unsized: number;
  readonly verdict: number;
  /** The number and the height of a score's lines, which are above the bin: the total, and its most decisive parts. */
  readonly scores: number;
  readonly line: number;
}

export const heightUnderFloor = ({ labels, resizes, unsized, verdict }: Rows): number =>
  HEADER_HEIGHT + labels + resizes + unsized + verdict;

/** Draws a node as a bin that stands on its name bar, with the subject's fate above and below it. */
export function drawBin(scene: Scene, bin: Bin, verdict: FitVerdict | undefined, rows: Rows, column: Rect): void {
  const { sheet, world, facts, scale, labelOf } = scene;
  const t = translate('capacity');
  const { x, y, width } = column;
  const floor = y + column.height - heightUnderFloor(rows);
  const rim = floor - bin.allocatable * scale;
  const inside = { x: x + INSET, y, width: width - 2 * INSET, height: floor - y };
  const level = Math.max(y, floor - bin.requested * scale);
  sheet.shape('box', { x, y: rim, width, height: floor - rim + 2 }, { fill: 'card', radius: 0 });
  const walls = [...down(x + 1, rim, floor + 2), ...down(x + width - 1, floor + 2, rim)];
  sheet.line(walls, { stroke: 'done-fill', isGuide: true });
  // Once the pod has a node, an outline on another one would look like a second placement.
  const hasGhost = verdict && facts.subject!.isLifted && (verdict.fits || verdict.isFull) && facts.subject!.request > 0;
  const hasLid = bin.taints.length > 0;
  drawDeferred(scene, bin, { ...inside, y: level, height: floor - level });
  drawStack(scene, bin.blocks, drawHidden(scene, bin, inside), hasGhost ? 0 : level - rim, rim);
  const ceiling = y + (hasLid ? LID_HEIGHT : 0);
  if (hasGhost) drawGhost(scene, verdict, { ...inside, y: ceiling, height: Math.max(0, level - ceiling) }, rim);
  // The node's own processes use memory too.
  const free = facts.isInUse
    ? ''
    : t('free', { free: amountText(Math.max(0, bin.allocatable - bin.requested), facts.resource) });
  const gap = level - rim - (hasGhost ? facts.subject!.request * scale : 0);
  if (gap >= 24 && !facts.isChain)
    sheet.text(free, { ...NOTE, x: x + width / 2, y: rim + 4, align: 'center', maxWidth: width - 8 });
  sheet.line(
    across(rim, x - 3, x + width + 3),
    hasGhost && verdict.isFull
      ? { stroke: 'bad', strokeWidth: 3, isGuide: true }
      : { stroke: 'ink-soft', dashed: true, isGuide: true },
  );
  drawPreemptor(scene, bin, { ...inside, y: ceiling, height: level - ceiling });
  const isOpen = verdict?.tolerates === true;
  const isOverfull = level < rim || (hasGhost && verdict.isFull);
  if (hasLid)
    drawLid(scene, bin, isOpen, {
      x: x - 3,
      y: isOverfull ? y : rim - LID_HEIGHT,
      width: width + 6,
      height: LID_HEIGHT,
    });
  drawNodeHeader(sheet, world, bin.name, { x, y: floor, width }, { label: labelOf(bin.name) });
  let top = floor + HEADER_HEIGHT;
  traitsOf(bin).forEach(([icon, text], row) => {
    sheet.icon(icon, { x, y: top + row * LINE + 4 }, 12, 'ink-soft');
    sheet.text(text, { x: x + 15, y: top + row * LINE + 2, ...CODE, maxWidth: width - 15 });
  });
  drawResizes(scene, resizingOf(bin), { x: x - 3, y: top + rows.labels, width: width + 6 });
  top += rows.labels + rows.resizes;
  const vacant = { ...inside, y: rim + 24, height: gap - 24 - 2 * LINE };
  if (rows.unsized > 0) drawUnsized(scene, unsizedOf(bin, facts), vacant, { x, y: top, width, height: CHIP_ROW });
  const result = { x: x - 3, y: top + rows.unsized + 4, width: width + 6, height: rows.verdict - 4 };
  if (verdict) drawVerdict(scene, bin.name, verdict, result);
  if (verdict) drawScore(sheet, bin.name, verdict, rows, column);
  describeBin(scene, bin, verdict);
}

function describeBin({ sheet, facts }: Scene, bin: Bin, verdict: FitVerdict | undefined): void {
  const t = translate('capacity');
  const [requested, allocatable] = [bin.requested, bin.allocatable].map((amount) => amountText(amount, facts.resource));
  const pods = bin.blocks.map(
    ({ pod, request }) => `${pod.object.metadata.name} (${amountText(request, facts.resource)})`,
  );
  sheet.say(
    t(facts.isInUse ? 'say.inUse' : 'say.node', {
      name: bin.name,
      requested,
      allocatable,
      pods: pods.join(', ') || t('say.noPods'),
    }),
  );
  for (const [, text] of traitsOf(bin)) sheet.say(`${bin.name}: ${text}`);
  if (bin.taints.length > 0) sheet.say(t('taint', { taint: bin.taints.join(', ') }));
  if (verdict) sheet.say(`${t('verdictOf', { name: bin.name })}: ${verdict.headline}. ${verdict.detail}`);
}

/** The pods that request none of the resource, with those that matter to the subject first. */
export function unsizedOf({ blocks }: Bin, { subject }: Capacity): Block[] {
  const rank = ({ pod, relation }: Block): number => (pod === subject?.pod ? 2 : relation ? 1 : 0);
  return blocks.filter(({ request }) => request === 0).sort((a, b) => rank(b) - rank(a));
}
