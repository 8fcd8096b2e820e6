import type { CloudControllerManagerInspection } from './cloud-controller-manager.ts';
import type { CloudInspection } from './cloud.ts';
import type { ClusterAutoscalerInspection } from './cluster-autoscaler.ts';
import type { CniDetails, CniInspection } from './cni.ts';
import type { ContainerRuntimeInspection } from './container-runtime.ts';
import type { EtcdInspection } from './etcd.ts';
import type { KubeApiserverDetails, KubeApiserverInspection } from './kube-apiserver.ts';
import type { KubeControllerManagerInspection } from './kube-controller-manager.ts';
import type { KubeletDetails, KubeletInspection } from './kubelet.ts';
import type { KubeProxyDetails, KubeProxyInspection } from './kube-proxy.ts';
import type { KubeSchedulerDetails, KubeSchedulerInspection } from './kube-scheduler.ts';
import type { LoadBalancerInspection } from './load-balancer.ts';
import type { MetricsServerInspection } from './metrics-server.ts';
import type { NginxGatewayInspection } from './nginx-gateway.ts';
import type { ImageRegistryInspection } from './registry.ts';
import type { TrafficDetails } from './packets.ts';
import type { StorageInspection } from './storage.ts';
import type { TrafficInspection } from './traffic.ts';

export type * from './cloud-controller-manager.ts';
export type * from './cloud.ts';
export type * from './cluster-autoscaler.ts';
export type * from './cni.ts';
export type * from './container-runtime.ts';
export type * from './etcd.ts';
export type * from './files.ts';
export type * from './kube-apiserver.ts';
export type * from './kube-controller-manager.ts';
export type * from './kube-proxy.ts';
export type * from './kube-scheduler.ts';
export type * from './kubelet.ts';
export type * from './load-balancer.ts';
export type * from './lookups.ts';
export type * from './metrics-server.ts';
export type * from './nginx-gateway.ts';
export type * from './packets.ts';
export type * from './calls.ts';
export type * from './readings.ts';
export type * from './registry.ts';
export type * from './storage.ts';
export type * from './traffic.ts';

/** The state that each component publishes continuously, by process name. */
export interface Inspections {
  readonly cloud: CloudInspection;
  readonly 'cloud-controller-manager': CloudControllerManagerInspection;
  readonly 'cluster-autoscaler': ClusterAutoscalerInspection;
  readonly cni: CniInspection;
  readonly containerd: ContainerRuntimeInspection;
  readonly crio: ContainerRuntimeInspection;
  readonly dockerd: ContainerRuntimeInspection;
  readonly etcd: EtcdInspection;
  readonly 'kube-apiserver': KubeApiserverInspection;
  readonly 'kube-controller-manager': KubeControllerManagerInspection;
  readonly 'kube-proxy': KubeProxyInspection;
  readonly 'kube-scheduler': KubeSchedulerInspection;
  /** The images on the user's computer, once an image command has run there. */
  readonly kubectl: { readonly images: readonly string[] };
  readonly kubelet: KubeletInspection;
  readonly 'load-balancer': LoadBalancerInspection;
  readonly 'metrics-server': MetricsServerInspection;
  readonly 'nginx-gateway': NginxGatewayInspection;
  readonly registry: ImageRegistryInspection;
  readonly storage: StorageInspection;
  readonly traffic: TrafficInspection;
}

/** The details that components provide on request, by topic. The topic `''` means everything. */
export interface ComponentDetails {
  readonly cni: CniDetails;
  readonly 'kube-apiserver': KubeApiserverDetails;
  readonly 'kube-proxy': KubeProxyDetails;
  readonly 'kube-scheduler': KubeSchedulerDetails;
  readonly kubelet: KubeletDetails;
  readonly traffic: TrafficDetails;
}

/** Plain names and values that the page shows as they are. Components in neither list above can use this. */
interface PlainInspection {
  readonly [name: string]: Plain;
}
export type Plain = string | number | boolean | null | readonly Plain[] | PlainInspection;

/** The inspection type of the process with this name. */
export type InspectionOf<Component extends string> = string extends Component
  ? Inspections[keyof Inspections] | PlainInspection
  : Component extends keyof Inspections
    ? Inspections[Component]
    : PlainInspection;

/** The details type of the process with this name, for any of its topics. */
export type DetailsOf<Component extends string> = string extends Component
  ? AnyDetails<keyof ComponentDetails>
  : Component extends keyof ComponentDetails
    ? AnyDetails<Component>
    : never;

type AnyDetails<Component extends keyof ComponentDetails> = Component extends keyof ComponentDetails
  ? ComponentDetails[Component][keyof ComponentDetails[Component]]
  : never;
