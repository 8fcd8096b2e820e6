/**
 * The messages between a kubelet and a container runtime. Source: cri-api v1 pkg/apis/runtime/v1/api.proto, in shape.
 */
import type { ContainerRole } from './image-overrides.ts';

export type ContainerState = 'CONTAINER_CREATED' | 'CONTAINER_RUNNING' | 'CONTAINER_EXITED' | 'CONTAINER_UNKNOWN';
type SandboxState = 'SANDBOX_READY' | 'SANDBOX_NOTREADY';

/** A pod's DNS configuration. */
export interface NameService {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  readonly options: readonly string[];
}

/** A pod's hostname and name resolution settings. */
export interface PodNames {
  readonly hostname: string;
  /** The domain that follows the hostname in the FQDN. */
  readonly domain?: string;
  /** Extra entries for the hosts file. */
  readonly aliases?: readonly { readonly ip?: string; readonly hostnames?: readonly string[] }[];
  readonly dns: NameService;
}

export interface SandboxConfig {
  readonly podUid: string;
  readonly podName: string;
  readonly podNamespace: string;
  readonly attempt: number;
  readonly hostNetwork: boolean;
  /** The container ports that have a `hostPort`. */
  readonly portMappings?: readonly {
    readonly containerPort: number;
    readonly hostPort?: number;
    readonly hostIP?: string;
    readonly protocol?: string;
  }[];
  /** The RuntimeClass's handler. If absent, the runtime uses its default. */
  readonly runtimeHandler?: string;
  /** Defaults to the pod's name and the cluster DNS. */
  readonly names?: PodNames;
  /** The limit of the pod's cgroup, which it has only if all of its containers are limited. */
  readonly memoryLimitBytes?: number;
  /** True if the pod's containers share a PID namespace. */
  readonly sharesProcesses?: boolean;
  /** True if the pod's containers use the host's PID namespace. */
  readonly seesMachine?: boolean;
}

export interface Sandbox extends SandboxConfig {
  readonly id: string;
  readonly state: SandboxState;
  readonly createdAtUs: number;
  /** Empty for host network. */
  readonly ip: string;
}

/**
 * A volume mounted in a container. `files` holds its contents by path relative to `containerPath`, and is shared by all
 * mounts of the volume.
 */
export interface Mount {
  readonly containerPath: string;
  readonly readOnly: boolean;
  readonly files: Map<string, string>;
  readonly origin?: MountOrigin;
  /** For an image volume, the image from which the runtime takes the files. */
  readonly image?: { readonly reference: string; readonly subPath: string | undefined };
}

/** Where a mount's files come from. */
export interface MountOrigin {
  /** Absent for the node's own disk. The size of a disk changes when it's expanded. */
  readonly device?: { readonly name: string; readonly type: string; readonly totalBytes?: number };
  /** For a volume that the kubelet writes, the mode of the files that aren't in `modes`. */
  readonly defaultMode?: number;
  readonly modes?: ReadonlyMap<string, number>;
}

/** A container's groups and capabilities. */
interface ContainerSecurity {
  /** Defaults to the user's primary group. */
  readonly group?: number;
  readonly groups: readonly number[];
  /** The group that owns the pod's volumes and the files written to them, if any. */
  readonly fsGroup?: number;
  readonly isPrivileged?: boolean;
  readonly add: readonly string[];
  readonly drop: readonly string[];
  /** Whether a program may gain more privileges than its parent. */
  readonly canGainPrivileges: boolean;
}

type Amounts = Readonly<Record<string, string>>;

/** The settings of a container's cgroup, which can change while it runs. */
export interface ContainerLimits {
  /** 0 means none. */
  readonly memoryLimitBytes: number;
  readonly cpuLimitMillicores: number;
  readonly cpuShare?: CpuShare | undefined;
  /** The limit that all of the pod's containers share, if any. */
  readonly podMemoryLimitBytes?: number | undefined;
  /** The requests and limits from the container's spec that these settings apply. */
  readonly resources?: { readonly requests?: Amounts; readonly limits?: Amounts } | undefined;
}

