import type { TallyRecord } from '../../../protocol/index.ts';
import type { MarkSpan } from '../../engine/index.ts';

/** A moment that a viewer needs time for. `ready` is the decision that a pod is Ready, which ends a chain of events. */
export interface Highlight {
  readonly kind: 'fault' | 'failed-requests' | 'decision' | 'ready';
  readonly atUs: number;
}

const DECISIONS: ReadonlySet<string> = new Set([
  'daemonset.created-pod',
  'endpointslice.updated',
  'horizontalpodautoscaler.rescaled',
  'job.created-pod',
  'kube-scheduler.bound',
  'kube-scheduler.bound-only',
  'kube-scheduler.failed',
  'kube-scheduler.preempted',
  'kubelet.evicted',
  'nodelifecycle.unknown',
  'replicaset.created-pod',
  'replicaset.deleted-pod',
  'statefulset.created-pod',
  'statefulset.deleted-pod',
  'tainteviction.evicted',
]);

/**
 * Picks the highlights among the effects of a command. Each type counts once, so ten new pods take no longer than one.
 */
export class Highlights {
  latest: Highlight | undefined;
  private readonly seen = new Set<string>();
  /** The Service ports whose requests failed in the last second. */
  private readonly failing = new Set<string>();

  onCommand(): void {
    this.seen.clear();
    this.latest = undefined;
  }

  onMark({ kind, method, atUs }: MarkSpan): void {
    if (kind === 'fault') this.add(kind, { kind, atUs });
    else if (kind !== 'why') return;
    else if (method === 'kubelet.ready') this.add(method, { kind: 'ready', atUs });
    else if (DECISIONS.has(method)) this.add(method, { kind: 'decision', atUs });
  }

  onTally({ service, port, failed, atUs }: TallyRecord): void {
    const stream = `${service}:${port}`;
    if (failed === 0) return void this.failing.delete(stream);
    if (!this.failing.has(stream)) this.add('failed-requests', { kind: 'failed-requests', atUs });
    this.failing.add(stream);
  }

  private add(sort: string, highlight: Highlight): void {
    if (this.seen.has(sort)) return;
    this.seen.add(sort);
    this.latest = highlight;
  }
}
