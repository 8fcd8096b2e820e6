import type { Divergence } from '../../protocol/sessions/differences.ts';
import type { Arrival } from '../../protocol/sessions/session-file.ts';
import type { Cluster } from './cluster.ts';
import { divergenceFrom, summaryOf } from './summary.ts';

/**
 * Computes and checks checkpoints. A checkpoint is the state hash at the latest time that is fully past, when no more
 * commands or events can occur. Every replay of the same log has the same hash at that time.
 */
export class Checkpoints {
  private readonly cluster: Cluster;
  /** The time of the latest commit. `before` is the revision that preceded the first commit at that time. */
  private writtenUs = 0;
  private before = 1;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    cluster.onCommit(({ kv }, _span, nowUs) => {
      if (nowUs === this.writtenUs) return;
      this.writtenUs = nowUs;
      this.before = kv.modRevision - 1;
    });
  }

  /**
   * Returns the latest checkpoint, or undefined at time 0. Takes about 10 ms for a small cluster, and a second for
   * thousands of nodes.
   */
  last(): Arrival | undefined {
    const { nowUs, store } = this.cluster;
    if (nowUs === 0) return undefined;
    const revision = this.writtenUs === nowUs ? this.before : store.revision;
    return {
      atUs: nowUs - 1,
      stateHash: this.cluster.stateHash(revision),
      objects: summaryOf((resource) => this.cluster.objects(resource, revision)),
    };
  }

  /**
   * Runs to the checkpoint's time and returns how the state differs, or undefined if it matches. All earlier commands
   * must have been executed.
   */
  compare({ atUs, stateHash, objects }: Arrival): Divergence | undefined {
    this.cluster.runUntil(atUs);
    if (this.cluster.stateHash() === stateHash) return undefined;
    return divergenceFrom(objects, (resource) => this.cluster.objects(resource));
  }
}
