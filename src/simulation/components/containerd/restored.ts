import type { Container, Mount, Sandbox } from '../../contracts/cri.ts';
import type { Draw, Engine, Machine } from '../../engine/index.ts';
import { type Kernel, kernelOf } from '../../linux/index.ts';
import { IdSource } from './ids.ts';
import { newRecord } from './new-record.ts';
import { type ContainerRecord, type PodRecord, type Store, storeOf } from './store.ts';

/** Identifies a pod. */
export interface PodIdentity {
  readonly uid: string;
  readonly name: string;
  readonly namespace: string;
}

/**
 * Prepopulates the runtime of a machine that was running before the simulation began. It adds pods directly to the
 * store, and their processes resume when containerd starts. Use it before containerd starts.
 */
export class RestoredRuntime {
  private readonly kernel: Kernel;
  private readonly store: Store;
  private readonly ids: IdSource;

  private readonly agoUs: number;

  /** `podCidr` is the node's pod CIDR. `agoUs` is how much older the restored pods are than their templates. */
  constructor(engine: Engine, machine: Machine, ids: (about: string) => Draw, podCidr: string, agoUs: number) {
    this.agoUs = agoUs;
    this.kernel = kernelOf(engine, machine);
    this.store = storeOf(machine);
    this.store.attach(this.kernel);
    this.store.podCidr = podCidr;
    this.ids = new IdSource(ids);
  }

  /**
   * Adds a copy of `like`, a pod on another machine, including its images. `addressOf` assigns the new sandbox's IP.
   * Returns the IP and the container IDs in order.
   */
  add(
    pod: PodIdentity,
    like: PodRecord,
    machine: Machine,
    addressOf: (sandboxId: string) => string,
  ): { readonly ip: string; readonly containerIds: readonly string[] } {
    const id = this.ids.next(pod.uid);
    const ip = addressOf(id);
    this.kernel.namespaces.add(id);
    this.kernel.namespaces.setAddress(id, ip);
    const pattern = like.sandboxes[like.sandboxes.length - 1].status;
    const sandbox = {
      status: {
        ...pattern,
        podUid: pod.uid,
        podName: pod.name,
        podNamespace: pod.namespace,
        id,
        ip,
        createdAtUs: pattern.createdAtUs - this.agoUs,
      } satisfies Sandbox,
    };
    this.store.addSandbox(sandbox);
    const containerIds = like.containers.map((record) => this.addContainer(record, sandbox));
    const { images, layers } = storeOf(machine);
    for (const { status } of like.containers)
      for (const [name, image] of images) {
        if (image.id !== status.imageId || this.store.images.has(name)) continue;
        this.store.images.set(name, image);
        for (const digest of image.layers) this.store.addLayer(digest, layers.get(digest) ?? 0);
      }
    return { ip, containerIds };
  }

  private addContainer({ status: pattern, program, config }: ContainerRecord, sandbox: { status: Sandbox }): string {
    const id = this.ids.next(`${sandbox.status.podUid}/${pattern.name}`);
    const mounts = pattern.mounts?.map((mount) => new EmptyMount(mount));
    const times = { createdAtUs: pattern.createdAtUs - this.agoUs, startedAtUs: pattern.startedAtUs - this.agoUs };
    const status: Container = {
      ...pattern,
      ...times,
      id,
      sandboxId: sandbox.status.id,
      podUid: sandbox.status.podUid,
      ...(mounts ? { mounts } : {}),
    };
    this.store.addContainer(newRecord(this.store, { status, sandbox, program, config }));
    return id;
  }
}

/** An empty volume whose file map is created on first access. */
class EmptyMount implements Mount {
  readonly containerPath: string;
  readonly readOnly: boolean;
  readonly origin: Mount['origin'];
  private made: Map<string, string> | undefined;

  constructor({ containerPath, readOnly, origin }: Mount) {
    this.origin = origin;
    this.containerPath = containerPath;
    this.readOnly = readOnly;
  }

  get files(): Map<string, string> {
    return (this.made ??= new Map<string, string>());
  }
}
