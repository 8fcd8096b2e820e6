import type { HorizontalPodAutoscalerStatus, MetricStatus } from 'kubernetes-types/autoscaling/v2.d.ts';
import { setCondition } from '../../../apimachinery/conditions.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';

type Conditions = NonNullable<HorizontalPodAutoscalerStatus['conditions']>;

/**
 * An HPA's status while it's being computed. Source: kubernetes v1.32 pkg/controller/podautoscaler/horizontal.go,
 * setStatus and setCondition.
 */
export class StatusDraft {
  status: HorizontalPodAutoscalerStatus;
  private readonly before: HorizontalPodAutoscalerStatus | undefined;
  private readonly now: string;

  constructor(before: HorizontalPodAutoscalerStatus | undefined, now: string) {
    this.before = before;
    this.now = now;
    this.status =
      before ??
      ({ currentMetrics: null, desiredReplicas: 0, conditions: [] } as unknown as HorizontalPodAutoscalerStatus);
  }

  /** Whether anything other than the metric values changed. */
  get matters(): boolean {
    const { before, status } = this;
    return (
      !before ||
      before.currentReplicas !== status.currentReplicas ||
      before.desiredReplicas !== status.desiredReplicas ||
      !deepEqual(before.conditions, status.conditions)
    );
  }

  set(type: string, value: 'True' | 'False', reason: string, message: string): void {
    const condition = { type, status: value, reason, message, lastTransitionTime: this.now };
    this.status = { ...this.status, conditions: setCondition(this.status.conditions ?? [], condition) as Conditions };
  }

  /** Returns undefined, so that a caller can return this call's result as "no error". */
  sized(
    currentReplicas: number,
    desiredReplicas: number,
    currentMetrics: readonly MetricStatus[] | undefined,
  ): undefined {
    const { lastScaleTime, conditions } = this.status;
    // Go serializes a missing list as null and omits a zero currentReplicas.
    this.status = {
      ...(currentReplicas === 0 ? {} : { currentReplicas }),
      desiredReplicas,
      ...(lastScaleTime === undefined ? {} : { lastScaleTime }),
      currentMetrics: currentMetrics && currentMetrics.length > 0 ? [...currentMetrics] : null,
      conditions,
    } as unknown as HorizontalPodAutoscalerStatus;
  }

  rescaled(): void {
    this.status = { ...this.status, lastScaleTime: this.now };
  }
}
