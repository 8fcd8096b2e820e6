import { value } from '../../../apimachinery/quantity.ts';
import { type ContainerStats, isCriError } from '../../../contracts/cri.ts';
import type { Process } from '../../../engine/index.ts';
import { DAEMONS_BYTES, diskOf, kernelOf } from '../../../linux/index.ts';
import { ImageCollector } from '../images/garbage-collector.ts';
import type { PodWorker } from '../pod-workers.ts';
import { isLimited, overItsLimit } from './local-storage.ts';
import { pressureMessage } from './messages.ts';
import { type PodUsage, rank, usageOf } from './pod-usage.ts';
import { type Observations, type Starved, type Threshold, thresholdsMet, thresholdsOf } from './thresholds.ts';
import type { EvictionHost, EvictionManager, PressureCondition } from './watch.ts';

/** The interval between image garbage collections (`ImageGCPeriod` in pkg/kubelet/kubelet.go). */
const IMAGE_GC_PERIOD_US = 300_000_000;
/** Image garbage collection is scheduled when less than this percentage of the disk is free. */
const IMAGE_GC_FREE_PERCENT = 16;

const NOBODY: readonly PodWorker[] = Object.freeze([]);

/**
 * Evicts pods that exceed their storage limits, and other pods when the node runs low on memory or disk. Source:
 * kubernetes v1.32 pkg/kubelet/eviction/eviction_manager.go, synchronize. Differs: only hard eviction thresholds are
 * supported. Inodes and PIDs aren't counted.
 */
export class NodeEvictionManager implements EvictionManager {
  readonly conditions = new Set<PressureCondition>();
  private readonly lastMetUs = new Map<PressureCondition, number>();
  private readonly images: ImageCollector;
  private readonly thresholds: readonly Threshold[];
  private collecting = false;
  private readonly host: EvictionHost;

  constructor(host: EvictionHost) {
    this.host = host;
    this.thresholds = thresholdsOf(host.context.config.evictionHard);
    this.images = new ImageCollector(host.context, host.runtime.images.uses);
  }

  get isWaiting(): boolean {
    if (this.conditions.size > 0) return true;
    for (const { state, pod } of this.host.workers.workers.values())
      if (state === 'sync' && this.host.isVolumeUseStale(pod)) return true;
    return false;
  }

  *synchronize(): Process<readonly PodWorker[]> {
    const stats = yield* this.host.context.cri.call<ContainerStats[]>({ method: 'ListContainerStats' });
    if (isCriError(stats)) return NOBODY;
    const observations = this.observe(stats);
    const met = thresholdsMet(this.thresholds, observations);
    this.noteConditions(met);
    this.collectImages(observations);
    if (met.length === 0 && !this.hasLimits()) return NOBODY;
    const usages = usageOf(this.host, stats);
    const greedy = this.evictGreedy(usages);
    if (greedy.length > 0 || met.length === 0) return greedy;
    return yield* this.reclaim(met[0].resource, met, observations, usages);
  }

  private observe(stats: readonly ContainerStats[]): Observations {
    const { self, options } = this.host.context;
    let used = DAEMONS_BYTES + kernelOf(self.engine, self.machine).ballastBytes;
    for (const { memoryBytes } of stats) used += memoryBytes;
    const capacity = value(options.capacity.memory);
    const disk = diskOf(self.machine);
    const room = { capacity: disk.capacityBytes, available: disk.availableBytes };
    return {
      'memory.available': { capacity, available: capacity > used ? capacity - used : 0 },
      'nodefs.available': room,
      'imagefs.available': room,
    };
  }

  /** Source: nodeConditionsLastObservedAt, nodeConditionsObservedSince. */
  private noteConditions(met: readonly Threshold[]): void {
    const { nowUs, config } = this.host.context;
    for (const { condition } of met) this.lastMetUs.set(condition, nowUs);
    for (const condition of new Set(this.thresholds.map((threshold) => threshold.condition))) {
      const lastUs = this.lastMetUs.get(condition);
      const isShort = lastUs !== undefined && nowUs - lastUs < config.evictionPressureTransitionPeriodUs;
      if (isShort === this.conditions.has(condition)) continue;
      if (isShort) this.conditions.add(condition);
      else this.conditions.delete(condition);
      this.tell(condition, isShort);
    }
  }

  private tell(condition: PressureCondition, isShort: boolean): void {
    const what = condition === 'MemoryPressure' ? 'memory' : 'disk';
    this.host.context.self.why(
      `kubelet.${what}-${isShort ? 'pressure' : 'relieved'}`,
      `nodes/${this.host.context.options.nodeName}`,
    );
    this.host.context.self.touch();
  }

  /** Returns whether any pod has a storage limit. Volume usage is measured regardless, on each pod's own schedule. */
  private hasLimits(): boolean {
    let limited = false;
    for (const { state, pod } of this.host.workers.workers.values()) {
      if (state !== 'sync') continue;
      this.host.volumeUse(pod);
      limited ||= isLimited(pod.spec!);
    }
    return limited;
  }

  /** Evicts pods that exceed their storage limits, regardless of the node's free space. */
  private evictGreedy(usages: readonly PodUsage[]): readonly PodWorker[] {
    const evicted: PodWorker[] = [];
    for (const usage of usages) {
      const message = overItsLimit(usage, this.host.volumeUse(usage.worker.pod));
      if (message !== undefined && this.host.evict(usage.worker, message, 'ephemeral-storage', false))
        evicted.push(usage.worker);
    }
    return evicted;
  }

  /** Frees unused node resources first, then evicts one pod. */
  private *reclaim(
    resource: Starved,
    met: readonly Threshold[],
    observations: Observations,
    usages: readonly PodUsage[],
  ): Process<readonly PodWorker[]> {
    const { context } = this.host;
    const { nodeName } = context.options;
    context.recorder.eventAbout(
      { kind: 'Node', name: nodeName, uid: nodeName },
      'Warning',
      'EvictionThresholdMet',
      `Attempting to reclaim ${resource}`,
    );
    if (resource === 'ephemeral-storage') {
      yield* this.host.removeEndedContainers();
      yield* this.images.deleteUnused();
      const stats = yield* context.cri.call<ContainerStats[]>({ method: 'ListContainerStats' });
      if (!isCriError(stats) && thresholdsMet(this.thresholds, this.observe(stats)).length === 0) return NOBODY;
    }
    for (const usage of rank(usages, resource)) {
      if (this.host.evict(usage.worker, pressureMessage(resource, met, observations, usage), resource, true))
        return [usage.worker];
    }
    return NOBODY;
  }

  private collectImages({ 'imagefs.available': { capacity, available } }: Observations): void {
    if (this.collecting || available * 100 >= capacity * IMAGE_GC_FREE_PERCENT) return;
    this.collecting = true;
    this.host.context.self.spawn(this.collect(), 0);
  }

  /** Runs image garbage collection at each period until there is enough free space. */
  private *collect(): Process<void> {
    const { context } = this.host;
    do yield context.nextTickUs(IMAGE_GC_PERIOD_US, context.nowUs) - context.nowUs;
    while (!(yield* this.images.collect()));
    this.collecting = false;
  }
}
