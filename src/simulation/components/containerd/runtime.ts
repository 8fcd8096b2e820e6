import type { Container, ContainerEvent, SandboxConfig } from '../../contracts/cri.ts';
import { type Actor, type Process, type RandomStream, type Stream } from '../../engine/index.ts';
import { type Flavour, flavours } from './flavours.ts';
import { IdSource } from './ids.ts';
import { type Kernel, kernelOf } from '../../linux/index.ts';
import { type ContainerdOptions, type Durations, instantDurations, realDurations } from './options.ts';
import { type Store, storeOf } from './store.ts';

/** The state shared by containerd's services: the store, kernel, event listeners and random streams. */
export class Runtime {
  readonly store: Store;
  readonly kernel: Kernel;
  readonly durations: Durations;
  readonly ids: IdSource;
  private readonly latency: RandomStream;
  private readonly listeners = new Set<Stream>();
  readonly self: Actor;
  readonly options: ContainerdOptions;
  readonly flavour: Flavour;

  constructor(self: Actor, options: ContainerdOptions) {
    this.self = self;
    this.options = options;
    this.flavour = flavours[options.runtime ?? 'containerd'];
    this.store = storeOf(self.machine);
    this.kernel = kernelOf(self.engine, self.machine);
    if (options.leniency?.ignoresCgroups) this.kernel.shareByDemand();
    // A hollow runtime keeps its pods in memory.
    this.store.attach(this.kernel, options.instant ? undefined : this.flavour.rebootReason);
    this.durations = options.instant ? instantDurations : realDurations;
    this.ids = new IdSource((about) => self.engine.naming.next(`${self.id}/ids`, about));
    this.latency = self.engine.random.stream(`${self.id}/latency`);
  }

  get nowUs(): number {
    return this.self.engine.nowUs;
  }

  /** Waits for a random duration in the given range. */
  *work([least, greatest]: readonly [number, number]): Process<void> {
    yield this.latency.between(least, greatest);
  }

  listen(stream: Stream): void {
    this.listeners.add(stream);
    stream.onClosed = () => this.listeners.delete(stream);
  }

  /** Sends a container event to the kubelet, including the whole pod's state. */
  emit(type: ContainerEvent['type'], container: Container, pod: SandboxConfig): void {
    this.self.touch();
    if (this.listeners.size === 0) return;
    const records = this.store.pods.get(container.podUid);
    const sandboxes = records?.sandboxes;
    const event: ContainerEvent = {
      type,
      podUid: container.podUid,
      containerId: container.id,
      sandbox: sandboxes && sandboxes.length > 0 ? sandboxes[sandboxes.length - 1].status : undefined,
      containers: records ? records.containers.map((record) => record.status) : [],
    };
    const about = `pods/${pod.podNamespace}/${pod.podName}`;
    for (const stream of this.listeners) stream.send('cri', type, about, event);
  }
}
