import { applyPalette, GIFEncoder, quantize } from 'gifenc';

/** The most common colors are kept exactly, so that flat areas match from frame to frame. */
const EXACT_COLORS = 63;
const TRANSPARENT = 0;
const KEEP_PREVIOUS_FRAME = 1;

/** Writes a looping GIF. Each frame stores only the pixels that changed. */
export class GifWriter {
  private readonly encoder = GIFEncoder();
  private previous: Uint32Array | undefined;

  get bytes(): number {
    return this.encoder.bytesView().length;
  }

  add({ data, width, height }: ImageData, delay: number): void {
    const { previous } = this;
    const pixels = (this.previous = new Uint32Array(data.buffer));
    const changed = pixels.filter((pixel, at) => pixel !== previous?.[at]);
    const counts = new Map<number, number>();
    for (const pixel of changed) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
    const common = [...counts].sort((a, b) => b[1] - a[1]).slice(0, EXACT_COLORS);
    const indexOf = new Map(common.map(([pixel], index) => [pixel, index]));
    const colors = common.map(([pixel]) => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255]);
    const rare = Uint32Array.from([...counts.keys()].filter((pixel) => !indexOf.has(pixel)));
    if (rare.length > 0) {
      const rgba = new Uint8Array(rare.buffer);
      colors.push(...quantize(rgba, 255 - EXACT_COLORS));
      applyPalette(rgba, colors).forEach((index, at) => indexOf.set(rare[at]!, index));
    }
    const indexes = new Uint8Array(pixels.length);
    pixels.forEach((pixel, at) => (indexes[at] = pixel === previous?.[at] ? TRANSPARENT : indexOf.get(pixel)! + 1));
    this.encoder.writeFrame(indexes, width, height, {
      palette: [[0, 0, 0], ...colors],
      delay,
      transparent: previous !== undefined,
      transparentIndex: TRANSPARENT,
      dispose: KEEP_PREVIOUS_FRAME,
    });
  }

  finish(): Blob {
    this.encoder.finish();
    return new Blob([this.encoder.bytesView()], { type: 'image/gif' });
  }
}
