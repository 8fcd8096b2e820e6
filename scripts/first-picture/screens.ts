import type { Size } from '../../src/app/kit/look/geometry.ts';
import { breakpoints } from '../../src/app/ui/breakpoints.ts';

/** The first and last size, and the distance between samples. */
export type Range = readonly [from: number, to: number, step: number];

/** A kind of window in which the page has markup of its own. Sizes are in CSS pixels. */
export interface Screen {
  readonly name: string;
  readonly media: string;
  /** A window of this kind. */
  readonly window: Size;
  /** The size of the stage whose markup is used. Other sizes only move and resize its elements. It isn't magnified. */
  readonly stage: Size;
  readonly widths: Range;
  readonly heights: Range;
  /** A container query for the stages that are arranged like this one. Others stay empty until the page runs. */
  readonly fits: string;
}

const { phone, narrow, medium, short } = breakpoints;
/** From this height, a phone's stage has a row for the Services above the users. */
const TALL = '(min-height: 720px)';

/** The most common come first, because a browser paints its own as soon as it has parsed that far. */
export const screens: readonly Screen[] = [
  {
    name: 'laptop',
    media: `(not ${medium}) and (not ${short})`,
    window: { width: 1280, height: 720 },
    stage: { width: 790, height: 496 },
    widths: [778, 1378, 60],
    heights: [416, 704, 8],
    fits: '(aspect-ratio < 2.8)',
  },
  {
    name: 'phone',
    media: `${phone} and (not ${TALL})`,
    window: { width: 390, height: 664 },
    stage: { width: 390, height: 368 },
    widths: [345, 510, 15],
    heights: [353, 403, 5],
    fits: '(345px <= width <= 510px) and (352.5px <= height < 404px)',
  },
  {
    name: 'tall-phone',
    media: `${phone} and ${TALL}`,
    window: { width: 390, height: 780 },
    stage: { width: 390, height: 464 },
    widths: [345, 510, 15],
    heights: [404, 628, 8],
    fits: '(345px <= width <= 510px) and (height >= 404px)',
  },
  {
    name: 'small-window',
    media: `${medium} and (not ${narrow}) and (not ${short})`,
    window: { width: 1024, height: 768 },
    stage: { width: 720, height: 496 },
    widths: [580, 900, 40],
    heights: [400, 688, 8],
    fits: '(height >= 400px)',
  },
  {
    name: 'tablet',
    media: `${narrow} and (not ${phone}) and (not ${short})`,
    window: { width: 820, height: 1100 },
    stage: { width: 780, height: 480 },
    widths: [600, 900, 60],
    heights: [400, 592, 8],
    fits: '(height >= 400px)',
  },
];
