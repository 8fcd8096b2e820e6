/** The fields of a message that determine its familiarity. */
export interface Sight {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly method: string;
  readonly kind?: string;
}

/** The maximum speedup. The first message of a type gets its full time on screen, the second a third, and so on. */
const LEAST_PART = 27;

/**
 * How often a known type counts as seen after another command. A packet is followed only if that command sent it, which
 * makes it the subject, and kubectl's own request should still be glimpsed.
 */
const rememberedOf = (sort: string, times: number): number =>
  sort.startsWith('packet') ? 0 : sort.includes('kubectl') ? Math.min(2, times) : 3;

const componentOf = (actor: string): string => actor.slice(actor.indexOf('/') + 1);

/**
 * Tracks the message types that the viewer has seen, so that repeats play faster and new ones stand out. A type is the
 * sending component, the receiving component and the method, regardless of the node.
 */
export class Familiarity {
  private story: unknown;
  private isFault = false;
  private readonly seen = new Map<string, number>();
  private flying: ReadonlyMap<number, number> = new Map();
  private next = new Map<number, number>();

  /**
   * Starts a pass over the messages in flight. `story` is the latest command. A fault is about the decisions that follow
   * it, so its messages play faster.
   */
  look(story: unknown, isFault = false): void {
    if (story !== this.story) for (const [sort, times] of this.seen) this.seen.set(sort, rememberedOf(sort, times));
    this.story = story;
    this.isFault = isFault;
    this.flying = this.next;
    this.next = new Map();
  }

  /** The speedup for a message (1, 3, 9, …). It stays the same while the message is in flight. */
  haste({ id, kind, from, to, method }: Sight): number {
    let haste = this.flying.get(id);
    if (haste === undefined) {
      const sort = `${kind} ${componentOf(from)} ${componentOf(to)} ${method}`;
      const times = this.seen.get(sort) ?? 0;
      this.seen.set(sort, times + 1);
      haste = Math.min(LEAST_PART, 3 ** (times + Number(this.isFault)));
    }
    this.next.set(id, haste);
    return haste;
  }
}
