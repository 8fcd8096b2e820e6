import { getOrInsert } from '../../../protocol/collections.ts';
import type { Container, Image, Sandbox } from '../../contracts/cri.ts';
import { LOG_DIRECTORY } from '../../contracts/kubelet.ts';
import type { ImageConfig } from '../../contracts/registry.ts';
import type { Listener, ProgramDescription } from '../../contracts/programs.ts';
import type { Machine } from '../../engine/index.ts';
import { type Disk, diskOf, type Kernel, type LinuxProcess } from '../../linux/index.ts';
import type { Console } from './console.ts';
import type { GuardedFiles } from './guarded-files.ts';
import type { ContainerLog } from './log.ts';
import type { ContainerProcesses } from './processes.ts';
import type { Stdin } from './stdin.ts';
import type { AttachedExtension, ImageOverride } from '../../contracts/image-overrides.ts';
import type { CallSummary } from './calls.ts';

/** A sandbox with its newest state. */
export interface SandboxRecord {
  status: Sandbox;
}

/** A container with its newest state and the process behind its shim. */
export interface ContainerRecord {
  status: Container;
  /** The memory that its processes allocated beyond the program's initial usage. */
  grownBytes: number;
  /** Set once a start that may be long has begun. It has ended when there are `listeners`. */
  startsSlowly?: true;
  /** Set only for a user-built image. */
  readonly config?: ImageConfig;
  readonly sandbox: SandboxRecord;
  readonly program: ProgramDescription;
  readonly log: ContainerLog;
  /** Created on first access. */
  files: GuardedFiles | undefined;
  /** Created on first attach. */
  console: Console | undefined;
  stdin: Stdin | undefined;
  /** The last, incomplete line of output. */
  openLine: string;
  /** The listeners that its programs opened. */
  listeners: readonly Listener[] | undefined;
  /** The listener used on a hollow node, created on the first request. */
  pretended?: Listener | undefined;
  process: LinuxProcess | undefined;
  /** Created when a program starts a child process. */
  processes: ContainerProcesses | undefined;
  /** `key` identifies its settings. */
  extension?: { readonly key: string; readonly attached: AttachedExtension; readonly stop: () => void } | undefined;
  /** Created on the first call. */
  calls?: CallSummary;
  /** Called once, when the process has ended. */
  onExit: (() => void)[] | undefined;
}

export interface StoredImage extends Image {
  /** The layer digests. Related images share layers. */
  readonly layers: readonly string[];
  /** Set only for a user-built image. */
  readonly config?: ImageConfig;
  readonly override?: ImageOverride;
}

/** One pod's sandboxes and containers, oldest first. */
export interface PodRecord {
  sandboxes: SandboxRecord[];
  containers: ContainerRecord[];
}

/**
 * The exit code of a container whose exit wasn't observed. Source: containerd v1.7 pkg/cri/sbserver, unknownExitCode.
 */
const UNKNOWN_EXIT_CODE = 255;

/** The runtime's metadata and content on disk. After a reboot, it lists the previous containers as exited. */
export class Store {
  readonly images = new Map<string, StoredImage>();
  /** Sizes by digest. */
  readonly layers = new Map<string, number>();
  readonly sandboxes = new Map<string, SandboxRecord>();
  readonly containers = new Map<string, ContainerRecord>();
  readonly pods = new Map<string, PodRecord>();
  podCidr = '';
  /** Log files by container ID. A log is deleted with its container. */
  readonly logs = new Map<string, ContainerLog>();
  private boot = 0;
  readonly disk: Disk;

  constructor(disk: Disk) {
    this.disk = disk;
  }

  /**
   * After a reboot, marks containers as exited with `rebootReason`. Without a reason, it wipes everything except
   * images.
   */
  attach(kernel: Kernel, rebootReason?: string): void {
    if (this.boot === kernel.actor.starts) return;
    this.boot = kernel.actor.starts;
    if (rebootReason === undefined) return this.wipe();
    for (const record of this.sandboxes.values())
      record.status = { ...record.status, state: 'SANDBOX_NOTREADY', ip: '' };
    for (const record of this.containers.values()) endByReboot(record, rebootReason, kernel.bootedAtUs);
  }

