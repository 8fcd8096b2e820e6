import type { Point } from '../../kit/look/geometry.ts';
import type { Pen } from './sprites.ts';

/**
 * Draws a polyline without overlap at the corners, so that a translucent line has an even color. Most segments are
 * horizontal or vertical and are filled as rectangles, which costs half as much as a stroke. That matters when a
 * hundred wires glow at once.
 */
export function drawLine(context: Pen, points: readonly Point[], width: number, colour: string): void {
  context.fillStyle = context.strokeStyle = colour;
  context.lineWidth = width;
  for (let index = 1; index < points.length; index++) {
    const [from, to] = [points[index - 1]!, points[index]!];
    if (!isStraight(from, to)) {
      context.beginPath();
      context.moveTo(from.x, from.y);
      context.lineTo(to.x, to.y);
      context.stroke();
      continue;
    }
    // Each corner is filled by the segment that ends there.
    const begins = index > 1 && isStraight(points[index - 2]!, from) ? width / 2 : 0;
    const ends = index + 1 < points.length && isStraight(to, points[index + 1]!) ? width / 2 : 0;
    fill(context, from, to, width, begins, ends);
  }
}

const isStraight = (from: Point, to: Point): boolean => from.x === to.x || from.y === to.y;

function fill(context: Pen, from: Point, to: Point, width: number, begins: number, ends: number): void {
  const length = Math.abs(to.x - from.x) + Math.abs(to.y - from.y) + ends - begins;
  if (length <= 0) return;
  if (from.x === to.x)
    context.fillRect(from.x - width / 2, to.y > from.y ? from.y + begins : to.y - ends, width, length);
  else context.fillRect(to.x > from.x ? from.x + begins : to.x - ends, from.y - width / 2, length, width);
}
