import { isCriError, type RuntimeStatus, type RuntimeVersion } from '../../../contracts/cri.ts';
import { goDuration } from '../../../apimachinery/go-format.ts';
import { type Process, Signal } from '../../../engine/index.ts';
import { type KubeletContext, KubeletComponent } from '../context.ts';
import type { RuntimeState } from '../kubelet.ts';
import type { PodCache } from '../runtime/pod-cache.ts';

const RETRY_US = 1_000_000;
/**
 * How long the runtime can be unreachable before it's reported as down. Source: pkg/kubelet/kubelet.go,
 * maxWaitForContainerRuntime; pkg/kubelet/pleg/generic.go, relistThreshold.
 */
const DOWN_AFTER_US = 30_000_000;
const RELIST_THRESHOLD_US = 180_000_000;
const AT_FIRST =
  '[container runtime status check may not have completed yet, PLEG is not healthy: pleg has yet to be successful]';

/**
 * Whether the container runtime and its network are up. Source: kubernetes v1.32 pkg/kubelet/kubelet.go, updateRuntimeUp.
 * Differs: the kubelet checks the runtime's status when it reconnects or the network configuration changes, not every 5
 * s.
 */
export class RuntimeWatch extends KubeletComponent implements RuntimeState {
  /** Notified when the result of `problem` may have changed. */
  readonly changed = new Signal();
  private shuttingDown = false;
  private version: RuntimeVersion | undefined;
  private status: RuntimeStatus | undefined;
  private sentCidr = '';
  private readonly cache: PodCache;

  constructor(context: KubeletContext, cache: PodCache) {
    super(context);
    this.cache = cache;
  }

  runtimeName(): string {
    return this.version?.runtimeName ?? 'containerd';
  }

  get runtimeVersion(): string {
    return this.version ? `${this.version.runtimeName}://${this.version.runtimeVersion}` : '';
  }

  networkProblem(): string | undefined {
    if (!this.status || this.status.networkReady) return undefined;
    return `container runtime network not ready: NetworkReady=false reason:${this.status.reason} message:${this.status.message}`;
  }

  /** Why the node is not ready, or undefined. */
  problem(): string | undefined {
    if (this.shuttingDown) return 'node is shutting down';
    if (!this.status) return AT_FIRST;
    const silentUs = this.cache.lostUs === undefined ? 0 : this.context.nowUs - this.cache.lostUs;
    if (silentUs < DOWN_AFTER_US) return this.networkProblem();
    if (silentUs < RELIST_THRESHOLD_US) return 'container runtime is down';
    return `[container runtime is down, PLEG is not healthy: pleg was last seen active ${goDuration(silentUs)} ago; threshold is 3m0s]`;
  }

  /** Marks the node as not ready from now on. */
  shutDown(): void {
    this.shuttingDown = true;
    this.changed.notify();
  }

  /** Requests the runtime's version and status, retrying until both succeed. */
  *refresh(): Process<void> {
    for (;;) {
      yield* this.cache.waitConnected();
      const version = yield* this.context.cri.call<RuntimeVersion>({ method: 'Version' });
      const status = yield* this.context.cri.call<RuntimeStatus>({ method: 'Status' });
      if (!isCriError(version) && !isCriError(status)) {
        this.version = version;
        this.context.runtimeName = version.runtimeName;
        this.status = status;
        return this.changed.notify();
      }
      yield RETRY_US;
    }
  }

  /** Sends the node's pod CIDR to the runtime. */
  *setPodCidr(podCidr: string): Process<void> {
    if (podCidr === this.sentCidr) return;
    this.sentCidr = podCidr;
    yield* this.cache.waitConnected();
    const reply = yield* this.context.cri.call<null>({ method: 'UpdateRuntimeConfig', podCidr });
    if (isCriError(reply)) this.sentCidr = '';
    yield* this.refresh();
  }
}
