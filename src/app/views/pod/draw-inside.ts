import { translate } from '../../i18n/index.ts';
import { rightOf, squareAt } from '../../kit/look/geometry.ts';
import type { Paint, Rect } from '../drawing/model.ts';
import { across, CARD, down, IDLE, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { containerCard, volumeCard, type Card } from './cards.ts';
import type { ContainerFacts } from './containers.ts';
import type { VolumeFacts } from './data.ts';
import { measureCard } from './draw-card.ts';
import type { PodFacts } from './facts.ts';

const GAP = 10;
const LEAST_WIDTH = 160;
/** The room above a row of containers, for the localhost line and their ports. */
const BUS = 20;
const WIRE_PITCH = 8;
const FOLDER_TAB = 7;
const LOCALHOST = { stroke: 'ink-soft', strokeWidth: 2 } as const;
const ADDRESS = { ...NOTE, mono: true } as const;

type Part = { readonly card: Card } & ({ readonly container: ContainerFacts } | { readonly volume: VolumeFacts });

const describe = ({ detail, state, rows }: Card): string =>
  [detail, state?.text, ...rows.map(({ text, slots }) => (slots ? `${text} (✕ ${slots.filled}/${slots.count})` : text))]
    .filter(Boolean)
    .join('; ');

/** Connects the containers of one row to localhost, each with the ports that it listens on. */
function drawLocalhost(sheet: Sheet, row: readonly (readonly [ContainerFacts, Rect])[], area: Rect): void {
  const y = row[0]![1].y - BUS + 2;
  const last = row.at(-1)![1];
  const label = sheet.text('localhost', { x: rightOf(last), y: y - 4, align: 'end', bold: true, ...ADDRESS });
  sheet.line(across(y, area.x - 5, label.x - 5), LOCALHOST);
  for (const [{ last: reading, phase }, box] of row) {
    const isAlive = reading && !reading.exit && phase && phase.state !== 'noPower';
    sheet.line(down(box.x + 20, y, box.y), isAlive ? LOCALHOST : IDLE);
    const ports = isAlive ? reading.ports.map((port) => `:${port}`).join(' ') : '';
    sheet.text(ports, { x: box.x + 26, y: y + 2, maxWidth: box.width - 100, ...ADDRESS });
  }
}

/** Runs a wire under the cards from each volume to the containers that mount it. */
function drawMounts(sheet: Sheet, boxes: ReadonlyMap<string, Rect>, volumes: readonly VolumeFacts[]): void {
  volumes.forEach(({ name, mounts }, at) => {
    const from = boxes.get(`volume ${name}`)!;
    const bottom = from.y + from.height;
    const [start, y] = [from.x + 24, bottom + WIRE_PITCH * (at + 1) + 2];
    for (const { container } of mounts) {
      const to = boxes.get(`container ${container}`)!;
      const x = to.x + to.width - 24 - 14 * at;
      sheet.line([...down(start, bottom, y), ...down(x, y, bottom)], { stroke: 'ink-soft' });
      sheet.shape('pill', squareAt({ x, y: bottom }, 7), { fill: 'ink-soft' });
    }
  });
}

export interface InsideDetail {
  /** How many cards are drawn: that of the container in focus, then the other containers, and then the volumes. */
  readonly cards: number;
  /** Leaves only a name and a state on each card. */
  readonly isBrief: boolean;
  readonly onFocus: ((container: string) => void) | undefined;
}

/** The containers and volumes that get a card. It counts the others. */
function shownOf(sheet: Sheet, { containers: all, volumes: mounted, focus }: PodFacts, cards: number) {
  const ranked = [...new Set([focus, ...all])].slice(0, cards);
  const [containers, volumes] = [all.filter((one) => ranked.includes(one)), mounted.slice(0, cards - ranked.length)];
  sheet.omit(containers.length > 0 ? 'containers' : 'details', all.length - containers.length);
  sheet.omit('details', mounted.length - volumes.length);
  return { containers, volumes };
}

const mountsOf = ({ mounts }: VolumeFacts): string[] => mounts.map(({ container, path }) => `${container}: ${path}`);

/** Wires would cross other cards, so with several rows a volume's card says in words who mounts it. */
function volumePart(volume: VolumeFacts, hasWires: boolean): Part {
  const card = volumeCard(volume);
  const mounts = hasWires ? [] : mountsOf(volume).map((text) => ({ text, mono: true, paint: 'ink-soft' }) as const);
  return { volume, card: { ...card, rows: [...card.rows, ...mounts] } };
}

function drawContainerBox(sheet: Sheet, box: Rect, card: Part['card'], isPressed: boolean): void {
  const { tone } = card.state!;
  const stroke: Paint = tone === 'bad' ? 'bad-fill' : isPressed ? 'accent' : CARD.stroke;
  const fill = tone === 'bad' ? 'bad-soft' : CARD.fill;
  sheet.shape('box', box, { fill, stroke, dashed: tone === 'wait' || tone === 'done' });
}

/** Draws a pod's containers on their shared localhost, and its volumes with their files. Returns the bottom edge. */
export function drawInside(
  sheet: Sheet,
  facts: PodFacts,
  area: Rect,
  { cards, isBrief, onFocus }: InsideDetail,
): number {
  const t = translate('podView');
  const { containers, volumes } = shownOf(sheet, facts, cards);
  if (cards === 0) return area.y;
  const count = containers.length + volumes.length;
  const rowCount = Math.ceil(count / Math.max(1, Math.floor((area.width + GAP) / (LEAST_WIDTH + GAP))));
  const perRow = Math.ceil(count / rowCount);
  const width = (area.width + GAP) / perRow - GAP;
  const parts: Part[] = [
    ...containers.map((container) => ({ container, card: containerCard(facts, container) })),
    ...volumes.map((volume) => volumePart(volume, rowCount === 1)),
  ];
  if (isBrief) for (const { card } of parts) sheet.omit('details', card.rows.length);
  const measure = (part: Part) => ({
    part,
    ...measureCard(sheet, { ...part.card, ...(isBrief && { rows: [] }) }, width),
  });
  const boxes = new Map<string, Rect>();
  let { y } = area;
  for (let first = 0; first < count; first += perRow) {
    const row = parts.slice(first, first + perRow).map(measure);
    const height = Math.max(...row.map((one) => one.height + ('volume' in one.part ? FOLDER_TAB : 0)));
    const plugged: [ContainerFacts, Rect][] = [];
    if (first < containers.length) y += BUS;
    row.forEach(({ part, draw }, at) => {
      const box = { x: area.x + at * (width + GAP), y, width, height };
      const { card } = part;
      const kind = 'volume' in part ? 'volume' : 'container';
      const name = t(kind, { name: card.name });
      const description = [describe(card), ...('volume' in part && rowCount === 1 ? mountsOf(part.volume) : [])].join(
        '; ',
      );
      boxes.set(`${kind} ${card.name}`, box);
      sheet.say(`${name}: ${description}`);
      if ('volume' in part)
        return sheet.thing({ ...box, name, description }, () => {
          sheet.shape('folder', box, { ...CARD, fill: 'well' });
          draw({ ...box, y: y + FOLDER_TAB });
        });
      plugged.push([part.container, box]);
      const isPressed = containers.length > 1 && part.container === facts.focus;
      const press = containers.length > 1 && onFocus && { isPressed, onPress: () => onFocus(card.name) };
      sheet.thing({ ...box, name, description, part: `container/${card.name}`, ...press }, () => {
        drawContainerBox(sheet, box, card, isPressed);
        draw(box);
      });
    });
    if (plugged.length > 0) drawLocalhost(sheet, plugged, area);
    y += height + 6;
  }
  const lowest = boxes.get(`container ${containers.at(-1)!.spec.name}`)!.y - BUS + 2;
  if (lowest > area.y + 2) sheet.line(down(area.x - 5, area.y + 2, lowest), LOCALHOST);
  if (rowCount > 1) return y;
  drawMounts(sheet, boxes, volumes);
  return y + WIRE_PITCH * volumes.length + (volumes.length > 0 ? 2 : 0);
}
