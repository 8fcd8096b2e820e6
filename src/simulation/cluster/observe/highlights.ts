import type { Reading, TallyRecord } from '../../../protocol/index.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import type { MarkSpan, MessageSpan } from '../../engine/index.ts';

/** A moment that a viewer may need time for. `Cue` in the protocol describes the fields. */
export interface Highlight {
  readonly kind: 'why' | 'fault' | 'event' | 'probe' | 'failed-requests' | 'message' | 'request';
  readonly name: string;
  readonly about: string;
  readonly atUs: number;
  readonly from?: string;
  readonly to?: string;
  readonly latencyUs?: number;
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
  'kubelet.ready',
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
  /** Gets every candidate, for a viewer that picks its own highlights. */
  listener: ((candidate: Highlight) => void) | undefined;
  private readonly seen = new Set<string>();
  /** The Service ports whose requests failed in the last second. */
  private readonly failing = new Set<string>();

  onCommand(): void {
    this.seen.clear();
    this.latest = undefined;
  }

  onMark({ kind, method: name, about, atUs }: MarkSpan): void {
    if (kind === 'fault' || (kind === 'why' && DECISIONS.has(name))) this.add({ kind, name, about, atUs });
    else if (kind === 'why') this.listener?.({ kind, name, about, atUs });
  }

  onTally({ service, port, failed, atUs }: TallyRecord): void {
    const stream = `${service}:${port}`;
    if (failed === 0) return void this.failing.delete(stream);
    if (!this.failing.has(stream)) this.add({ kind: 'failed-requests', name: '', about: service, atUs });
    this.failing.add(stream);
  }

  onMessage({ kind, method: name, about, from, to, sentUs, receivedUs }: MessageSpan, isForeground: boolean): void {
    const type = kind === 'packet' && isForeground ? 'request' : 'message';
    this.listener?.({ kind: type, name, about, from, to, atUs: sentUs, latencyUs: Math.max(1, receivedUs - sentUs) });
  }

  /** An Event was created or repeated. Its subject is given as `Pod/web`. */
  onEvent(event: KubeObject, atUs: number): void {
    const { kind, name } = (event['involvedObject'] ?? {}) as Readonly<Record<string, string>>;
    this.listener?.({ kind: 'event', name: String(event['reason']), about: `${kind}/${name}`.toLowerCase(), atUs });
  }

  onReading(reading: Reading, atUs: number): void {
    if (reading.type === 'probe' && !reading.passed)
      this.listener?.({ kind: 'probe', name: reading.probe, about: reading.about, atUs });
  }

  private add(highlight: Highlight): void {
    this.listener?.(highlight);
    const type = highlight.kind === 'why' ? highlight.name : highlight.kind;
    if (this.seen.has(type)) return;
    this.seen.add(type);
    this.latest = highlight;
  }
}
