import { IMPLIED_VERSION, type KubernetesVersion, LATEST_VERSION } from '../../simulation/versions/names.ts';
import type { Autoscaler, ControlPlane, NodeSpec, Topology } from './topology-file.ts';
import type { RunningWorkload } from './workload-file.ts';

export type { Autoscaler, ControlPlane, NodeSpec, RunningWorkload, Topology };

/** The container runtimes. `docker` is Docker Engine with cri-dockerd. */
export const runtimes = ['containerd', 'cri-o', 'docker'] as const;
export type RuntimeName = (typeof runtimes)[number];

/** kube-proxy's modes. `userspace` is the original one, which was available until v1.25. */
export const proxyModes = ['iptables', 'ipvs', 'nftables', 'userspace'] as const;
export type ProxyMode = (typeof proxyModes)[number];
/**
 * The pod network plugins. `bridge` connects pods and ignores NetworkPolicies, like flannel. `policy` also enforces
 * them, like Calico and Cilium, and tunnels pod traffic. `routed-policy` uses a cloud's routes instead of tunnels.
 */
export const networkPlugins = ['bridge', 'policy', 'routed-policy'] as const;
export type NetworkPlugin = (typeof networkPlugins)[number];

export const enforcesPolicies = (topology: Pick<Topology, 'networkPlugin'> | null | undefined): boolean =>
  (topology?.networkPlugin ?? 'bridge') !== 'bridge';
/** The IPVS schedulers: round robin, least connections, and source hashing. */
export const ipvsSchedulers = ['rr', 'lc', 'sh'] as const;
export type IpvsScheduler = (typeof ipvsSchedulers)[number];

/** Three is the smallest size that survives the loss of a machine without wasting one. */
export const controlPlaneSizes = [1, 3] as const;
export type ControlPlaneReplicas = (typeof controlPlaneSizes)[number];

/** The machines of the control plane: `control-plane`, `control-plane-2` and so on. */
export const controlPlaneMachines = ({ name, replicas = 1 }: ControlPlane): readonly string[] =>
  Array.from({ length: replicas }, (_, index) => (index === 0 ? name : `${name}-${index + 1}`));

/** Whether kubeadm builds the cluster, so that its control plane runs as static pods. */
export const usesKubeadm = (topology: Topology | null | undefined): boolean =>
  topology?.bare === true || topology?.minikube === true;

/** minikube's control plane is on its first node. */
export const controlPlaneOf = ({ controlPlane, minikube, nodes }: Topology): ControlPlane =>
  minikube ? { ...controlPlane, name: nodes[0]!.name } : controlPlane;

/** An even number would not survive more failures than the odd one below it. */
export const etcdSizes = [1, 3, 5] as const;
export type EtcdMembers = (typeof etcdSizes)[number];

/** Returns the dedicated etcd machines. There are none if the only member runs on the control plane's machine. */
export const etcdMachines = ({ replicas = 1, etcdMembers = replicas }: ControlPlane): readonly string[] =>
  etcdMembers === 1 ? [] : Array.from({ length: etcdMembers }, (_, index) => `etcd-${index + 1}`);

/** Limits of what the simulation accepts; Kubernetes documents 5,000 nodes and 150,000 Pods. */
export const MAX_NODES = 5_000;
export const MAX_PODS = 150_000;
/** Limited because each workload is started once before the session begins. */
export const MAX_WORKLOADS = 1_000;

export interface WorkersOptions {
  readonly count: number;
  readonly zones?: readonly string[];
  readonly cpu?: string;
  readonly memory?: string;
  readonly pods?: number;
  /** Number of the first node's name: `node-1` by default. */
  readonly firstIndex?: number;
  readonly hollow?: boolean;
  readonly storage?: boolean;
  readonly metrics?: boolean;
  readonly dns?: boolean;
  readonly cloud?: boolean;
  readonly autoscaler?: Autoscaler;
  readonly ingress?: boolean;
  readonly gateway?: boolean;
  readonly runtime?: RuntimeName;
  readonly controlPlaneNode?: boolean;
  readonly replicas?: ControlPlaneReplicas;
  readonly etcdMembers?: EtcdMembers;
  readonly running?: readonly RunningWorkload[];
  readonly name?: string;
  readonly kubernetesVersion?: KubernetesVersion;
}

