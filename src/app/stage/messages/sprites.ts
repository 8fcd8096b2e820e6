import { getOrInsert } from '../../../protocol/collections.ts';
import type { MessageKind } from '../../../protocol/index.ts';
import type { Palette } from './sketch.ts';

/** A canvas on the main thread or in a worker. */
export type Canvas = HTMLCanvasElement | OffscreenCanvas;
export type Pen = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

/** The radius of a message marker, in stage pixels. */
export const RADIUS = 7;
const MARGIN = 2;

/** Shapes of radius 1 around the origin. They distinguish the message kinds without relying on color. */
const shapes: Readonly<Record<MessageKind, (context: Pen) => void>> = {
  request: (path) => path.arc(0, 0, 1, 0, 2 * Math.PI),
  response: (path) => path.arc(0, 0, 0.92, 0, 2 * Math.PI),
  watch: (path) => polygon(path, 4, 1.18, 0),
  heartbeat: (path) => path.arc(0, 0, 0.72, 0, 2 * Math.PI),
  raft: (path) => polygon(path, 6, 1.05, 0),
  cri: (path) => path.roundRect(-0.88, -0.88, 1.76, 1.76, 0.4),
  packet: (path) => polygon(path, 3, 1.2, -Math.PI / 2),
};

function polygon(path: Pen, corners: number, radius: number, turn: number): void {
  for (let corner = 0; corner < corners; corner++) {
    const angle = turn + (corner * 2 * Math.PI) / corners;
    if (corner === 0) path.moveTo(Math.cos(angle) * radius, Math.sin(angle) * radius);
    else path.lineTo(Math.cos(angle) * radius, Math.sin(angle) * radius);
  }
  path.closePath();
}

/** Caches a marker image for each kind, at one scale. */
export class Sprites {
  private readonly drawn = new Map<MessageKind, Canvas>();
  private readonly palette: Palette;
  private readonly scale: number;

  /** `scale` is the number of device pixels per stage pixel. */
  constructor(palette: Palette, scale: number) {
    this.palette = palette;
    this.scale = scale;
  }

  /** Whether the cache is valid for this palette and scale. */
  fit(palette: Palette, scale: number): boolean {
    return (
      scale === this.scale &&
      Object.entries(palette).every(([of, colour]) => this.palette[of as keyof Palette] === colour)
    );
  }

  /** The width and height of a sprite, in stage pixels. */
  get size(): number {
    return 2 * (RADIUS + MARGIN) + 2;
  }

  get(kind: MessageKind): Canvas {
    return getOrInsert(this.drawn, kind, () => this.draw(kind));
  }

  private draw(kind: MessageKind): Canvas {
    const canvas = typeof document === 'undefined' ? new OffscreenCanvas(0, 0) : document.createElement('canvas');
    canvas.width = canvas.height = Math.ceil(this.size * this.scale);
    const context = canvas.getContext('2d') as Pen;
    context.scale(this.scale, this.scale);
    context.translate(this.size / 2, this.size / 2);
    const outlined = kind === 'response';
    context.save();
    context.scale(RADIUS, RADIUS);
    context.beginPath();
    shapes[kind](context);
    context.restore();
    context.fillStyle = outlined ? this.palette.paper : this.palette[kind];
    context.fill();
    context.lineWidth = outlined ? 2 : 1.5;
    context.strokeStyle = outlined ? this.palette[kind] : this.palette.paper;
    context.stroke();
    return canvas;
  }
}
