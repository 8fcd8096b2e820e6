import type { ContainerState } from '../../simulation/contracts/cri.ts';
import type { ContainerContents } from './files.ts';

export interface PullInspection {
  readonly image: string;
  readonly bytes: number;
  readonly totalBytes: number;
  readonly startedAtUs: number;
  /** Empty until the registry has sent the manifest. */
  readonly layers: readonly { readonly sizeBytes: number; readonly isPresent: boolean }[];
}

export interface ContainerInspection {
  readonly id: string;
  readonly name: string;
  /** Its name in the runtime, if it has one in addition to its ID. */
  readonly called?: string;
  readonly pod: string;
  readonly image: string;
  readonly state: ContainerState;
  readonly attempt: number;
  /** Set for a running container outside kube-system that has variables or volumes. */
  readonly contents?: ContainerContents;
}

/** The shape of a node's process tree below PID 1. */
export interface ProcessTree {
  /** The processes that run even without containers. */
  readonly daemons: readonly string[];
  /** The parent of the containers' processes. It isn't one of the daemons, so containers outlive them. */
  readonly parent: string;
  /** Whether a pod's containers share that parent. Otherwise each has its own. */
  readonly isPerPod: boolean;
  /** Whether each pod has a pause process that holds its namespaces. */
  readonly hasPause: boolean;
}

/** The internal state of containerd, CRI-O or Docker, for the inspector. Lists hold the newest 128 entries at most. */
export interface ContainerRuntimeInspection {
  readonly sandboxes: number;
  readonly running: number;
  readonly exited: number;
  readonly images: readonly { readonly name: string; readonly sizeBytes: number }[];
  readonly pulls: readonly PullInspection[];
  readonly containers: readonly ContainerInspection[];
  /** `ip` is empty on the host's network. */
  readonly readySandboxes: readonly { readonly pod: string; readonly ip: string }[];
  readonly podCidr: string;
  readonly runtime: string;
  /** The directory in which images are stored. */
  readonly imageStore: string;
  readonly processes: ProcessTree;
}
