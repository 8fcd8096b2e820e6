import type { Arrival } from '../../protocol/session-file.ts';
import type { Cluster } from './cluster.ts';

/**
 * What a cluster came to at the last instant that is over for good: no command is given there any more, and nothing is due. So whoever runs the same
 * log comes to the same.
 */
export class Checkpoints {
  private readonly cluster: Cluster;
  /** The instant of the newest commit, and the revision just before the first one of that instant. */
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

  /** Takes some 10 ms for a small cluster, and a second for thousands of nodes. Undefined before anything was over. */
  last(): Arrival | undefined {
    const { nowUs, store } = this.cluster;
    if (nowUs === 0) return undefined;
    return {
      atUs: nowUs - 1,
      stateHash: this.cluster.stateHash(this.writtenUs === nowUs ? this.before : store.revision),
    };
  }

  /** Whether the cluster, which has carried out every command up to that instant, comes to the same there. */
  isMet({ atUs, stateHash }: Arrival): boolean {
    this.cluster.runUntil(atUs);
    return this.cluster.stateHash() === stateHash;
  }
}
