import { type Timings, timingFields, type TimingName } from '../../../protocol/scenarios/timings.ts';
import type { Topology } from '../../../protocol/scenarios/topology.ts';
import type { ElectionTimings } from '../../client-go/index.ts';
import type { ControllerManagerConfig } from '../../components/kube-controller-manager/options.ts';
import type { KubeSchedulerConfiguration } from '../../components/kube-scheduler/options.ts';
import type { KubeletConfig } from '../../components/kubelet/options.ts';
import { defaultNetworkOptions, type Latency, type NetworkOptions } from '../../engine/index.ts';
import type { Actor } from '../../engine/index.ts';
import type { KubeadmComponents } from '../configuration/kubeadm-components.ts';

/** Drops the undefined settings, so that the component uses its own defaults for them. */
function given<T extends object>(settings: { readonly [Name in keyof T]?: T[Name] | undefined }): Partial<T> {
  return Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined)) as Partial<T>;
}

const us = (ms: number | undefined): number | undefined => (ms === undefined ? undefined : ms * 1_000);
const perThousand = (part: number | undefined): number | undefined =>
  part === undefined ? undefined : Math.round(part * 1_000);

/** The timings of a component that is starting. If it runs in a pod, its own configuration comes before the topology. */
export const timingsOf = (topology: Topology, components: KubeadmComponents | undefined, actor: Actor): Timings => ({
  ...topology.timings,
  ...components?.timings.get(actor),
});

export function tolerationSettings({ timings }: Topology, components: KubeadmComponents | undefined, apiserver: Actor) {
  const own = components?.timings.get(apiserver);
  return {
    notReadyTolerationSeconds: own?.notReadyTolerationSeconds ?? timings?.podEvictionTolerationSeconds,
    unreachableTolerationSeconds: own?.podEvictionTolerationSeconds ?? timings?.podEvictionTolerationSeconds,
  };
}

export const kubeletSettings = (timings: Timings = {}): Partial<KubeletConfig> =>
  given<KubeletConfig>({
    nodeLeaseDurationSeconds: timings.nodeLeaseDurationSeconds,
    nodeStatusUpdateFrequencyUs: us(timings.nodeStatusUpdateFrequencyMs),
    nodeStatusReportFrequencyUs: us(timings.nodeStatusReportFrequencyMs),
    maxContainerBackOffUs: us(timings.maxContainerBackOffMs),
  });

export const controllerManagerSettings = (timings: Timings = {}): Partial<ControllerManagerConfig> =>
  given<ControllerManagerConfig>({
    nodeMonitorPeriodUs: us(timings.nodeMonitorPeriodMs),
    nodeMonitorGraceUs: us(timings.nodeMonitorGracePeriodMs),
    nodeStartupGraceUs: us(timings.nodeStartupGracePeriodMs),
    evictionRatePer1000s: perThousand(timings.nodeEvictionRate),
    secondaryEvictionRatePer1000s: perThousand(timings.secondaryNodeEvictionRate),
    largeClusterThreshold: timings.largeClusterSizeThreshold,
    unhealthyZonePercent:
      timings.unhealthyZoneThreshold === undefined ? undefined : Math.round(timings.unhealthyZoneThreshold * 100),
  });

export const schedulerSettings = ({
  podInitialBackoffSeconds,
  podMaxBackoffSeconds,
}: Timings = {}): KubeSchedulerConfiguration =>
  given<KubeSchedulerConfiguration>({ podInitialBackoffSeconds, podMaxBackoffSeconds });

/** The minimum sync period of the configured kube-proxy mode. */
const proxySyncPeriodUs = ({ proxyMode = 'iptables', timings = {} }: Topology): number | undefined =>
  us(timings[`${proxyMode === 'userspace' ? 'iptables' : proxyMode}MinSyncPeriodMs`]);

/** kube-proxy's mode. If it runs in a pod, its own configuration comes before the topology. */
export function proxySettings(topology: Topology, kubeadm: KubeadmComponents | undefined, proxy: Actor) {
  const components = proxy.engine.leniency.ignoresKubeProxyMode ? undefined : kubeadm;
  const mode = (components?.flag(proxy, 'proxy-mode') || topology.proxyMode) as Topology['proxyMode'];
  const scheduler = (components?.flag(proxy, 'ipvs-scheduler') || topology.ipvsScheduler) as Topology['ipvsScheduler'];
  const timings = timingsOf(topology, components, proxy);
  return { mode, scheduler, minSyncPeriodUs: proxySyncPeriodUs({ ...topology, proxyMode: mode, timings }) };
}

export const electionSettings = (timings: Timings = {}): ElectionTimings =>
  given<ElectionTimings>({
    leaseDurationUs: us(timings.leaderElectLeaseDurationMs),
    renewDeadlineUs: us(timings.leaderElectRenewDeadlineMs),
    retryPeriodUs: us(timings.leaderElectRetryPeriodMs),
  });

/** The jitter of a link grows with its latency. */
export function networkSettings(timings: Timings = {}): NetworkOptions {
  const scaled = (latency: Latency, name: TimingName): Latency => {
    const factor = (timings[name] ?? timingFields[name].usual) / timingFields[name].usual;
    return { baseUs: Math.round(latency.baseUs * factor), jitterUs: Math.round(latency.jitterUs * factor) };
  };
  const { loopback, sameZone, crossZone } = defaultNetworkOptions;
  return {
    loopback,
    sameZone: scaled(sameZone, 'sameZoneLatencyMs'),
    crossZone: scaled(crossZone, 'crossZoneLatencyMs'),
  };
}
