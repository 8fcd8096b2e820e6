import { grow, lengthOf, tag, type Box, type Drawing } from './markup.ts';

const COLOR = /^(?:rgba?|color|oklab|oklch)\([^)]*\)/;
const SIDES = ['top', 'right', 'bottom', 'left'] as const;

/** Splits a CSS list at the commas that aren't in parentheses. */
function splitList(list: string): string[] {
  const items = [''];
  let depth = 0;
  for (const char of list) {
    depth += Number(char === '(') - Number(char === ')');
    if (char === ',' && depth === 0) items.push('');
    else items[items.length - 1] += char;
  }
  return items.map((item) => item.trim());
}

export const radiusOf = (style: CSSStyleDeclaration, { width, height }: Box, scale: number): number =>
  Math.min(lengthOf(style.borderTopLeftRadius, width, scale), width / 2, height / 2);

/** Draws an element's background, borders, outline and unblurred shadows. */
export function drawBox(drawing: Drawing, style: CSSStyleDeclaration, box: Box, scale: number): string {
  if (box.width === 0 || box.height === 0) return '';
  const rx = radiusOf(style, box, scale);
  const stroke = (color: string, width: number, kind: string) => ({
    fill: 'none',
    ...drawing.paint('stroke', color),
    'stroke-width': width,
    'stroke-dasharray': { dashed: `${width * 3} ${width * 2}`, dotted: `${width} ${width}` }[kind],
  });
  const ring = (color: string, width: number, offset: number, kind = 'solid'): string =>
    width > 0 && kind !== 'none' && drawing.color(color).alpha > 0
      ? tag('rect', {
          ...grow(box, offset + width / 2),
          rx: rx && Math.max(0, rx + offset + width / 2),
          ...stroke(color, width, kind),
        })
      : '';
  const parts: string[] = [];
  const inset = (side: string): number =>
    style.backgroundClip === 'padding-box' ? parseFloat(style.getPropertyValue(`border-${side}-width`)) * scale : 0;
  const [dx, dy] = [inset('left'), inset('top')];
  const filled = { x: box.x + dx, y: box.y + dy, width: box.width - 2 * dx, height: box.height - 2 * dy };
  if (drawing.color(style.backgroundColor).alpha > 0)
    parts.push(tag('rect', { ...filled, rx, ...drawing.paint('fill', style.backgroundColor) }));
  for (const image of splitList(style.backgroundImage).reverse())
    parts.push(drawGradient(drawing, image, box, rx, scale));
  for (const shadow of splitList(style.boxShadow).reverse()) {
    const [x, y, blur, spread = 0] = (shadow.match(/-?[\d.]+px/g) ?? []).map((px) => parseFloat(px) * scale);
    if (x === 0 && y === 0 && blur === 0)
      parts.push(ring(COLOR.exec(shadow)?.[0] ?? '', spread, shadow.includes('inset') ? -spread : 0));
  }
  const borders = SIDES.map((side) => {
    const read = (name: string): string => style.getPropertyValue(`border-${side}-${name}`);
    return { width: lengthOf(read('width'), 0, scale), color: read('color'), kind: read('style') };
  });
  const top = borders[0]!;
  if (borders.every(({ width, color }) => width === top.width && color === top.color))
    parts.push(ring(top.color, top.width, -top.width, top.kind));
  else
    borders.forEach(({ width, color, kind }, side) => {
      const { x, y, width: w, height: h } = grow(box, -width / 2);
      const corners = [`${x} ${y}`, `${x + w} ${y}`, `${x + w} ${y + h}`, `${x} ${y + h}`];
      const d = `M${corners[side]}L${corners[(side + 1) % 4]}`;
      if (width > 0) parts.push(tag('path', { d, ...stroke(color, width, kind) }));
    });
  const [outline, offset] = [lengthOf(style.outlineWidth, 0, scale), lengthOf(style.outlineOffset, 0, scale)];
  return parts.join('') + ring(style.outlineColor, outline, offset, style.outlineStyle);
}

/** The direction of a linear gradient in radians, clockwise from the top. */
function angleOf(direction: string): number {
  if (direction.endsWith('deg')) return (parseFloat(direction) * Math.PI) / 180;
  if (!direction.startsWith('to ')) return Math.PI;
  const has = (side: string): number => Number(direction.includes(side));
  return Math.atan2(has('right') - has('left'), has('top') - has('bottom'));
}

/** The color stops of a gradient, with their positions from 0 to 1. */
function stopsOf(items: readonly string[], length: number, scale: number) {
  const stops = items.flatMap((item) => {
    const color = COLOR.exec(item)?.[0];
    const positions = item.slice(color?.length).trim().split(' ');
    return color === undefined ? [] : positions.map((position) => ({ color, position }));
  });
  let last = 0;
  return stops.map(({ color, position }, index) => {
    const at = position.endsWith('deg') ? parseFloat(position) / 360 : lengthOf(position, length, scale) / length;
    return { color, at: (last = Math.max(last, position === '' ? index / (stops.length - 1) : at)) };
  });
}

function drawGradient(drawing: Drawing, image: string, box: Box, rx: number, scale: number): string {
  const [, repeating, kind, list] = /^(repeating-)?(linear|radial|conic)-gradient\((.*)\)$/.exec(image) ?? [];
  if (list === undefined) return '';
  const items = splitList(list);
  const angle = angleOf(items[0]!);
  const [dx, dy] = [Math.sin(angle), -Math.cos(angle)];
  const [cx, cy, r] = [box.x + box.width / 2, box.y + box.height / 2, Math.min(box.width, box.height) / 2];
  const length = kind === 'linear' ? Math.abs(box.width * dx) + Math.abs(box.height * dy) : r;
  const stops = stopsOf(items, length, scale);
  if (stops.length === 0) return '';
  if (kind === 'conic') {
    // SVG has no conic gradient. The stage uses them only as pie charts with two colors.
    const [slice, rest] = [stops[0]!, stops.at(-1)!];
    const pie = { 'stroke-width': r, 'stroke-dasharray': `${slice.at * Math.PI * r} ${4 * r}`, fill: 'none' };
    const transform = `rotate(-90 ${cx} ${cy})`;
    return (
      tag('circle', { cx, cy, r, ...drawing.paint('fill', rest.color) }) +
      tag('circle', { cx, cy, r: r / 2, transform, ...pie, ...drawing.paint('stroke', slice.color) })
    );
  }
  const period = repeating ? stops.at(-1)!.at || 1 : 1;
  const content = stops.map(({ color, at }) => {
    const { hex, alpha } = drawing.color(color);
    return tag('stop', { offset: at / period, 'stop-color': hex, 'stop-opacity': alpha });
  });
  const [x1, y1] = [cx - (dx * length) / 2, cy - (dy * length) / 2];
  const place =
    kind === 'linear' ? { x1, y1, x2: x1 + dx * length * period, y2: y1 + dy * length * period } : { cx, cy, r };
  const attributes = { ...place, gradientUnits: 'userSpaceOnUse', spreadMethod: repeating && 'repeat' };
  return tag('rect', { ...box, rx, fill: drawing.define(`${kind}Gradient`, attributes, content.join('')) });
}
