import type { Service } from 'kubernetes-types/core/v1.d.ts';
import { objectKey, type Typed } from '../../apimachinery/meta.ts';
import { podCondition, type PodObject } from './pod-state.ts';

export const TRIGGER_TIME = 'endpoints.kubernetes.io/last-change-trigger-time';

/**
 * Tracks when each Service's pods last changed readiness, so that an endpoints update can record the oldest change that
 * it covers. Source: kubernetes v1.32 staging/src/k8s.io/endpointslice/trigger_time_tracker.go.
 */
export class TriggerTimes {
  private readonly services = new Map<string, Map<string, string>>();

  /**
   * Returns the time of the oldest change, or undefined if no pod changed. For a new Service, it's the creation time.
   */
  of(service: Typed<Service>, pods: Iterable<readonly [uid: string, pod: PodObject | undefined]>): string | undefined {
    const key = objectKey(service);
    const known = this.services.get(key);
    const times = known ?? new Map<string, string>();
    this.services.set(key, times);
    let oldest: string | undefined;
    for (const [uid, pod] of pods) {
      const time = pod && podCondition(pod, 'Ready')?.lastTransitionTime;
      if (time && time > (times.get(uid) ?? '') && (oldest === undefined || time < oldest)) oldest = time;
      if (time) times.set(uid, time);
      else times.delete(uid);
    }
    return known ? oldest : service.metadata.creationTimestamp;
  }

  forget(key: string): void {
    this.services.delete(key);
  }
}