export interface ContainerConfig extends ContainerRole, ContainerLimits {
  readonly name: string;
  readonly attempt: number;
  readonly image: string;
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly env: readonly { readonly name: string; readonly value: string }[];
  /** How many of the first variables are from the container's spec. The others describe Services. Defaults to 0. */
  readonly ownVariables?: number | undefined;
  /** The OOM score adjustment, from -1000 to 1000. Defaults to 0. */
  readonly oomScoreAdj?: number;
  /** Volumes in the container, the longest path first. */
  readonly mounts?: readonly Mount[];
  /**
   * Keeps stdin open for attached clients. With `once`, it closes when the first one detaches. If absent, stdin is at
   * EOF.
   */
  readonly stdin?: 'open' | 'once';
  readonly tty?: boolean;
  /** The working directory. Defaults to the image's. */
  readonly workingDir?: string;
  /** If true, only volumes are writable. */
  readonly readOnlyRootfs?: boolean;
  /** The user to run as. Defaults to the image's. */
  readonly user?: string;
  /** The rest of the security context, if any. */
  readonly security?: ContainerSecurity;
  /**
   * The termination message path, and whether to fall back to the end of the log on failure. Defaults to
   * `/dev/termination-log` with no fallback.
   */
  readonly lastWords?: { readonly path: string; readonly orLog: boolean };
  /**
   * The container's declared ports, whether the pod waits for it to exit, and whether a person runs its command. They
   * determine the behavior of unknown images.
   */
  readonly ports?: readonly number[];
  readonly isTask?: boolean;
  readonly isTyped?: boolean;
  /** The container whose PID namespace this one shares, if any. */
  readonly target?: string;
  /** The pod's annotations, which programs in the catalog may read. */
  readonly annotations: Readonly<Record<string, string>>;
}

export interface Container extends ContainerConfig {
  readonly id: string;
  readonly sandboxId: string;
  readonly podUid: string;
  readonly state: ContainerState;
  readonly createdAtUs: number;
  readonly startedAtUs: number;
  readonly finishedAtUs: number;
  readonly exitCode: number;
  /** `Completed`, `Error`, `OOMKilled`, as the CRI reports it. */
  readonly reason: string;
  /**
   * The start error or the termination message. Differs: the container runtime returns a container's termination
   * message. A real kubelet mounts the file and reads it.
   */
  readonly message?: string;
  /** True if the program may read files, so lazily written volume contents must exist before it starts. */
  readonly readsFiles?: true;
  readonly imageId: string;
  /** The `variant` of the `ImageOverride` that the container runs instead of its image. */
  readonly override?: string | undefined;
}

export interface Image {
  readonly id: string;
  readonly repoTags: readonly string[];
  readonly sizeBytes: number;
  /** The image's user, as a number or a name. Defaults to root. */
  readonly user?: string;
  /** Set if root is only a guess, because the registry doesn't list the image. */
  readonly isUserGuessed?: true;
}

/** The response to `ImageFsInfo`: the file system that holds images and containers' writable layers. */
export interface ImageFsInfo {
  readonly capacityBytes: number;
  readonly usedBytes: number;
}

export interface CriError {
  readonly error: string;
  /** The gRPC code. Absent: Unknown, which the kubelet does not print. */
  readonly code?: 'NotFound' | 'AlreadyExists' | 'DeadlineExceeded' | 'Unavailable';
}

export const isCriError = (reply: unknown): reply is CriError =>
  typeof reply === 'object' && reply !== null && 'error' in reply;

/** The response to `Status`. If the network isn't ready, `reason` and `message` come from its condition. */
export interface RuntimeStatus {
  readonly runtimeReady: boolean;
  readonly networkReady: boolean;
  readonly reason: string;
  readonly message: string;
}

