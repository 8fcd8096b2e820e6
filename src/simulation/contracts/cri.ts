/** What a kubelet and a container runtime say to each other. Source: cri-api v1 pkg/apis/runtime/v1/api.proto, in shape. */

export type ContainerState = 'CONTAINER_CREATED' | 'CONTAINER_RUNNING' | 'CONTAINER_EXITED' | 'CONTAINER_UNKNOWN';
type SandboxState = 'SANDBOX_READY' | 'SANDBOX_NOTREADY';

/** Whom a pod asks for names. */
export interface NameService {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  readonly options: readonly string[];
}

/** How a pod is called and whom it knows by name. */
export interface PodNames {
  readonly hostname: string;
  /** What comes after the hostname in its full name. */
  readonly domain?: string;
  /** More lines of its hosts file. */
  readonly aliases?: readonly { readonly ip?: string; readonly hostnames?: readonly string[] }[];
  readonly dns: NameService;
}

export interface SandboxConfig {
  readonly podUid: string;
  readonly podName: string;
  readonly podNamespace: string;
  readonly attempt: number;
  readonly hostNetwork: boolean;
  /** As a RuntimeClass names it. Absent: the runtime's own choice. */
  readonly runtimeHandler?: string;
  /** Absent: the pod's name, and the cluster's name server. */
  readonly names?: PodNames;
  /** Its containers see each other's processes. */
  readonly sharesProcesses?: boolean;
  /** They see those of the whole machine. */
  readonly seesMachine?: boolean;
}

export interface Sandbox extends SandboxConfig {
  readonly id: string;
  readonly state: SandboxState;
  readonly createdAtUs: number;
  /** Empty for host network. */
  readonly ip: string;
}

/** A volume as a container sees it. `files` is the volume's own content by path below `containerPath`, shared by all who mount it. */
export interface Mount {
  readonly containerPath: string;
  readonly readOnly: boolean;
  readonly files: Map<string, string>;
}

/** Groups and capabilities of who runs a container. */
interface ContainerSecurity {
  /** Absent: the user's own. */
  readonly group?: number;
  readonly groups: readonly number[];
  /** Whose the pod's volumes are, and what is written there. Absent: nobody's in particular. */
  readonly fsGroup?: number;
  readonly isPrivileged?: boolean;
  readonly add: readonly string[];
  readonly drop: readonly string[];
  /** Absent or true: a program may gain more than its caller has. */
  readonly canGainPrivileges: boolean;
}

export interface ContainerConfig {
  readonly name: string;
  readonly attempt: number;
  readonly image: string;
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly env: readonly { readonly name: string; readonly value: string }[];
  /** 0 means none. */
  readonly memoryLimitBytes: number;
  readonly cpuLimitMillicores: number;
  /** How soon the kernel kills it when the machine has no memory left, -1000 to 1000. Absent: 0. */
  readonly oomScoreAdj?: number;
  /** Volumes in the container, the longest path first. */
  readonly mounts?: readonly Mount[];
  /** Keeps standard input open for who attaches; `once`: it ends with the first of them. Absent: it is at its end at once. */
  readonly stdin?: 'open' | 'once';
  readonly tty?: boolean;
  /** Where its programs start. Absent: where the image says. */
  readonly workingDir?: string;
  /** Nothing can be written but in volumes. */
  readonly readOnlyRootfs?: boolean;
  /** Who runs it. Absent: whom the image says. */
  readonly user?: string;
  /** What its security context says besides. Absent: nothing. */
  readonly security?: ContainerSecurity;
  /** Where the program leaves its last words, and whether the end of its log will do when it fails without any. Absent: `/dev/termination-log`, and no. */
  readonly lastWords?: { readonly path: string; readonly orLog: boolean };
  /** Ports that the pod names for it, and whether the pod waits for its end. Programs that nobody knows go by them. Absent: none, no. */
  readonly ports?: readonly number[];
  readonly isTask?: boolean;
  /** The container whose processes it sees besides its own. Absent: none. */
  readonly target?: string;
  /** Annotations of the pod; programs of the catalogue may read them. */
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
   * Why it could not be started, or its last words.
   * Differs: the container runtime returns a container's termination message. A real kubelet mounts the file and reads
   * it.
   */
  readonly message?: string;
  /** Its program may read files: what the kubelet writes late has to be there before it starts. */
  readonly readsFiles?: true;
  readonly imageId: string;
  /** It runs a stand-in instead of its image. */
  readonly isStandIn?: boolean;
}

export interface Image {
  readonly id: string;
  readonly repoTags: readonly string[];
  readonly sizeBytes: number;
  /** Who runs what is in it: a number or a name. Absent: root. */
  readonly user?: string;
}

/** The answer of `ImageFsInfo`: the file system on which images and the containers' own layers lie. */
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

/** The answer of `Status`. A network that is not ready carries the reason and message of its condition. */
export interface RuntimeStatus {
  readonly runtimeReady: boolean;
  readonly networkReady: boolean;
  readonly reason: string;
  readonly message: string;
}

/** The answer of `Version`. */
export interface RuntimeVersion {
  readonly runtimeName: string;
  readonly runtimeVersion: string;
}

/** What a running container uses; `ListContainerStats` answers one for each. */
export interface ContainerStats {
  readonly containerId: string;
  readonly podUid: string;
  readonly name: string;
  readonly memoryBytes: number;
  readonly cpuMillicores: number;
  /** What the container wrote outside its volumes. */
  readonly writableLayerBytes: number;
}

/** The answer of `ExecSync`. */
export interface ExecResult {
  readonly exitCode: number;
  readonly output: string;
}

export type CriCall =
  | { readonly method: 'RunPodSandbox'; readonly config: SandboxConfig }
  | { readonly method: 'StopPodSandbox'; readonly sandboxId: string }
  | { readonly method: 'RemovePodSandbox'; readonly sandboxId: string }
  | { readonly method: 'ListPodSandbox' }
  | { readonly method: 'PullImage'; readonly image: string }
  | { readonly method: 'ImageStatus'; readonly image: string }
  | { readonly method: 'ListImages' }
  | { readonly method: 'ImageFsInfo' }
  | { readonly method: 'CreateContainer'; readonly sandboxId: string; readonly config: ContainerConfig }
  | { readonly method: 'StartContainer'; readonly containerId: string }
  | { readonly method: 'StopContainer'; readonly containerId: string; readonly timeoutSeconds: number }
  | { readonly method: 'RemoveContainer'; readonly containerId: string }
  | { readonly method: 'ListContainers' }
  | { readonly method: 'ListContainerStats' }
  | { readonly method: 'ContainerEvents' }
  | {
      readonly method: 'ExecSync';
      readonly containerId: string;
      readonly command: readonly string[];
      readonly timeoutSeconds: number;
    }
  /** Answers `{stream}` of ContainerOutput. */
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
    'CONTAINER_CREATED_EVENT' | 'CONTAINER_STARTED_EVENT' | 'CONTAINER_STOPPED_EVENT' | 'CONTAINER_DELETED_EVENT';
  readonly podUid: string;
  readonly containerId: string;
  /** The pod's newest sandbox and all its containers at the moment of the event, oldest first; shared, never changed. */
  readonly sandbox: Sandbox | undefined;
  readonly containers: readonly Container[];
}
