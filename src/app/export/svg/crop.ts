import { grow, type Box } from './markup.ts';

/** The part of `frame` that SVG markup draws on, with `margin` CSS pixels around it. */
export function croppedBox(markup: string, frame: Box, margin: number): Box {
  const text = `<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink">${markup}</svg>`;
  const svg = new DOMParser().parseFromString(text, 'image/svg+xml').querySelector('svg')!;
  // Only a rendered element can be measured.
  document.body.append(svg);
  const drawn = svg.getBBox();
  svg.remove();
  const [x, y] = [Math.floor(Math.max(frame.x, drawn.x)), Math.floor(Math.max(frame.y, drawn.y))];
  const width = Math.ceil(Math.min(frame.x + frame.width, drawn.x + drawn.width) - x);
  const height = Math.ceil(Math.min(frame.y + frame.height, drawn.y + drawn.height) - y);
  return grow({ x, y, width, height }, margin);
}

/** A copy of the painted part of a canvas, with its place in canvas pixels. Undefined if the canvas is blank. */
export function paintedPart(canvas: HTMLCanvasElement): (Box & { readonly url: string }) | undefined {
  if (canvas.width === 0 || canvas.height === 0) return undefined;
  // A canvas that a worker draws on can be copied, but not read.
  const copy = Object.assign(document.createElement('canvas'), { width: canvas.width, height: canvas.height });
  const context = copy.getContext('2d', { willReadFrequently: true })!;
  context.drawImage(canvas, 0, 0);
  const { data } = context.getImageData(0, 0, copy.width, copy.height);
  let [left, top, right, bottom] = [Infinity, Infinity, -1, -1];
  for (let pixel = 0; pixel < data.length / 4; pixel++) {
    if (data[pixel * 4 + 3] === 0) continue;
    const [x, y] = [pixel % canvas.width, Math.floor(pixel / canvas.width)];
    [left, top, right, bottom] = [Math.min(left, x), Math.min(top, y), Math.max(right, x), y];
  }
  if (right < 0) return undefined;
  const size = { width: right - left + 1, height: bottom - top + 1 };
  Object.assign(copy, size);
  context.drawImage(canvas, -left, -top);
  return { x: left, y: top, ...size, url: copy.toDataURL() };
}
