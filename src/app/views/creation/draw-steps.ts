// The numbered arrows.
import { translate } from '../../i18n/index.ts';
import { bottomOf, centerOf, rightOf, squareAt } from '../../kit/look/geometry.ts';
import { isServer } from '../../kit/steps/travelers.ts';
import { componentOf } from '../../state/activities/story-steps.ts';
import { lineHeight } from '../drawing/measure.ts';
import type { Point, Rect } from '../drawing/model.ts';
import { down, LABEL } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { CreationFacts, CreationStep } from './facts.ts';
import type { Plan, Shape } from './plan.ts';

interface Arrow {
  readonly from: Point;
  readonly to: Point;
  /** The width of its words. */
  readonly room: number;
  /** For an arrow into a node: where its number is, and which side of that its words are on. */
  readonly badge?: { readonly y: number; readonly side: 'left' | 'right' };
}

function arrowOf({ id, message }: CreationStep, plan: Plan, node: string): Arrow | undefined {
  const { server, scheduler, etcd, shape } = plan;
  /** The arrow in one of `of` equal columns of a card. */
  const link = (card: Rect, column: number, of: number): Arrow => {
    const pitch = card.width / of;
    const x = card.x + pitch * column + { wide: 16, tall: 12, small: pitch / 2 }[shape];
    const [own, bar] = card.y < server.y ? [bottomOf(card), server.y] : [card.y, bottomOf(server)];
    const [from, to] = isServer(message.from) ? [bar, own] : [own, bar];
    return { from: { x, y: from }, to: { x, y: to }, room: pitch - (shape === 'wide' ? 30 : 10) };
  };
  if (id === 'asked')
    return { ...link(message.from.endsWith('-manager') ? plan.controllers : plan.kubectl, 0, 1), room: 100 };
  if (id === 'seen' || id === 'chosen') return link(scheduler, Number(id === 'chosen'), 2);
  const write = ['stored', 'bound', 'kept'].indexOf(id);
  if (write >= 0) return link(etcd, write, 3);
  const place = plan.nodes.find(({ name }) => name === node);
  if (!place) return undefined;
  const { kubelet, runtime, frame } = place;
  const { y } = centerOf(kubelet);
  if (id === 'started') return { from: { x: kubelet.x, y }, to: { x: rightOf(runtime), y }, room: 70 };
  const [isTold, isDown] = [id === 'told', isServer(message.from)];
  const x = kubelet.x + (isTold ? 8 : shape === 'small' ? 32 : 36);
  const [from, to] = isDown ? down(x, bottomOf(server), kubelet.y) : down(x, kubelet.y, bottomOf(server));
  const badge = { y: (bottomOf(server) + frame.y) / 2 + 2, side: isTold ? 'left' : 'right' } as const;
  return { from: from!, to: to!, room: isTold ? 100 : rightOf(frame) - x - 12, badge };
}

function around(a: Rect, b: Rect): Rect {
  const [x, y] = [Math.min(a.x, b.x), Math.min(a.y, b.y)];
  return { x, y, width: Math.max(rightOf(a), rightOf(b)) - x, height: Math.max(bottomOf(a), bottomOf(b)) - y };
}

function drawStep(
  sheet: Sheet,
  step: CreationStep,
  { from, to, room, badge: at }: Arrow,
  look: { node: string; shape: Shape; isLatest: boolean },
): void {
  const t = translate('creationView');
  const { number, message, share } = step;
  const words = message.method === 'list pods' ? 'listed' : step.id;
  const values = { node: look.node, from: componentOf(message.from), to: componentOf(message.to) };
  const along = (part: number): Point => ({ x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part });
  const isSmall = look.shape === 'small';
  const isStacked = look.shape === 'tall' && from.y !== to.y && !at;
  const [paint, size] = [look.isLatest ? 'accent' : 'ink', isSmall ? 20 : 24] as const;
  const { x, y } = isStacked ? { x: from.x, y: Math.min(from.y, to.y) + 28 } : { ...along(0.4), ...at };
  const badge = squareAt({ x, y }, size);
  const description = t(`step.${words}`, values);
  const lines = isSmall ? [] : sheet.wrap(t(`label.${words}`, values), room, LABEL);
  const [width, height] = [
    Math.max(0, ...lines.map((line) => Math.min(room, sheet.widthOf(line, LABEL)))),
    lines.length * lineHeight(LABEL),
  ];
  const label = {
    width,
    height,
    ...(from.y === to.y ? { x: x - width / 2, y: y + size / 2 } : { x: x + size / 2 + 4, y: y - height / 2 }),
    ...(isStacked && { x: x + 6, y: y + size / 2 }),
    ...(at?.side === 'left' && { x: x - size / 2 - 4 - width }),
  };
  const box = isSmall ? badge : around(badge, label);
  sheet.line([from, along(share)], { stroke: paint, strokeWidth: isSmall ? 2 : 2.5, arrow: true });
  sheet.thing({ ...box, name: t('name', { number }), description, part: `step/${number}` }, () => {
    sheet.shape('pill', badge, { fill: paint });
    sheet.text(String(number), { x, y: y - lineHeight({}) / 2, align: 'center', bold: true, paint: 'card' });
    lines.forEach((line, row) =>
      sheet.text(line, { ...LABEL, x: label.x, y: label.y + row * lineHeight(LABEL), maxWidth: room, paint }),
    );
  });
  sheet.say(`${number}. ${description}`);
}

/** Draws each step that has begun. The latest stands out until the pod has been through all of them. */
export function drawSteps(sheet: Sheet, { steps, node }: CreationFacts, plan: Plan): void {
  for (const step of steps) {
    const arrow = arrowOf(step, plan, node);
    const isLatest = step === steps.at(-1) && (step.id !== 'kept' || step.share < 1);
    if (arrow) drawStep(sheet, step, arrow, { node, shape: plan.shape, isLatest });
  }
}
