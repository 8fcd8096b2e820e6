import type { ElectionTimings } from '../../client-go/index.ts';
import type { Actor } from '../../engine/index.ts';

/**
 * The kube-controller-manager flags that affect observable behavior. Source: kubernetes v1.32
 * cmd/kube-controller-manager/app/options.
 */
export interface ControllerManagerConfig {
  /** --node-monitor-period. */
  readonly nodeMonitorPeriodUs: number;
  /** --node-monitor-grace-period: how long a node can go without a heartbeat. */
  readonly nodeMonitorGraceUs: number;
  /** --node-startup-grace-period: the same for a node that never reported. */
  readonly nodeStartupGraceUs: number;
  /** --node-eviction-rate, in nodes per 1000 s and zone. */
  readonly evictionRatePer1000s: number;
  /** --secondary-node-eviction-rate, in nodes per 1000 s, for a large zone that is mostly unhealthy. */
  readonly secondaryEvictionRatePer1000s: number;
  /** --large-cluster-size-threshold, in nodes of a zone. */
  readonly largeClusterThreshold: number;
  /** --unhealthy-zone-threshold, in percent. */
  readonly unhealthyZonePercent: number;
  /** --terminated-pod-gc-threshold. */
  readonly terminatedPodThreshold: number;
  /** --cluster-cidr; empty: nodes get no pod CIDR. */
  readonly clusterCidr: string;
  /** --node-cidr-mask-size-ipv4. */
  readonly nodeCidrMaskSize: number;
  /** --max-endpoints-per-slice. */
  readonly maxEndpointsPerSlice: number;
  /** --endpointslice-updates-batch-period. */
  readonly endpointSliceBatchUs: number;
  /** The certificate that root-ca-publisher distributes. */
  readonly rootCa: string;
  /** --kube-api-qps and --kube-api-burst of each controller's client. */
  readonly kubeApiQps: number;
  readonly kubeApiBurst: number;
}

export const defaultControllerManagerConfig: ControllerManagerConfig = {
  nodeMonitorPeriodUs: 5_000_000,
  nodeMonitorGraceUs: 50_000_000,
  nodeStartupGraceUs: 60_000_000,
  evictionRatePer1000s: 100,
  secondaryEvictionRatePer1000s: 10,
  largeClusterThreshold: 50,
  unhealthyZonePercent: 55,
  terminatedPodThreshold: 12_500,
  clusterCidr: '10.244.0.0/16',
  nodeCidrMaskSize: 24,
  maxEndpointsPerSlice: 100,
  endpointSliceBatchUs: 0,
  rootCa:
    '-----BEGIN CERTIFICATE-----\nc2ltdWxhdGVkIGNsdXN0ZXIgY2VydGlmaWNhdGUgYXV0aG9yaXR5\n-----END CERTIFICATE-----\n',
  kubeApiQps: 20,
  kubeApiBurst: 30,
};

/** Merges settings over the defaults, ignoring undefined values. */
export function configOf(settings: Partial<ControllerManagerConfig> = {}): ControllerManagerConfig {
  const set = Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined));
  return { ...defaultControllerManagerConfig, ...set };
}

export interface ControllerManagerOptions {
  /** Returns the kube-apiserver to use. It's called for every request. */
  readonly server: () => Actor;
  /** --leader-elect. Default true. */
  readonly leaderElect?: boolean;
  /** --leader-elect-lease-duration, --leader-elect-renew-deadline and --leader-elect-retry-period. */
  readonly election?: ElectionTimings;
  /** --controllers: `*`, `name`, `-name`; names or aliases. Default `*`. */
  readonly controllers?: readonly string[];
  readonly config?: Partial<ControllerManagerConfig>;
  /** Called when leadership is lost. By default, the actor crashes and its supervisor restarts it. */
  readonly exit?: (self: Actor) => void;
}

/**
 * The first entry that names the controller decides. Source: kubernetes v1.32 cmd/controller-manager/app,
 * IsControllerEnabled.
 */
export function isControllerEnabled(names: readonly string[], asked: readonly string[], onByDefault = true): boolean {
  let star = false;
  for (const entry of asked) {
    if (names.includes(entry)) return true;
    if (entry.startsWith('-') && names.includes(entry.slice(1))) return false;
    if (entry === '*') star = true;
  }
  return star && onByDefault;
}