/** The response to `Version`. */
export interface RuntimeVersion {
  readonly runtimeName: string;
  readonly runtimeVersion: string;
}

/** A running container's resource usage. `ListContainerStats` returns one for each. */
export interface ContainerStats {
  readonly containerId: string;
  readonly podUid: string;
  readonly name: string;
  readonly memoryBytes: number;
  /** Its baseline, without requests or computations. */
  readonly cpuMillicores: number;
  /** Its total CPU time, and when that was read. Undefined before revision 6. */
  readonly cpu: { readonly usageUs: number; readonly atUs: number } | undefined;
  /** What the container wrote outside its volumes. */
  readonly writableLayerBytes: number;
}

/** The response to `ExecSync`. */
export interface ExecResult {
  readonly exitCode: number;
  /** `stdout` and then `stderr`, without the last newline. */
  readonly output: string;
  readonly stdout: string;
  readonly stderr: string;
}

export type CriCall =
  | { readonly method: 'RunPodSandbox'; readonly config: SandboxConfig }
  | { readonly method: 'StopPodSandbox'; readonly sandboxId: string }
  | { readonly method: 'RemovePodSandbox'; readonly sandboxId: string }
  | { readonly method: 'ListPodSandbox' }
  | { readonly method: 'PullImage'; readonly image: string }
  | ({ readonly method: 'ImageStatus' } & ContainerRole)
  | { readonly method: 'ListImages' }
  | { readonly method: 'ImageFsInfo' }
  | { readonly method: 'CreateContainer'; readonly sandboxId: string; readonly config: ContainerConfig }
  | { readonly method: 'StartContainer'; readonly containerId: string }
  | { readonly method: 'StopContainer'; readonly containerId: string; readonly timeoutSeconds: number }
  | { readonly method: 'UpdateContainerResources'; readonly containerId: string; readonly limits: ContainerLimits }
  | { readonly method: 'RemoveContainer'; readonly containerId: string }
  | { readonly method: 'ListContainers' }
  | { readonly method: 'ListContainerStats' }
  | { readonly method: 'ContainerEvents' }
  | {
      readonly method: 'ExecSync';
      readonly containerId: string;
      readonly command: readonly string[];
      readonly timeoutSeconds: number;
      /** True if it's a person's command, and not a probe's or a hook's. */
      readonly isTyped?: boolean;
    }
  /** Returns `{stream}` of ContainerOutput. */
  | {
      readonly method: 'Exec';
      readonly containerId: string;
      readonly command: readonly string[];
      readonly stdin: boolean;
      readonly tty: boolean;
    }
  | { readonly method: 'Attach'; readonly containerId: string; readonly stdin: boolean; readonly tty: boolean }
  | { readonly method: 'UpdateRuntimeConfig'; readonly podCidr: string }
  | { readonly method: 'Status' }
  | { readonly method: 'RemoveImage'; readonly image: string }
  | { readonly method: 'Version' };

/** Sent on the ContainerEvents stream (evented PLEG). */
export interface ContainerEvent {
  readonly type:
    | 'CONTAINER_CREATED_EVENT'
    | 'CONTAINER_STARTED_EVENT'
    | 'CONTAINER_STOPPED_EVENT'
    | 'CONTAINER_DELETED_EVENT'
    | 'CONTAINER_UPDATED_EVENT';
  readonly podUid: string;
  readonly containerId: string;
  /** The pod's newest sandbox and all its containers at the moment of the event, oldest first; shared, never changed. */
  readonly sandbox: Sandbox | undefined;
  readonly containers: readonly Container[];
}

/** What decides a container's share of a busy node's CPUs. */
interface CpuShare {
  readonly qosClass: string;
  readonly requestMillicores: number;
  /** From `spec.resources`, if the pod has them. */
  readonly podRequestMillicores?: number | undefined;
  readonly podLimitMillicores?: number | undefined;
}
