export type PodWorkerState = 'sync' | 'terminating' | 'terminated' | 'finished';
export type ProbeResult = 'success' | 'failure' | 'unknown';
export type ProbeType = 'liveness' | 'readiness' | 'startup';

/** A kubelet's internal state, for the inspector. */
export interface KubeletInspection {
  readonly pods: number;
  readonly workers: Readonly<Record<PodWorkerState, number>>;
  readonly statusQueue: number;
  readonly pulling: number;
  /** Virtual µs of the last renewal of the node's Lease, -1 before the first. */
  readonly lastLeaseUs: number;
  /** Why the node is not ready, or ''. */
  readonly problem: string;
  readonly runtime: string;
  /** The files in the static pod directory, as the kubelet last read them. */
  readonly manifests: readonly ManifestInspection[];
  /** The latest calls that start or stop one pod, oldest first. A pod with a call in progress takes precedence. */
  readonly criCalls: readonly CriCallInspection[];
}

/** A static pod manifest has either a `pod`, as `namespace/name`, or an `error`. */
export interface ManifestInspection {
  readonly file: string;
  readonly pod?: string;
  readonly images?: readonly string[];
  readonly error?: string;
}

export interface CriCallInspection {
  readonly method: string;
  /** `namespace/name`. */
  readonly pod: string;
  readonly result: 'pending' | 'done' | 'failed';
  /** When it was sent. */
  readonly atUs: number;
}

export interface ResourceUse {
  readonly usedBytes: number;
  readonly capacityBytes: number;
  /** The kubelet evicts pods when more than this is used. */
  readonly evictionBytes: number;
}

/** The state of the machine that a kubelet runs on. */
export interface HostRecord {
  /** The names of the files in /etc/kubernetes/manifests. */
  readonly manifests: readonly string[];
  /** Whether /var/lib/kubelet/config.yaml exists. */
  readonly hasConfig: boolean;
  /** Whether a bare machine has `/etc/kubernetes/pki/ca.crt`. */
  readonly hasCertificate?: boolean;
  /** Whether a network plugin is installed. */
  readonly hasNetwork: boolean;
  /** Absent without power. */
  readonly memory?: ResourceUse;
  readonly disk: ResourceUse;
  /** The installed versions on a bare machine, such as `v1.37.2`. The kubelet runs its own from its next start on. */
  readonly packages?: { readonly kubeadm: string; readonly kubelet: string };
  /** The minor versions whose repositories apt last read on a bare machine, newest first, such as `1.37`. */
  readonly repositories?: readonly string[];
  /** The last line that the kubelet logged before it exited. */
  readonly exitMessage?: string;
  /** A setting on a bare machine that names a file or an address that isn't there. */
  readonly brokenSetting?: {
    readonly component: 'kubelet' | 'kube-apiserver';
    readonly file: string;
    readonly name: string;
    readonly value: string;
    /** The directory or the component that `value` points into, what it asks for there, and what is there. */
    readonly place: string;
    readonly wanted: string;
    readonly found: readonly string[];
  };
}

/**
 * One probe of one container. `result` is the effective result. `inARow` counts consecutive `last` results, and is
 * compared with the thresholds.
 */
export interface ProbeInspection {
  readonly container: string;
  readonly type: ProbeType;
  readonly kind: 'httpGet' | 'tcpSocket' | 'exec' | 'grpc' | '';
  readonly periodSeconds: number;
  readonly failureThreshold: number;
  readonly successThreshold: number;
  readonly result: ProbeResult;
  readonly inARow: number;
  readonly last: ProbeResult | '';
  /** True if the probe reached its failure threshold and is paused until the container restarts. */
  readonly onHold: boolean;
}

/** A pod worker and the pod's resources on the node. CPU is in millicores and memory in bytes. 0 means none. */
export interface PodWorkerInspection {
  readonly pod: string;
  readonly uid: string;
  readonly state: PodWorkerState;
  readonly phase: string;
  readonly qosClass: string;
  readonly cgroup: string;
  readonly cpuRequest: number;
  readonly cpuLimit: number;
  readonly memoryLimit: number;
  readonly probes: readonly ProbeInspection[];
}

/** The details that a kubelet provides on request, for at most 128 pods. */
export interface KubeletDetails {
  readonly '': { readonly pods: readonly PodWorkerInspection[] };
}
