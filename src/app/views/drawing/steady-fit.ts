import { fit, fitAsBefore, type Choice, type Fitted } from './fit.ts';
import type { Figure, Room } from './model.ts';

/** How many reviews in a row must find the same better fit before it is taken, at first and at most. */
const [MIN_REVIEWS, MAX_REVIEWS] = [3, 24];
/** A drawing that is off center by less than this many pixels stays where it is. */
const TOLERANCE = 24;

export interface Placed extends Fitted {
  /** The space above the drawing's origin, in its own pixels. */
  readonly offset: number;
}

const centered = (fitted: Fitted): Placed => ({
  ...fitted,
  offset: Math.max(0, Math.floor((fitted.spare - fitted.top) / 2)),
});

const isSame = (a: Choice, b: Choice): boolean => a.level === b.level && a.count === b.count && a.scale === b.scale;

/**
 * Fits a figure that keeps changing into one room. It makes way at once when the figure grows, but takes back room only
 * when the figure has settled, and waits longer each time that turned out to be too early.
 */
export class SteadyFit {
  private readonly room: Room;
  private last: { readonly figure: Figure; readonly placed: Placed } | undefined;
  private better: { readonly choice: Choice; readonly reviews: number } | undefined;
  private reviewsNeeded = MIN_REVIEWS;
  private hasGrown = false;

  constructor(room: Room) {
    this.room = room;
  }

  place(figure: Figure): Placed {
    const { last, room } = this;
    if (last?.figure === figure) return last.placed;
    const kept = last && fitAsBefore(figure, room, last.placed);
    if (!kept && this.hasGrown)
      [this.reviewsNeeded, this.hasGrown] = [Math.min(MAX_REVIEWS, 2 * this.reviewsNeeded), false];
    const placed = kept ? { ...kept, offset: Math.min(last.placed.offset, kept.spare) } : centered(fit(figure, room));
    this.last = { figure, placed };
    return placed;
  }

  /** Call this about once a second. Returns whether `place` now has a better fit. A still figure gets it at once. */
  review(isStill: boolean): boolean {
    if (!this.last) return false;
    const { figure, placed } = this.last;
    const best = centered(fit(figure, this.room));
    const isBest = isSame(best, placed) && Math.abs(best.offset - placed.offset) <= (isStill ? 0 : TOLERANCE);
    const reviews = this.better && isSame(best, this.better.choice) ? this.better.reviews + 1 : 1;
    this.better = isBest ? undefined : { choice: best, reviews };
    if (isBest || (!isStill && reviews < this.reviewsNeeded)) return false;
    [this.last, this.better, this.hasGrown] = [{ figure, placed: best }, undefined, true];
    return true;
  }
}
