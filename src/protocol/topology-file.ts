import * as z from 'zod/mini';
import { fault, traffic } from './commands.ts';
import { MOST_WHOLE_NODES } from './fleet.ts';
import { schedulerConfiguration } from './scheduler-file.ts';
import { instant, list, map, meets, refused, subdomain, type Taken, text, whole } from './schema.ts';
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

/** Names with a domain, as Kubernetes demands of what it does not know itself. Source: kubernetes v1.32 pkg/apis/core/v1/helper/helpers.go, IsExtendedResourceName. */
const isExtended = (name: string): boolean =>
  /^[a-z0-9][-a-z0-9.]*\/[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/.test(name) &&
  !/(^|\.)kubernetes\.io\//.test(name) &&
  !name.startsWith('requests.');

export const node = z.object({
  name: subdomain,
  zone: text(),
  cpu: quantity,
  memory: quantity,
  /** Greatest number of pods, 110 unless said otherwise. */
  pods: z.optional(whole(0, 10_000)),
  /** Extended resources that a device plugin would report, in whole units: `{'nvidia.com/gpu': 4}`. */
  extended: z.optional(
    map(
      z.string().check(meets(isExtended, 'choice', 'nvidia.com/gpu, amd.com/gpu, example.com/fpga')),
      whole(0, 1_000_000),
    ),
  ),
  /** The Node's `status.allocatable`, where it isn't what the kubelet would compute: `{cpu: '3920m'}`. */
  allocatable: z.optional(map(text(320), quantity)),
  /** Size of its disk, 100Gi unless said otherwise. */
  disk: z.optional(quantity),
  /** Container runtime, that of the topology unless said otherwise. */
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
/** A kubelet's machine and what it offers. Quantities as Kubernetes writes them. */
export type NodeSpec = Taken<typeof node>;

export const controlPlane = z.object({
  /** Its machine. */
  name: subdomain,
  zone: text(),
  /** Whether that has a kubelet and a Node object. */
  node: z.boolean(),
  /** How many machines it has, each with an API server, a scheduler and a controller manager of its own; they are spread over the zones. Absent: one. */
  replicas: z.optional(z.literal(controlPlaneSizes)),
  /** Several stand on machines of their own, `etcd-1` and so on, spread over the zones. Absent: one on the control plane's machine, or three beside three control planes. */
  etcdMembers: z.optional(z.literal(etcdSizes)),
});
export type ControlPlane = Taken<typeof controlPlane>;

const autoscaler = z.object({ min: z.number(), max: z.number() });
/** Between how many nodes cluster-autoscaler keeps the cluster; nodes that are not like the first do not count. */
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
/** What befalls a cluster at instants known beforehand, whoever works in it. From `fromUs` to `toUs` it is counted, minute by minute, how its users fare. */
export type Storm = Taken<typeof storm>;

export const parts = z.object({
  /** Name of the preset, or what the user called it. */
  name: text(),
  region: text(),
  controlPlane,
  nodes: list(node, MAX_NODES),
  /** Bare machines: each has a container runtime and a kubelet that waits for its configuration. There is no cluster until somebody types `kubeadm init`. */
  bare: z.optional(z.boolean()),
  /** Hollow nodes pull images at once and start containers in milliseconds, as kubemark does. */
  hollow: z.optional(z.boolean()),
  /** CSI drivers and their disks, with the StorageClasses `standard` (the default one), `local` and `shared`. */
  storage: z.optional(z.boolean()),
  /** metrics-server: what `kubectl top` and autoscalers read. */
  metrics: z.optional(z.boolean()),
  /** CoreDNS, applied when the API server is up: without it names do not resolve in pods. */
  dns: z.optional(z.boolean()),
  /** A provider with machines and load balancers, and cloud-controller-manager, which speaks with it: Services of type LoadBalancer get an address. */
  cloud: z.optional(z.boolean()),
  /** cluster-autoscaler, with `cloud` only: machines for pods that fit nowhere, and none that stand idle. */
  autoscaler: z.optional(autoscaler),
  /** An ingress controller for the IngressClass `nginx`, the default one, applied when the API server is up: without one Ingresses lead nowhere. */
  ingress: z.optional(z.boolean()),
  /** The kinds of the Gateway API, a controller, and its GatewayClass `nginx`, applied when the API server is up: Gateways and HTTPRoutes lead somewhere. */
  gateway: z.optional(z.boolean()),
  /** Profiles, plugins and their arguments. Absent: the default profile. */
  kubeScheduler: z.optional(schedulerConfiguration),
  /** The container runtime of all nodes that name none; containerd unless said otherwise. */
  runtime: z.optional(z.enum(runtimes)),
  storm: z.optional(storm),
  /** iptables unless said otherwise. */
  proxyMode: z.optional(z.enum(proxyModes)),
  /** With `proxyMode: ipvs` only; rr unless said otherwise. */
  ipvsScheduler: z.optional(z.enum(ipvsSchedulers)),
  /** bridge unless said otherwise. */
  networkPlugin: z.optional(z.enum(networkPlugins)),
  timings: z.optional(timings),
  /**
   * What runs already. Also without an entry the session begins with a cluster that was up before: its nodes are Ready from the first
   * second. Absent: everything begins with the session.
   */
  running: z.optional(runningWorkloads),
});
/** What a cluster is built of. With seed and commands it decides a run completely. */
export type Topology = Taken<typeof parts>;

/** A cluster to be built. */
export const topology = parts.check(
  refused(loneMember),
  refused(namesakes),
  refused(outOfBounds),
  refused(clusterOnBare),
  refused(withoutEffect),
);

/** One member on one of three machines would be lost with it: three control planes would be no better than one. */
function loneMember({ controlPlane: { replicas, etcdMembers } }: Topology) {
  if (replicas !== 3 || etcdMembers !== 1) return undefined;
  return { at: ['controlPlane', 'etcdMembers'], code: 'choice', limit: '3, 5' } as const;
}

function namesakes({ controlPlane, nodes }: Topology) {
  const seen = new Set([...controlPlaneMachines(controlPlane), ...etcdMachines(controlPlane)]);
  const again = nodes.findIndex(({ name }) => seen.size === seen.add(name).size);
  return again < 0 ? undefined : ({ at: ['nodes', again, 'name'], code: 'twice' } as const);
}

/** The cluster begins within the bounds of its autoscaler; only a cloud has machines to order. */
function outOfBounds({ autoscaler, cloud, nodes }: Topology) {
  if (!autoscaler) return undefined;
  if (!cloud) return { at: ['cloud'], code: 'choice', limit: 'true' } as const;
  if (nodes.length > MOST_WHOLE_NODES) return { at: ['nodes'], code: 'range', limit: `1–${MOST_WHOLE_NODES}` } as const;
  const { length } = autoscaledNodes(nodes);
  const bounds = { min: [1, length], max: [length, MOST_WHOLE_NODES - nodes.length + length] } as const;
  for (const side of ['min', 'max'] as const) {
    const [least, most] = bounds[side];
    const count = autoscaler[side];
    if (!Number.isInteger(count) || count < least || count > most)
      return { at: ['autoscaler', side], code: 'range', limit: `${least}–${most}` } as const;
  }
  return undefined;
}

/** What is said of a cluster that is there already; on bare machines the one who makes the cluster decides it. */
const ofClusters = ['hollow', 'metrics', 'dns', 'cloud', 'autoscaler', 'ingress', 'gateway', 'running'] as const;

function clusterOnBare(given: Topology) {
  if (!given.bare) return undefined;
  const { node, replicas = 1, etcdMembers = 1 } = given.controlPlane;
  // kubeadm needs a kubelet there, and makes one control plane.
  const many = !node || replicas > 1 || etcdMembers > 1 ? 'controlPlane of another make' : undefined;
  const other = many ?? ofClusters.find((name) => given[name] !== undefined && given[name] !== false);
  return other ? ({ at: ['bare'], code: 'choice', limit: `false, or no ${other}` } as const) : undefined;
}

/** A setting without effect would be a lie. */
function withoutEffect({ proxyMode, ipvsScheduler }: Topology) {
  if (ipvsScheduler === undefined || proxyMode === 'ipvs') return undefined;
  return { at: ['proxyMode'], code: 'choice', limit: 'ipvs' } as const;
}
