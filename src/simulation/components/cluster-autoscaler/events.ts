import type { KubeObject } from '../../apimachinery/meta.ts';
import type { EventRecorder, EventType } from '../../client-go/index.ts';
import type { Actor } from '../../engine/index.ts';

/**
 * An event is repeated only after 5 minutes, regardless of how often the cluster is scanned. Source: kubernetes
 * autoscaler v1.32 cluster-autoscaler/utils/kubernetes/client.go, getCorrelationOptions.
 */
const SILENCE_US = 300_000_000;

export class Events {
  private readonly said = new Map<string, number>();
  private readonly self: Actor;
  private readonly recorder: EventRecorder;

  constructor(self: Actor, recorder: EventRecorder) {
    this.self = self;
    this.recorder = recorder;
  }

  /** Records the event unless it's a recent duplicate. Returns whether it was recorded. */
  say(object: KubeObject, type: EventType, reason: string, message: string): boolean {
    const { nowUs } = this.self.engine;
    for (const [key, atUs] of this.said) if (nowUs - atUs >= SILENCE_US) this.said.delete(key);
    const key = `${object.metadata.uid}/${reason}/${message}`;
    if (this.said.has(key)) return false;
    this.said.set(key, nowUs);
    this.recorder.event(object, type, reason, message);
    return true;
  }
}
