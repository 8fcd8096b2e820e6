import type { ContainerState } from '../../simulation/contracts/cri.ts';

export interface PullInspection {
  readonly image: string;
  readonly bytes: number;
  readonly totalBytes: number;
  readonly startedAtUs: number;
}

export interface ContainerInspection {
  readonly id: string;
  readonly name: string;
  /** Its name in the runtime, where it has one besides the id. */
  readonly called?: string;
  readonly pod: string;
  readonly image: string;
  readonly state: ContainerState;
  readonly attempt: number;
  /** Kubeglass doesn't recognize its image, and guesses what it does. */
  readonly isUnknownImage?: true;
}

/** How the processes of a node hang together below its first one. */
export interface ProcessTree {
  /** What runs whether there are containers or not. */
  readonly daemons: readonly string[];
  /** The parent of containers' own processes: none of the daemons, so that containers outlive them. */
  readonly parent: string;
  /** Whether the containers of a pod share that parent; else each has one of its own. */
  readonly isPerPod: boolean;
  /** Whether a pod has a process of its own that only holds its namespaces. */
  readonly hasPause: boolean;
}

/** What a container runtime shows of its inside: containerd, CRI-O or Docker. Lists hold at most 128 entries, the newest. */
export interface ContainerRuntimeInspection {
  readonly sandboxes: number;
  readonly running: number;
  readonly exited: number;
  readonly images: readonly { readonly name: string; readonly sizeBytes: number }[];
  readonly pulls: readonly PullInspection[];
  readonly containers: readonly ContainerInspection[];
  readonly podCidr: string;
  readonly runtime: string;
  /** Where images lie on the machine. */
  readonly imageStore: string;
  readonly processes: ProcessTree;
}
