import type { Container, Pod, PodAffinityTerm, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { memoized } from '../../../protocol/collections.ts';
import { compareStrings } from '../../apimachinery/equality.ts';
import { timeToUs } from '../../apimachinery/time.ts';
import { podLimitList, podRequestList, type ResourceList } from '../core/pod/amounts.ts';
import { podLevelResources } from '../core/pod/pod-level-resources.ts';
import { countedSpec } from '../core/pod/resize-status.ts';
import { isExtendedResource, isHugePages, isNativeResource } from '../core/resource-names.ts';
import type { Evaluator, ScopeSelector } from './evaluator.ts';

const MEASURED = ['cpu', 'memory', 'ephemeral-storage'];
const NAMES = new Set([
  'count/pods',
  'pods',
  ...MEASURED,
  ...MEASURED.map((name) => `requests.${name}`),
  ...MEASURED.map((name) => `limits.${name}`),
]);
/** If a quota covers one of these resources, every container must specify it, unless the pod has its own resources. */
const DEMANDED = new Set(['cpu', 'memory', 'requests.cpu', 'requests.memory', 'limits.cpu', 'limits.memory']);

/** Source: kubernetes v1.32 pkg/quota/v1/evaluator/core/pods.go. */
export const podEvaluator: Evaluator = {
  matchingResources: (names) => names.filter(isOfPods),
  usage: (object, nowUs) => (isCharged(object as Pod, nowUs) ? computed(countedSpec(object as Pod)) : COUNTED_ONLY),
  inScope: (scope, object) => inScope(scope, (object as Pod).spec ?? NO_SPEC),
  constraints: (required, object) => missing(required, (object as Pod).spec ?? NO_SPEC),
};

const COUNTED_ONLY: ResourceList = { 'count/pods': '1' };
const NO_SPEC: PodSpec = { containers: [] };

function isOfPods(name: string): boolean {
  if (NAMES.has(name) || isHugePages(name) || name.startsWith('requests.hugepages-')) return true;
  return !isNativeResource(name) && name.startsWith('requests.');
}

/**
 * Whether a pod counts toward quota. Terminal pods don't, nor do pods that are stuck terminating past their grace
 * period. Source: the same file, QuotaV1Pod.
 */
export function isCharged({ metadata = {}, status }: Pod, nowUs: number): boolean {
  if (status?.phase === 'Failed' || status?.phase === 'Succeeded') return false;
  const { deletionTimestamp, deletionGracePeriodSeconds } = metadata;
  if (deletionTimestamp === undefined || deletionGracePeriodSeconds === undefined) return true;
  return nowUs <= timeToUs(deletionTimestamp as unknown as string)! + deletionGracePeriodSeconds * 1_000_000;
}

const computed = memoized((spec: PodSpec): ResourceList => ({
  ...COUNTED_ONLY,
  ...listed(podRequestList(spec), podLimitList(spec)),
}));

/** Source: the same file, podComputeUsageHelper. */
function listed(requests: ResourceList, limits: ResourceList): ResourceList {
  const used: Record<string, string> = { pods: '1' };
  for (const [name, amount] of Object.entries(requests)) {
    if (MEASURED.includes(name) || isHugePages(name)) used[name] = used[`requests.${name}`] = amount;
    else if (isExtendedResource(name)) used[`requests.${name}`] = amount;
  }
  for (const name of MEASURED) if (limits[name] !== undefined) used[`limits.${name}`] = limits[name];
  return used;
}

/** Source: the same file, Constraints and enforcePodContainerConstraints. */
function missing(required: readonly string[], spec: PodSpec): string | undefined {
  if (podLevelResources(spec)) return undefined;
  const lines = required
    .filter((name) => DEMANDED.has(name))
    .sort(compareStrings)
    .flatMap((name) => {
      const silent = [...(spec.containers ?? []), ...(spec.initContainers ?? [])]
        .filter((container) => !says(container, name))
        .map((container) => container.name);
      return silent.length === 0 ? [] : [`${name} for: ${[...new Set(silent)].sort(compareStrings).join(',')}`];
    });
  return lines.length === 0 ? undefined : `must specify ${lines.join('; ')}`;
}

const says = ({ resources = {} }: Container, name: string): boolean =>
  listed((resources.requests ?? {}) as ResourceList, (resources.limits ?? {}) as ResourceList)[name] !== undefined;

/** Source: the same file, podMatchesScopeFunc. */
function inScope({ scopeName, operator, values = [] }: ScopeSelector, spec: PodSpec): boolean {
  switch (scopeName) {
    case 'Terminating':
      return ends(spec);
    case 'NotTerminating':
      return !ends(spec);
    case 'BestEffort':
      return isBestEffort(spec);
    case 'NotBestEffort':
      return !isBestEffort(spec);
    case 'PriorityClass':
      return ofClass(spec.priorityClassName ?? '', operator, values);
    case 'CrossNamespacePodAffinity':
      return looksAbroad(spec);
    default:
      return false;
  }
}

const ends = ({ activeDeadlineSeconds }: PodSpec): boolean =>
  typeof activeDeadlineSeconds === 'number' && activeDeadlineSeconds >= 0;

function ofClass(name: string, operator: string, values: readonly string[]): boolean {
  if (operator === 'Exists') return name !== '';
  if (operator === 'DoesNotExist') return name === '';
  return operator === 'In' ? name !== '' && values.includes(name) : name === '' || !values.includes(name);
}

/** Source: kubernetes v1.32 pkg/apis/core/v1/helper/qos, ComputePodQOS. */
const isBestEffort = memoized((spec: PodSpec): boolean =>
  [{ resources: podLevelResources(spec) }, ...(spec.containers ?? []), ...(spec.initContainers ?? [])].every(
    ({ resources }) =>
      [resources?.requests, resources?.limits].every((list) =>
        ['cpu', 'memory'].every((name) => isNothing((list as ResourceList | undefined)?.[name])),
      ),
  ),
);

const isNothing = (amount: string | undefined): boolean => amount === undefined || amount === '0';

/** Source: the same file, usesCrossNamespacePodAffinity. */
function looksAbroad({ affinity }: PodSpec): boolean {
  const abroad = (term: PodAffinityTerm): boolean =>
    (term.namespaces?.length ?? 0) > 0 || term.namespaceSelector !== undefined;
  return [affinity?.podAffinity, affinity?.podAntiAffinity].some(
    (one) =>
      one?.requiredDuringSchedulingIgnoredDuringExecution?.some(abroad) ||
      one?.preferredDuringSchedulingIgnoredDuringExecution?.some(({ podAffinityTerm }) => abroad(podAffinityTerm)),
  );
}
