/** A timing that a scenario can change: its unit, its allowed range, and its default in Kubernetes v1.32. */
export interface TimingField {
  readonly unit: 'ms' | 's' | 'nodes/s' | 'nodes' | '';
  readonly least: number;
  readonly most: number;
  readonly usual: number;
  /** The Kubernetes component that has this setting. `flag` is its flag or field there. */
  readonly component:
    | 'kubelet'
    | 'kube-controller-manager'
    | 'kube-apiserver'
    | 'kube-scheduler'
    | 'kube-proxy'
    | 'leader election'
    | 'network';
  readonly flag: string;
  /** Whether fractions are allowed. */
  readonly decimal?: boolean;
}

const DAY_MS = 86_400_000;
const ms = (
  component: TimingField['component'],
  flag: string,
  usual: number,
  least = 1,
  most = DAY_MS,
): TimingField => ({ unit: 'ms', least, most, usual, component, flag });
const seconds = (
  component: TimingField['component'],
  flag: string,
  usual: number,
  least = 0,
  most = 31_536_000,
): TimingField => ({ unit: 's', least, most, usual, component, flag });

/** Every timing of the simulation that can be changed, in the order in which it is shown. */
export const timingFields = {
  nodeLeaseDurationSeconds: seconds('kubelet', 'nodeLeaseDurationSeconds', 40, 1, 3_600),
  nodeStatusUpdateFrequencyMs: ms('kubelet', 'nodeStatusUpdateFrequency', 10_000, 100),
  nodeStatusReportFrequencyMs: ms('kubelet', 'nodeStatusReportFrequency', 300_000, 100),
  maxContainerBackOffMs: ms('kubelet', 'crashLoopBackOff.maxContainerRestartPeriod', 300_000, 1_000, 300_000),
  nodeMonitorPeriodMs: ms('kube-controller-manager', '--node-monitor-period', 5_000, 100),
  nodeMonitorGracePeriodMs: ms('kube-controller-manager', '--node-monitor-grace-period', 50_000),
  nodeStartupGracePeriodMs: ms('kube-controller-manager', '--node-startup-grace-period', 60_000),
  nodeEvictionRate: {
    unit: 'nodes/s',
    least: 0,
    most: 1_000,
    usual: 0.1,
    decimal: true,
    component: 'kube-controller-manager',
    flag: '--node-eviction-rate',
  },
  secondaryNodeEvictionRate: {
    unit: 'nodes/s',
    least: 0,
    most: 1_000,
    usual: 0.01,
    decimal: true,
    component: 'kube-controller-manager',
    flag: '--secondary-node-eviction-rate',
  },
  largeClusterSizeThreshold: {
    unit: 'nodes',
    least: 0,
    most: 5_000,
    usual: 50,
    component: 'kube-controller-manager',
    flag: '--large-cluster-size-threshold',
  },
  unhealthyZoneThreshold: {
    unit: '',
    least: 0,
    most: 1,
    usual: 0.55,
    decimal: true,
    component: 'kube-controller-manager',
    flag: '--unhealthy-zone-threshold',
  },
  podEvictionTolerationSeconds: seconds('kube-apiserver', '--default-unreachable-toleration-seconds', 300),
  podInitialBackoffSeconds: seconds('kube-scheduler', 'podInitialBackoffSeconds', 1, 1, 3_600),
  podMaxBackoffSeconds: seconds('kube-scheduler', 'podMaxBackoffSeconds', 10, 1, 3_600),
  leaderElectLeaseDurationMs: ms('leader election', '--leader-elect-lease-duration', 15_000, 1_000),
  leaderElectRenewDeadlineMs: ms('leader election', '--leader-elect-renew-deadline', 10_000, 500),
  leaderElectRetryPeriodMs: ms('leader election', '--leader-elect-retry-period', 2_000, 100),
  iptablesMinSyncPeriodMs: ms('kube-proxy', 'iptables.minSyncPeriod', 1_000, 1, 3_600_000),
  ipvsMinSyncPeriodMs: ms('kube-proxy', 'ipvs.minSyncPeriod', 0, 0, 3_600_000),
  nftablesMinSyncPeriodMs: ms('kube-proxy', 'nftables.minSyncPeriod', 1_000, 1, 3_600_000),
  sameZoneLatencyMs: { unit: 'ms', least: 0, most: 10_000, usual: 0.25, decimal: true, component: 'network', flag: '' },
  crossZoneLatencyMs: { unit: 'ms', least: 0, most: 10_000, usual: 0.4, decimal: true, component: 'network', flag: '' },
} as const satisfies Readonly<Record<string, TimingField>>;

export type TimingName = keyof typeof timingFields;

/** Timings that a scenario changes, in the units of `timingFields`. Absent: the default of Kubernetes v1.32. */
export type Timings = { readonly [Name in TimingName]?: number };
