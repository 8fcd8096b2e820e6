import type { Node, NodeCondition, NodeStatus } from 'kubernetes-types/core/v1.d.ts';
import { bytesQuantity, canonicalQuantity, value } from '../../../apimachinery/quantity.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { KERNEL_VERSION, machineId } from '../../../linux/index.ts';
import type { Release } from '../../../versions/index.ts';
import type { KubeletContext } from '../context.ts';
import { type Threshold, thresholdsOf } from '../eviction/thresholds.ts';
import type { KubeletOptions } from '../options.ts';

const NO_HUGE_PAGES = { 'hugepages-1Gi': '0', 'hugepages-2Mi': '0' } as const;

/** Source: kubernetes v1.32 pkg/kubemark/hollow_kubelet.go, GetHollowKubeletConfig. */
export const hollowProviderId = (nodeName: string): string => `kubemark://${nodeName}`;

/** The inputs for building a Node object. */
interface NodeFacts {
  readonly options: Omit<KubeletOptions, 'server' | 'runtime'>;
  readonly hostIp: string;
  /** The number of times that the machine has booted. */
  readonly boots: number;
  readonly release: Release;
}

/** The labels that a kubelet gives its node. Source: kubernetes v1.32 pkg/kubelet/kubelet_node_status.go, initialNode. */
export function nodeLabels({ options }: Pick<NodeFacts, 'options'>): Record<string, string> {
  return {
    'beta.kubernetes.io/arch': 'amd64',
    'beta.kubernetes.io/os': 'linux',
    'kubernetes.io/arch': 'amd64',
    'kubernetes.io/hostname': options.nodeName,
    'kubernetes.io/os': 'linux',
    ...(options.externalCloud || options.hasNoZone
      ? {}
      : { 'topology.kubernetes.io/region': options.region, 'topology.kubernetes.io/zone': options.zone }),
    ...options.labels,
  };
}

/** Source: kubernetes v1.32 pkg/kubelet/kubelet_node_status.go, initialNode. */
const uninitialized = {
  key: 'node.cloudprovider.kubernetes.io/uninitialized',
  value: 'true',
  effect: 'NoSchedule',
} as const;

export function newNode(context: KubeletContext, status: NodeStatus): Typed<Node> {
  const { options } = context;
  const given = [...(options.taints ?? []), ...(options.externalCloud ? [uninitialized] : [])];
  const taints = given.length > 0 ? { taints: given } : {};
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: options.nodeName,
      labels: nodeLabels(context),
      annotations: {
        ...(options.externalCloud ? { 'alpha.kubernetes.io/provided-node-ip': context.hostIp } : {}),
        'volumes.kubernetes.io/controller-managed-attach-detach': 'true',
      },
    },
    spec: { ...taints, ...(options.hollow ? { providerID: hollowProviderId(options.nodeName) } : {}) },
    status,
  } as unknown as Typed<Node>;
}

/**
 * Returns the node's capacity and allocatable resources. Differs: extended resources such as `nvidia.com/gpu` come from
 * the topology, not from device plugins. They are reported, counted and allocated, but containers see no devices, and
 * there is no device health or DRA.
 */
export function machineResources({
  capacity: given,
  hollow,
  config,
}: Pick<KubeletOptions, 'capacity' | 'hollow' | 'config'>): {
  readonly capacity: Record<string, string>;
  readonly allocatable: Record<string, string>;
} {
  const { cpu, memory, pods, ephemeralStorage, extended = {} } = given;
  const devices = Object.fromEntries(
    Object.entries(extended).map(([name, count]) => [name, canonicalQuantity(String(count))]),
  );
  const stated = Object.fromEntries(
    Object.entries(given.allocatable ?? {}).map(([name, amount]) => [name, canonicalQuantity(amount)]),
  );
  const { cpu: _cpu, 'ephemeral-storage': _disk, ...others } = stated;
  const capacity = {
    cpu,
    'ephemeral-storage': bytesQuantity(value(ephemeralStorage)),
    ...(hollow ? {} : NO_HUGE_PAGES),
    ...others,
    memory: kibibytes(value(memory)),
    ...devices,
    pods: String(pods),
  };
  const thresholds = thresholdsOf(config?.evictionHard);
  const above = (signal: Threshold['signal'], bytes: number): number =>
    Math.max(0, bytes - (thresholds.find((one) => one.signal === signal)?.quantity(bytes) ?? 0));
  const disk = value(ephemeralStorage);
  // The default threshold is taken as exactly a tenth, without Go's rounding.
  const diskBytes = config?.evictionHard ? above('nodefs.available', disk) : Math.floor((disk * 9) / 10);
  const allocatable = hollow
    ? capacity
    : {
        ...capacity,
        'ephemeral-storage': canonicalQuantity(String(diskBytes)),
        memory: kibibytes(above('memory.available', value(memory))),
      };
  return { capacity, allocatable: { ...allocatable, ...stated } };
}

