import type {
  CrossVersionObjectReference,
  ContainerResourceMetricSource,
  ExternalMetricSource,
  MetricSpec,
  MetricTarget,
  ObjectMetricSource,
  PodsMetricSource,
  ResourceMetricSource,
} from 'kubernetes-types/autoscaling/v2.d.ts';
import { forbidden, goText, invalid, required } from '../../apimachinery/field.ts';
import type { FieldError, Path } from '../../apimachinery/field.ts';
import { isDNS1123Label, isValidPathSegmentName } from '../../apimachinery/validation.ts';
import { validateContainerResourceName } from '../core/resource-validation.ts';
import { goQuantity, isPositiveQuantity } from '../core/resources.ts';
import { invalidFor, oneOf } from '../values.ts';

const fields = ['object', 'external', 'pods', 'resource', 'containerResource'] as const;
const fieldOfType = new Map([
  ['Object', 'object'],
  ['Pods', 'pods'],
  ['Resource', 'resource'],
  ['External', 'external'],
  ['ContainerResource', 'containerResource'],
]);
const types = ['ContainerResource', 'External', 'Object', 'Pods', 'Resource'];

/**
 * If several sources are set, only the first one's fields are validated. Source: kubernetes v1.32
 * pkg/apis/autoscaling/validation, validateMetricSpec.
 */
export function validateMetric(metric: MetricSpec, at: Path): FieldError[] {
  const expected = fieldOfType.get(metric.type ?? '');
  const given = fields.filter((field) => metric[field] != null);
  const errors = metric.type ? [] : [required(at.child('type'), 'must specify a metric source type')];
  errors.push(...oneOf(metric.type, types, at.child('type')));
  if (given[0] !== undefined) errors.push(...validateSource(metric, given[0], at.child(given[0])));
  if (expected === undefined) errors.push(...oneOf(metric.type, types, at.child('type')));
  else if (!given.some((field) => field === expected))
    errors.push(required(at.child(expected), 'must populate information for the given metric source'));
  if (given.length === 1) return errors;
  return [
    ...errors,
    ...given
      .filter((field) => field !== expected)
      .map((field) => forbidden(at.child(field), 'must populate the given metric source only')),
  ];
}

function validateSource(metric: MetricSpec, field: (typeof fields)[number], at: Path): FieldError[] {
  switch (field) {
    case 'object':
      return validateObject(metric.object ?? ({} as ObjectMetricSource), at);
    case 'external':
      return validateExternal(metric.external ?? ({} as ExternalMetricSource), at);
    case 'pods':
      return validatePods(metric.pods ?? ({} as PodsMetricSource), at);
    case 'resource':
      return validateResource(metric.resource ?? ({} as ResourceMetricSource), at);
    case 'containerResource':
      return validateContainerResource(metric.containerResource ?? ({} as ContainerResourceMetricSource), at);
  }
}

function validateObject(source: ObjectMetricSource, at: Path): FieldError[] {
  const errors = [
    ...validateReference(source.describedObject, at.child('describedObject')),
    ...validateIdentifier(source.metric, at),
    ...validateTarget(source.target, at.child('target')),
  ];
  if (source.target?.value != null || source.target?.averageValue != null) return errors;
  return [...errors, required(at.child('target', 'averageValue'), 'must set either a target value or averageValue')];
}

function validateExternal(source: ExternalMetricSource, at: Path): FieldError[] {
  const errors = [...validateIdentifier(source.metric, at), ...validateTarget(source.target, at.child('target'))];
  const [value, average] = [source.target?.value, source.target?.averageValue];
  if (value == null && average == null)
    errors.push(
      required(at.child('target', 'averageValue'), 'must set either a target value for metric or a per-pod target'),
    );
  if (value != null && average != null)
    errors.push(
      forbidden(at.child('target', 'value'), 'may not set both a target value for metric and a per-pod target'),
    );
  return errors;
}

function validatePods(source: PodsMetricSource, at: Path): FieldError[] {
  const errors = [...validateIdentifier(source.metric, at), ...validateTarget(source.target, at.child('target'))];
  return source.target?.averageValue == null
    ? [...errors, required(at.child('target', 'averageValue'), 'must specify a positive target averageValue')]
    : errors;
}

function validateResource(source: ResourceMetricSource, at: Path): FieldError[] {
  const errors = source.name ? [] : [required(at.child('name'), 'must specify a resource name')];
  return [
    ...errors,
    ...validateTarget(source.target, at.child('target')),
    ...validateUtilization(source.target, at.child('target')),
  ];
}

function validateContainerResource(source: ContainerResourceMetricSource, at: Path): FieldError[] {
  const { name, container, target } = source;
  return [
    ...(name
      ? validateContainerResourceName(name, at.child('name'))
      : [required(at.child('name'), 'must specify a resource name')]),
    ...(container
      ? invalidFor(at.child('container'), container, isDNS1123Label(container))
      : [required(at.child('container'), 'must specify a container')]),
    ...validateTarget(target, at.child('target')),
    ...validateUtilization(target, at.child('target')),
  ];
}

function validateUtilization(target: MetricTarget | undefined, at: Path): FieldError[] {
  const [utilization, average] = [target?.averageUtilization, target?.averageValue];
  if (utilization == null && average == null)
    return [required(at.child('averageUtilization'), 'must set either a target raw value or a target utilization')];
  return utilization != null && average != null
    ? [forbidden(at.child('averageValue'), 'may not set both a target raw value and a target utilization')]
    : [];
}

function validateIdentifier(metric: { readonly name?: string } | undefined, at: Path): FieldError[] {
  const place = at.child('metric', 'name');
  return metric?.name
    ? invalidFor(place, metric.name, isValidPathSegmentName(metric.name))
    : [required(place, 'must specify a metric name')];
}

function validateTarget(target: MetricTarget | undefined, at: Path): FieldError[] {
  const type = target?.type ?? '';
  const errors = type === '' ? [required(at.child('type'), 'must specify a metric target type')] : [];
  if (!['Utilization', 'Value', 'AverageValue'].includes(type))
    errors.push(invalid(at.child('type'), type, 'must be either Utilization, Value, or AverageValue'));
  for (const field of ['value', 'averageValue'] as const) {
    const quantity = target?.[field];
    if (quantity != null && !isPositiveQuantity(quantity))
      errors.push(invalid(at.child(field), goText(goQuantity(quantity)), 'must be positive'));
  }
  const utilization = target?.averageUtilization;
  return utilization != null && utilization < 1
    ? [...errors, invalid(at.child('averageUtilization'), utilization, 'must be greater than 0')]
    : errors;
}

/** Source: kubernetes v1.32 pkg/apis/autoscaling/validation, ValidateCrossVersionObjectReference. */
export function validateReference(ref: CrossVersionObjectReference | undefined, place: Path): FieldError[] {
  return (['kind', 'name'] as const).flatMap((field) => {
    const text = ref?.[field] ?? '';
    return text === ''
      ? [required(place.child(field), '')]
      : invalidFor(place.child(field), text, isValidPathSegmentName(text));
  });
}
