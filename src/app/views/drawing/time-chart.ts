import { Check, RotateCw, X } from 'lucide-react';
import { SECOND_US } from '../../../protocol/time.ts';
import { clockText, formatSpan } from '../../i18n/index.ts';
import { inset, overlaps } from '../../kit/look/geometry.ts';
import { lineHeight } from './measure.ts';
import type { LineStyle, Paint, Point, Rect, Style } from './model.ts';
import { across, down, drawSign } from './parts.ts';
import type { Sheet, TextOptions } from './sheet.ts';
import type { TimeRange } from './time-range.ts';

export const AXIS_HEIGHT = 20;
const QUIET_SHARE = 0.14;
const TICK_SECONDS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600];
const TICK_PITCH = 64;

/** A value that holds from a time until the next sample. */
export interface Sample {
  readonly atUs: number;
  readonly value: number;
}

export interface Period {
  readonly fromUs: number;
  readonly toUs: number;
}

/** A horizontal strip of a chart. */
export interface Lane {
  readonly y: number;
  readonly height: number;
}

/** A duration in whole seconds. */
export const secondsText = (us: number): string => formatSpan(Math.max(0, Math.round(us / SECOND_US)) * SECOND_US);

/** Draws on a time axis that runs from `left` to `right`, and keeps the labels apart. */
export class TimeChart {
  readonly sheet: Sheet;
  readonly range: TimeRange;
  readonly nowUs: number;
  readonly left: number;
  readonly right: number;
  private readonly taken: Rect[] = [];

  constructor(sheet: Sheet, range: TimeRange, nowUs: number, left: number, right: number) {
    this.sheet = sheet;
    this.range = range;
    this.nowUs = nowUs;
    this.left = left;
    this.right = right;
  }

  /** Where a time is. Times outside the range are at its ends. */
  x(us: number): number {
    const { fromUs, toUs, quietUs = toUs } = this.range;
    const at = Math.min(toUs, Math.max(fromUs, us));
    const busy = quietUs < toUs ? 1 - QUIET_SHARE : 1;
    const share =
      at <= quietUs
        ? (busy * (at - fromUs)) / (quietUs - fromUs)
        : busy + (QUIET_SHARE * (at - quietUs)) / (toUs - quietUs);
    return this.left + share * (this.right - this.left);
  }

  has(us: number): boolean {
    return us >= this.range.fromUs && us <= this.range.toUs;
  }

  /** The box of a period in a lane, at least 3 px wide. Undefined if the period is out of range. */
  boxOf({ fromUs, toUs }: Period, { y, height }: Lane): Rect | undefined {
    if (toUs < this.range.fromUs || fromUs > this.range.toUs) return undefined;
    return { x: this.x(fromUs), y, width: Math.max(3, this.x(toUs) - this.x(fromUs)), height };
  }

  /** Whether a box is in the drawing and covers no label. */
  isFree(box: Rect): boolean {
    const isTaken = this.taken.some((other) => overlaps(inset(box, -4, 0), other));
    return box.x >= 0 && box.x + box.width <= this.sheet.room.width && !isTaken;
  }

  /** Claims a box for a label. Returns false if it isn't free. */
  claim(box: Rect): boolean {
    if (!this.isFree(box)) return false;
    this.taken.push(box);
    return true;
  }

  /** Draws the first of these texts that fits, in 12 px unless `options` says otherwise. Returns whether one did. */
  label(texts: string | readonly string[], options: TextOptions): boolean {
    const look = { size: 12, ...options } as const;
    const { x, y, align = 'start', maxWidth = Infinity } = look;
    const text = [texts].flat().find((one) => {
      const width = this.sheet.widthOf(one, look);
      const left = x - (align === 'start' ? 0 : align === 'end' ? width : width / 2);
      return width <= maxWidth && this.claim({ x: left, y, width, height: lineHeight(look) });
    });
    if (text !== undefined) this.sheet.text(text, look);
    return text !== undefined;
  }

  /** Draws a bar with the first of the texts that fits in it. Returns whether one did. `inset` leaves room for signs at its ends. */
  bar(box: Rect, style: Style, texts: readonly string[] = [], paint: Paint = 'ink', inset = 4): boolean {
    this.sheet.shape('box', box, { radius: Math.min(6, box.height / 3), ...style });
    if (box.height < 15 || box.width < 30) return false;
    // A bar that goes on past the cursor has its text in the longer part.
    const [end, nowX] = [box.x + box.width, this.x(this.nowUs)];
    const [from, to] =
      nowX <= box.x || nowX >= end ? [box.x, end] : nowX - box.x > end - nowX ? [box.x, nowX] : [nowX, end];
    const middle = { x: (from + to) / 2, y: box.y + box.height / 2 - 8 };
    return this.label(texts, { ...middle, align: 'center', bold: true, paint, maxWidth: to - from - 2 * inset });
  }

