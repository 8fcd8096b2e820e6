import { addMember, deleteMember } from '../../../../protocol/collections.ts';

const NONE: ReadonlySet<string> = new Set();

/** Tracks which keys are attached to each lease. Lease 0 means no lease. */
export class Attachments {
  private readonly byLease = new Map<number, Set<string>>();

  /** Moves a key from one lease to another. */
  move(key: string, from: number, to: number): void {
    if (from === to) return;
    if (from !== 0) deleteMember(this.byLease, from, key);
    if (to !== 0) addMember(this.byLease, to, key);
  }

  keysOf(lease: number): ReadonlySet<string> {
    return this.byLease.get(lease) ?? NONE;
  }
}
