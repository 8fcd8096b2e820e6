import type { WireChange } from '../../../protocol/index.ts';

/** The number of recent changes that are always reported individually. */
const MAX_UNMERGED = 100_000;

/** Changes in order of time. Up to `sinceUs`, they are merged into one change for each record. */
export interface Backlog {
  readonly changes: readonly WireChange[];
  readonly sinceUs?: number;
}

/**
 * Buffers changes until the host takes them. They pile up while the page is hidden or a long session is replayed, so
 * the oldest are merged. The buffer never holds more than 200,000 changes plus one for each record.
 */
export class Changes {
  private recent: WireChange[] = [];
  private readonly outcome = new Map<string, WireChange>();
  /** The records that were created since the last take. If one is also deleted, neither change is reported. */
  private readonly created = new Set<string>();
  private sinceUs: number | undefined;
  private readonly maxUnmerged: number;

  constructor(maxUnmerged = MAX_UNMERGED) {
    this.maxUnmerged = maxUnmerged;
  }

  add(change: WireChange, isCreated = false): void {
    this.recent.push(change);
    if (isCreated) this.created.add(addressOf(change));
    if (this.recent.length >= 2 * this.maxUnmerged) this.fold();
  }

  take(): Backlog {
    const { recent, sinceUs } = this;
    const changes = sinceUs === undefined ? recent : [...this.outcome.values(), ...recent];
    this.clear();
    return sinceUs === undefined ? { changes } : { changes, sinceUs };
  }

  clear(): void {
    this.recent = [];
    this.outcome.clear();
    this.created.clear();
    this.sinceUs = undefined;
  }

  private fold(): void {
    const old = this.recent.splice(0, this.recent.length - this.maxUnmerged);
    for (const change of old) {
      const address = addressOf(change);
      // Deleting first keeps the map in the order of the latest change.
      this.outcome.delete(address);
      if (change.after !== null || !this.created.delete(address)) this.outcome.set(address, change);
    }
    this.sinceUs = old.at(-1)!.atUs;
  }
}

const addressOf = ({ table, key }: WireChange): string => `${table} ${key}`;
