import { fingerprint, type RandomSource, RandomStream } from './random.ts';

/**
 * How names, addresses and IDs are randomized. With `asked`, each value depends only on its purpose and how many were
 * generated for it, so nothing else in the run affects it. With `drawn`, all values come from one stream in creation
 * order, as the first released sessions require.
 */
export type NamingWay = 'drawn' | 'asked';

/** Draws a whole number from [0, bound). */
export type Draw = (bound: number) => number;

const DAY_US = 24 * 3_600 * 1_000_000;
/** More than the number of values generated for one key in a day. */
const TURNS_A_DAY = 10_000_000;

/**
 * Provides the randomness for generated names. It counts the requests for each key and forgets keys that are unused for
 * a whole virtual day. Their count then restarts from a number that no earlier day reached.
 */
export class Naming {
  readonly way: NamingWay;
  private readonly random: RandomSource;
  private readonly clock: { readonly nowUs: number };
  private readonly draws = new Map<string, Draw>();
  private day = 0;
  private today = new Map<number, number>();
  private yesterday: ReadonlyMap<number, number> = new Map();

  constructor(way: NamingWay, random: RandomSource, clock: { readonly nowUs: number }) {
    this.way = way;
    this.random = random;
    this.clock = clock;
  }

  /**
   * Returns a different random source on every call, for keys that recur. `about` is the key, such as
   * `pods/default/web-`.
   */
  next(purpose: string, about: string): Draw {
    if (this.way === 'drawn') return this.drawn(purpose);
    const seed = `${this.random.seed}/${purpose}/${about}`;
    return drawOf(new RandomStream(seed, this.turn(fingerprint(seed))));
  }

  /** Returns the same random source on every call, for keys that are unique. */
  same(purpose: string, about: string): Draw {
    if (this.way === 'drawn') return this.drawn(purpose);
    return drawOf(new RandomStream(`${this.random.seed}/${purpose}/${about}`));
  }

  private turn(key: number): number {
    const day = Math.floor(this.clock.nowUs / DAY_US);
    if (day !== this.day) {
      this.yesterday = day === this.day + 1 ? this.today : new Map();
      this.today = new Map();
      this.day = day;
    }
    const turn = this.today.get(key) ?? this.yesterday.get(key) ?? day * TURNS_A_DAY;
    this.today.set(key, turn + 1);
    return turn;
  }

  private drawn(purpose: string): Draw {
    let draw = this.draws.get(purpose);
    if (draw === undefined) this.draws.set(purpose, (draw = drawOf(this.random.stream(purpose))));
    return draw;
  }
}

const drawOf =
  (stream: RandomStream): Draw =>
  (bound) =>
    stream.int(bound);
