import type { TallyRecord } from '../../../protocol/index.ts';

export interface Timeouts {
  readonly count: number;
  /** False if there may be more. A tally counts timeouts only by Service, so other failures make the share uncertain. */
  readonly isExact: boolean;
}

/** How many of the users' requests to the pod with this address timed out. */
export function timeoutsAt(tallies: readonly TallyRecord[], podIp: string | undefined): Timeouts {
  let [least, most] = [0, 0];
  for (const { failed, timedOut = 0, targets } of tallies) {
    const failedHere = targets?.find(({ ip }) => ip === podIp)?.failed ?? 0;
    least += Math.max(0, failedHere - (failed - timedOut));
    most += Math.min(failedHere, timedOut);
  }
  return { count: least, isExact: least === most };
}
