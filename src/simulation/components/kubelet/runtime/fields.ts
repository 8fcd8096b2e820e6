import type { PodObject } from '../context.ts';

/**
 * Returns a container's field path in its pod, as used in events. Source: kubernetes v1.32
 * pkg/kubelet/container/ref.go, fieldPath.
 */
export function containerField(pod: PodObject, name: string): string {
  if (pod.spec!.containers.some((container) => container.name === name)) return `spec.containers{${name}}`;
  if (pod.spec!.ephemeralContainers?.some((container) => container.name === name))
    return `spec.ephemeralContainers{${name}}`;
  return `spec.initContainers{${name}}`;
}
