import { drawBox, radiusOf } from './boxes.ts';
import { croppedBox, paintedPart } from './crop.ts';
import { drawKey } from './key.ts';
import { Drawing, escapeXml, tag, type Box } from './markup.ts';
import { drawText, fontOf, joinTextRuns, withGeneratedContent } from './text.ts';

/** Controls that are of no use in a picture. Under the Pod view, the users' bars would seem to share its time axis. */
const CONTROLS = `.view-buttons, .messages, .react-flow__attribution, .tray, .menu__anchor, .to-present, .picture__tip,
  .stage__gliding, .stage__toolbar, .grip, .pull-hint, .load-slider, .zone__power, .workload__scale, .button--icon,
  .fitted__more, [data-control], button .lucide-chevron-down, button .lucide-chevron-right,
  [data-view=pod] > .users-strip`;
const GEOMETRY = ['d', 'points', 'x', 'y', 'x1', 'y1', 'x2', 'y2', 'cx', 'cy', 'r', 'rx', 'ry', 'width', 'height'];

interface Layer {
  readonly z: number;
  markup: string;
}

/** What an element inherits from its ancestors. */
interface Place {
  readonly drawing: Drawing;
  /** Maps the screen to the coordinates of the current group, which may be rotated. */
  readonly toLocal: DOMMatrix;
  readonly scale: number;
  readonly ellipsisX: number;
  /** The positioned elements of the current stacking context, and the clip paths that apply inside it. */
  readonly layers: Layer[];
  readonly clips: readonly string[];
}

interface SvgOptions {
  /** Paragraphs to write under the picture. */
  readonly key?: readonly string[];
  /** Crops the empty space around what is drawn to this many CSS pixels. */
  readonly margin?: number;
}

/** Converts what an element shows to an SVG of plain shapes and text, which doesn't need a browser to open. */
export function svgOf(root: HTMLElement, { key = [], margin }: SvgOptions = {}): string {
  const { x, y, width, height } = root.getBoundingClientRect();
  const [drawing, style] = [new Drawing(), getComputedStyle(root)];
  const toLocal = new DOMMatrix().translate(-x, -y);
  const place: Place = { drawing, toLocal, scale: 1, ellipsisX: Infinity, layers: [], clips: [] };
  const content = joinTextRuns(withGeneratedContent(root, () => stack(drawElement(root, place), place.layers)));
  const frame = { x: 0, y: 0, width, height };
  const picture = margin === undefined ? frame : croppedBox(content, frame, margin);
  const { markup: legend, bottom } = drawKey(drawing, key, style, picture);
  const size = { width: picture.width, height: bottom - picture.y };
  const background = { ...picture, ...size, ...drawing.paint('fill', style.getPropertyValue('--ground')) };
  const namespaces = { xmlns: 'http://www.w3.org/2000/svg', 'xmlns:xlink': 'http://www.w3.org/1999/xlink' };
  return tag(
    'svg',
    { ...namespaces, ...size, viewBox: `${picture.x} ${picture.y} ${size.width} ${size.height}` },
    tag('defs', {}, drawing.definitions.join('')) + tag('rect', background) + content + legend,
  );
}

/** Recovers a box from its bounding rectangle on the screen, which is larger if the box is rotated. */
function measure({ x, y, width, height }: DOMRect, toLocal: DOMMatrix): Box {
  const center = toLocal.transformPoint({ x: x + width / 2, y: y + height / 2 });
  const [cos, sin] = [Math.abs(toLocal.a), Math.abs(toLocal.b)];
  const determinant = cos * cos - sin * sin;
  // At 45 degrees the rectangle doesn't tell the proportions, so assume a square.
  const side = (along: number, across: number): number =>
    Math.max(0, Math.abs(determinant) < 0.05 ? along / (cos + sin) : (along * cos - across * sin) / determinant);
  const [w, h] = [side(width, height), side(height, width)];
  return { x: center.x - w / 2, y: center.y - h / 2, width: w, height: h };
}

const isStackingContext = (style: CSSStyleDeclaration): boolean =>
  style.zIndex !== 'auto' ||
  style.transform !== 'none' ||
  style.opacity !== '1' ||
  style.isolation === 'isolate' ||
  /layout|paint|strict|content/.test(style.contain);

const stack = (flow: string, layers: readonly Layer[]): string =>
  [{ z: -0.5, markup: flow }, ...layers]
    .sort((a, b) => a.z - b.z)
    .map(({ markup }) => markup)
    .join('');

const clipped = (markup: string, clip: string): string => markup && tag('g', { 'clip-path': clip }, markup);

