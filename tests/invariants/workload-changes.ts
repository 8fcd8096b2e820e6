import { expect } from 'vitest';
import { underGlass } from '../harness/determinism-guard.ts';
import { SETTLE_US, Workshop } from './changing-cluster.ts';
import { unsettled, WorkshopCheckers } from './workload-checkers.ts';

const STEP_US = 5_000_000;

/** One seed: changes, drains and outages, then quiet; fails with everything that is needed to see it again. Answers how many evictions there were. */
export function shift(seed: string): number {
  let evictions = 0;
  underGlass(() => {
    const workshop = new Workshop(seed);
    const { cluster } = workshop;
    cluster.runUntil(1_000_000);
    const checkers = new WorkshopCheckers(cluster);
    workshop.run(() => checkers.checkOrdinals());
    const endUs = cluster.nowUs + SETTLE_US;
    let left = unsettled(workshop);
    while (left.length > 0 && cluster.nowUs < endUs) {
      cluster.runUntil(cluster.nowUs + STEP_US);
      left = unsettled(workshop);
    }
    expect([...checkers.complaints, ...left], `seed ${seed}\n${workshop.done.join('\n')}`).toEqual([]);
    ({ evictions } = checkers);
  });
  return evictions;
}
