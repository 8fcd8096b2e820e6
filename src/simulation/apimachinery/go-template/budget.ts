import { LimitError } from '../limit-error.ts';

/** A step is about the work of reading a variable or a field. */
export const MAX_STEPS = 5_000_000;
/** Blocks and pipelines, across template calls. This stays well within the stack of a browser's worker. */
const MAX_DEPTH = 600;

/** Prices in steps. A function pays them for its arguments before it runs. */
export interface Cost {
  readonly call: number;
  readonly character: number;
  /** For each part of a value that is read recursively. */
  readonly item: number;
}

/** The cost of a function that only copies or compares. */
export const BASE_COST: Cost = { call: 4, character: 1 / 32, item: 1 };

/** Fewer than the cache of compiled patterns holds. */
const MAX_PAID = 400;

/** Limits work by counting it, so that the same input is refused on every computer. Methods throw LimitError. */
export class Budget {
  depth = 0;
  steps = 0;
  /** The keys of `spendOnce`. */
  private readonly paid = new Set<string>();
  private readonly limit: number;
  private readonly problem: string;

  constructor(limit = MAX_STEPS, problem = 'the template does too much work') {
    this.limit = limit;
    this.problem = problem;
  }

  spend(steps: number): void {
    // A negative or NaN size in a template must not earn steps.
    if (steps > 0) this.steps += steps;
    if (this.steps > this.limit) throw new LimitError(this.problem, `${this.limit} steps`);
  }

  /** Like `spend`, for work whose result is cached under `key`. */
  spendOnce(key: string, steps: number): void {
    if (this.paid.has(key)) return;
    if (this.paid.size >= MAX_PAID) this.paid.clear();
    this.paid.add(key);
    this.spend(steps);
  }

  enter(): void {
    this.spend(1);
    if (++this.depth > MAX_DEPTH)
      throw new LimitError('exceeded maximum template depth, so check for endless recursion', `${MAX_DEPTH} levels`);
  }
}
