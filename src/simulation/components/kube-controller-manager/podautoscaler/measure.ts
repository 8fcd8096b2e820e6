import type {
  HorizontalPodAutoscaler,
  MetricIdentifier,
  MetricSpec,
  MetricStatus,
  MetricTarget,
} from 'kubernetes-types/autoscaling/v2.d.ts';
import { sortedEntries } from '../../../apimachinery/equality.ts';
import { quote } from '../../../apimachinery/go-format.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { milliQuantity } from '../../../apimachinery/quantity.ts';
import { type Client, isFailure } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import { textOf } from '../failures.ts';
import type { PodObject } from '../pod-state.ts';
import { podMetrics, requestsOf, targetOf, tolerancesOf, usagesOf } from './metrics.ts';
import { type Proposal, proposeReplicas } from './replicas.ts';

/** The replica count that one metric proposes. */
export interface Wish {
  readonly replicas: number;
  /** The metric's name in events. */
  readonly name: string;
  readonly status: MetricStatus;
  readonly math: Proposal['math'];
}

/** A metric failure: the reason and message of its event, and the wrapped message used elsewhere. */
export interface Unknown {
  readonly reason: string;
  readonly message: string;
  readonly wrapped: string;
}

export const isUnknown = (found: Wish | Unknown): found is Unknown => 'reason' in found;

/** Periodic reads change nothing, so they're marked as heartbeats. */
const LOOK = { kind: 'heartbeat' } as const;
const NO_CUSTOM =
  'unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered';

/**
 * Fetches the pods' usage and computes one metric's proposed replica count. Source: kubernetes v1.32
 * pkg/controller/podautoscaler/horizontal.go, computeReplicasForMetric.
 */
export function* measure(
  client: Client,
  autoscaler: Typed<HorizontalPodAutoscaler>,
  spec: MetricSpec,
  pods: readonly PodObject[],
  selector: string,
  current: number,
  nowUs: number,
): Process<Wish | Unknown> {
  const look = (
    name: string,
    container: string,
    target: MetricTarget,
  ): Process<{ proposal: Proposal; name: string } | string> =>
    resourceWish(client, autoscaler, name, container, target, pods, selector, current, nowUs);
  if (spec.type === 'Resource') {
    const { name, target } = spec.resource!;
    const found = yield* look(name, '', target);
    if (typeof found === 'string')
      return unknown('FailedGetResourceMetric', found, `failed to get ${name} resource metric value`);
    return {
      replicas: found.proposal.replicas,
      math: found.proposal.math,
      name: found.name,
      status: { type: spec.type, resource: { name, current: currentOf(found.proposal) } } as MetricStatus,
    };
  }
  if (spec.type === 'ContainerResource') {
    const { name, container, target } = spec.containerResource!;
    const found = yield* look(name, container, target);
    if (typeof found === 'string')
      return unknown('FailedGetContainerResourceMetric', found, `failed to get ${container} container metric value`);
    const called = found.name.replace(' resource utilization', ' container resource utilization');
    return {
      replicas: found.proposal.replicas,
      math: found.proposal.math,
      name: called,
      status: {
        type: spec.type,
        containerResource: { name, container, current: currentOf(found.proposal) },
      } as MetricStatus,
    };
  }
  return elsewhere(spec, autoscaler.metadata.namespace!);
}

const unknown = (reason: string, message: string, wrap: string): Unknown => ({
  reason,
  message,
  wrapped: `${wrap}: ${message}`,
});

