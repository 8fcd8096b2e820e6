import type {
  LimitRangeItem,
  Container,
  LimitRange,
  PersistentVolumeClaim,
  PodSpec,
} from 'kubernetes-types/core/v1.d.ts';
import { sortedEntries, compareStrings } from '../../../apimachinery/equality.ts';
import { canonicalQuantity, compareQuantities, milliValue } from '../../../apimachinery/quantity.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { podLimitList, podRequestList } from '../../../kinds/core/pod/amounts.ts';
import type { AdmissionRequest } from './plugin.ts';

const ANNOTATION = 'kubernetes.io/limit-ranger';

type Amounts = Readonly<Record<string, string>> | undefined;
type Check = (type: string, name: string, bound: string, request?: string, limit?: string) => string | undefined;

/**
 * Returns the violations of a LimitRange item by these requests and limits. Source: kubernetes v1.32
 * plugin/pkg/admission/limitranger/admission.go, PodValidateLimitFunc.
 */
function complaintsOf(item: LimitRangeItem, requests: Amounts, limits: Amounts): string[] {
  return [
    ...each(item.min, (name, bound) => tooLittle(item.type, name, bound, requests?.[name], limits?.[name])),
    ...each(item.max, (name, bound) => tooMuch(item.type, name, bound, requests?.[name], limits?.[name])),
    ...each(item.maxLimitRequestRatio, (name, bound) =>
      tooWide(item.type, name, bound, requests?.[name], limits?.[name]),
    ),
  ];
}

/**
 * Returns the violations for a PVC, which only has requests. Source: the same file,
 * PersistentVolumeClaimValidateLimitFunc.
 */
function claimComplaints(item: LimitRangeItem, requests: Amounts): string[] {
  return [
    ...each(item.min, (name, bound) => tooLittle(item.type, name, bound, requests?.[name], undefined)),
    ...each(item.max, (name, bound) => requestedTooMuch(item.type, name, bound, requests?.[name])),
  ];
}

function each(bounds: Amounts, check: (name: string, bound: string) => string | undefined): string[] {
  return sortedEntries(bounds).flatMap(([name, bound]) => check(name, bound) ?? []);
}

const tooLittle: Check = (type, name, bound, request, limit) => {
  const rule = `minimum ${name} usage per ${type} is ${canonicalQuantity(bound)}`;
  if (request === undefined) return `${rule}.  No request is specified`;
  if (compareQuantities(request, bound) < 0) return `${rule}, but request is ${canonicalQuantity(request)}`;
  return limit !== undefined && compareQuantities(limit, bound) < 0
    ? `${rule}, but limit is ${canonicalQuantity(limit)}`
    : undefined;
};

const tooMuch: Check = (type, name, bound, request, limit) => {
  const rule = `maximum ${name} usage per ${type} is ${canonicalQuantity(bound)}`;
  if (limit === undefined) return `${rule}.  No limit is specified`;
  if (compareQuantities(limit, bound) > 0) return `${rule}, but limit is ${canonicalQuantity(limit)}`;
  return request !== undefined && compareQuantities(request, bound) > 0
    ? `${rule}, but request is ${canonicalQuantity(request)}`
    : undefined;
};

function requestedTooMuch(type: string, name: string, bound: string, request: string | undefined): string | undefined {
  const rule = `maximum ${name} usage per ${type} is ${canonicalQuantity(bound)}`;
  if (request === undefined) return `${rule}.  No request is specified`;
  return compareQuantities(request, bound) > 0 ? `${rule}, but request is ${canonicalQuantity(request)}` : undefined;
}

const tooWide: Check = (type, name, bound, request, limit) => {
  const rule = `${name} max limit to request ratio per ${type} is ${canonicalQuantity(bound)}`;
  if (request === undefined || milliValue(request) === 0) return `${rule}, but no request is specified or request is 0`;
  if (limit === undefined || milliValue(limit) === 0) return `${rule}, but no limit is specified or limit is 0`;
  const ratio = milliValue(limit) / milliValue(request);
  return ratio * 1000 > milliValue(bound) ? `${rule}, but provided ratio is ${ratio.toFixed(6)}` : undefined;
};

export function complaintsAbout(request: AdmissionRequest, limit: LimitRangeItem): string[] {
  if (request.resource !== 'pods')
    return limit.type === 'PersistentVolumeClaim'
      ? claimComplaints(limit, (request.object as unknown as PersistentVolumeClaim).spec?.resources?.requests)
      : [];
  const spec = specOf(request.object!);
  if (limit.type === 'Pod') return complaintsOf(limit, podRequestList(spec), podLimitList(spec));
  if (limit.type !== 'Container') return [];
  return [...spec.containers, ...(spec.initContainers ?? [])].flatMap(({ resources }) =>
    complaintsOf(limit, resources?.requests, resources?.limits),
  );
}

/** Admission runs before validation, so any field may be missing. */
const specOf = (pod: KubeObject): PodSpec => ({
  ...(pod.spec as Partial<PodSpec> | undefined),
  containers: (pod.spec as Partial<PodSpec> | undefined)?.containers ?? [],
});

/** Source: the same file, mergePodResourceRequirements. */
export function withDefaults(pod: KubeObject, range: LimitRange): KubeObject {
  const items = (range.spec?.limits ?? []).filter(({ type }) => type === 'Container');
  const limits = Object.assign({}, ...items.map((item) => item.default)) as Record<string, string>;
  const requests = Object.assign({}, ...items.map((item) => item.defaultRequest)) as Record<string, string>;
  const told: string[] = [];
  const spec = specOf(pod);
  const fill = (container: Container, what: string): Container => filled(container, what, requests, limits, told);
  const containers = spec.containers.map((container) => fill(container, 'container'));
  const initContainers = spec.initContainers?.map((container) => fill(container, 'init container'));
  if (told.length === 0) return pod;
  const annotations = { ...pod.metadata.annotations, [ANNOTATION]: `LimitRanger plugin set: ${told.join('; ')}` };
  return {
    ...pod,
    metadata: { ...pod.metadata, annotations },
    spec: { ...spec, containers, ...(initContainers === undefined ? {} : { initContainers }) },
  };
}

function filled(
  container: Container,
  what: string,
  requests: Record<string, string>,
  limits: Record<string, string>,
  told: string[],
): Container {
  const { resources = {} } = container;
  const missing = (defaults: Record<string, string>, own: Readonly<Record<string, string>> = {}): string[] =>
    Object.keys(defaults)
      .filter((name) => own[name] === undefined)
      .sort(compareStrings);
  const newRequests = missing(requests, resources.requests);
  const newLimits = missing(limits, resources.limits);
  if (newRequests.length > 0) told.push(`${newRequests.join(', ')} request for ${what} ${container.name}`);
  if (newLimits.length > 0) told.push(`${newLimits.join(', ')} limit for ${what} ${container.name}`);
  if (newRequests.length + newLimits.length === 0) return container;
  return {
    ...container,
    resources: {
      ...resources,
      ...merged('limits', limits, resources.limits),
      ...merged('requests', requests, resources.requests),
    },
  };
}

function merged(
  field: string,
  defaults: Record<string, string>,
  own: Readonly<Record<string, string>> | undefined,
): object {
  const all = { ...defaults, ...own };
  return Object.keys(all).length === 0 ? {} : { [field]: all };
}
