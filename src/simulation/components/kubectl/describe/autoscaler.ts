import type { MetricValueStatus } from 'kubernetes-types/autoscaling/v2.d.ts';
import type { Describer } from './describer.ts';
import { describeEvents } from './events.ts';
import type { Lines } from './lines.ts';
import { httpTime } from '../../../apimachinery/http-time.ts';

/** Source: kubectl describe, describeHorizontalPodAutoscalerV2. */
export const describeAutoscaler: Describer = function* (session, object, lines, { showEvents }) {
  const { metadata, spec, status = {} } = object;
  lines.header(metadata);
  lines.line(`CreationTimestamp:\t${httpTime(metadata.creationTimestamp)}`);
  lines.line(`Reference:\t${spec.scaleTargetRef.kind}/${spec.scaleTargetRef.name}`);
  lines.line('Metrics:\t( current / target )');
  ((spec.metrics ?? []) as readonly Metric[]).forEach((metric, i) =>
    lines.at(1, metricText(metric, (status.currentMetrics as readonly Metric[] | undefined)?.[i])),
  );
  lines.line(`Min replicas:\t${spec.minReplicas ?? '<unset>'}`);
  lines.line(`Max replicas:\t${spec.maxReplicas}`);
  if (spec.behavior) {
    lines.line('Behavior:');
    direction('Up', spec.behavior.scaleUp as Rules | undefined, lines);
    direction('Down', spec.behavior.scaleDown as Rules | undefined, lines);
  }
  lines.line(
    `${spec.scaleTargetRef.kind} pods:\t${status.currentReplicas ?? 0} current / ${status.desiredReplicas ?? 0} desired`,
  );
  if (status.conditions?.length > 0) {
    lines.line('Conditions:\n  Type\tStatus\tReason\tMessage');
    lines.at(1, '----\t------\t------\t-------');
    for (const one of status.conditions as readonly Record<string, string>[])
      lines.at(1, `${one.type}\t${one.status}\t${one.reason}\t${one.message}`);
  }
  if (showEvents) yield* describeEvents(session, object, lines);
};

interface Rules {
  readonly stabilizationWindowSeconds?: number;
  readonly selectPolicy?: string;
  readonly policies?: readonly { readonly type: string; readonly value: number; readonly periodSeconds: number }[];
}

function direction(name: string, rules: Rules | undefined, lines: Lines): void {
  if (!rules) return;
  lines.at(1, `Scale ${name}:`);
  if (rules.stabilizationWindowSeconds !== undefined)
    lines.at(2, `Stabilization Window: ${rules.stabilizationWindowSeconds} seconds`);
  if (rules.policies && rules.policies.length > 0) {
    lines.at(2, `Select Policy: ${rules.selectPolicy ?? 'Max'}`);
    lines.at(2, 'Policies:');
    for (const { type, value, periodSeconds } of rules.policies)
      lines.at(3, `- Type: ${type}\tValue: ${value}\tPeriod: ${periodSeconds} seconds`);
  }
}

interface Source {
  readonly name?: string;
  readonly container?: string;
  readonly target: MetricValueStatus;
  readonly current?: MetricValueStatus;
  readonly metric?: { readonly name: string; readonly selector?: object };
  readonly describedObject?: { readonly kind: string; readonly name: string };
}

interface Metric {
  readonly type?: string;
  readonly resource?: Source;
  readonly containerResource?: Source;
  readonly pods?: Source;
  readonly object?: Source;
  readonly external?: Source;
}

function metricText(metric: Metric, current: Metric | undefined): string {
  const { resource, containerResource, pods, object, external } = metric;
  if (resource) return resourceText(`resource ${resource.name} on pods`, resource, current?.resource?.current);
  if (containerResource)
    return resourceText(
      `resource ${containerResource.name} of container "${containerResource.container}" on pods`,
      containerResource,
      current?.containerResource?.current,
    );
  if (pods)
    return `"${pods.metric?.name}" on pods:\t${current?.pods?.current?.averageValue ?? '<unknown>'} / ${pods.target.averageValue}`;
  if (object) {
    const average = object.target.averageValue !== undefined;
    const now = average ? current?.object?.current?.averageValue : current?.object?.current?.value;
    return `"${object.metric?.name}" on ${object.describedObject?.kind}/${object.describedObject?.name} (target ${average ? 'average ' : ''}value):\t${now ?? '<unknown>'} / ${object.target.averageValue ?? object.target.value}`;
  }
  if (!external) return `<unknown metric type "${metric.type ?? ''}">`;
  const average = external.target.averageValue !== undefined;
  const now = average ? current?.external?.current?.averageValue : current?.external?.current?.value;
  return `"${external.metric?.name}" (target ${average ? 'average ' : ''}value):\t${now ?? '<unknown>'} / ${external.target.averageValue ?? external.target.value}`;
}

function resourceText(what: string, { target }: Source, now: MetricValueStatus | undefined): string {
  if (target.averageUtilization === undefined)
    return `${what}:\t${now?.averageValue ?? '<unknown>'} / ${target.averageValue}`;
  const value =
    now?.averageUtilization === undefined ? '<unknown>' : `${now.averageUtilization}% (${now.averageValue ?? '0'})`;
  return `${what}  (as a percentage of request):\t${value} / ${target.averageUtilization}%`;
}
