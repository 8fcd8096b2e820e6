import type { ControllerInspection, SyncRecord } from '../../protocol/insides/kube-controller-manager.ts';

const RING = 20;
const MAX_ACTIVE = 10;

interface QueueView {
  readonly length: number;
  readonly delayed: ReadonlyMap<string, number>;
  readonly active: ReadonlySet<string>;
}

/** Records one controller's recent syncs. */
export class SyncLog {
  readonly name: string;
  readonly queues: QueueView[] = [];
  private readonly ring: SyncRecord[] = [];
  private syncs = 0;

  constructor(name: string) {
    this.name = name;
  }

  record(key: string, atUs: number, what: string, error: boolean): void {
    this.ring[this.syncs++ % RING] = { key, atUs, what, error };
  }

  inspect(): ControllerInspection {
    let queued = 0;
    let delayed = 0;
    const active: string[] = [];
    for (const queue of this.queues) {
      queued += queue.length;
      delayed += queue.delayed.size;
      for (const key of queue.active) if (active.length < MAX_ACTIVE) active.push(key);
    }
    const start = this.syncs % RING;
    const last = this.syncs <= RING ? this.ring.slice() : [...this.ring.slice(start), ...this.ring.slice(0, start)];
    return { name: this.name, queued, delayed, active, syncs: this.syncs, last };
  }
}
