import type { HorizontalPodAutoscaler, HPAScalingPolicy, MetricSpec } from 'kubernetes-types/autoscaling/v2.d.ts';
import { forbidden, invalid, path, required } from '../../apimachinery/field.ts';
import type { FieldError, Path } from '../../apimachinery/field.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import type { Release } from '../../versions/index.ts';
import { validateQuantity } from '../core/resource-validation.ts';
import { nonNegative, oneOf } from '../values.ts';
import { validateMetric, validateReference } from './metric-validation.ts';
import type { TolerantRules } from './tolerance.ts';

const at = path('spec');

/** Source: kubernetes v1.32 pkg/apis/autoscaling/validation, validateHorizontalPodAutoscalerSpec. */
export function validateAutoscaler(scaler: Typed<HorizontalPodAutoscaler>, release?: Release): FieldError[] {
  const spec = scaler.spec ?? { maxReplicas: 0, scaleTargetRef: { kind: '', name: '' } };
  const [min, max] = [spec.minReplicas, spec.maxReplicas ?? 0];
  const errors: FieldError[] = [];
  const least = release?.has('HPAScaleToZero') ? 0 : 1;
  if (min != null && min < least)
    errors.push(invalid(at.child('minReplicas'), min, `must be greater than or equal to ${least}`));
  if (max < 1) errors.push(invalid(at.child('maxReplicas'), max, 'must be greater than 0'));
  if (min != null && max < min)
    errors.push(invalid(at.child('maxReplicas'), max, 'must be greater than or equal to `minReplicas`'));
  errors.push(...validateReference(spec.scaleTargetRef, at.child('scaleTargetRef')));
  const { apiVersion = '', kind } = spec.scaleTargetRef ?? {};
  if (release?.has('HPATargetNeedsGroup') && kind !== 'ReplicationController' && !apiVersion.includes('/'))
    errors.push(invalid(at.child('scaleTargetRef', 'apiVersion'), apiVersion, 'apiVersion must specify API group'));
  for (const [i, metric] of (spec.metrics ?? []).entries())
    errors.push(...validateMetric(metric, at.child('metrics').index(i)));
  if (min === 0 && least === 0 && !worksWithoutPods(spec.metrics))
    errors.push(
      forbidden(
        at.child('metrics'),
        'must specify at least one Object or External metric to support scaling to zero replicas',
      ),
    );
  for (const way of ['scaleUp', 'scaleDown'] as const)
    errors.push(...validateRules(spec.behavior?.[way], at.child('behavior', way)));
  return errors;
}

/** Whether any of the metrics can be measured while the target has no pods. */
const worksWithoutPods = (metrics: readonly MetricSpec[] | undefined): boolean =>
  metrics?.some(({ type }) => type === 'Object' || type === 'External') ?? false;

const maxWindowSeconds = 3600;
const maxPeriodSeconds = 1800;

function validateRules(rules: TolerantRules | undefined, place: Path): FieldError[] {
  if (!rules) return [];
  const { stabilizationWindowSeconds: seconds, selectPolicy, policies, tolerance } = rules;
  const window = place.child('stabilizationWindowSeconds');
  const errors: FieldError[] = [];
  if (seconds != null && seconds < 0) errors.push(invalid(window, seconds, 'must be greater than or equal to zero'));
  if (seconds != null && seconds > maxWindowSeconds)
    errors.push(invalid(window, seconds, `must be less than or equal to ${maxWindowSeconds}`));
  if (selectPolicy != null)
    errors.push(...oneOf(selectPolicy, ['Disabled', 'Max', 'Min'], place.child('selectPolicy')));
  if (!policies?.length) errors.push(required(place.child('policies'), 'must specify at least one Policy'));
  return [
    ...errors,
    ...(policies ?? []).flatMap((policy, i) => validatePolicy(policy, place.child('policies').index(i))),
    ...(tolerance == null ? [] : validateQuantity('', tolerance, place.child('tolerance'))),
  ];
}

function validatePolicy({ type, value = 0, periodSeconds = 0 }: HPAScalingPolicy, place: Path): FieldError[] {
  const errors = oneOf(type, ['Percent', 'Pods'], place.child('type'));
  if (value <= 0) errors.push(invalid(place.child('value'), value, 'must be greater than zero'));
  if (periodSeconds <= 0)
    errors.push(invalid(place.child('periodSeconds'), periodSeconds, 'must be greater than zero'));
  if (periodSeconds > maxPeriodSeconds)
    errors.push(
      invalid(place.child('periodSeconds'), periodSeconds, `must be less than or equal to ${maxPeriodSeconds}`),
    );
  return errors;
}

/** Source: kubernetes v1.32 pkg/apis/autoscaling/validation, ValidateHorizontalPodAutoscalerStatusUpdate. */
export function validateAutoscalerStatus({ status }: Typed<HorizontalPodAutoscaler>): FieldError[] {
  return [
    ...nonNegative(status?.currentReplicas, path('status', 'currentReplicas')),
    ...nonNegative(status?.desiredReplicas, path('status', 'desiredReplicas')),
  ];
}
