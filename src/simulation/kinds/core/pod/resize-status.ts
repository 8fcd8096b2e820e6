import type { Container, ContainerStatus, Pod, PodCondition, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import type { ResourceRequirements } from 'kubernetes-types/core/v1.d.ts';
import { memoized } from '../../../../protocol/collections.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import { changeField, mapSame, withField } from '../../fill.ts';
import { compareQuantities } from '../resources.ts';
import type { NewerPodSpec, NewerPodStatus } from './newer-fields.ts';

export const RESIZE_PENDING = 'PodResizePending';
export const RESIZE_IN_PROGRESS = 'PodResizeInProgress';

export const isResizeCondition = ({ type }: { readonly type: string }): boolean =>
  type === RESIZE_PENDING || type === RESIZE_IN_PROGRESS;

/** False for almost every pod, because only a change to the spec raises the generation, and deletion once. */
export const mayBeResized = ({ metadata }: Pod): boolean =>
  (metadata?.generation ?? 1) > (metadata?.deletionTimestamp ? 2 : 1);

export const resizeCondition = ({ status }: Pod, type: string): PodCondition | undefined =>
  status?.conditions?.find((condition) => condition.type === type);

/** What the kubelet reports: the resources in effect, and the requests that it has reserved. */
type Reported = Pick<ContainerStatus, 'resources' | 'allocatedResources'>;
type Combine = (desired: ResourceRequirements, reported: Reported) => ResourceRequirements;

/** Returns the pod's spec with the resources that its containers have now. Without a resize, that is the same object. */
export const actualSpec = (pod: Pod): PodSpec => (mayBeResized(pod) ? actual(pod) : pod.spec!);

const actual = memoized((pod: Pod) => combined(pod, (_desired, { resources }) => resources!));

/**
 * Returns the pod's spec with the resources that the scheduler and quotas count. During a resize, that is the largest
 * of the desired, allocated and actual amounts. An infeasible resize doesn't count. Source: kubernetes v1.34
 * component-helpers resource/helpers.go, determineContainerReqs.
 */
export const countedSpec = (pod: Pod): PodSpec => (mayBeResized(pod) ? counted(pod) : pod.spec!);

const counted = memoized((pod: Pod): PodSpec => {
  const isInfeasible = resizeCondition(pod, RESIZE_PENDING)?.reason === 'Infeasible';
  return combined(pod, (desired, { resources, allocatedResources }) => {
    const base = isInfeasible ? resources! : desired;
    const requests = largest(base.requests, resources!.requests, allocatedResources);
    return withField(withField(base, 'requests', requests), 'limits', largest(base.limits, resources!.limits));
  });
});

type Amounts = Record<string, string> | undefined;

function largest(first: Amounts, ...others: Amounts[]): Amounts {
  let result = first;
  for (const [name, amount] of others.flatMap((list) => Object.entries(list ?? {})))
    if (result?.[name] === undefined || compareQuantities(amount, result[name]) > 0)
      result = { ...result, [name]: amount };
  return result;
}

function combined({ spec, status }: Pod, combine: Combine): PodSpec {
  const apply = <T extends { resources?: ResourceRequirements }>(holder: T, reported: Reported | undefined): T => {
    if (!reported?.resources) return holder;
    const resources = combine(holder.resources ?? {}, reported);
    return deepEqual(resources, holder.resources) ? holder : { ...holder, resources };
  };
  const each = (statuses: readonly ContainerStatus[] | undefined) => (containers: Container[]) =>
    mapSame(containers, (container) =>
      apply(
        container,
        statuses?.find(({ name }) => name === container.name),
      ),
    );
  const result = changeField(
    apply<NewerPodSpec>(spec!, status as NewerPodStatus),
    'containers',
    each(status?.containerStatuses),
  );
  return changeField(result, 'initContainers', each(status?.initContainerStatuses));
}

export const restartsOnResize = ({ resizePolicy }: Container, resource: string): boolean =>
  resizePolicy?.find(({ resourceName }) => resourceName === resource)?.restartPolicy === 'RestartContainer';
