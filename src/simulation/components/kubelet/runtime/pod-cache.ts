import { type Container, type ContainerEvent, isCriError, type Sandbox } from '../../../contracts/cri.ts';
import { Future, type Process, type SpanId, type Stream } from '../../../engine/index.ts';
import { KubeletComponent } from '../context.ts';

/** A pod as the runtime has it. Containers are oldest first, several per name after restarts. */
export interface RuntimePod {
  readonly sandbox: Sandbox | undefined;
  readonly containers: readonly Container[];
}

const NO_RUNTIME_POD: RuntimePod = Object.freeze({ sandbox: undefined, containers: Object.freeze([]) });

/** The newest container of a name. Source: kubernetes v1.32 pkg/kubelet/container/runtime.go, FindContainerStatusByName. */
export function newestContainer(pod: RuntimePod, name: string): Container | undefined {
  for (let i = pod.containers.length - 1; i >= 0; i--) if (pod.containers[i].name === name) return pod.containers[i];
  return undefined;
}

const isResized = (old: Container, container: Container): boolean =>
  old.resources !== container.resources ||
  old.cpuLimitMillicores !== container.cpuLimitMillicores ||
  old.podMemoryLimitBytes !== container.podMemoryLimitBytes;

interface Fresh {
  readonly pod: RuntimePod;
  readonly span: SpanId;
}

/**
 * The kubelet's view of its pods in the runtime (PLEG and pod cache). The real kubelet relists all containers every
 * second. This one receives events and processes them on the same schedule, so an idle node costs nothing and changes
 * are seen with the same delay. Source: kubernetes v1.32 pkg/kubelet/pleg/generic.go, Relist. Differs: the kubelet
 * receives container events instead of relisting every second, but acts on them at the same times.
 */
export class PodCache extends KubeletComponent {
  private readonly pods = new Map<string, RuntimePod>();
  private readonly fresh = new Map<string, Fresh>();
  private relistAtUs = -1;
  /** Called for each pod of which a container started or ended, with the span of the cause; `died` lists those that ended. */
  onChange: ((uid: string, died: readonly Container[], span: SpanId) => void) | undefined;
  private up = new Future<true>();
  /** When the runtime became unreachable, or undefined while it's connected. */
  lostUs: number | undefined;

  *waitConnected(): Process<void> {
    while (!this.up.ready) yield this.up;
  }

  get(uid: string): RuntimePod {
    return this.pods.get(uid) ?? NO_RUNTIME_POD;
  }

  /** Returns state newer than the last relist, for cases where the real kubelet queries the runtime directly. */
  newest(uid: string): RuntimePod {
    return this.fresh.get(uid)?.pod ?? this.get(uid);
  }

  uids(): IterableIterator<string> {
    return this.pods.keys();
  }

  forget(uid: string): void {
    this.pods.delete(uid);
    this.fresh.delete(uid);
  }

  /** Keeps a connection to the runtime: lists everything, then follows its events. */
  *run(): Process<void> {
    for (;;) {
      const answer = yield* this.context.cri.call<{ stream: Stream }>({ method: 'ContainerEvents' });
      if (!isCriError(answer)) {
        const ended = new Future<true>();
        answer.stream.onMessage = (body) => this.receive(body as ContainerEvent);
        answer.stream.onClose = () => ended.resolve(true);
        if (yield* this.list()) {
          this.up.resolve(true);
          this.lostUs = undefined;
          this.context.self.touch();
          yield ended;
          this.lostUs = this.context.nowUs;
        }
        this.up = new Future<true>();
        this.context.self.touch();
      }
      yield 1_000_000;
    }
  }

  private *list(): Process<boolean> {
    const sandboxes = yield* this.context.cri.call<Sandbox[]>({ method: 'ListPodSandbox' });
    if (isCriError(sandboxes)) return false;
    const containers = yield* this.context.cri.call<Container[]>({ method: 'ListContainers' });
    if (isCriError(containers)) return false;
    const seen = new Map<string, { sandbox: Sandbox | undefined; containers: Container[] }>();
    const pod = (uid: string) => seen.get(uid) ?? seen.set(uid, { sandbox: undefined, containers: [] }).get(uid)!;
    for (const sandbox of sandboxes) pod(sandbox.podUid).sandbox = sandbox;
    for (const container of containers) {
      const found = pod(container.podUid);
      if (found.containers.length === 0) found.containers = [container];
      else found.containers.push(container);
    }
    for (const uid of this.pods.keys()) if (!seen.has(uid)) this.note(uid, NO_RUNTIME_POD);
    for (const [uid, found] of seen) this.note(uid, found);
    this.relist();
    return true;
  }

  /** Records a sandbox change. Like any other change, it becomes visible at the next relist. */
  noteSandbox(uid: string, sandbox: Sandbox): void {
    this.note(uid, { sandbox, containers: this.newest(uid).containers });
    this.relistSoon();
  }

  /** Records removed containers, because the runtime sends no event for them. */
  noteRemoved(uid: string, ids: ReadonlySet<string>): void {
    const { sandbox, containers } = this.newest(uid);
    this.note(uid, { sandbox, containers: containers.filter(({ id }) => !ids.has(id)) });
  }

  private receive(event: ContainerEvent): void {
    this.note(event.podUid, { sandbox: event.sandbox, containers: event.containers });
    this.relistSoon();
  }

  relistSoon(): void {
    const { nowUs, config, self } = this.context;
    const atUs = this.context.nextTickUs(config.relistPeriodUs, nowUs);
    if (this.relistAtUs >= atUs) return;
    this.relistAtUs = atUs;
    self.spawn(this.relistAfter(atUs - nowUs), 0);
  }

  private note(uid: string, pod: RuntimePod): void {
    this.fresh.set(uid, { pod, span: this.context.self.engine.span });
  }

  private *relistAfter(delayUs: number): Process<void> {
    yield delayUs;
    this.relist();
  }

  private relist(): void {
    for (const [uid, { pod, span }] of [...this.fresh]) {
      this.fresh.delete(uid);
      const before = this.get(uid);
      this.pods.set(uid, pod);
      if (pod === NO_RUNTIME_POD) this.pods.delete(uid);
      this.compare(uid, before, pod, span);
    }
  }

  private compare(uid: string, before: RuntimePod, after: RuntimePod, span: SpanId): void {
    const known = new Map(before.containers.map((container) => [container.id, container]));
    const died: Container[] = [];
    let changed = before.sandbox?.state !== after.sandbox?.state;
    for (const container of after.containers) {
      const old = known.get(container.id);
      known.delete(container.id);
      if (old && isResized(old, container)) changed = true;
      if (old?.state === container.state) continue;
      if (container.state === 'CONTAINER_EXITED') died.push(container);
      if (container.state !== 'CONTAINER_CREATED') changed = true;
    }
    for (const gone of known.values()) if (gone.state === 'CONTAINER_RUNNING') changed = true;
    if (changed) this.onChange?.(uid, died, span);
  }
}
