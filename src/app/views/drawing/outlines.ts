import type { LineItem, Outline, Point } from './model.ts';

/** The height of the ellipse at each end of a disk, and the size of a document's fold and a folder's tab. */
const RIM = 10;
/** The radius of a rounded line's corners. */
const CORNER = 7;

/** The SVG paths of the outlines that CSS can't draw, for a box of `w` by `h` pixels at the origin. */
export const outlinePaths: Partial<Record<Outline, (w: number, h: number) => string>> = {
  document: (w, h) => `M0 0H${w - RIM}L${w} ${RIM}V${h}H0ZM${w - RIM} 0V${RIM}H${w}Z`,
  folder: (w, h) => `M0 0H${Math.min(56, w / 3)}l${RIM * 0.8} ${RIM * 0.8}H${w}V${h}H0Z`,
  pointer: (w, h) => `M0 0H${w - h / 2.5}L${w} ${h / 2}L${w - h / 2.5} ${h}H0Z`,
  disk: (w, h) => {
    const rim = Math.min(RIM, h / 6);
    const arc = (sweep: number, dx: number): string => `a${w / 2} ${rim} 0 0 ${sweep} ${dx} 0`;
    return `M0 ${rim}${arc(1, w)}V${h - rim}${arc(1, -w)}ZM${w} ${rim}${arc(1, -w)}`;
  },
};

const pair = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

/** The two control points of the S-curve between two points. */
function controlPoints(from: Point, to: Point, axis: 'x' | 'y'): [Point, Point] {
  const middle = { [axis]: (from[axis] + to[axis]) / 2 };
  return [
    { ...from, ...middle },
    { ...to, ...middle },
  ];
}

/** Points along a line, about `spacing` pixels apart. */
export function pointsAlong({ points, curve }: Pick<LineItem, 'points' | 'curve'>, spacing = 3): Point[] {
  const between = points.slice(1).flatMap((to, at) => {
    const from = points[at]!;
    const [first, second] = curve ? controlPoints(from, to, curve) : [from, to];
    const count = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / spacing);
    return Array.from({ length: count }, (_, step) => {
      const [t, u] = [step / count, 1 - step / count];
      const along = (axis: 'x' | 'y'): number =>
        u ** 3 * from[axis] + 3 * u * u * t * first[axis] + 3 * u * t * t * second[axis] + t ** 3 * to[axis];
      return { x: along('x'), y: along('y') };
    });
  });
  return [...between, points.at(-1)!];
}

/** Where a rounded corner ends on the way to a neighboring point. */
function cornerEnd(corner: Point, toward: Point): Point {
  const share = Math.min(0.5, CORNER / Math.hypot(toward.x - corner.x, toward.y - corner.y));
  return { x: corner.x + share * (toward.x - corner.x), y: corner.y + share * (toward.y - corner.y) };
}

export function linePath({ points, curve, isRounded }: LineItem): string {
  const step = (to: Point, at: number): string => {
    if (at === 0) return `M${pair(to)}`;
    const next = isRounded && points[at + 1];
    if (next) return `L${pair(cornerEnd(to, points[at - 1]!))}Q${pair(to)} ${pair(cornerEnd(to, next))}`;
    return curve ? `C${[...controlPoints(points[at - 1]!, to, curve), to].map(pair).join(' ')}` : `L${pair(to)}`;
  };
  return points.map(step).join('');
}

/** The path of the arrowhead at a line's end. */
export function arrowPath({ points, curve, strokeWidth = 0 }: LineItem): string {
  const [before, tip] = points.slice(-2) as [Point, Point];
  const from = curve ? controlPoints(before, tip, curve)[1] : before;
  const angle = Math.atan2(tip.y - from.y, tip.x - from.x);
  const length = Math.max(8, 4 * strokeWidth);
  const corner = (turn: number): Point => ({
    x: tip.x - length * Math.cos(angle + turn),
    y: tip.y - length * Math.sin(angle + turn),
  });
  return `M${pair(tip)}L${pair(corner(0.5))}L${pair(corner(-0.5))}Z`;
}
