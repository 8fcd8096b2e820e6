import type { ObjectMeta } from 'kubernetes-types/meta/v1.d.ts';
import type { Taint } from 'kubernetes-types/core/v1.d.ts';
import type { FindImageOverride } from '../../contracts/image-overrides.ts';
import type { Actor } from '../../engine/index.ts';

/** Quantities as Kubernetes writes them. */
export interface NodeCapacity {
  readonly cpu: string;
  readonly memory: string;
  readonly pods: number;
  readonly ephemeralStorage: string;
  /** What device plugins report, in whole units. */
  readonly extended?: Readonly<Record<string, number>>;
  /** Replaces the allocatable amounts. A resource listed only here also gets this amount as its capacity. */
  readonly allocatable?: Readonly<Record<string, string>>;
}

/** The part of KubeletConfiguration that the simulation reads. Defaults: kubernetes v1.32 pkg/kubelet/apis/config/v1beta1/defaults.go. */
export interface KubeletConfig {
  readonly nodeStatusUpdateFrequencyUs: number;
  readonly nodeStatusReportFrequencyUs: number;
  readonly nodeLeaseDurationSeconds: number;
  /** How often the generic PLEG lists the runtime's containers. */
  readonly relistPeriodUs: number;
  readonly maxContainerBackOffUs: number;
  /** Quantities or percentages by signal, such as `nodefs.available`. They replace all of the default thresholds. */
  readonly evictionHard?: Readonly<Record<string, string>>;
  /** How long a pressure condition stays after its cause is gone. */
  readonly evictionPressureTransitionPeriodUs: number;
  readonly serializeImagePulls: boolean;
  readonly kubeAPIQPS: number;
  readonly kubeAPIBurst: number;
  readonly eventRecordQPS: number;
  readonly eventBurst: number;
  /**
   * The pods' grace period at node shutdown, and the part of it reserved for critical pods. Differs: graceful node
   * shutdown is on, with 30 s in total and 10 s of that for critical pods. Kubernetes defaults to 0, which turns it
   * off.
   */
  readonly shutdownGracePeriodSeconds: number;
  readonly shutdownGracePeriodCriticalPodsSeconds: number;
}

export const defaultConfig: KubeletConfig = {
  nodeStatusUpdateFrequencyUs: 10_000_000,
  nodeStatusReportFrequencyUs: 300_000_000,
  nodeLeaseDurationSeconds: 40,
  relistPeriodUs: 1_000_000,
  maxContainerBackOffUs: 300_000_000,
  evictionPressureTransitionPeriodUs: 300_000_000,
  serializeImagePulls: true,
  kubeAPIQPS: 50,
  kubeAPIBurst: 100,
  eventRecordQPS: 50,
  eventBurst: 100,
  shutdownGracePeriodSeconds: 30,
  shutdownGracePeriodCriticalPodsSeconds: 10,
};

export interface KubeletOptions {
  readonly server: () => Actor;
  readonly runtime: () => Actor;
  /** The path of the runtime's socket. Defaults to containerd's. */
  readonly containerRuntimeEndpoint?: string;
  /** The actor that serves `csi`, the node side of the CSI drivers. Absent if none is installed. */
  readonly storage?: () => Actor;
  readonly nodeName: string;
  readonly capacity: NodeCapacity;
  readonly zone: string;
  readonly region: string;
  /** Leaves out the zone and region labels, as on a laptop. */
  readonly hasNoZone?: boolean;
  /**
   * `--cloud-provider=external`: the cloud controller manager sets the zone, region and provider ID, and pods aren't
   * scheduled until it does.
   */
  readonly externalCloud?: boolean;
  /** `--node-labels`. */
  readonly labels?: Readonly<Record<string, string>>;
  /** `--register-with-taints`. */
  readonly taints?:
    readonly Taint[] | readonly { readonly key: string; readonly value?: string; readonly effect: string }[];
  readonly config?: Partial<KubeletConfig>;
  /** Defaults to /etc/kubernetes/manifests. If it's empty, there are no static pods. */
  readonly staticPodPath?: string;
  /** Defaults to 10.96.0.10 and cluster.local. Without servers, pods use the node's name server. */
  readonly clusterDns?: { readonly servers: readonly string[]; readonly domain: string };
  /** True if the machine has no network plugin until one is installed. */
  readonly findsNetwork?: boolean;
  /** True for a kubemark-style hollow kubelet, which knows only the machine details that it's configured with. */
  readonly hollow?: boolean;
  readonly imageOverride?: FindImageOverride;
  /** Whether a new pod counts as already running. The kubelet starts it, but doesn't report that first start. */
  readonly isAlreadyRunning?: (pod: ObjectMeta) => boolean;
}

export const CONTAINERD_SOCKET = '/run/containerd/containerd.sock';

/** The reason for a pod that exceeded its activeDeadlineSeconds. */
export const DEADLINE_EXCEEDED = 'DeadlineExceeded';

/** Set on a machine's disk once the kubelet's unit and configuration exist there as files. */
export const KUBELET_UNIT = 'kubelet unit';
