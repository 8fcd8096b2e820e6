import type { InspectionOf } from '../../../protocol/insides/index.ts';
import type { CriCall, RuntimeStatus } from '../../contracts/cri.ts';
import type { Actor, CallContext, Process, Program } from '../../engine/index.ts';
import { containerStats, updateLimits } from './cgroups.ts';
import { Containers } from './containers.ts';
import { contentsOf } from './contents.ts';
import { Images } from './images.ts';
import type { ContainerRuntimeInspection, ContainerInspection } from '../../../protocol/insides/container-runtime.ts';
import type { ContainerdOptions } from './options.ts';
import { Runtime } from './runtime.ts';
import { Sandboxes } from './sandboxes.ts';
import { Sessions } from './sessions.ts';

/**
 * Runs containerd with its CRI plugin, or an equivalent runtime, to manage sandboxes, containers and images. Serves
 * `cri`, and `fault` for fault injection.
 */
export function containerdProgram(options: ContainerdOptions): Program {
  return function* (self: Actor): Process<void> {
    const containerd = new Containerd(self, options);
    self.inspect = (): InspectionOf<'containerd'> => containerd.inspect();
    self.serve('cri', (body, context) => containerd.answer(body as CriCall, context));
    self.serve('fault', function* (body) {
      containerd.break(body as ContainerFault);
    });
    self.serve('sync-extensions', function* () {
      containerd.recover();
    });
    containerd.recover();
  };
}

/** A fault injected into a container. If `container` is absent, it applies to all of the pod's containers. */
export interface ContainerFault {
  readonly podUid: string;
  readonly container?: string;
  /** The exit code to crash with, 'hang' to stop responding, or 'resume' to respond again. */
  readonly how: number | 'hang' | 'resume';
}

const MAX_LISTED = 128;

class Containerd {
  private readonly runtime: Runtime;
  private readonly images: Images;
  private readonly sandboxes: Sandboxes;
  private readonly containers: Containers;
  private readonly sessions: Sessions;

  constructor(self: Actor, options: ContainerdOptions) {
    this.runtime = new Runtime(self, options);
    this.images = new Images(this.runtime);
    this.sandboxes = new Sandboxes(this.runtime);
    this.containers = new Containers(this.runtime, this.images);
    this.sessions = new Sessions(this.runtime, this.containers);
    if (this.runtime.store.podCidr === '' && options.podCidr !== undefined)
      this.runtime.store.podCidr = options.podCidr;
  }

  break({ podUid, container, how }: ContainerFault): void {
    this.containers.break(podUid, container, how);
  }

  recover(): void {
    this.containers.recover();
  }

  *answer(call: CriCall, context: CallContext): Process<unknown> {
    const { store } = this.runtime;
    switch (call.method) {
      case 'RunPodSandbox':
        return yield* this.sandboxes.run(call.config);
      case 'StopPodSandbox':
        return yield* this.sandboxes.stop(call.sandboxId);
      case 'RemovePodSandbox':
        return yield* this.sandboxes.remove(call.sandboxId);
      case 'ListPodSandbox':
        return [...store.sandboxes.values()].map((record) => record.status);
      case 'CreateContainer':
        return yield* this.containers.create(call.sandboxId, call.config);
      case 'StartContainer':
        return yield* this.containers.start(call.containerId);
      case 'StopContainer':
        return yield* this.containers.stop(call.containerId, call.timeoutSeconds);
      case 'UpdateContainerResources':
        return updateLimits(this.runtime, call.containerId, call.limits);
      case 'RemoveContainer':
        return yield* this.containers.remove(call.containerId);
      case 'ListContainers':
        return [...store.containers.values()].map((record) => record.status);
      case 'ListContainerStats':
        return containerStats(this.runtime);
      case 'ExecSync':
        return yield* this.containers.exec(call);
      case 'Exec':
        return this.sessions.exec(call, context);
      case 'Attach':
        return this.sessions.attach(call, context);
      case 'PullImage':
        return yield* this.images.pull(call.image);
      case 'ImageStatus':
        return this.images.find(call.image, call) ?? null;
      case 'ListImages':
        return this.images.list();
      case 'RemoveImage':
        return this.images.remove(call.image);
      case 'ImageFsInfo':
        return { capacityBytes: store.disk.capacityBytes, usedBytes: store.disk.usedBytes };
      default:
        return this.about(call, context);
    }
  }

  private about(call: CriCall, context: CallContext): unknown {
    const { options, flavour } = this.runtime;
    switch (call.method) {
      case 'ContainerEvents': {
        const stream = context.openStream();
        this.runtime.listen(stream);
        return { stream };
      }
      case 'UpdateRuntimeConfig':
        this.runtime.store.podCidr = call.podCidr;
        this.runtime.self.touch();
        return null;
      case 'Status':
        return this.status();
      default:
        return options.instant
          ? { runtimeName: 'fakeRuntime', runtimeVersion: '0.1.0' }
          : { runtimeName: flavour.runtimeName, runtimeVersion: flavour.version };
    }
  }

  /** The network is ready once the CNI configuration can be written, which requires the node's pod CIDR. */
  private status(): RuntimeStatus {
    const { instant, hasNetwork } = this.runtime.options;
    const networkReady = hasNetwork?.() ?? (instant === true || this.runtime.store.podCidr !== '');
    if (networkReady) return { runtimeReady: true, networkReady, reason: '', message: '' };
    return {
      runtimeReady: true,
      networkReady,
      reason: 'NetworkPluginNotReady',
      message: 'Network plugin returns error: cni plugin not initialized',
    };
  }

  inspect(): ContainerRuntimeInspection {
    const { store, flavour } = this.runtime;
    const containers: ContainerInspection[] = [];
    let running = 0;
    let skip = store.containers.size - MAX_LISTED;
    for (const record of store.containers.values()) {
      const { status, sandbox } = record;
      if (status.state === 'CONTAINER_RUNNING') running++;
      if (skip-- > 0) continue;
      const { id, name, image, state, attempt } = status;
      const own = flavour.containerName(sandbox.status, name, attempt);
      const contents = contentsOf(record);
      containers.push({
        id,
        name,
        ...(own === '' ? {} : { called: own }),
        pod: `${sandbox.status.podNamespace}/${sandbox.status.podName}`,
        image,
        state,
        attempt,
        ...(contents && { contents }),
      });
    }
    const images = [...store.images.entries()].slice(-MAX_LISTED).map(([name, { sizeBytes }]) => ({ name, sizeBytes }));
    const exited = store.containers.size - running;
    return {
      sandboxes: store.sandboxes.size,
      running,
      exited,
      images,
      pulls: this.images.inspectPulls(),
      containers,
      readySandboxes: [...store.sandboxes.values()]
        .filter(({ status }) => status.state === 'SANDBOX_READY')
        .slice(-MAX_LISTED)
        .map(({ status }) => ({ pod: `${status.podNamespace}/${status.podName}`, ip: status.ip })),
      podCidr: store.podCidr,
      runtime: flavour.runtimeName,
      imageStore: flavour.imageStore,
      processes: flavour.processes,
    };
  }
}
