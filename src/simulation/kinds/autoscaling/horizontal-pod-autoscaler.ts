import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerSpec,
  HPAScalingRules,
  MetricSpec,
  MetricStatus,
  MetricValueStatus,
} from 'kubernetes-types/autoscaling/v2.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { canonicalQuantity } from '../../apimachinery/quantity.ts';
import type { Release } from '../../versions/index.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, nameColumn, orNone } from '../columns.ts';
import { declareKind } from '../declare.ts';
import { changeField, fill, withField } from '../fill.ts';
import { specAndStatus, statusOnly, withGeneration } from '../strategies.ts';
import type { TolerantRules } from './tolerance.ts';
import { deferred } from '../lazy.ts';

const uncounted = statusOnly<Typed<HorizontalPodAutoscaler>>({ currentMetrics: null, desiredReplicas: 0 });
const counted = specAndStatus<Typed<HorizontalPodAutoscaler>>();

/** Source: kubernetes v1.32 pkg/registry/autoscaling/horizontalpodautoscaler/strategy.go; pkg/printers/internalversion/printers.go, printHorizontalPodAutoscaler. */
export const horizontalPodAutoscalerKind = declareKind<Typed<HorizontalPodAutoscaler>>({
  group: 'autoscaling',
  version: 'v2',
  kind: 'HorizontalPodAutoscaler',
  resource: 'horizontalpodautoscalers',
  shortNames: ['hpa'],
  categories: ['all'],
  namespaced: true,
  subresources: ['status'],
  etcdPrefix: 'horizontalpodautoscalers',
  default: (scaler, release) =>
    changeField(fill(scaler, { status: { currentMetrics: null as never, desiredReplicas: 0 } }), 'spec', (spec) =>
      defaultSpec(spec, release),
    ),
  strategy: {
    ...uncounted,
    prepareForCreate: (scaler, context) => {
      const prepared = uncounted.prepareForCreate(scaler, context);
      return context.release?.has('HPAGeneration') ? withGeneration(prepared, 1) : prepared;
    },
    prepareForUpdate: (scaler, old, context) =>
      (context.release?.has('HPAGeneration') ? counted : uncounted).prepareForUpdate(scaler, old, context),
    validate: deferred('validateAutoscaler'),
    validateUpdate: (scaler, old, release) =>
      scaler.spec === old.spec ? [] : deferred('validateAutoscaler')(scaler, release),
    validateStatusUpdate: deferred('validateAutoscalerStatus'),
  },
  printer: {
    columns: [
      nameColumn,
      column('Reference', 'scaleTargetRef points to the target resource to scale.'),
      column('Targets', 'metrics contains the specifications for which to use to calculate the desired replica count.'),
      column(
        'MinPods',
        'minReplicas is the lower limit for the number of replicas to which the autoscaler can scale down.',
      ),
      column(
        'MaxPods',
        'maxReplicas is the upper limit for the number of replicas to which the autoscaler can scale up.',
        'integer',
      ),
      column(
        'Replicas',
        'currentReplicas is current number of replicas of pods managed by this autoscaler.',
        'integer',
      ),
      ageColumn,
    ],
    row: ({ metadata, spec, status }, nowUs) => [
      metadata.name ?? '',
      `${spec?.scaleTargetRef.kind}/${spec?.scaleTargetRef.name}`,
      metricsText(spec?.metrics, status?.currentMetrics),
      spec?.minReplicas == null ? '<unset>' : String(spec.minReplicas),
      spec?.maxReplicas ?? 0,
      status?.currentReplicas ?? 0,
      ageOf(metadata.creationTimestamp, nowUs),
    ],
  },
});

const defaultMetrics: MetricSpec[] = [
  { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } } },
];

/** Source: kubernetes v1.32 pkg/apis/autoscaling/v2/defaults.go, SetDefaults_HorizontalPodAutoscaler. */
function defaultSpec(spec: HorizontalPodAutoscalerSpec, release?: Release): HorizontalPodAutoscalerSpec {
  const result = fill(spec, { minReplicas: 1, metrics: defaultMetrics });
  const metrics = result.metrics?.length ? result : { ...result, metrics: defaultMetrics };
  return changeField(metrics, 'behavior', (behavior) => ({
    scaleUp: fill<HPAScalingRules>(withTolerance(behavior.scaleUp ?? {}, release), {
      stabilizationWindowSeconds: 0,
      selectPolicy: 'Max',
      policies: [
        { type: 'Pods', value: 4, periodSeconds: 15 },
        { type: 'Percent', value: 100, periodSeconds: 15 },
      ],
    }),
    scaleDown: fill<HPAScalingRules>(withTolerance(behavior.scaleDown ?? {}, release), {
      selectPolicy: 'Max',
      policies: [{ type: 'Percent', value: 100, periodSeconds: 15 }],
    }),
  }));
}

const withTolerance = (rules: TolerantRules, release: Release | undefined): TolerantRules =>
  release?.has('HPAConfigurableTolerance')
    ? changeField(rules, 'tolerance', canonicalQuantity)
    : withField(rules, 'tolerance', undefined);

function metricsText(
  specs: readonly MetricSpec[] | undefined,
  statuses: readonly MetricStatus[] | undefined | null,
): string {
  const texts = (specs ?? []).map((spec, i) => metricText(spec, statuses?.[i]));
  return orNone(texts.slice(0, 2).join(', ') + (texts.length > 2 ? ` + ${texts.length - 2} more...` : ''));
}

function metricText(spec: MetricSpec, status: MetricStatus | undefined): string {
  switch (spec.type) {
    case 'Resource':
      return resourceText(spec.resource?.name ?? '', spec.resource?.target, status?.resource?.current);
    case 'ContainerResource':
      return resourceText(
        spec.containerResource?.name ?? '',
        spec.containerResource?.target,
        status?.containerResource?.current,
      );
    case 'Pods':
      return `${status?.pods?.current.averageValue ?? '<unknown>'}/${spec.pods?.target.averageValue ?? '<auto>'}`;
    case 'Object':
      return objectText(spec.object?.target, status?.object?.current);
    case 'External':
      return objectText(spec.external?.target, status?.external?.current);
    default:
      return '<unknown type>';
  }
}

function resourceText(
  name: string,
  target: MetricValueStatus | undefined,
  current: MetricValueStatus | undefined,
): string {
  if (target?.averageValue != null) return `${name}: ${current?.averageValue ?? '<unknown>'}/${target.averageValue}`;
  const now = current?.averageUtilization == null ? '<unknown>' : `${current.averageUtilization}%`;
  return `${name}: ${now}/${target?.averageUtilization == null ? '<auto>' : `${target.averageUtilization}%`}`;
}

function objectText(target: MetricValueStatus | undefined, current: MetricValueStatus | undefined): string {
  if (target?.averageValue != null) return `${current?.averageValue ?? '<unknown>'}/${target.averageValue} (avg)`;
  return `${current?.value ?? '<unknown>'}/${target?.value ?? '<auto>'}`;
}
