import type { ActionRecord } from '../../../protocol/index.ts';
import { sumOf } from '../../kit/traffic/request-outcomes.ts';
import type { Store } from '../../state/index.ts';

/** Failures that are closer together than this belong to one outage. */
const GAP_US = 2_000_000;

/**
 * The failed requests of each outage in which several actions had a part, by the ID of the action that ended last. Each
 * record counts from its own start to its own end, which would give one outage several totals. A total depends only on
 * what happened until its action was closed, so it never changes.
 */
export function outageTotals(tallies: Store['tallies'], actions: readonly ActionRecord[]): Map<number, number> {
  const totals = new Map<number, number>();
  for (const { id, atUs, closedUs = 0, requests } of actions.filter((one) => one.requests?.isShared)) {
    const outlasts = (one: ActionRecord): boolean => one.atUs < closedUs && (one.closedUs ?? Infinity) > closedUs;
    if (actions.some((one) => outlasts(one) && /^(node-failure|stop|load|autoscale)$/.test(one.kind))) continue;
    const fromUs = actions.reduceRight(
      (us, one) =>
        !outlasts(one) && (one.requests?.lastFailedUs ?? -Infinity) + GAP_US >= us ? Math.min(us, one.atUs) : us,
      atUs,
    );
    totals.set(id, requests!.failed + sumOf(tallies.between(fromUs, atUs))[1]);
  }
  return totals;
}
