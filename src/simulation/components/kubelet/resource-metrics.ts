import type { ResourceMetrics } from '../../contracts/kubelet.ts';
import { componentUsage, kernelOf, usedMemoryBytes } from '../../linux/index.ts';
import type { KubeletContext } from './context.ts';
import type { PodWorkers } from './pod-workers.ts';
import type { PodCache } from './runtime/pod-cache.ts';

/** The idle CPU usage of a node's daemons, which approximates an idle kind cluster. */
const SYSTEM_MILLICORES = 35;

/**
 * Returns the resource usage of the containers and the node, read from cgroups. Source: kubernetes v1.32
 * pkg/kubelet/server/server.go, /metrics/resource; pkg/kubelet/metrics/collectors. Differs: usage is read on request,
 * not every 10 s by cAdvisor. The usage of node daemons is a fixed estimate.
 */
export function resourceMetrics(
  { self, nowUs }: KubeletContext,
  workers: PodWorkers,
  cache: PodCache,
): ResourceMetrics {
  const kernel = kernelOf(self.engine, self.machine);
  let millicores = SYSTEM_MILLICORES;
  const memoryBytes = usedMemoryBytes(kernel);
  for (const { component, state } of self.machine.actors)
    if (state !== 'stopped') millicores += componentUsage.get(component)?.[0] ?? 0;
  // The node's counter includes the CPU time of containers that have exited.
  let cpuUsageUs = Math.floor(((nowUs - kernel.bootedAtUs) * millicores) / 1_000) + kernel.processors.endedUs;
  const containers: ResourceMetrics['containers'][number][] = [];
  for (const process of kernel.processes.values()) {
    if (!process.running) continue;
    const usedUs = kernel.usedUs(process);
    cpuUsageUs += usedUs;
    const [uid, id] = process.options.cgroup.replace('/kubepods/pod', '').split('/');
    const metadata = workers.get(uid)?.pod.metadata;
    const container = cache.newest(uid).containers.find((candidate) => candidate.id === id)?.name;
    if (!metadata || container === undefined) continue;
    containers.push({
      namespace: metadata.namespace!,
      pod: metadata.name!,
      container,
      startedAtUs: process.startedAtUs,
      cpuUsageUs: usedUs,
      memoryBytes: process.heldBytes,
    });
  }
  return { atUs: nowUs, node: { startedAtUs: kernel.bootedAtUs, cpuUsageUs, memoryBytes }, containers };
}
