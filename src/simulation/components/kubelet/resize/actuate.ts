import type { Container as ContainerSpec } from 'kubernetes-types/core/v1.d.ts';
import { compareQuantities, milliValue, value } from '../../../apimachinery/quantity.ts';
import { type Container, type ContainerLimits, type ContainerStats, isCriError } from '../../../contracts/cri.ts';
import type { Process } from '../../../engine/index.ts';
import { effectiveLimit, podLevelResources } from '../../../kinds/core/pod/pod-level-resources.ts';
import { podQosClass } from '../../../kinds/core/pod/qos.ts';
import { podCeiling } from '../../../kinds/core/pod/requests.ts';
import { restartsOnResize } from '../../../kinds/core/pod/resize-status.ts';
import { type KubeletContext, podAbout, type PodObject } from '../context.ts';
import { rpcText } from '../runtime/cri-client.ts';
import { newestContainer, type RuntimePod } from '../runtime/pod-cache.ts';

const millicoresOf = (cpu: string | undefined): number | undefined => (cpu && milliValue(cpu)) || undefined;

/** Returns the cgroup settings for a container of a pod. */
export function limitsOf({ spec }: PodObject, { resources }: ContainerSpec): ContainerLimits {
  const [memory, cpu] = [effectiveLimit(spec!, resources, 'memory'), effectiveLimit(spec!, resources, 'cpu')];
  const pod = podLevelResources(spec!);
  const podMemory = pod?.limits?.memory;
  return {
    memoryLimitBytes: memory ? value(memory) : 0,
    cpuLimitMillicores: cpu ? milliValue(cpu) : 0,
    cpuShare: {
      qosClass: podQosClass(spec!),
      requestMillicores: millicoresOf(resources?.requests?.cpu) ?? 0,
      podRequestMillicores: millicoresOf(pod?.requests?.cpu),
      podLimitMillicores: millicoresOf(pod?.limits?.cpu),
    },
    podMemoryLimitBytes: podMemory ? value(podMemory) : undefined,
    resources,
  };
}

/** Returns the resources whose allocated amounts a running container doesn't have yet. */
function changedResources(pod: PodObject, spec: ContainerSpec, container: Container): string[] {
  const wanted = limitsOf(pod, spec);
  const differs = (name: string): boolean =>
    (['requests', 'limits'] as const).some(
      (field) =>
        compareQuantities(spec.resources?.[field]?.[name] ?? '0', container.resources?.[field]?.[name] ?? '0') !== 0,
    );
  return [
    ...(wanted.cpuLimitMillicores !== container.cpuLimitMillicores || differs('cpu') ? ['cpu'] : []),
    ...(wanted.memoryLimitBytes !== container.memoryLimitBytes || differs('memory') ? ['memory'] : []),
  ];
}

/** Whether a running container's `resizePolicy` requires a restart to apply its allocated resources. */
export const needsResizeRestart = (pod: PodObject, spec: ContainerSpec, container: Container): boolean =>
  spec.resizePolicy !== undefined &&
  changedResources(pod, spec, container).some((name) => restartsOnResize(spec, name));

interface Outdated {
  readonly spec: ContainerSpec;
  readonly container: Container;
}

/** Returns the running containers whose resources differ from the allocated ones. */
export function containersToResize(pod: PodObject, runtimePod: RuntimePod): Outdated[] {
  return [...(pod.spec!.initContainers ?? []), ...pod.spec!.containers].flatMap((spec) => {
    const container = newestContainer(runtimePod, spec.name);
    if (container?.state !== 'CONTAINER_RUNNING') return [];
    const isOutdated =
      changedResources(pod, spec, container).length > 0 ||
      limitsOf(pod, spec).podMemoryLimitBytes !== container.podMemoryLimitBytes;
    return isOutdated ? [{ spec, container }] : [];
  });
}

/**
 * Changes the cgroups of the containers that don't need a restart, and returns an error message if it can't. Source:
 * kubernetes v1.34 pkg/kubelet/kuberuntime/kuberuntime_manager.go, doPodResizeAction.
 */
export function* resizeContainers(
  context: KubeletContext,
  pod: PodObject,
  runtimePod: RuntimePod,
): Process<string | undefined> {
  const outdated = containersToResize(pod, runtimePod).filter(
    ({ spec, container }) => !needsResizeRestart(pod, spec, container),
  );
  const problem = yield* checkMemory(context, pod, outdated);
  if (problem !== undefined) return `cannot decrease memory limits: ${problem}`;
  for (const { spec, container } of outdated) {
    const reply = yield* context.cri.call<null>(
      { method: 'UpdateContainerResources', containerId: container.id, limits: limitsOf(pod, spec) },
      podAbout(pod),
    );
    if (isCriError(reply)) return rpcText(reply);
  }
  return undefined;
}

const isLower = (limit = 0, before = 0): boolean => limit > 0 && (before === 0 || limit < before);

/** A limit below the current usage would OOM-kill the container. Source: the same file, validateMemoryResizeAction. */
function* checkMemory(
  context: KubeletContext,
  pod: PodObject,
  outdated: readonly Outdated[],
): Process<string | undefined> {
  const lowered = outdated.filter(({ spec, container }) => {
    const { memoryLimitBytes, podMemoryLimitBytes } = limitsOf(pod, spec);
    return (
      isLower(memoryLimitBytes, container.memoryLimitBytes) ||
      isLower(podMemoryLimitBytes, container.podMemoryLimitBytes)
    );
  });
  if (lowered.length === 0) return undefined;
  const all = yield* context.cri.call<ContainerStats[]>({ method: 'ListContainerStats' }, podAbout(pod));
  if (isCriError(all)) return `unable to read memory usage for pod "${pod.metadata.name}"`;
  const stats = all.filter(({ podUid }) => podUid === pod.metadata.uid);
  const check = (what: string, limit: number | undefined, usage: number): string[] =>
    limit && usage >= limit ? [`attempting to set ${what} memory limit (${limit}) below current usage (${usage})`] : [];
  const problems = [
    ...check(
      'pod',
      podCeiling(pod.spec!).memoryBytes,
      stats.reduce((sum, { memoryBytes }) => sum + memoryBytes, 0),
    ),
    ...lowered.flatMap(({ spec }) =>
      check(
        `container "${spec.name}"`,
        limitsOf(pod, spec).memoryLimitBytes,
        stats.find(({ name }) => name === spec.name)?.memoryBytes ?? 0,
      ),
    ),
  ];
  return problems.length > 1 ? `[${problems.join(', ')}]` : problems[0];
}
