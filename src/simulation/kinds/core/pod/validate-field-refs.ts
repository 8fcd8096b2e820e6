import type { ObjectFieldSelector, ResourceFieldSelector } from 'kubernetes-types/core/v1.d.ts';
import { invalid, notSupported, required } from '../../../apimachinery/field.ts';
import type { FieldError, Path } from '../../../apimachinery/field.ts';
import { isQualifiedName } from '../../../apimachinery/validation.ts';
import { invalidFor } from '../../values.ts';
import { canonical } from '../resources.ts';

/** The pod fields that an environment variable can reference, sorted. */
export const envFields = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];

/** The pod fields that a downward API file can reference, sorted. */
export const volumeFields = [
  'metadata.annotations',
  'metadata.labels',
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
];

const convertible = new Set([
  ...envFields,
  ...volumeFields,
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
]);

/**
 * Validates a downward API reference to a pod field. Source: kubernetes v1.32 pkg/apis/core/validation,
 * validateObjectFieldSelector; pkg/apis/core/pods, ConvertDownwardAPIFieldLabel.
 */
export function validateFieldRef(ref: ObjectFieldSelector, supported: readonly string[], at: Path): FieldError[] {
  const { apiVersion, fieldPath } = ref;
  if (!apiVersion) return [required(at.child('apiVersion'), '')];
  if (!fieldPath) return [required(at.child('fieldPath'), '')];
  const refuse = (message: string) => [
    invalid(at.child('fieldPath'), fieldPath, `error converting fieldPath: ${message}`),
  ];
  if (apiVersion !== 'v1') return refuse(`unsupported pod version: ${apiVersion}`);
  const [, field = '', subscript] = /^(.+?)\['(.*)'\]$/.exec(fieldPath) ?? [];
  if (subscript !== undefined)
    return validateSubscript(field, subscript, at) ?? refuse(`field label does not support subscript: ${fieldPath}`);
  if (!convertible.has(fieldPath)) return refuse(`field label not supported: ${fieldPath}`);
  return supported.includes(fieldPath) ? [] : [notSupported(at.child('fieldPath'), fieldPath, supported)];
}

function validateSubscript(field: string, subscript: string, at: Path): FieldError[] | undefined {
  if (field === 'metadata.annotations')
    return invalidFor(at, subscript.toLowerCase(), isQualifiedName(subscript.toLowerCase()));
  if (field === 'metadata.labels') return invalidFor(at, subscript, isQualifiedName(subscript));
  return undefined;
}

const containerResources = [
  'limits.cpu',
  'limits.ephemeral-storage',
  'limits.memory',
  'requests.cpu',
  'requests.ephemeral-storage',
  'requests.memory',
];
const byteDivisors = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei'];

/**
 * Validates a reference to a container's resource. In a volume file, containerName is required. Source: kubernetes
 * v1.32 pkg/apis/core/validation, validateContainerResourceFieldSelector.
 */
export function validateResourceRef(ref: ResourceFieldSelector, at: Path, isFile: boolean): FieldError[] {
  const divisor = validateDivisor(ref.resource, canonical(ref.divisor ?? '0'), at.child('divisor'));
  if (isFile && !ref.containerName) return [required(at.child('containerName'), ''), ...divisor];
  if (!ref.resource) return [required(at.child('resource'), ''), ...divisor];
  if (containerResources.includes(ref.resource) || isHugePagesField(ref.resource)) return divisor;
  return [notSupported(at.child('resource'), ref.resource, containerResources), ...divisor];
}

function isHugePagesField(resource: string): boolean {
  return resource.startsWith('requests.hugepages-') || resource.startsWith('limits.hugepages-');
}

const inBytes = new Map([
  ['limits.memory', 'memory'],
  ['requests.memory', 'memory'],
  ['limits.ephemeral-storage', 'local ephemeral storage'],
  ['requests.ephemeral-storage', 'local ephemeral storage'],
]);

function validateDivisor(resource = '', divisor: string, at: Path): FieldError[] {
  if (divisor === '0') return [];
  if (resource === 'limits.cpu' || resource === 'requests.cpu') {
    return divisor === '1m' || divisor === '1'
      ? []
      : [invalid(at, resource, "only divisor's values 1m and 1 are supported with the cpu resource")];
  }
  const what = isHugePagesField(resource) ? 'hugepages' : inBytes.get(resource);
  if (what === undefined || byteDivisors.includes(divisor)) return [];
  return [
    invalid(at, resource, `only divisor's values ${byteDivisors.join(', ')} are supported with the ${what} resource`),
  ];
}
