/** The fields of a message that determine its familiarity. */
export interface Sight {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly method: string;
}

/** The maximum speedup. The first message of a type gets its full time on screen, the second a third, and so on. */
const LEAST_PART = 12;

const componentOf = (actor: string): string => actor.slice(actor.indexOf('/') + 1);

/**
 * Tracks the message types seen since the last command, so that repeats play faster and new ones stand out. A type is
 * the sending component, the receiving component and the method, regardless of the node.
 */
export class Familiarity {
  private story: unknown;
  private readonly seen = new Map<string, number>();
  private flying: ReadonlyMap<number, number> = new Map();
  private next = new Map<number, number>();

  /** Starts a pass over the messages in flight. A different `story` resets the counts. */
  look(story: unknown): void {
    if (story !== this.story) this.seen.clear();
    this.story = story;
    this.flying = this.next;
    this.next = new Map();
  }

  /** The speedup for a message (1, 3, 9, …). It stays the same while the message is in flight. */
  haste({ id, from, to, method }: Sight): number {
    let haste = this.flying.get(id);
    if (haste === undefined) {
      const sort = `${componentOf(from)} ${componentOf(to)} ${method}`;
      const times = this.seen.get(sort) ?? 0;
      this.seen.set(sort, times + 1);
      haste = Math.min(LEAST_PART, 3 ** times);
    }
    this.next.set(id, haste);
    return haste;
  }
}
