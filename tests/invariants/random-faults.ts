import { expect } from 'vitest';
import type { ControlPlaneReplicas, EtcdMembers } from '../../src/protocol/index.ts';
import { withDeterminismGuard } from '../harness/determinism-guard.ts';
import { RECOVERY_US, RandomFaults } from './chaos.ts';
import { Checkers, unfinished } from './checkers.ts';

const STEP_US = 5_000_000;

/** Injects the random faults of one seed, and expects the cluster to recover. A failure lists the faults. */
export function checkRandomFaults(
  seed: string,
  ranBefore = false,
  etcdMembers: EtcdMembers = 1,
  replicas: ControlPlaneReplicas = 1,
): void {
  withDeterminismGuard(() => {
    const faults = new RandomFaults(seed, ranBefore, etcdMembers, replicas);
    const { cluster } = faults;
    const checkers = new Checkers(cluster);
    cluster.runUntil(1_000_000);
    checkers.attach();
    faults.run(() => {});
    const endUs = cluster.nowUs + RECOVERY_US;
    let left = unfinished(cluster, faults.replicas);
    while (left.length > 0 && cluster.nowUs < endUs) {
      cluster.runUntil(cluster.nowUs + STEP_US);
      left = unfinished(cluster, faults.replicas);
    }
    checkers.checkInformer();
    expect({ seed, complaints: checkers.complaints, left, done: left.length > 0 ? faults.done : [] }).toEqual({
      seed,
      complaints: [],
      left: [],
      done: [],
    });
    expect(checkers.informerEvents).toBeGreaterThan(20);
  });
}