/** Returns the element's markup, or adds it to `outer.layers` if it is painted above or below the normal flow. */
function drawElement(element: Element, outer: Place): string {
  const style = getComputedStyle(element);
  const opacity = Number(style.opacity);
  const isScreenReaderOnly = style.clipPath === 'inset(50%)';
  if (style.display === 'none' || opacity === 0 || isScreenReaderOnly || element.matches(CONTROLS)) return '';
  if (element instanceof SVGElement && !(element instanceof SVGSVGElement)) {
    const shape = drawShape(element, style, outer);
    return shape && opacity < 1 ? tag('g', { opacity }, shape) : shape;
  }
  const { a, b } = new DOMMatrix(style.transform);
  const degrees = (Math.atan2(b, a) * 180) / Math.PI + (parseFloat(style.rotate) || 0);
  const isContext = degrees !== 0 || isStackingContext(style);
  const place: Place = {
    ...outer,
    toLocal: degrees ? new DOMMatrix().rotate(-degrees).multiply(outer.toLocal) : outer.toLocal,
    scale: outer.scale * Math.hypot(a, b) * (parseFloat(style.scale) || 1) * (parseFloat(style.zoom) || 1),
    ...(isContext ? { layers: [], clips: [] } : {}),
  };
  const rects = style.visibility === 'visible' ? [...element.getClientRects()] : [];
  const own = rects.map((rect) => drawBox(place.drawing, style, measure(rect, place.toLocal), place.scale)).join('');
  if (!isContext && style.position === 'static') return own + drawContent(element, style, place);
  const layer = { z: Number(style.zIndex) || 0, markup: '' };
  outer.layers.push(layer);
  const content = drawContent(element, style, place);
  let markup = own + (isContext ? stack(content, place.layers) : content);
  if (markup && (degrees || opacity < 1)) markup = tag('g', { opacity, transform: `rotate(${degrees})` }, markup);
  layer.markup = outer.clips.reduce(clipped, markup);
  return '';
}

function drawContent(element: Element, style: CSSStyleDeclaration, place: Place): string {
  const { drawing, toLocal, scale } = place;
  const box = measure(element.getBoundingClientRect(), toLocal);
  const isVisible = style.visibility === 'visible';
  if (element instanceof HTMLCanvasElement) return isVisible ? drawCanvas(element, box) : '';
  const hidesOverflow = style.overflowX !== 'visible' && style.display !== 'inline' && element.hasChildNodes();
  const isLabel = style.textOverflow === 'ellipsis';
  const isTruncated = hidesOverflow && isLabel && element.scrollWidth > element.clientWidth;
  // A label that fits isn't clipped, because another program may draw its text a little wider.
  const clip =
    (isLabel ? isTruncated : hidesOverflow) &&
    drawing.define('clipPath', {}, tag('rect', { ...box, rx: radiusOf(style, box, scale) }));
  const inner = {
    ...place,
    clips: clip ? [...place.clips, clip] : place.clips,
    ellipsisX: isTruncated ? box.x + box.width - parseFloat(style.paddingRight) * scale : place.ellipsisX,
    measure: (rect: DOMRect) => measure(rect, toLocal),
  };
  const children = [...element.childNodes].map((child) => {
    if (child instanceof Element) return drawElement(child, inner);
    return child instanceof Text && isVisible ? drawText(drawing, child, style, inner) : '';
  });
  return clip ? clipped(children.join(''), clip) : children.join('');
}

function drawCanvas(canvas: HTMLCanvasElement, box: Box): string {
  const part = paintedPart(canvas);
  if (!part) return '';
  const [across, down] = [box.width / canvas.width, box.height / canvas.height];
  const corner = { x: box.x + part.x * across, y: box.y + part.y * down };
  const size = { width: part.width * across, height: part.height * down };
  return tag('image', { ...corner, ...size, preserveAspectRatio: 'none', 'xlink:href': part.url });
}

/** Copies part of an inline SVG, with its styles as attributes. */
function drawShape(element: SVGElement, style: CSSStyleDeclaration, place: Place): string {
  if (element instanceof SVGGElement) return [...element.children].map((child) => drawElement(child, place)).join('');
  const isText = element instanceof SVGTextElement;
  if (!(isText || element instanceof SVGGeometryElement) || style.visibility !== 'visible') return '';
  const { a, b, c, d, e, f } = place.toLocal.multiply(element.getScreenCTM() ?? undefined);
  // Few programs support `pathLength`, so dashes are converted to real lengths.
  const pathLength = Number(element.getAttribute('pathLength'));
  const unit = !isText && pathLength ? element.getTotalLength() / pathLength : 1;
  const dashes = style.strokeDasharray.match(/[\d.]+/g)?.map((dash) => Number(dash) * unit);
  const attributes = {
    ...Object.fromEntries(GEOMETRY.map((name) => [name, element.getAttribute(name) ?? undefined])),
    transform: `matrix(${[a, b, c, d, e, f].map((value) => Number(value.toFixed(4))).join(' ')})`,
    ...place.drawing.paint('fill', style.fill, Number(style.fillOpacity)),
    ...place.drawing.paint('stroke', style.stroke, Number(style.strokeOpacity)),
    'fill-rule': style.fillRule,
    'stroke-width': parseFloat(style.strokeWidth) / (style.vectorEffect === 'none' ? 1 : Math.hypot(a, b)),
    'stroke-linecap': style.strokeLinecap,
    'stroke-linejoin': style.strokeLinejoin,
    'stroke-dasharray': dashes?.join(' '),
    'marker-end': style.markerEnd.startsWith('url') ? defineArrowhead(place.drawing, style.stroke) : undefined,
    'stroke-dashoffset': dashes && parseFloat(style.strokeDashoffset) * unit,
  };
  if (!isText) return tag(element.localName, attributes);
  const text = { ...fontOf(style, 1), 'text-anchor': style.textAnchor, 'dominant-baseline': style.dominantBaseline };
  return tag('text', { ...attributes, ...text, 'paint-order': style.paintOrder }, escapeXml(element.textContent));
}

function defineArrowhead(drawing: Drawing, color: string): string {
  const size = { markerWidth: 5, markerHeight: 6, refX: 5, refY: 3, orient: 'auto' };
  return drawing.define('marker', size, tag('path', { d: 'M0 0L5 3L0 6Z', ...drawing.paint('fill', color) }));
}
