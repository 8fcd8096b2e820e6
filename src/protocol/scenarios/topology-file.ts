import * as z from 'zod/mini';
import { kubernetesVersions, versionNamed } from '../../simulation/versions/names.ts';
import { fault, traffic } from '../commands/commands.ts';
import { MAX_DETAILED_NODES } from '../records/fleet.ts';
import { schedulerConfiguration } from './scheduler-file.ts';
import { instant, list, map, meets, refused, subdomain, type Taken, text, whole } from '../validation/schema.ts';
import { timings } from './timings-file.ts';
import {
  autoscaledNodes,
  controlPlaneMachines,
  controlPlaneSizes,
  etcdMachines,
  etcdSizes,
  ipvsSchedulers,
  MAX_NODES,
  networkPlugins,
  proxyModes,
  runtimes,
} from './topology.ts';
import { quantity, runningWorkloads } from './workload-file.ts';

/**
 * Whether a resource name has a domain, which Kubernetes requires for extended resources. Source: kubernetes v1.32
 * pkg/apis/core/v1/helper/helpers.go, IsExtendedResourceName.
 */
const isExtended = (name: string): boolean =>
  /^[a-z0-9][-a-z0-9.]*\/[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/.test(name) &&
  !/(^|\.)kubernetes\.io\//.test(name) &&
  !name.startsWith('requests.');

export const node = z.object({
  name: subdomain,
  zone: text(),
  cpu: quantity,
  memory: quantity,
  /** The maximum number of pods. Default: 110. */
  pods: z.optional(whole(0, 10_000)),
  /** Extended resources that a device plugin would report, in whole units: `{'nvidia.com/gpu': 4}`. */
  extended: z.optional(
    map(
      z.string().check(meets(isExtended, 'format', 'nvidia.com/gpu, amd.com/gpu, example.com/fpga')),
      whole(0, 1_000_000),
    ),
  ),
  /** The Node's `status.allocatable`, where it isn't what the kubelet would compute: `{cpu: '3920m'}`. */
  allocatable: z.optional(map(text(320), quantity)),
  /** The size of its disk. Default: 100Gi. */
  disk: z.optional(quantity),
  /** The container runtime. Default: the topology's. */
  runtime: z.optional(z.enum(runtimes)),
  labels: z.optional(map(text(512), text(4_096))),
  taints: z.optional(
    list(
      z.object({
        key: text(),
        value: z.optional(text()),
        effect: z.enum(['NoSchedule', 'PreferNoSchedule', 'NoExecute']),
      }),
      100,
    ),
  ),
});
/** A node's machine and resources. Quantities use Kubernetes' format. */
export type NodeSpec = Taken<typeof node>;

export const controlPlane = z.object({
  /** The name of its machine. */
  name: subdomain,
  zone: text(),
  /** Whether that machine has a kubelet and a Node object. */
  node: z.boolean(),
  /**
   * The number of control plane machines, spread over the zones. Each has its own API server, scheduler and controller
   * manager. Default: 1.
   */
  replicas: z.optional(z.literal(controlPlaneSizes)),
  /**
   * The number of etcd members. If there are several, they run on their own machines (`etcd-1` and so on), spread over
   * the zones. Default: one on the control plane's machine, or three if there are three control plane machines.
   */
  etcdMembers: z.optional(z.literal(etcdSizes)),
});
export type ControlPlane = Taken<typeof controlPlane>;

const autoscaler = z.object({ min: z.number(), max: z.number() });
/** The minimum and maximum node count for cluster-autoscaler. Only nodes that are identical to the first one count. */
export type Autoscaler = Taken<typeof autoscaler>;

/** What a storm may do to machines and links. */
const stormFaults = ['power-off', 'power-on', 'cut', 'heal', 'freeze', 'thaw'] as const;
export type StormFault = (typeof stormFaults)[number];

const stormEvent = z.object({
  atUs: instant,
  command: z.discriminatedUnion('type', [z.extend(fault, { fault: z.enum(stormFaults) }), traffic]),
});
export type StormEvent = Taken<typeof stormEvent>;

const storm = z
  .object({ fromUs: instant, toUs: instant, events: list(stormEvent, 1_000) })
  .check(refused(({ fromUs, toUs }) => (toUs < fromUs ? { at: ['toUs'], code: 'order' } : undefined)));
/**
 * A schedule of events that hit a cluster regardless of what the player does. From `fromUs` to `toUs`, the outcomes of
 * end users' requests are counted per minute.
 */
export type Storm = Taken<typeof storm>;

export const parts = z.object({
  /** Name of the preset, or what the user called it. */
  name: text(),
  /** The minor version that the cluster starts with, such as `'1.34'`. Default: 1.32. */
  kubernetesVersion: z.optional(
    z.pipe(
      z.transform((name: unknown) => versionNamed(name) ?? name),
      z.enum(kubernetesVersions),
    ),
  ),
  region: text(),
  controlPlane,
  nodes: list(node, MAX_NODES),
  /**
   * Machines without a cluster. Each has a container runtime and an unconfigured kubelet, until the user runs `kubeadm
   * init`.
   */
  bare: z.optional(z.boolean()),
  /**
   * A cluster like that on a student's laptop. The first node also runs the control plane, as static pods, and node ports
   * and load balancers answer on the terminal's `localhost`. It has DNS, and `minikube addons` installs the rest.
   */
  minikube: z.optional(z.boolean()),
  /** Hollow nodes pull images at once and start containers in milliseconds, as kubemark does. */
  hollow: z.optional(z.boolean()),
  /** CSI drivers and their disks, with the StorageClasses `standard` (the default one), `local` and `shared`. */
  storage: z.optional(z.boolean()),
  /** Runs metrics-server, which `kubectl top` and autoscalers read from. */
  metrics: z.optional(z.boolean()),
  /**
   * Installs CoreDNS once the API server is up. Without it, names don't resolve in pods. With `control-plane`, its pods
   * run on the control plane nodes.
   */
  dns: z.optional(z.literal([true, false, 'control-plane'])),
  /**
   * Adds a cloud provider with machines and load balancers, and cloud-controller-manager, so that LoadBalancer Services
   * get an address.
   */
  cloud: z.optional(z.boolean()),
  /** Runs cluster-autoscaler, which adds nodes for unschedulable pods and removes idle ones. Requires `cloud`. */
  autoscaler: z.optional(autoscaler),
  /**
   * Installs an ingress controller for the default IngressClass `nginx` once the API server is up. Without a
   * controller, Ingresses have no effect.
   */
  ingress: z.optional(z.boolean()),
  /**
   * Installs the Gateway API's CRDs, a controller and its GatewayClass `nginx` once the API server is up, so that
   * Gateways and HTTPRoutes work.
   */
  gateway: z.optional(z.boolean()),
  /** Profiles, plugins and their arguments. Absent: the default profile. */
  kubeScheduler: z.optional(schedulerConfiguration),
  /** The container runtime of nodes that don't specify one. Default: containerd. */
  runtime: z.optional(z.enum(runtimes)),
  storm: z.optional(storm),
  /** Default: iptables. */
  proxyMode: z.optional(z.enum(proxyModes)),
  /** Requires `proxyMode: ipvs`. Default: rr. */
  ipvsScheduler: z.optional(z.enum(ipvsSchedulers)),
  /** Default: bridge. */
  networkPlugin: z.optional(z.enum(networkPlugins)),
  timings: z.optional(timings),
  /**
   * Workloads that are already running. Even with an empty list, the session starts with an established cluster whose
   * nodes are Ready from the first second. If absent, the cluster boots when the session starts.
   */
  running: z.optional(runningWorkloads),
});
/** The description of a cluster. Together with the seed and the commands, it fully determines a run. */
export type Topology = Taken<typeof parts>;

/** The schema of a topology, including the checks across fields. */
export const topology = parts.check(
  refused(loneMember),
  refused(namesakes),
  refused(outOfBounds),
  refused(clusterOnBare),
  refused(withoutEffect),
);

/** Rejects three control plane machines with one etcd member, which would still be a single point of failure. */
function loneMember({ controlPlane: { replicas, etcdMembers } }: Topology) {
  if (replicas !== 3 || etcdMembers !== 1) return undefined;
  return { at: ['controlPlane', 'etcdMembers'], code: 'choice', limit: '3, 5' } as const;
}

function namesakes({ controlPlane, nodes }: Topology) {
  const seen = new Set([...controlPlaneMachines(controlPlane), ...etcdMachines(controlPlane)]);
  const again = nodes.findIndex(({ name }) => seen.size === seen.add(name).size);
  return again < 0 ? undefined : ({ at: ['nodes', again, 'name'], code: 'twice' } as const);
}

/**
 * Checks that the initial node count is within the autoscaler's bounds, and that there is a cloud to get machines from.
 */
function outOfBounds({ autoscaler, cloud, nodes }: Topology) {
  if (!autoscaler) return undefined;
  if (!cloud) return { at: ['cloud'], code: 'choice', limit: 'true' } as const;
  if (nodes.length > MAX_DETAILED_NODES)
    return { at: ['nodes'], code: 'range', limit: `1–${MAX_DETAILED_NODES}` } as const;
  const { length } = autoscaledNodes(nodes);
  const bounds = { min: [1, length], max: [length, MAX_DETAILED_NODES - nodes.length + length] } as const;
  for (const side of ['min', 'max'] as const) {
    const [least, most] = bounds[side];
    const count = autoscaler[side];
    if (!Number.isInteger(count) || count < least || count > most)
      return { at: ['autoscaler', side], code: 'range', limit: `${least}–${most}` } as const;
  }
  return undefined;
}

/**
 * Settings that apply only to an existing cluster. On bare machines, the user who creates the cluster decides these.
 */
const ofClusters = ['hollow', 'metrics', 'dns', 'cloud', 'autoscaler', 'ingress', 'gateway', 'running'] as const;

function clusterOnBare(given: Topology) {
  if (!given.bare && !given.minikube) return undefined;
  if (given.bare && given.minikube) return { at: ['minikube'], code: 'conflict', limit: 'bare' } as const;
  if (given.minikube && (given.nodes.length < 1 || given.nodes.length > MAX_DETAILED_NODES))
    return { at: ['nodes'], code: 'range', limit: `1–${MAX_DETAILED_NODES}` } as const;
  const { node, replicas = 1, etcdMembers = 1 } = given.controlPlane;
  // kubeadm needs a kubelet on the control plane machine, and creates only one control plane.
  const other =
    (!node && 'controlPlane.node: false') ||
    (replicas > 1 && `controlPlane.replicas: ${replicas}`) ||
    (etcdMembers > 1 && `controlPlane.etcdMembers: ${etcdMembers}`) ||
    ofClusters.find((name) => given[name] !== undefined && given[name] !== false);
  return other ? ({ at: [given.bare ? 'bare' : 'minikube'], code: 'conflict', limit: other } as const) : undefined;
}

/** Rejects a setting that would be silently ignored. */
function withoutEffect({ proxyMode, ipvsScheduler }: Topology) {
  if (ipvsScheduler === undefined || proxyMode === 'ipvs') return undefined;
  return { at: ['proxyMode'], code: 'choice', limit: 'ipvs' } as const;
}
