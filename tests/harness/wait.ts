import type { Turn } from '../../src/app/state/commands/queue.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import type { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { isPodReady } from './pods.ts';

/**
 * Runs a cluster in steps of virtual time until `done` returns true. Throws an error that names `what` after `limitUs`.
 */
export function runUntilDone(
  cluster: Cluster,
  what: string,
  done: () => boolean,
  limitUs: number,
  stepUs = 500_000,
): void {
  const endUs = cluster.nowUs + limitUs;
  while (!done()) {
    if (cluster.nowUs >= endUs) throw new Error(`${what}: not within ${limitUs / 1e6} s of virtual time`);
    cluster.runUntil(cluster.nowUs + stepUs);
  }
}

/** Counts the pods whose status is Ready. */
export function readyPods(cluster: Cluster): number {
  return cluster.objects('pods').filter(isPodReady).length;
}

/** Whether every expected Node exists and is Ready. */
export function allNodesReady(cluster: Cluster): boolean {
  const nodes = cluster.objects('nodes');
  const expected =
    cluster.topology.nodes.length + (cluster.topology.controlPlane.node ? cluster.assembly.apiservers.length : 0);
  return nodes.length === expected && nodes.every((node) => isTrue(node, 'Ready'));
}

function isTrue(object: KubeObject, type: string): boolean {
  const conditions: readonly { type: string; status: string }[] = object.status?.conditions ?? [];
  return conditions.some((condition) => condition.type === type && condition.status === 'True');
}

/** Resolves when a replay is done, and rejects if it's canceled or fails. */
export const replayed = (replay: Turn): Promise<void> =>
  replay.ended({
    done: () => {},
    canceled: () => Promise.reject(new Error('The replay was canceled.')),
    failed: () => Promise.reject(new Error('The replay failed.')),
  });
