import type { Container, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { memoized } from '../../../../protocol/collections.ts';
import { milliValue, value } from '../../../apimachinery/quantity.ts';
import { podLevelResources } from './pod-level-resources.ts';

/** Amounts of resources as whole numbers. `scalars` holds extended resources and huge pages by name, in whole units. */
export interface Resources {
  readonly milliCpu: number;
  readonly memoryBytes: number;
  readonly ephemeralBytes: number;
  readonly scalars: ReadonlyMap<string, number>;
}

interface Amounts {
  milliCpu: number;
  memoryBytes: number;
  ephemeralBytes: number;
  scalars: Map<string, number>;
}

type ResourceList = Readonly<Record<string, string>> | undefined;

/** Converts a resource list to integers, rounded up. 'pods' isn't included in `scalars`. */
export function resourcesOf(list: ResourceList): Resources {
  return amountsOf(list);
}

function amountsOf(list: ResourceList): Amounts {
  const amounts: Amounts = { milliCpu: 0, memoryBytes: 0, ephemeralBytes: 0, scalars: new Map() };
  if (!list) return amounts;
  for (const name of Object.keys(list)) {
    const text = list[name] ?? '0';
    if (name === 'cpu') amounts.milliCpu = milliValue(text);
    else if (name === 'memory') amounts.memoryBytes = value(text);
    else if (name === 'ephemeral-storage') amounts.ephemeralBytes = value(text);
    else if (name !== 'pods') amounts.scalars.set(name, value(text));
  }
  return amounts;
}

function add(into: Amounts, more: Resources): void {
  into.milliCpu += more.milliCpu;
  into.memoryBytes += more.memoryBytes;
  into.ephemeralBytes += more.ephemeralBytes;
  for (const [name, amount] of more.scalars) into.scalars.set(name, (into.scalars.get(name) ?? 0) + amount);
}

function raise(into: Amounts, to: Resources): void {
  into.milliCpu = Math.max(into.milliCpu, to.milliCpu);
  into.memoryBytes = Math.max(into.memoryBytes, to.memoryBytes);
  into.ephemeralBytes = Math.max(into.ephemeralBytes, to.ephemeralBytes);
  for (const [name, amount] of to.scalars) into.scalars.set(name, Math.max(into.scalars.get(name) ?? 0, amount));
}

/**
 * Returns a pod's total requests: the sum of its containers and sidecars, or the largest init container plus the
 * sidecars started before it if that is more. A pod-level request replaces that, and the RuntimeClass overhead is
 * added. Memoized per spec object. Source: kubernetes v1.34 component-helpers resource/helpers.go, PodRequests.
 */
export const podRequests = memoized((spec: PodSpec): Resources => total(spec, requestsOf, 'requests'));

/**
 * Like podRequests, for limits. Overhead is added only to resources that have a limit. Source: kubernetes v1.32
 * component-helpers resource/helpers.go, PodLimits.
 */
export const podLimits = memoized((spec: PodSpec): Resources => total(spec, limitsOf, 'limits'));

/** The most that a pod may use. Undefined means unlimited. */
interface Ceiling {
  readonly milliCpu: number | undefined;
  readonly memoryBytes: number | undefined;
}

/**
 * Returns the limits of the pod's cgroup. A resource is limited only if the pod or every container has a limit for it.
 * An init container counts together with the sidecars before it. Source: kubernetes v1.32 pkg/kubelet/cm/helpers_linux.go,
 * ResourceConfigForPod.
 */
export const podCeiling = memoized((spec: PodSpec): Ceiling => {
  const { milliCpu, memoryBytes } = podLimits(spec);
  const isLimited = (resource: 'cpu' | 'memory'): boolean => {
    if (value(podLevelResources(spec)?.limits?.[resource] ?? '0') > 0) return true;
    const hasLimit = ({ resources }: Container): boolean => value(resources?.limits?.[resource] ?? '0') > 0;
    let besideSidecar = false;
    return (
      (spec.containers ?? []).every(hasLimit) &&
      (spec.initContainers ?? []).every((container) => {
        const limited = hasLimit(container) || besideSidecar;
        if (container.restartPolicy === 'Always') besideSidecar = limited;
        return limited;
      })
    );
  };
  return {
    milliCpu: isLimited('cpu') ? milliCpu : undefined,
    memoryBytes: isLimited('memory') ? memoryBytes : undefined,
  };
});

/**
 * The requests that the scheduler uses for scoring. A container without a CPU or memory request counts as 100m or
 * 200Mi. Source: kubernetes v1.32 pkg/scheduler/framework/types.go, calculateResource;
 * pkg/scheduler/util/pod_resources.go.
 */
export const podNonZeroRequests = memoized((spec: PodSpec): Resources => total(spec, nonZeroRequestsOf, 'requests'));

function requestsOf(container: Container): Amounts {
  return amountsOf(container.resources?.requests);
}

function limitsOf(container: Container): Amounts {
  return amountsOf(container.resources?.limits);
}

const assumedMilliCpu = 100;
const assumedMemoryBytes = 200 * 1024 * 1024;

function nonZeroRequestsOf(container: Container): Amounts {
  const requests = container.resources?.requests;
  const amounts = amountsOf(requests);
  if (requests?.cpu === undefined) amounts.milliCpu = assumedMilliCpu;
  if (requests?.memory === undefined) amounts.memoryBytes = assumedMemoryBytes;
  return amounts;
}

function total(spec: PodSpec, of: (container: Container) => Amounts, field: 'requests' | 'limits'): Resources {
  const sum = amountsOf(undefined);
  for (const container of spec.containers ?? []) add(sum, of(container));
  const sidecars = amountsOf(undefined);
  const atStart = amountsOf(undefined);
  for (const container of spec.initContainers ?? []) {
    const needed = of(container);
    if (container.restartPolicy === 'Always') {
      add(sum, needed);
      add(sidecars, needed);
      raise(atStart, sidecars);
    } else {
      add(needed, sidecars);
      raise(atStart, needed);
    }
  }
  raise(sum, atStart);
  replace(sum, podLevelResources(spec)?.[field]);
  addOverhead(sum, spec.overhead, field === 'requests' ? 'always' : 'where-limited');
  return sum;
}

function replace(sum: Amounts, list: ResourceList): void {
  if (!list) return;
  const { milliCpu, memoryBytes, scalars } = amountsOf(list);
  if (list.cpu !== undefined) sum.milliCpu = milliCpu;
  if (list.memory !== undefined) sum.memoryBytes = memoryBytes;
  for (const [name, amount] of scalars) sum.scalars.set(name, amount);
}

function addOverhead(sum: Amounts, overhead: ResourceList, when: 'always' | 'where-limited'): void {
  if (!overhead) return;
  const more = amountsOf(overhead);
  if (when === 'where-limited') {
    if (sum.milliCpu === 0) more.milliCpu = 0;
    if (sum.memoryBytes === 0) more.memoryBytes = 0;
    if (sum.ephemeralBytes === 0) more.ephemeralBytes = 0;
  }
  add(sum, more);
}
