import type { ResourceMetrics } from '../../contracts/kubelet.ts';
import { DAEMONS_BYTES, kernelOf } from '../../linux/index.ts';
import type { KubeletContext } from './context.ts';
import type { PodWorkers } from './pod-workers.ts';
import type { PodCache } from './runtime/pod-cache.ts';

/**
 * The idle CPU usage of a node's daemons in millicores, followed by the control plane components' usage. The values
 * approximate an idle kind cluster.
 */
const SYSTEM_MILLICORES = 35;
const MIB = 1_048_576;
export const componentUsage: ReadonlyMap<string, readonly [millicores: number, bytes: number]> = new Map([
  ['etcd', [18, 60 * MIB]],
  ['kube-apiserver', [45, 320 * MIB]],
  ['kube-controller-manager', [14, 70 * MIB]],
  ['kube-scheduler', [4, 30 * MIB]],
  ['metrics-server', [3, 25 * MIB]],
]);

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
  let memoryBytes = DAEMONS_BYTES + kernel.ballastBytes;
  for (const { component, state } of self.machine.actors) {
    const [cpu, bytes] = (state === 'stopped' ? undefined : componentUsage.get(component)) ?? [0, 0];
    millicores += cpu;
    memoryBytes += bytes;
  }
  // The node's counter includes the CPU time of containers that have exited.
  let cpuUsageUs = Math.floor(((nowUs - kernel.bootedAtUs) * millicores) / 1_000) + kernel.processors.endedUs;
  const containers: ResourceMetrics['containers'][number][] = [];
  for (const process of kernel.processes.values()) {
    if (!process.running) continue;
    const usedUs = kernel.usedUs(process);
    cpuUsageUs += usedUs;
    const ownBytes = process.heldBytes;
    memoryBytes += ownBytes;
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
      memoryBytes: ownBytes,
    });
  }
  return { atUs: nowUs, node: { startedAtUs: kernel.bootedAtUs, cpuUsageUs, memoryBytes }, containers };
}
