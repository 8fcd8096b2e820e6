// The parts of a drawing that are SVG. Boxes, text and pods are HTML.
import type { CSSProperties, ReactNode } from 'react';
import { cssColor, cssHue, cssTint, type Colors } from '../../kit/look/workload-colors.ts';
import type { LineItem, Paint, ShapeItem, Style } from './model.ts';
import { arrowPath, linePath, outlinePaths } from './outlines.ts';

export const STROKE_WIDTH = 1.5;
export const RADIUS = 10;

/** Areas pass `cssColor`, to have a version's shade. */
export function cssPaint(paint: Paint | undefined, colors: Colors, toCss = cssHue): string | undefined {
  if (paint === undefined) return undefined;
  const [, kind, version] = /^(workload|tint):(.*)/.exec(paint) ?? [];
  return kind ? (kind === 'tint' ? cssTint : toCss)(colors.get(version!)) : `var(--${paint})`;
}

const svgStyle = ({ fill, stroke, strokeWidth, dashed, opacity }: Style, colors: Colors): CSSProperties => ({
  fill: cssPaint(fill, colors, cssColor) ?? 'none',
  stroke: cssPaint(stroke, colors),
  strokeWidth: strokeWidth ?? STROKE_WIDTH,
  strokeDasharray: dashed ? '5 4' : undefined,
  opacity,
});

/** A shape's outline at the origin, or undefined for a box or a pill. */
export function outline(item: ShapeItem, colors: Colors): ReactNode {
  const path = outlinePaths[item.outline]?.(item.width, item.height);
  return path && <path d={path} style={svgStyle(item, colors)} />;
}

export const line = (item: LineItem, colors: Colors): ReactNode => (
  <>
    <path d={linePath(item)} className={item.flows ? 'picture__flow' : undefined} style={svgStyle(item, colors)} />
    {item.arrow && <path d={arrowPath(item)} style={{ fill: cssPaint(item.stroke, colors) }} />}
  </>
);