/** Builds the node's status except for its conditions. */
export function machineStatus(context: NodeFacts, runtimeVersion: string): NodeStatus {
  const { options, hostIp } = context;
  return {
    ...machineResources(options),
    addresses: [
      { type: 'InternalIP', address: hostIp },
      { type: 'Hostname', address: options.nodeName },
    ],
    daemonEndpoints: { kubeletEndpoint: { Port: 10250 } },
    nodeInfo: nodeInfo(options.nodeName, runtimeVersion, options.hollow ? 0 : context.boots, context.release),
  };
}

/** Uses the API server's canonical form. A status that reads back differently would be resent forever. */
const kibibytes = (bytes: number): string => canonicalQuantity(`${Math.floor(bytes / 1024)}Ki`);

function nodeInfo(
  nodeName: string,
  containerRuntimeVersion: string,
  boots: number,
  release: Release,
): NonNullable<NodeStatus['nodeInfo']> {
  const id = machineId(nodeName);
  return {
    architecture: 'amd64',
    bootID: uuidOf(boots === 0 ? id : machineId(`${nodeName}/boot/${boots}`), '8'),
    containerRuntimeVersion,
    kernelVersion: KERNEL_VERSION,
    kubeProxyVersion: release.has('DisableNodeKubeProxyVersion') ? '' : release.gitVersion,
    kubeletVersion: release.gitVersion,
    machineID: id,
    operatingSystem: 'linux',
    osImage: 'Debian GNU/Linux 12 (bookworm)',
    systemUUID: uuidOf(id, '9'),
  };
}

const uuidOf = (id: string, variant: string): string =>
  `${id.slice(0, 8)}-${id.slice(8, 12)}-4${id.slice(13, 16)}-${variant}${id.slice(17, 20)}-${id.slice(20)}`;

/** The node's health. `ready` is undefined if the node is Ready, and otherwise the reason that it isn't. */
export interface NodeHealth {
  readonly ready: string | undefined;
  readonly memoryPressure: boolean;
  readonly diskPressure: boolean;
}

type Draft = readonly [type: string, status: 'True' | 'False', reason: string, message: string];

/** The conditions of a node's health, in the order in which the kubelet writes them. Source: kubernetes v1.32 pkg/kubelet/nodestatus/setters.go. */
export function conditionDrafts(health: NodeHealth): readonly Draft[] {
  return [
    health.memoryPressure
      ? ['MemoryPressure', 'True', 'KubeletHasInsufficientMemory', 'kubelet has insufficient memory available']
      : ['MemoryPressure', 'False', 'KubeletHasSufficientMemory', 'kubelet has sufficient memory available'],
    health.diskPressure
      ? ['DiskPressure', 'True', 'KubeletHasDiskPressure', 'kubelet has disk pressure']
      : ['DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'],
    ['PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'],
    health.ready === undefined
      ? ['Ready', 'True', 'KubeletReady', 'kubelet is posting ready status']
      : ['Ready', 'False', 'KubeletNotReady', health.ready],
  ];
}

/** The event that the kubelet emits when a condition changes to this status. */
export function transitionEvent(type: string, status: string): string | undefined {
  const events: Record<string, readonly [whenTrue: string, whenFalse: string]> = {
    MemoryPressure: ['NodeHasInsufficientMemory', 'NodeHasSufficientMemory'],
    DiskPressure: ['NodeHasDiskPressure', 'NodeHasNoDiskPressure'],
    PIDPressure: ['NodeHasInsufficientPID', 'NodeHasSufficientPID'],
    Ready: ['NodeReady', 'NodeNotReady'],
  };
  return events[type]?.[status === 'True' ? 0 : 1];
}

export function conditionsWithTimes(
  drafts: readonly Draft[],
  before: readonly NodeCondition[] | undefined,
  now: string,
): NodeCondition[] {
  return drafts.map(([type, status, reason, message]) => {
    const old = before?.find((condition) => condition.type === type);
    const lastTransitionTime = old?.status === status && old.lastTransitionTime ? old.lastTransitionTime : now;
    return { type, status, lastHeartbeatTime: now, lastTransitionTime, reason, message };
  });
}