const DEFAULT_ZONES = ['zone-a', 'zone-b', 'zone-c'] as const;

/**
 * Creates a topology with identical workers, spread round-robin over the zones. Throws RangeError for a count outside
 * [1, MAX_NODES].
 */
export function workers(options: WorkersOptions): Topology {
  const { count, zones = DEFAULT_ZONES, cpu = '4', memory = '8Gi', pods = 110, firstIndex = 1 } = options;
  if (!Number.isInteger(count) || count < 1 || count > MAX_NODES)
    throw new RangeError(`nodes: must be between 1 and ${MAX_NODES}`);
  const nodes = Array.from({ length: count }, (_, i) => ({
    name: `node-${firstIndex + i}`,
    zone: zones[i % zones.length],
    cpu,
    memory,
    pods,
  }));
  return {
    name: options.name ?? (count === 1 ? '1 worker' : `${count} workers`),
    ...(options.kubernetesVersion ? { kubernetesVersion: options.kubernetesVersion } : {}),
    region: 'region-1',
    controlPlane: {
      name: 'control-plane',
      zone: zones[0],
      node: options.controlPlaneNode ?? true,
      ...(options.replicas ? { replicas: options.replicas } : {}),
      ...(options.etcdMembers ? { etcdMembers: options.etcdMembers } : {}),
    },
    nodes,
    ...(options.hollow ? { hollow: true } : {}),
    ...(options.storage ? { storage: true } : {}),
    ...(options.running ? { running: options.running } : {}),
    ...(options.metrics ? { metrics: true } : {}),
    ...(options.dns ? { dns: true } : {}),
    ...(options.cloud ? { cloud: true } : {}),
    ...(options.autoscaler ? { autoscaler: options.autoscaler } : {}),
    ...(options.ingress ? { ingress: true } : {}),
    ...(options.gateway ? { gateway: true } : {}),
    ...(options.runtime ? { runtime: options.runtime } : {}),
  };
}

/** Returns the same cluster on a Kubernetes version. By default, it only names the version that it already has. */
export function onVersion({ name, kubernetesVersion, ...rest }: Topology, version?: KubernetesVersion): Topology {
  return { name, kubernetesVersion: version ?? kubernetesVersion ?? IMPLIED_VERSION, ...rest };
}

/**
 * One control-plane node and three workers of 4 cpu and 8Gi in zones a, b and c, with storage and metrics. It names no
 * version.
 */
export const defaultTopology: Topology = workers({ count: 3, storage: true, metrics: true, name: 'Three workers' });

/** What tutorials expect: DNS, which stays off the workers, and a network plugin that enforces NetworkPolicies. */
export const emptyCluster: Topology = onVersion(
  { ...defaultTopology, dns: 'control-plane', networkPlugin: 'policy' },
  LATEST_VERSION,
);

/** What courses for minikube or Docker Desktop expect: one node that runs everything. */
export const minikubeCluster: Topology = {
  ...workers({ count: 1, storage: true, name: 'minikube', kubernetesVersion: LATEST_VERSION }),
  nodes: [{ ...defaultTopology.nodes[0]!, name: 'minikube' }],
  minikube: true,
  networkPlugin: 'policy',
};

/** Returns the nodes that match the first in all but name and zone. cluster-autoscaler adds and removes only these. */
export function autoscaledNodes(nodes: readonly NodeSpec[]): readonly NodeSpec[] {
  const kind = (node: NodeSpec): string => JSON.stringify({ ...node, name: '', zone: '' });
  return nodes.filter((node) => kind(node) === kind(nodes[0]!));
}
