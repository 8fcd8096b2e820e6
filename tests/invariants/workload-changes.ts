import { expect } from 'vitest';
import { withDeterminismGuard } from '../harness/determinism-guard.ts';
import { SETTLE_US, ChangingCluster } from './changing-cluster.ts';
import { unsettled, WorkloadCheckers } from './workload-checkers.ts';

const STEP_US = 5_000_000;

/**
 * Runs one seed of changes, drains and outages, and then lets the cluster settle. A failure includes everything needed
 * to reproduce it. Returns the number of evictions.
 */
export function checkWorkloadChanges(seed: string): number {
  let evictions = 0;
  withDeterminismGuard(() => {
    const changing = new ChangingCluster(seed);
    const { cluster } = changing;
    cluster.runUntil(1_000_000);
    const checkers = new WorkloadCheckers(cluster);
    changing.run(() => checkers.checkOrdinals());
    const endUs = cluster.nowUs + SETTLE_US;
    let left = unsettled(changing);
    while (left.length > 0 && cluster.nowUs < endUs) {
      cluster.runUntil(cluster.nowUs + STEP_US);
      left = unsettled(changing);
    }
    expect([...checkers.complaints, ...left], `seed ${seed}\n${changing.done.join('\n')}`).toEqual([]);
    ({ evictions } = checkers);
  });
  return evictions;
}
