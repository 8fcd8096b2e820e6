import { groupBy } from '../../../../protocol/collections.ts';
import { type ContainerStats } from '../../../contracts/cri.ts';
import { LOG_DIRECTORY, type LogFile } from '../../../contracts/kubelet.ts';
import { podRequests } from '../../../kinds/core/pod/requests.ts';
import type { PodWorker } from '../pod-workers.ts';
import type { Starved } from './thresholds.ts';
import type { EvictionHost } from './watch.ts';

/** What one container uses, in bytes. */
interface ContainerUsage {
  readonly name: string;
  readonly memory: number;
  /** Its writable layer and its log. */
  readonly storage: number;
}

/** A pod's usage. `isKnown` is false until its sandbox exists, and such a pod is evicted first. */
export interface PodUsage {
  readonly worker: PodWorker;
  readonly isKnown: boolean;
  readonly containers: readonly ContainerUsage[];
  readonly memory: number;
  readonly storage: number;
}

/** The usage of all pods that should run. Source: kubernetes v1.32 pkg/kubelet/stats/cri_stats_provider.go, in behavior. */
export function usageOf(host: EvictionHost, stats: readonly ContainerStats[]): PodUsage[] {
  const byPod = groupBy(stats, (stat) => stat.podUid);
  const logs = host.context.self.machine.disk.get(LOG_DIRECTORY) as ReadonlyMap<string, LogFile> | undefined;
  const usages: PodUsage[] = [];
  for (const worker of host.workers.workers.values()) {
    if (worker.state !== 'sync') continue;
    const containers = (byPod.get(worker.uid) ?? []).map(({ name, containerId, memoryBytes, writableLayerBytes }) => ({
      name,
      memory: memoryBytes,
      storage: writableLayerBytes + (logs?.get(containerId)?.bytes ?? 0),
    }));
    let [memory, storage] = [0, 0];
    for (const container of containers) {
      memory += container.memory;
      storage += container.storage;
    }
    for (const { bytes, isEphemeral } of host.volumeUse(worker.pod)) if (isEphemeral) storage += bytes;
    usages.push({ worker, isKnown: host.cache.newest(worker.uid).sandbox !== undefined, containers, memory, storage });
  }
  return usages;
}

/**
 * Ranks pods for eviction: first by whether usage exceeds requests, then by priority, then by the amount of excess.
 * Source: kubernetes v1.32 pkg/kubelet/eviction/helpers.go, rankMemoryPressure, rankDiskPressureFunc.
 */
export function rank(usages: readonly PodUsage[], resource: Starved): PodUsage[] {
  const excess = (usage: PodUsage): number => {
    const requests = podRequests(usage.worker.pod.spec!);
    return resource === 'memory' ? usage.memory - requests.memoryBytes : usage.storage - requests.ephemeralBytes;
  };
  const priority = ({ worker }: PodUsage): number => worker.pod.spec!.priority ?? 0;
  return usages.toSorted(
    (a, b) =>
      Number(a.isKnown) - Number(b.isKnown) ||
      Number(excess(b) > 0) - Number(excess(a) > 0) ||
      priority(a) - priority(b) ||
      excess(b) - excess(a),
  );
}