  /** Draws a check mark or a cross in a disk. */
  result(isGood: boolean, center: Point, size = 16): void {
    drawSign(this.sheet, isGood ? Check : X, center, size, { fill: isGood ? 'ok' : 'bad' });
  }

  /** Draws the sign of a container's restart. */
  restart(center: Point): void {
    drawSign(this.sheet, RotateCw, center, 16, { fill: 'ink' });
  }

  /** The corners of a step line through samples, up to now. */
  steps(samples: readonly Sample[], yOf: (value: number) => number, endUs = this.nowUs): Point[] {
    const first = samples.findLastIndex(({ atUs }) => atUs <= this.range.fromUs);
    return samples.slice(Math.max(0, first)).flatMap(({ atUs, value }, at, all) => [
      { x: this.x(atUs), y: yOf(value) },
      { x: this.x(all[at + 1]?.atUs ?? endUs), y: yOf(value) },
    ]);
  }

  /** The largest value in range. */
  peak(samples: readonly Sample[]): number {
    const isInRange = (at: number): boolean => (samples[at + 1]?.atUs ?? Infinity) > this.range.fromUs;
    return samples.reduce((most, { value }, at) => (isInRange(at) ? Math.max(most, value) : most), 0);
  }

  /** Fills the area between a line and a floor. */
  area(points: readonly Point[], floor: number, style: Style): void {
    if (points.length === 0) return;
    this.guide([{ x: points[0]!.x, y: floor }, ...points, { x: points.at(-1)!.x, y: floor }], style);
  }

  guide(points: readonly Point[], style: LineStyle): void {
    this.sheet.line(points, { ...style, isGuide: true });
  }

  /** A horizontal line across the chart. */
  level(y: number, style: LineStyle = { stroke: 'edge', strokeWidth: 1 }): void {
    this.guide(across(y, this.left, this.right), style);
  }

  /** A vertical line through a lane. */
  upright(us: number, { y, height }: Lane, style: LineStyle): void {
    this.guide(down(this.x(us), y, y + height), style);
  }

  /** Draws the times in the top `AXIS_HEIGHT` of a lane, with grid lines through the rest. */
  axis({ y, height }: Lane, now: string): void {
    const { fromUs, toUs, quietUs = toUs, originUs = 0 } = this.range;
    const grid = { y: y + AXIS_HEIGHT - 3, height: height - AXIS_HEIGHT + 3 };
    const text = `${now} ${clockText(Math.max(0, this.nowUs - originUs))}`;
    const half = this.sheet.widthOf(text, { size: 12, bold: true }) / 2;
    const x = Math.min(this.x(this.nowUs), this.sheet.room.width - half - 1);
    this.label(text, { x, y, align: 'center', bold: true });
    if (quietUs < toUs) {
      this.sheet.shape('box', this.boxOf({ fromUs: quietUs, toUs }, grid)!, { fill: 'well', radius: 0 });
      this.label('⋯', { x: this.x(quietUs) + 4, y, bold: true, paint: 'ink-soft' });
    }
    const leastUs = (TICK_PITCH * (quietUs - fromUs)) / (this.x(quietUs) - this.left);
    const hoursUs = Math.ceil(leastUs / 3_600e6) * 3_600e6;
    const stepUs = TICK_SECONDS.map((seconds) => seconds * SECOND_US).find((us) => us >= leastUs) ?? hoursUs;
    for (
      let us = originUs + Math.max(0, Math.ceil((fromUs - originUs) / stepUs)) * stepUs;
      us <= quietUs;
      us += stepUs
    ) {
      this.upright(us, grid, { stroke: 'edge', strokeWidth: 1, opacity: 0.6 });
      this.label(clockText(us - originUs), { x: this.x(us), y, align: 'center', paint: 'ink-soft' });
    }
  }

  /** Draws a line at a time, through the same lane as `axis`. It leaves a gap for each label. */
  cursor({ y, height }: Lane, us = this.nowUs, style?: LineStyle): void {
    const [nowX, bottom] = [this.x(us), y + height];
    const gaps = this.taken.filter(({ x, width }) => x < nowX && nowX < x + width).sort((a, b) => a.y - b.y);
    let top = y + AXIS_HEIGHT - 3;
    for (const gap of [...gaps, { y: bottom, height: 0 }]) {
      const end = Math.min(gap.y, bottom);
      if (end > top) this.upright(us, { y: top, height: end - top }, { stroke: 'ink', ...style });
      top = Math.max(top, gap.y + gap.height);
    }
  }
}
