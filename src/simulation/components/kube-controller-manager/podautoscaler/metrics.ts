import type { HorizontalPodAutoscaler, MetricTarget } from 'kubernetes-types/autoscaling/v2.d.ts';
import { parseGoDuration } from '../../../apimachinery/go-format.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { milliValue } from '../../../apimachinery/quantity.ts';
import { timeToUs } from '../../../apimachinery/time.ts';
import { inGroup } from '../../../client-go/resources.ts';
import type { TolerantRules } from '../../../kinds/autoscaling/tolerance.ts';
import { podLevelResources } from '../../../kinds/core/pod/pod-level-resources.ts';
import type { PodObject } from '../pod-state.ts';
import { defaultTolerances, type PodUsage, type Tolerances, type UsageTarget } from './replicas.ts';

/** metrics.k8s.io/v1beta1 PodMetrics, as returned by metrics-server. */
export interface PodMetrics extends KubeObject {
  readonly timestamp: string;
  readonly window: string;
  readonly containers: readonly { readonly name: string; readonly usage: Readonly<Record<string, string>> }[];
}

export const podMetrics = inGroup<PodMetrics>('metrics.k8s.io', 'pods', true, 'v1beta1');

/**
 * Returns each pod's usage for one container or all of them, or an error message. Source: kubernetes v1.32
 * pkg/controller/podautoscaler/metrics/client.go, GetResourceMetric.
 */
export function usagesOf(
  metrics: readonly PodMetrics[],
  resource: string,
  container: string,
): Map<string, PodUsage> | string {
  const usages = new Map<string, PodUsage>();
  for (const { metadata, containers, timestamp, window } of metrics) {
    const counted = container === '' ? containers : containers.filter(({ name }) => name === container);
    if (counted.length === 0)
      return `container ${container} not present in metrics for pod ${metadata.namespace}/${metadata.name}`;
    // Skip a pod if any of its containers has no value for the resource.
    if (counted.some(({ usage }) => usage[resource] === undefined)) continue;
    const usage = counted.reduce((sum, one) => sum + milliValue(one.usage[resource]), 0);
    usages.set(metadata.name!, {
      usage,
      timestampUs: timeToUs(timestamp) ?? 0,
      windowUs: parseGoDuration(window) ?? 0,
    });
  }
  return usages;
}

/**
 * Returns each pod's request in thousandths, including sidecars, or an error naming a container without one. A
 * pod-level request replaces the containers'. Source: kubernetes v1.34 replica_calculator.go, calculateRequests.
 */
export function requestsOf(pods: readonly PodObject[], resource: string, only: string): Map<string, number> | string {
  const requests = new Map<string, number>();
  for (const pod of pods) {
    const ofPod = only === '' && pod.spec ? podLevelResources(pod.spec)?.requests?.[resource] : undefined;
    if (ofPod !== undefined) {
      requests.set(pod.metadata.name!, milliValue(ofPod));
      continue;
    }
    let total = 0;
    const sidecars = (pod.spec?.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always');
    for (const container of [...(pod.spec?.containers ?? []), ...sidecars]) {
      if (only !== '' && container.name !== only) continue;
      const request = container.resources?.requests?.[resource];
      if (request === undefined)
        return `missing request for ${resource} in container ${container.name} of Pod ${pod.metadata.name}`;
      total += milliValue(request);
    }
    requests.set(pod.metadata.name!, total);
  }
  return requests;
}

export function targetOf({ averageUtilization, averageValue }: MetricTarget): UsageTarget | undefined {
  if (averageValue != null) return { kind: 'average', amount: milliValue(averageValue) };
  return averageUtilization == null ? undefined : { kind: 'utilization', percent: averageUtilization };
}

/** Source: kubernetes v1.35 pkg/controller/podautoscaler/horizontal.go, tolerancesForHpa. */
export function tolerancesOf({ spec }: HorizontalPodAutoscaler): Tolerances {
  const of = (rules: TolerantRules | undefined): number | undefined =>
    rules?.tolerance == null ? undefined : milliValue(rules.tolerance) / 1_000;
  return {
    up: of(spec!.behavior?.scaleUp) ?? defaultTolerances.up,
    down: of(spec!.behavior?.scaleDown) ?? defaultTolerances.down,
  };
}
