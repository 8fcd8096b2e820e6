/** A lease. The store tracks its keys (see Attachments). */
export interface Lease {
  readonly id: number;
  readonly ttlUs: number;
  readonly expiresAtUs: number;
}

export interface LessorSnapshot {
  readonly leases: readonly Lease[];
  readonly nextId: number;
}

/**
 * Tracks all leases in order of expiry. It has no clock, so the server passes in the current time. Source: etcd 3.5
 * server/lease/lessor.go.
 */
export class Lessor {
  private readonly leases = new Map<number, Lease>();
  /** Sorted by (expiry, id), soonest first. */
  private readonly byExpiry: Lease[] = [];
  private nextId = 1;

  get size(): number {
    return this.leases.size;
  }

  get(id: number): Lease | undefined {
    return this.leases.get(id);
  }

  grant(ttlUs: number, nowUs: number): Lease {
    return this.insert({ id: this.nextId++, ttlUs, expiresAtUs: nowUs + ttlUs });
  }

  /** Resets the lease's TTL. Returns undefined if the lease doesn't exist. */
  renew(id: number, nowUs: number): Lease | undefined {
    const lease = this.remove(id);
    return lease && this.insert({ ...lease, expiresAtUs: nowUs + lease.ttlUs });
  }

  remove(id: number): Lease | undefined {
    const lease = this.leases.get(id);
    if (lease === undefined) return undefined;
    this.leases.delete(id);
    this.byExpiry.splice(this.byExpiry.indexOf(lease), 1);
    return lease;
  }

  /** Resets every TTL, because a member that just started can't know how much time was left. */
  renewAll(nowUs: number): void {
    for (const id of [...this.leases.keys()]) this.renew(id, nowUs);
  }

  /** The lease that expires first. */
  get soonest(): Lease | undefined {
    return this.byExpiry[0];
  }

  snapshot(): LessorSnapshot {
    return { leases: [...this.byExpiry], nextId: this.nextId };
  }

  /** Replaces all leases with those in the snapshot. */
  become({ leases, nextId }: LessorSnapshot): void {
    this.leases.clear();
    this.byExpiry.length = 0;
    this.nextId = nextId;
    for (const lease of leases) this.insert(lease);
  }

  private insert(lease: Lease): Lease {
    this.leases.set(lease.id, lease);
    let index = this.byExpiry.length;
    while (index > 0 && isLater(this.byExpiry[index - 1], lease)) index--;
    this.byExpiry.splice(index, 0, lease);
    return lease;
  }
}

const isLater = (one: Lease, other: Lease): boolean =>
  one.expiresAtUs > other.expiresAtUs || (one.expiresAtUs === other.expiresAtUs && one.id > other.id);
