import { clamp, sum } from '../../../kit/look/geometry.ts';

/** Moves centers apart as little as it takes for their breadths to fit side by side, in order, from `start` to `end`. */
export function spread(wanted: readonly number[], breadths: readonly number[], start: number, end: number): number[] {
  const packed = breadths.map((breadth, at) => sum(breadths.slice(0, at)) + breadth / 2);
  const shifts = wanted.map((center, at) => center - packed[at]!);
  return packed.map((center, at) => {
    const shift = (Math.max(...shifts.slice(0, at + 1)) + Math.min(...shifts.slice(at))) / 2;
    return Math.round(center + clamp(shift, start, end - sum(breadths)));
  });
}

/** Gives `spare` pixels to the lengths that are shorter than they want to be, in proportion to what they lack. */
export function grow(lengths: readonly number[], wanted: readonly number[], spare: number): number[] {
  const lacks = lengths.map((length, at) => Math.max(0, wanted[at]! - length));
  const share = Math.min(1, spare / Math.max(1, sum(lacks)));
  return lengths.map((length, at) => Math.floor(length + share * lacks[at]!));
}