  private wipe(): void {
    for (const record of this.containers.values()) this.free(record);
    this.sandboxes.clear();
    this.containers.clear();
    this.pods.clear();
    this.logs.clear();
  }

  addLayer(digest: string, sizeBytes: number): void {
    if (this.layers.has(digest)) return;
    this.layers.set(digest, sizeBytes);
    this.disk.take(sizeBytes);
  }

  /** Removes an image and the layers that no other image uses. */
  removeImage(name: string): void {
    const image = this.images.get(name);
    if (!image) return;
    this.images.delete(name);
    const kept = new Set([...this.images.values()].flatMap(({ layers }) => layers));
    for (const digest of image.layers) {
      if (kept.has(digest)) continue;
      this.disk.take(-(this.layers.get(digest) ?? 0));
      this.layers.delete(digest);
    }
  }

  /** Frees the disk space of the container's writable layer and log. */
  private free({ files, log }: ContainerRecord): void {
    files?.layer.clear();
    if (log.bytes > 0) this.disk.take(-log.bytes);
  }

  addSandbox(record: SandboxRecord): void {
    this.sandboxes.set(record.status.id, record);
    const pod = this.pod(record.status.podUid);
    // These lists usually have one entry, so use a literal. `push` would allocate space for 17.
    if (pod.sandboxes.length === 0) pod.sandboxes = [record];
    else pod.sandboxes.push(record);
  }

  addContainer(record: ContainerRecord): void {
    this.containers.set(record.status.id, record);
    const pod = this.pod(record.status.podUid);
    if (pod.containers.length === 0) pod.containers = [record];
    else pod.containers.push(record);
  }

  removeSandbox(record: SandboxRecord): void {
    this.sandboxes.delete(record.status.id);
    const pod = this.pod(record.status.podUid);
    drop(pod.sandboxes, record);
    this.forgetIfEmpty(record.status.podUid, pod);
  }

  removeContainer(record: ContainerRecord): void {
    if (!this.containers.delete(record.status.id)) return;
    this.free(record);
    this.logs.delete(record.status.id);
    const pod = this.pod(record.status.podUid);
    drop(pod.containers, record);
    this.forgetIfEmpty(record.status.podUid, pod);
  }

  pod(uid: string): PodRecord {
    return getOrInsert(this.pods, uid, () => ({ sandboxes: [], containers: [] }));
  }

  private forgetIfEmpty(uid: string, pod: PodRecord): void {
    if (pod.sandboxes.length === 0 && pod.containers.length === 0) this.pods.delete(uid);
  }
}

function endByReboot(record: ContainerRecord, reason: string, finishedAtUs: number): void {
  if (record.status.state === 'CONTAINER_RUNNING')
    record.status = { ...record.status, state: 'CONTAINER_EXITED', exitCode: UNKNOWN_EXIT_CODE, reason, finishedAtUs };
  Object.assign(record, {
    process: undefined,
    processes: undefined,
    console: undefined,
    stdin: undefined,
    onExit: undefined,
    openLine: '',
    listeners: undefined,
    pretended: undefined,
    grownBytes: 0,
  });
}

function drop<T>(list: T[], item: T): void {
  const index = list.indexOf(item);
  if (index >= 0) list.splice(index, 1);
}

const DISK = 'containerd';

/** Returns the store on a machine's disk, creating it on first use. */
export function storeOf(machine: Machine): Store {
  let store = machine.disk.get(DISK) as Store | undefined;
  if (!store) {
    machine.disk.set(DISK, (store = new Store(diskOf(machine))));
    machine.disk.set(LOG_DIRECTORY, store.logs);
  }
  return store;
}
