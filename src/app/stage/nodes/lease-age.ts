import { SECOND_US } from '../../../protocol/time.ts';

/** How the node lifecycle controller sees a node's Lease. */
export interface LeaseAge {
  readonly state: 'none' | 'fresh' | 'late' | 'expired';
  /** The elapsed share of the grace period, from 0 to 1. */
  readonly share: number;
  /** Whole seconds since it was renewed. */
  readonly seconds: number;
}

/** A Lease is renewed every 10 s, so one that is older than this is late. */
export const LATE_US = 14_000_000;

/** `ageUs` is NaN if there is no Lease. `graceMs` is the age at which the node is marked NotReady. */
export function leaseAge(ageUs: number, graceMs: number): LeaseAge {
  if (Number.isNaN(ageUs)) return { state: 'none', share: 0, seconds: 0 };
  const share = Math.min(1, Math.max(0, ageUs / (graceMs * 1_000)));
  const seconds = Math.max(0, Math.floor(ageUs / SECOND_US));
  return { state: share === 1 ? 'expired' : ageUs > LATE_US ? 'late' : 'fresh', share, seconds };
}
