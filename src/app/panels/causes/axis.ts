import { bisect } from '../../../protocol/index.ts';

/** The maximum gap between two events, in pixels. Shorter gaps are scaled by `PX_PER_US`. */
const MOST_PX = 60;
const PX_PER_US = 0.09;

export interface Fold {
  /** The center of the fold, in pixels. */
  readonly x: number;
  readonly us: number;
}

/** A time axis that collapses long idle periods into folds, each of which records its duration. */
export class Axis {
  readonly width: number;
  readonly folds: readonly Fold[];
  private readonly instants: readonly number[];
  private readonly places: readonly number[];

  /** `instants` are the event times, in any order. */
  constructor(instants: readonly number[]) {
    this.instants = [...new Set(instants)].sort((a, b) => a - b);
    const places: number[] = [];
    const folds: Fold[] = [];
    let x = 0;
    for (const [index, us] of this.instants.entries()) {
      const waitUs = index === 0 ? 0 : us - this.instants[index - 1]!;
      const wide = waitUs * PX_PER_US;
      if (wide > 3 * MOST_PX) folds.push({ x: x + MOST_PX / 2, us: waitUs });
      x += Math.min(MOST_PX, wide);
      places.push(x);
    }
    this.places = places;
    this.folds = folds;
    this.width = x;
  }

  /** Returns the position of a time, in pixels from the first event. */
  at(us: number): number {
    // A time after the last event gets that event's position.
    const low = bisect(this.instants.length - 1, (index) => this.instants[index]! < us);
    const [to, toX] = [this.instants[low] ?? 0, this.places[low] ?? 0];
    if (low === 0 || us >= to) return toX;
    const [from, fromX] = [this.instants[low - 1]!, this.places[low - 1]!];
    return fromX + ((us - from) / (to - from)) * (toX - fromX);
  }
}
