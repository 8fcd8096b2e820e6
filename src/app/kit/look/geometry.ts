/** A position in stage pixels. At the default zoom, a stage pixel is a CSS pixel or larger. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Rect extends Point, Size {}

/** A list that takes the place of the cards that have no room. `keys` are their objects' keys. */
export interface More {
  readonly rect: Rect;
  readonly keys: readonly string[];
}

export const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value));
export const sum = (values: readonly number[]): number => values.reduce((total, one) => total + one, 0);
export const rightOf = ({ x, width }: Rect): number => x + width;
export const bottomOf = ({ y, height }: Rect): number => y + height;
export const centerOf = ({ x, y, width, height }: Rect): Point => ({
  x: Math.round(x + width / 2),
  y: Math.round(y + height / 2),
});

/** Shrinks a rectangle by `dx` at the left and at the right, and by `dy` at the top and at the bottom. */
export function inset({ x, y, width, height }: Rect, dx: number, dy = dx): Rect {
  return { x: x + dx, y: y + dy, width: width - 2 * dx, height: height - 2 * dy };
}

/** The square of a size that has a point as its center. */
export function squareAt({ x, y }: Point, size: number): Rect {
  return { x: x - size / 2, y: y - size / 2, width: size, height: size };
}

/** The cell with an index in a grid that is filled row by row, with cells like the `first`. */
export function gridCell(first: Rect, columns: number, gap: number, at: number): Rect {
  const [column, row] = [at % columns, Math.floor(at / columns)];
  return { ...first, x: first.x + column * (first.width + gap), y: first.y + row * (first.height + gap) };
}

/** Swaps a rectangle's axes. */
export const flip = ({ x, y, width, height }: Rect): Rect => ({ x: y, y: x, width: height, height: width });

/** Divides a rectangle into columns whose widths are proportional to `weights`. Edges fall on whole pixels. */
export function splitColumns(rect: Rect, weights: readonly number[], gap: number): Rect[] {
  const unit = (rect.width - gap * (weights.length - 1)) / sum(weights);
  let left = rect.x;
  return weights.map((weight) => {
    const x = Math.round(left);
    left += weight * unit + gap;
    return { ...rect, x, width: Math.round(left - gap) - x };
  });
}

/** Divides a rectangle into rows, like `splitColumns`. */
export function splitRows(rect: Rect, weights: readonly number[], gap: number): Rect[] {
  return splitColumns(flip(rect), weights, gap).map(flip);
}

export const equal = (count: number): number[] => Array.from({ length: count }, () => 1);

/** The inline style that puts an absolutely positioned element at a rectangle. */
export const styleOf = ({ x, y, width, height }: Rect): Size & { readonly left: number; readonly top: number } => ({
  left: x,
  top: y,
  width,
  height,
});

export const overlaps = (a: Rect, b: Rect): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
