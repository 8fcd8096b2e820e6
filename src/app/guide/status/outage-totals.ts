import type { ActionRecord } from '../../../protocol/index.ts';
import { sumOf } from '../../stage/traffic/request-outcomes.ts';
import type { Store } from '../../state/index.ts';

/** Failures that are closer together than this belong to one outage. */
const GAP_US = 2_000_000;

/**
 * The failed requests of each outage in which several actions had a part, by the IDs of the actions in it. Each record counts from
 * its own start to its own end, which would give one outage several totals.
 */
export function outageTotals(tallies: Store['tallies'], actions: readonly ActionRecord[]): Map<number, number> {
  const outages: ActionRecord[][] = [];
  const endOf = (own: ActionRecord[]): number => Math.max(...own.map(({ requests }) => requests!.lastFailedUs!));
  for (const action of actions.filter(({ requests }) => requests?.failed)) {
    if (action.atUs <= endOf(outages.at(-1) ?? []) + GAP_US) outages.at(-1)!.push(action);
    else outages.push([action]);
  }
  return new Map(
    outages.flatMap((own) => {
      if (own.length === 1 && !own[0]!.requests!.isShared) return [];
      const [, failed] = sumOf(tallies.between(own[0]!.atUs, endOf(own)));
      // The page forgets tallies that are hours old.
      const total = Math.max(failed, ...own.map(({ requests }) => requests!.failed));
      return own.map(({ id }) => [id, total] as const);
    }),
  );
}
