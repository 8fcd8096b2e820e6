import type { Process } from '../../../engine/index.ts';
import { diskOf, kernelOf } from '../../../linux/index.ts';
import type { KubeletContext, PodObject } from '../context.ts';
import type { ImageUse } from '../images/manager.ts';
import type { PodWorker, PodWorkers } from '../pod-workers.ts';
import type { PodCache } from '../runtime/pod-cache.ts';
import type { VolumeUse } from '../volumes/usage.ts';
import { NodeEvictionManager } from './manager.ts';
import { EVICTION_HARD } from './thresholds.ts';

const MONITOR_PERIOD_US = 10_000_000;
/** A kubelet that starts with less than this percentage of free disk checks for eviction immediately. */
const LITTLE_PERCENT = 20;
const CLEANUP_POLL_US = 1_000_000;
const CLEANUP_TIMEOUT_US = 30_000_000;

export type PressureCondition = 'MemoryPressure' | 'DiskPressure';

/** What the eviction manager needs of the kubelet around it. */
export interface EvictionHost {
  readonly context: KubeletContext;
  readonly workers: PodWorkers;
  readonly cache: PodCache;
  readonly runtime: { readonly images: { readonly uses: Map<string, ImageUse> } };
  /** Returns the disk usage of a pod's volumes. */
  volumeUse(pod: PodObject): readonly VolumeUse[];
  /** Returns whether the volumes were written to since they were last measured. */
  isVolumeUseStale(pod: PodObject): boolean;
  /** Removes the containers and logs of terminated pods from the runtime. */
  removeEndedContainers(): Process<void>;
  /**
   * Evicts a pod, or returns false if it can't be evicted. `isDisruption` means that the cause is node pressure rather
   * than the pod's own limits.
   */
  evict(worker: PodWorker, message: string, resource: string, isDisruption: boolean): boolean;
}

/** Checks the node's resources and evicts pods. */
export interface EvictionManager {
  /** The pressure conditions that hold now or held within the transition period. */
  readonly conditions: ReadonlySet<PressureCondition>;
  /** True while another check is needed even if nothing changes. */
  readonly isWaiting: boolean;
  /** Runs one check and returns the evicted pods. */
  synchronize(): Process<readonly PodWorker[]>;
}

const NONE: ReadonlySet<PressureCondition> = new Set();

/**
 * Runs the eviction manager on its 10 s schedule. Source: kubernetes v1.32 pkg/kubelet/eviction/eviction_manager.go,
 * Start. Differs: usage is checked only after a container starts or stops or something is written, because nothing else
 * changes it.
 */
export class EvictionWatch {
  private armed = false;
  private manager: EvictionManager | undefined;
  private readonly host: EvictionHost;

  constructor(host: EvictionHost) {
    this.host = host;
  }

  get conditions(): ReadonlySet<PressureCondition> {
    return this.manager?.conditions ?? NONE;
  }

  /** Schedules a check whenever free memory or disk shrinks, and once now if either may already be low. */
  follow(): void {
    const { self, config } = this.host.context;
    const disk = diskOf(self.machine);
    const kernel = kernelOf(self.engine, self.machine);
    kernel.onBallast = disk.onGrowth = () => this.look();
    if (config.evictionHard) self.machine.disk.set(EVICTION_HARD, config.evictionHard);
    else self.machine.disk.delete(EVICTION_HARD);
    const isLow = disk.availableBytes * 100 < disk.capacityBytes * LITTLE_PERCENT || kernel.ballastBytes > 0;
    if (isLow || config.evictionHard) this.look();
  }

  look(): void {
    const { context } = this.host;
    if (this.armed || context.isHollow() || !context.self.alive) return;
    this.armed = true;
    context.self.spawn(this.monitor(), 0);
  }

  private *monitor(): Process<void> {
    const { context } = this.host;
    yield context.nextTickUs(MONITOR_PERIOD_US, context.nowUs) - context.nowUs;
    this.manager ??= new NodeEvictionManager(this.host);
    this.armed = false;
    for (;;) {
      const evicted = yield* this.manager.synchronize();
      if (evicted.length === 0) break;
      yield* this.waitForCleanup(evicted);
    }
    if (this.manager.isWaiting) this.look();
  }

  private *waitForCleanup(evicted: readonly PodWorker[]): Process<void> {
    const { context, workers } = this.host;
    const untilUs = context.nowUs + CLEANUP_TIMEOUT_US;
    const isGone = (worker: PodWorker): boolean => worker.state === 'finished' || workers.get(worker.uid) !== worker;
    do yield CLEANUP_POLL_US;
    while (context.nowUs < untilUs && !evicted.every(isGone));
  }
}
