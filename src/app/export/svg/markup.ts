import { bytesToHex } from '@noble/hashes/utils.js';
import { getOrInsert } from '../../../protocol/collections.ts';

type Attributes = Readonly<Record<string, string | number | undefined>>;

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Escapes text and removes the control characters that XML doesn't allow. */
export const escapeXml = (text: string): string =>
  text.replace(/[&<>"]/g, (char) => `&#${char.charCodeAt(0)};`).replace(/\p{Cc}|\p{Cs}/gu, ' ');

/** Values that an attribute has anyway. */
const DEFAULTS = new Set(['fill-rule=nonzero', 'stroke-linecap=butt', 'stroke-linejoin=miter', 'stroke=none', 'rx=0']);

export function tag(name: string, attributes: Attributes, content = ''): string {
  const written = Object.entries(attributes).map(([key, value]) =>
    value === undefined || DEFAULTS.has(`${key}=${value}`)
      ? ''
      : ` ${key}="${typeof value === 'number' ? Number(value.toFixed(2)) : escapeXml(value)}"`,
  );
  return `<${name}${written.join('')}${content === '' ? '/>' : `>${content}</${name}>`}`;
}

/** Resolves a CSS length or percentage to pixels. */
export const lengthOf = (value: string, whole: number, scale: number): number =>
  (value.endsWith('%') ? (parseFloat(value) * whole) / 100 : parseFloat(value) * scale) || 0;

export const grow = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: Math.max(0, width + 2 * by),
  height: Math.max(0, height + 2 * by),
});

/** What the parts of one SVG document share: its definitions and its colors. */
export class Drawing {
  readonly definitions: string[] = [];
  readonly context = document.createElement('canvas').getContext('2d', { willReadFrequently: true })!;
  private readonly colors = new Map<string, { readonly hex: string; readonly alpha: number }>();

  /** Adds a definition and returns a reference to it. */
  define(name: string, attributes: Attributes, content: string): string {
    const id = `d${this.definitions.length}`;
    this.definitions.push(tag(name, { id, ...attributes }, content));
    return `url(#${id})`;
  }

  /** Converts any CSS color to hex and opacity, because other programs don't know `color()` or `oklab()`. */
  color(css: string): { readonly hex: string; readonly alpha: number } {
    return getOrInsert(this.colors, css, () => {
      this.context.clearRect(0, 0, 1, 1);
      this.context.fillStyle = 'transparent';
      this.context.fillStyle = css;
      this.context.fillRect(0, 0, 1, 1);
      const { data } = this.context.getImageData(0, 0, 1, 1);
      const hex = bytesToHex(Uint8Array.from(data.subarray(0, 3)));
      return { hex: `#${hex}`, alpha: data[3]! / 255 };
    });
  }

  paint(property: 'fill' | 'stroke', css: string, opacity = 1): Attributes {
    const { hex, alpha } = this.color(css);
    if (alpha === 0) return { [property]: 'none' };
    return { [property]: hex, [`${property}-opacity`]: alpha * opacity < 1 ? alpha * opacity : undefined };
  }
}
