import type { MessageKind } from '../../../protocol/index.ts';
import type { Point } from '../../kit/look/geometry.ts';
import { drawLine } from './line.ts';
import { isSamePicture, Mark, type Picture } from './sketch.ts';
import { Sprites, type Canvas, type Pen } from './sprites.ts';

/** Renders pictures on a canvas, on the main thread or in a worker. Skips a picture that is already shown. */
export class CanvasRenderer {
  private readonly canvas: Canvas;
  private readonly pen: Pen;
  private shown: Picture | undefined;
  private sprites: Sprites | undefined;

  constructor(canvas: Canvas) {
    this.canvas = canvas;
    this.pen = canvas.getContext('2d') as Pen;
  }

  show(picture: Picture): void {
    if (this.shown && isSamePicture(picture, this.shown)) return;
    this.shown = picture;
    const { canvas, pen } = this;
    const { width, height, view, palette, marks } = picture;
    // Setting a canvas's size resets it, even if the size is the same.
    if (canvas.width !== width) canvas.width = width;
    if (canvas.height !== height) canvas.height = height;
    pen.resetTransform();
    pen.clearRect(0, 0, width, height);
    pen.setTransform(view.zoom, 0, 0, view.zoom, view.x, view.y);
    const scale = Math.max(0.5, Math.ceil(view.zoom * 2) / 2);
    if (!this.sprites?.fit(palette, scale)) this.sprites = new Sprites(palette, scale);
    const kinds = Object.keys(palette) as MessageKind[];
    let at = 0;
    const next = (): number => marks[at++]!;
    while (at < marks.length) {
      const [mark, kind] = [next(), kinds[next()]!];
      if (mark === Mark.marker) drawMarker(pen, this.sprites, kind, next);
      else (mark === Mark.line ? drawWay : mark === Mark.ring ? drawRing : drawLamp)(pen, palette[kind], next);
    }
  }
}

function drawWay(pen: Pen, colour: string, next: () => number): void {
  const width = next();
  pen.globalAlpha = next();
  const points: Point[] = [];
  for (let left = next(); left > 0; left--) points.push({ x: next(), y: next() });
  drawLine(pen, points, width, colour);
}

function drawRing(pen: Pen, colour: string, next: () => number): void {
  pen.beginPath();
  pen.arc(next(), next(), next(), 0, 2 * Math.PI);
  pen.globalAlpha = 1;
  pen.lineWidth = next();
  pen.strokeStyle = colour;
  pen.stroke();
}

function drawLamp(pen: Pen, colour: string, next: () => number): void {
  const [x, y, width, height] = [next(), next(), next(), next()];
  pen.beginPath();
  pen.roundRect(x, y, width, height, height / 2);
  pen.fillStyle = pen.strokeStyle = colour;
  pen.globalAlpha = 0.14;
  pen.fill();
  pen.globalAlpha = 1;
  pen.lineWidth = 1.8;
  pen.stroke();
}

function drawMarker(pen: Pen, sprites: Sprites, kind: MessageKind, next: () => number): void {
  const sprite = sprites.get(kind);
  const [x, y, size] = [next(), next(), sprites.size * next()];
  pen.globalAlpha = next();
  pen.drawImage(sprite, x - size / 2, y - size / 2, size, size);
}
