import type { LucideIcon } from 'lucide-react';
import { shorten, shortNames } from '../../kit/names/short-names.ts';
import { lineHeight } from './measure.ts';
import type {
  Drawing,
  Font,
  Item,
  Level,
  LineStyle,
  Omission,
  Outline,
  Paint,
  PodItem,
  Point,
  Rect,
  Room,
  Style,
  Thing,
} from './model.ts';

export interface TextOptions extends Font {
  /** Where the text starts, is centered or ends, as `align` says. */
  readonly x: number;
  /** The top of the line. */
  readonly y: number;
  readonly align?: 'start' | 'center' | 'end';
  /** A longer text loses its middle. For a set of names, use `shortNames` first. */
  readonly maxWidth?: number;
  /** Default: the text color of the pod that it is in, or else `ink`. */
  readonly paint?: Paint;
  readonly struck?: boolean;
}

/** Collects the items of a drawing, from back to front. */
export class Sheet {
  readonly room: Room;
  private items: Item[] = [];
  private readonly sentences: string[] = [];
  private readonly omitted: Partial<Record<Omission, number>> = {};

  constructor(room: Room) {
    this.room = room;
  }

  widthOf(text: string, font: Font = {}): number {
    return this.room.measure(text, font);
  }

  /** Shortens names to a width so that they can still be told apart. Each loses the `prefix`, if it has that. */
  shortNames(names: readonly string[], maxWidth: number, font: Font, prefix?: string): ReadonlyMap<string, string> {
    return shortNames(names, (text) => this.widthOf(text, font) <= maxWidth, prefix);
  }

  /** Draws one line of text and returns its box. */
  text(whole: string, { x, y, align = 'start', maxWidth = Infinity, ...look }: TextOptions): Rect {
    const text = shorten(whole, (short) => this.widthOf(short, look) <= maxWidth);
    const width = this.widthOf(text, look);
    const left = align === 'start' ? x : align === 'end' ? x - width : x - width / 2;
    const box = { x: left, y, width, height: lineHeight(look) };
    if (text !== '') this.items.push({ kind: 'text', text, ...look, ...box });
    return box;
  }

  /** Breaks a text into lines at its spaces. */
  wrap(text: string, maxWidth: number, font: Font = {}): string[] {
    const lines: string[] = [];
    for (const word of text.split(/\s+/)) {
      const longer = `${lines.at(-1)} ${word}`;
      if (lines.length > 0 && this.widthOf(longer, font) <= maxWidth) lines[lines.length - 1] = longer;
      else lines.push(word);
    }
    return lines;
  }

  /** Draws wrapped text and returns its height. */
  paragraph(text: string, options: TextOptions & { readonly maxWidth: number }): number {
    const lines = this.wrap(text, options.maxWidth, options);
    lines.forEach((line, at) => this.text(line, { ...options, y: options.y + at * lineHeight(options) }));
    return lines.length * lineHeight(options);
  }

  shape(outline: Outline, { x, y, width, height }: Rect, style: Style & { readonly radius?: number }): void {
    this.items.push({ kind: 'shape', outline, x, y, width, height, ...style });
  }

  line(points: readonly Point[], style: LineStyle = { stroke: 'wire' }): void {
    if (points.length > 1) this.items.push({ kind: 'line', points, ...style });
  }

  /** Draws an icon with its top left corner at a point. */
  icon(icon: LucideIcon, { x, y }: Point, size = 16, paint?: Paint): void {
    this.items.push({ kind: 'icon', icon, x, y, width: size, height: size, ...(paint ? { paint } : {}) });
  }

  /** Makes whatever `draw` adds one thing that can be focused, explained and selected. Things can nest. */
  thing(thing: Thing, draw: () => void = () => {}): void {
    const children = this.collect(draw);
    this.items.push({ ...thing, kind: 'thing', children });
  }

  /** Use `drawPod`, which knows what a pod looks like. */
  pod(pod: Omit<PodItem, 'kind' | 'children'>, draw: () => void): void {
    const children = this.collect(draw);
    this.items.push({ ...pod, kind: 'pod', children });
  }

  /** Adds a sentence to the text equivalent, which must say everything that the picture shows. */
  say(sentence: string): void {
    this.sentences.push(sentence);
  }

  /** Counts things that a richer level would draw. The "N more" button under the drawing opens them. */
  omit(kind: Omission, count = 1): void {
    if (count > 0) this.omitted[kind] = (this.omitted[kind] ?? 0) + count;
  }

  finish(): Drawing {
    const { items, sentences, omitted } = this;
    const bottom = items.reduce((lowest, item) => Math.max(lowest, bottomOf(item)), 0);
    const top = items.reduce((highest, item) => Math.min(highest, topOf(item)), bottom);
    return { width: this.room.width, top, height: Math.round(bottom), items, sentences, omitted };
  }

  private collect(draw: () => void): Item[] {
    const outer = this.items;
    const inner: Item[] = (this.items = []);
    draw();
    this.items = outer;
    return inner;
  }
}

/** A level's `draw` that gives a function a new sheet each time. */
export function onSheet(draw: (sheet: Sheet, count: number) => void): Level['draw'] {
  return (room, count) => {
    const sheet = new Sheet(room);
    draw(sheet, count);
    return sheet.finish();
  };
}

const bottomOf = (item: Item): number =>
  item.kind === 'line' ? item.points.reduce((lowest, { y }) => Math.max(lowest, y), 0) : item.y + item.height;

const topOf = (item: Item): number =>
  item.kind === 'line' ? item.points.reduce((highest, { y }) => Math.min(highest, y), Infinity) : item.y;
