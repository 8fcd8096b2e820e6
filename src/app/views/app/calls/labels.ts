import { bottomOf, overlaps, rightOf, type Point, type Rect, type Size } from '../../../kit/look/geometry.ts';
import { pointsAlong } from '../../drawing/outlines.ts';

const STEP = 4;
/** Hiding part of an arrowhead is as bad as hiding this many steps of a line. */
const ARROW_COST = 20;

const isNear = (box: Rect, { x, y }: Point, margin: number): boolean =>
  x > box.x - margin && x < rightOf(box) + margin && y > box.y - margin && y < bottomOf(box) + margin;

/** Finds room for labels, clear of the cards and of each other. Ask for the important ones first. */
export class LabelPlacer {
  private readonly paths: readonly (readonly Point[])[];
  private lines: readonly Point[][] | undefined;
  private readonly taken: Rect[];
  private readonly area: Rect;

  /** Labels hide as little of `paths` as they can. */
  constructor(paths: readonly (readonly Point[])[], cards: readonly Rect[], area: Rect) {
    this.paths = paths;
    this.taken = [...cards];
    this.area = area;
  }

  /** Beside or on a line, and near its end, where it no longer shares a trunk. Undefined if there is no room. */
  onLine(points: readonly Point[], { width, height }: Size): Rect | undefined {
    const [dx, dy] = [width / 2 + 6, height / 2 + 4];
    const shifts = [...[-dy, dy, 0].map((y) => [0, y] as const), ...[dx, -dx].map((x) => [x, 0] as const)];
    const boxes = pointsAlong({ points }, 2)
      .reverse()
      .flatMap(({ x, y }) =>
        shifts.map(([sx, sy]) => ({ x: x - width / 2 + sx, y: y - height / 2 + sy, width, height })),
      );
    return this.take(boxes, (box, at) => (this.isFree(box) ? at / 10 : Infinity));
  }

  /** Across the upper or lower edge of a card. */
  onCard(card: Rect, { width, height }: Size): Rect {
    const sides = [rightOf(card) - width - 6, card.x + 6, rightOf(card) - 14, card.x + 14 - width];
    const boxes = [card.y - height + 4, bottomOf(card) - 4].flatMap((y) => sides.map((x) => ({ x, y, width, height })));
    const inside = { ...boxes[0]!, x: Math.max(0, sides[0]!), y: Math.max(0, boxes[0]!.y) };
    return this.take([inside, ...boxes], (box) => (this.isFree(box, card) ? 0 : 100 * ARROW_COST))!;
  }

  private take(boxes: readonly Rect[], baseCostOf: (box: Rect, at: number) => number): Rect | undefined {
    this.lines ??= this.paths.map((points) => pointsAlong({ points }, STEP));
    const [points, heads] = [this.lines.flat(), this.lines.flatMap((line) => line.slice(-3))];
    let [best, lowest]: [Rect | undefined, number] = [undefined, Infinity];
    for (const [at, box] of boxes.entries()) {
      const base = baseCostOf(box, at);
      if (base >= lowest) continue;
      const hidden = (some: readonly Point[], margin: number): number =>
        some.filter((one) => isNear(box, one, margin)).length;
      const cost = base + hidden(points, 0) + ARROW_COST * hidden(heads, 3);
      if (cost < lowest) [best, lowest] = [box, cost];
    }
    if (best) this.taken.push(best);
    return best;
  }

  private isFree(box: Rect, own?: Rect): boolean {
    const isInside = [box, { x: rightOf(box), y: bottomOf(box) }].every((corner) => isNear(this.area, corner, 1));
    return isInside && !this.taken.some((one) => one !== own && overlaps(one, box));
  }
}
