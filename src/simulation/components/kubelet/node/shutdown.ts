import { Future, type Process } from '../../../engine/index.ts';
import { type KubeletContext, KubeletComponent } from '../context.ts';
import type { PodWorker, PodWorkers } from '../pod-workers.ts';
import { graceOf } from '../runtime/manager.ts';

const SYSTEM_CRITICAL = 2_000_000_000;
const LOOK_US = 100_000;
const REASON = 'Terminated';
const MESSAGE = 'Pod was terminated in response to imminent node shutdown.';
export const NODE_SHUTDOWN = {
  reason: 'NodeShutdown',
  message: 'Pod was rejected as the node is shutting down.',
} as const;

/** A group of pods and its shutdown grace period. */
interface Group {
  readonly workers: readonly PodWorker[];
  readonly seconds: number;
}

/**
 * Terminates pods when the machine shuts down: regular pods first, then critical ones. Source: kubernetes v1.32
 * pkg/kubelet/nodeshutdown/nodeshutdown_manager_linux.go.
 */
export class ShutdownManager extends KubeletComponent {
  active = false;
  /** Called when the shutdown begins. */
  onBegin: (() => void) | undefined;
  private readonly ended = new Future<true>();
  private readonly workers: PodWorkers;

  constructor(context: KubeletContext, workers: PodWorkers) {
    super(context);
    this.workers = workers;
  }

  /** Returns once the machine can power off. */
  *run(): Process<void> {
    if (this.active) return void (yield* this.ended.wait());
    this.active = true;
    const { recorder, self, options } = this.context;
    recorder.eventAbout(
      { kind: 'Node', name: options.nodeName, uid: options.nodeName },
      'Normal',
      'Shutdown',
      'Shutdown manager detected shutdown event',
    );
    self.why('kubelet.shutting-down', `nodes/${options.nodeName}`);
    this.onBegin?.();
    for (const group of this.groups()) yield* this.end(group);
    this.ended.resolve(true);
  }

  private groups(): Group[] {
    const { shutdownGracePeriodSeconds: all, shutdownGracePeriodCriticalPodsSeconds: critical } = this.context.config;
    const running = [...this.workers.workers.values()].filter(
      ({ state }) => state === 'sync' || state === 'terminating',
    );
    const isCritical = ({ pod }: PodWorker): boolean => (pod.spec!.priority ?? 0) >= SYSTEM_CRITICAL;
    const groups = [
      { workers: running.filter((worker) => !isCritical(worker)), seconds: all - critical },
      { workers: running.filter(isCritical), seconds: critical },
    ];
    return groups.filter(({ workers }) => workers.length > 0);
  }

  private *end({ workers, seconds }: Group): Process<void> {
    for (const worker of workers) {
      if (worker.state !== 'sync') continue;
      worker.eviction = { reason: REASON, message: MESSAGE, isDisruption: true };
      const own = graceOf(worker.pod);
      worker.graceSeconds = own < seconds ? own : seconds;
      this.workers.update(worker);
    }
    const deadlineUs = this.context.nowUs + seconds * 1_000_000;
    while (this.context.nowUs < deadlineUs && workers.some(({ state }) => state === 'sync' || state === 'terminating'))
      yield LOOK_US;
  }
}