/** Returns the failure for metrics that need an adapter, since none is installed. */
function elsewhere(spec: MetricSpec, namespace: string): Unknown {
  if (spec.type === 'Pods')
    return unknown(
      'FailedGetPodsMetric',
      `unable to get metric ${spec.pods!.metric.name}: ${NO_CUSTOM}`,
      'failed to get pods metric value',
    );
  if (spec.type === 'Object') {
    const { metric, describedObject, target } = spec.object!;
    // The word order matches the real message.
    const message = `unable to get metric ${metric.name}: ${describedObject.kind} on ${namespace} ${describedObject.name}/${NO_CUSTOM}`;
    return unknown(
      'FailedGetObjectMetric',
      target.type === 'AverageValue' ? `failed to get ${metric.name} object metric: ${message}` : message,
      'failed to get object metric value',
    );
  }
  if (spec.type === 'External') {
    const { metric, target } = spec.external!;
    const message = `unable to get external metric ${namespace}/${metric.name}/${selectorText(metric)}: unable to fetch metrics from external metrics API: the server could not find the requested resource (get ${metric.name}.external.metrics.k8s.io)`;
    return {
      reason: 'FailedGetExternalMetric',
      message,
      wrapped: `failed to get ${metric.name} external metric value: failed to get ${target.averageValue == null ? 'external metric ' : ''}${metric.name}${target.averageValue == null ? '' : ' external metric'}: ${message}`,
    };
  }
  const message = `unknown metric source type ${quote(spec.type)}`;
  return { reason: 'InvalidMetricSourceType', message, wrapped: message };
}

/** Go's %+v of a label selector. */
function selectorText({ selector }: MetricIdentifier): string {
  if (!selector) return 'nil';
  const labels = sortedEntries(selector.matchLabels);
  return `&LabelSelector{MatchLabels:map[string]string{${labels.map(([key, value]) => `${key}: ${value},`).join('')}},MatchExpressions:[]LabelSelectorRequirement{},}`;
}

function currentOf({ percent, average }: Proposal): object {
  return { ...(percent === undefined ? {} : { averageUtilization: percent }), averageValue: milliQuantity(average) };
}

/** Source: replica_calculator.go, GetResourceReplicas and GetRawResourceReplicas. */
function* resourceWish(
  client: Client,
  autoscaler: Typed<HorizontalPodAutoscaler>,
  resource: string,
  container: string,
  wanted: MetricTarget,
  pods: readonly PodObject[],
  selector: string,
  current: number,
  nowUs: number,
): Process<{ proposal: Proposal; name: string } | string> {
  const target = targetOf(wanted);
  if (!target)
    return 'invalid resource metric source: neither an average utilization target nor an average value (usage) target was set';
  const failed = (why: string): string =>
    `failed to get ${resource} ${target.kind === 'utilization' ? 'utilization' : 'usage'}: ${why}`;
  const metrics = yield* client
    .resource(podMetrics)
    .list(autoscaler.metadata.namespace!, { ...LOOK, query: { labelSelector: selector } });
  const unreadable = (why: string): string => failed(`unable to get metrics for resource ${resource}: ${why}`);
  if (isFailure(metrics)) return unreadable(`unable to fetch metrics from resource metrics API: ${textOf(metrics)}`);
  if (metrics.items.length === 0) return unreadable('no metrics returned from resource metrics API');
  const usages = usagesOf(metrics.items, resource, container);
  if (typeof usages === 'string') return unreadable(`failed to get container metrics: ${usages}`);
  if (pods.length === 0) return failed('no pods returned by selector while calculating replica count');
  const requests = target.kind === 'utilization' ? requestsOf(pods, resource, container) : new Map<string, number>();
  const proposal = proposeReplicas(
    current,
    pods,
    usages,
    typeof requests === 'string' ? new Map() : requests,
    resource,
    target,
    nowUs,
    tolerancesOf(autoscaler),
  );
  if (proposal === 'nothing measured')
    return failed('did not receive metrics for targeted pods (pods might be unready)');
  if (typeof requests === 'string') return failed(requests);
  if (proposal === 'nothing requested') return failed('no metrics returned matched known pods');
  return {
    proposal,
    name:
      target.kind === 'utilization'
        ? `${resource} resource utilization (percentage of request)`
        : `${resource} resource`,
  };
}
