import { overlaps } from '../../../kit/look/geometry.ts';
import type { Point, Rect } from '../../drawing/model.ts';
import { pointsAlong } from '../../drawing/outlines.ts';

const STEP = 7;
/** A label of this height would hide much of its own line. */
const TALL = 30;

/** Where a label's center can be from a point of its line, and what that costs: beside it, on it, or diagonally off it. */
const shiftsOf = (axis: 'x' | 'y', dx: number, dy: number): (readonly [number, number, number])[] => [
  ...[1, -1].map((side) => (axis === 'x' ? ([0, -side * dy, 0] as const) : ([side * dx, 0, 0] as const))),
  [0, 0, 1],
  ...[14 - dx, dx - 14].flatMap((x) => [-dy, dy].map((y) => [x, y, 2] as const)),
];

const isNear = (box: Rect, { x, y }: Point, margin: number): boolean =>
  x > box.x - margin && x < box.x + box.width + margin && y > box.y - margin && y < box.y + box.height + margin;

/** Finds room for the edges' labels, clear of the cards and of each other. Ask for the important ones first. */
export class LabelPlacer {
  private readonly lines: ReadonlyMap<string, readonly Point[]>;
  private readonly taken: Rect[];
  private readonly area: Rect;
  private readonly axis: 'x' | 'y';

  constructor(paths: ReadonlyMap<string, readonly Point[]>, axis: 'x' | 'y', cards: readonly Rect[], area: Rect) {
    this.lines = new Map([...paths].map(([id, points]) => [id, pointsAlong({ points, curve: axis }, STEP)]));
    this.taken = [...cards];
    this.area = area;
    this.axis = axis;
  }

  /** Beside its line if no other is near, or else on it, where it hides the least. Undefined if there is no room. */
  place(id: string, width: number, height: number): Rect | undefined {
    const own = this.lines.get(id)!;
    const others = [...this.lines.values()].filter((line) => line !== own).flat();
    const shifts = shiftsOf(this.axis, width / 2 + 6, height / 2 + 4);
    const [start, tip] = [own[0]!, own.at(-1)!];
    // The exact middle may be the only place where a label fits between two cards.
    const middle = { x: (start.x + tip.x) / 2, y: (start.y + tip.y) / 2 };
    const isOnLine = own.some(({ x, y }) => Math.hypot(x - middle.x, y - middle.y) < STEP);
    let [best, lowest]: [Rect | undefined, number] = [undefined, Infinity];
    for (const [at, { x, y }] of [...(isOnLine ? [middle] : []), ...own.toReversed()].entries())
      for (const [dx, dy, penalty] of shifts) {
        const isBeside = dx !== 0 || dy !== 0;
        const box = { x: x - width / 2 + dx, y: y - height / 2 + dy, width, height };
        const base = at / 20 + (isBeside || height < TALL ? penalty : 10) + (isNear(box, tip, 3) ? 3 : 0);
        if (base >= lowest || !this.isFree(box)) continue;
        const hidden = others.filter((point) => isNear(box, point, isBeside ? 10 : 1)).length;
        const isUnclear = isBeside && (hidden > 0 || own.some((point) => isNear(box, point, 0)));
        const cost = base + hidden + (isUnclear ? 20 : 0);
        if (cost < lowest) [best, lowest] = [box, cost];
      }
    if (best) this.taken.push(best);
    return best;
  }

  private isFree(box: Rect): boolean {
    const corner = { x: box.x + box.width, y: box.y + box.height };
    return isNear(this.area, box, 1) && isNear(this.area, corner, 1) && !this.taken.some((one) => overlaps(one, box));
  }
}
