// The page computes its layout in JavaScript. This turns samples of that layout into CSS that fits any size.
import type { Part } from './snapshot.ts';

export interface Sample {
  readonly size: number;
  /** By the part's key. */
  readonly styles: ReadonlyMap<string, Part['style']>;
}

/** The page's inline styles at several sizes, with only its width or only its height changed. */
export interface Axis {
  /** The CSS variable that holds the size, in stage pixels and without a unit. */
  readonly variable: string;
  /** In ascending order of size. */
  readonly samples: readonly Sample[];
}

type Point = readonly [size: number, value: number];

/** The layout rounds to whole pixels, so its straight lines are this uneven. */
const TOLERANCE = 1;
/** A length in pixels, or the length of a line's segment. */
const LENGTH = /(-?[\d.]+)(px)|(?<=scale[XY]\()-?[\d.]+/g;

const slopeOf = ([x1, y1]: Point, [x2, y2]: Point): number => (y2 - y1) / (x2 - x1);
const rounded = (value: number, digits: number): number => Number(value.toFixed(digits));

/** Keeps the points where the line bends (the Douglas–Peucker algorithm). */
function cornersOf(points: readonly Point[]): readonly Point[] {
  if (points.length < 3) return points;
  const [first, last] = [points[0]!, points.at(-1)!];
  const errors = points.map(([x, y]) => Math.abs(first[1] + slopeOf(first, last) * (x - first[0]) - y));
  const worst = errors.indexOf(Math.max(...errors));
  if (errors[worst]! <= TOLERANCE) return [first, last];
  return [...cornersOf(points.slice(0, worst + 1)), ...cornersOf(points.slice(worst)).slice(1)];
}

/** A sum of ramps that is `base` plus the change along each axis. Beyond the samples, it stays constant. */
function formulaOf(base: number, lines: readonly (readonly [variable: string, points: readonly Point[]])[]): string {
  let constant = base;
  const terms = lines.flatMap(([variable, points]) => {
    const corners = cornersOf(points);
    constant += (corners[0]?.[1] ?? base) - base;
    return corners.slice(1).flatMap((to, index) => {
      const from = corners[index]!;
      const slope = rounded(slopeOf(from, to), 3);
      constant -= slope * from[0];
      return slope === 0 ? [] : `${slope}*clamp(${from[0]},var(${variable}),${to[0]})`;
    });
  });
  return terms.length === 0 ? '' : [...terms, rounded(constant, 1)].join(' + ');
}

/** The CSS declarations for a part's inline style, with a formula for each length that depends on the size. */
export function fluidStyle({ key, style }: Pick<Part, 'key' | 'style'>, axes: readonly Axis[]): string[] {
  return Object.entries(style).map(([name, value]) => {
    const shape = value.replace(LENGTH, '#');
    const pointsOf = ({ samples }: Axis, index: number): Point[] =>
      samples.flatMap(({ size, styles }) => {
        const other = styles.get(key)?.[name];
        return other?.replace(LENGTH, '#') === shape ? [[size, parseFloat(other.match(LENGTH)![index]!)] as const] : [];
      });
    let count = 0;
    const fluid = value.replace(LENGTH, (length, _number, unit: string | undefined) => {
      const index = count++;
      const formula = formulaOf(
        parseFloat(length),
        axes.map((axis) => [axis.variable, pointsOf(axis, index)]),
      );
      return formula === '' ? length : `calc(1${unit ?? ''}*(${formula}))`;
    });
    return `${name}:${fluid}`;
  });
}
