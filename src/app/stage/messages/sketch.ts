import type { MessageKind } from '../../../protocol/index.ts';
import type { Point, Rect } from '../../kit/look/geometry.ts';

export interface Viewport {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

/** The current theme's colors. */
export type Palette = Readonly<Record<MessageKind, string>> & { readonly paper: string };

/** One frame of the message layer, as data that can be posted to a worker. */
export interface Picture {
  /** The canvas size, in device pixels. */
  readonly width: number;
  readonly height: number;
  /** The transform from stage pixels to device pixels. */
  readonly view: Viewport;
  readonly palette: Palette;
  /** The drawing commands in order. Each is a `Mark`, the index of its kind in `palette`, and its arguments. */
  readonly marks: readonly number[];
}

export const Mark = { line: 0, ring: 1, lamp: 2, marker: 3 } as const;

/**
 * Records drawing commands, in stage pixels. They are a flat list of numbers, because objects would cost more to post
 * to the worker than to draw.
 */
export class Sketch {
  readonly marks: number[] = [];
  private readonly kinds: readonly string[];

  constructor(palette: Palette) {
    this.kinds = Object.keys(palette);
  }

  line(kind: MessageKind, points: readonly Point[], width: number, alpha: number): void {
    this.marks.push(Mark.line, this.kinds.indexOf(kind), width, alpha, points.length);
    for (const { x, y } of points) this.marks.push(x, y);
  }

  ring(kind: MessageKind, { x, y }: Point, radius: number, width: number): void {
    this.marks.push(Mark.ring, this.kinds.indexOf(kind), x, y, radius, width);
  }

  /** Highlights a request stage of the API server. */
  lamp(kind: MessageKind, { x, y, width, height }: Rect): void {
    this.marks.push(Mark.lamp, this.kinds.indexOf(kind), x, y, width, height);
  }

  /** `scale`: 1 is the usual size. */
  marker(kind: MessageKind, { x, y }: Point, scale: number, alpha: number): void {
    this.marks.push(Mark.marker, this.kinds.indexOf(kind), x, y, scale, alpha);
  }
}

/** Whether two pictures look the same. */
export const isSamePicture = (a: Picture, b: Picture): boolean =>
  a.width === b.width &&
  a.height === b.height &&
  a.marks.length === b.marks.length &&
  (a.marks.length === 0 ||
    (a.palette === b.palette && isSameView(a.view, b.view) && a.marks.every((value, at) => value === b.marks[at])));

export const isSameView = (a: Viewport, b: Viewport): boolean => a.x === b.x && a.y === b.y && a.zoom === b.zoom;
