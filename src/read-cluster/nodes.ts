import type { MachineRecord, ObjectRecord, Amounts, Topology } from '../protocol/index.ts';
import { inspectionOf } from '../protocol/records/records.ts';
import { enforcesPolicies } from '../protocol/scenarios/topology.ts';
import { groupBy, memoized } from '../protocol/collections.ts';
import { type Condition, conditionOf } from './objects.ts';
import type { Tone } from './pod-status.ts';
import type { World } from '../world/world.ts';
import { OUT_OF_SERVICE_TAINT } from './obstacles.ts';

export const GPU = 'nvidia.com/gpu';

/** A node's health and capacity, according to the API. node-failure.ts says what really happened to the node. */
export interface NodeHealth {
  readonly status: 'Ready' | 'NotReady' | 'Unknown' | 'joining';
  readonly tone: Tone;
  readonly cordoned: boolean;
  /** Such as `v1.37.2`, or empty if the kubelet hasn't reported it. */
  readonly kubeletVersion: string;
  /** The taints to show, with one entry per key. */
  readonly taints: readonly { readonly key: string; readonly effects: string }[];
  /** Abnormal conditions, such as MemoryPressure. */
  readonly pressures: readonly string[];
  /** The resources that are available to pods. */
  readonly allocatable: Amounts;
  readonly gpus: number;
}

const nothing: Amounts = { cpuMillicores: 0, memoryBytes: 0 };

const joining: NodeHealth = {
  status: 'joining',
  tone: 'wait',
  cordoned: false,
  kubeletVersion: '',
  taints: [],
  pressures: [],
  allocatable: nothing,
  gpus: 0,
};

/** A Node's health, cached per record. Pass undefined if the kubelet hasn't registered the node yet. */
export const nodeHealthOf = (node: ObjectRecord | undefined): NodeHealth => (node ? readHealth(node) : joining);

const readHealth = memoized((record: ObjectRecord): NodeHealth => {
  const { object, node } = record;
  const ready = conditionOf(record, 'Ready')?.status;
  const status = ready === 'True' ? 'Ready' : ready === 'Unknown' ? 'Unknown' : 'NotReady';
  return {
    status,
    tone: status === 'Ready' ? 'ok' : status === 'Unknown' ? 'lost' : 'bad',
    cordoned: isCordoned(record),
    kubeletVersion: object['status']?.nodeInfo?.kubeletVersion ?? '',
    taints: taintsByKey(object['spec']?.taints ?? []),
    pressures: pressuresOf(record),
    allocatable: node?.allocatable ?? nothing,
    gpus: Number(object['status']?.allocatable?.[GPU] ?? 0),
  };
});

function taintsByKey(taints: readonly { readonly key: string; readonly effect: string }[]): NodeHealth['taints'] {
  // A cordon already has a label of its own.
  const shown = taints.filter(({ key }) => key !== 'node.kubernetes.io/unschedulable');
  const byKey = [...groupBy(shown, ({ key }) => key)];
  return byKey.map(([key, same]) => ({ key, effects: same.map(({ effect }) => effect).join('+') }));
}

/** Whether a machine is powered off or its node's Ready condition is Unknown. */
export const isNodeLost = (machine: MachineRecord | undefined, health: NodeHealth): boolean =>
  machine?.powered === false || health.status === 'Unknown';

export const isCordoned = (node: ObjectRecord | undefined): boolean => node?.object.spec?.unschedulable === true;

export const isOutOfService = (node: ObjectRecord | undefined): boolean =>
  ((node?.object.spec?.taints ?? []) as readonly { key: string }[]).some(({ key }) => key === OUT_OF_SERVICE_TAINT);

/** Whether a machine exists and has power. Its Node can stay Ready for a while without power. */
export const hasPower = (world: World, name: string): boolean => world.get('machines', name)?.powered === true;

/** Whether a machine exists and has no power. An unscheduled pod's node, '', is neither on nor off. */
export const isPoweredOff = (world: World, name: string): boolean => world.get('machines', name)?.powered === false;

/** A node's active problem conditions, such as MemoryPressure. */
export const pressuresOf = ({ object }: ObjectRecord): readonly string[] =>
  ((object['status']?.conditions ?? []) as readonly Condition[])
    .filter(({ type, status }) => type !== 'Ready' && status === 'True')
    .map(({ type }) => type);

/** A node's InternalIP. */
export function nodeAddress(node: ObjectRecord | undefined): string | undefined {
  const addresses = (node?.object['status']?.addresses ?? []) as readonly { type: string; address: string }[];
  return addresses.find(({ type }) => type === 'InternalIP')?.address;
}

/** Whether a link is cut whose two ends pass the test, in either order. */
export const isCut = (world: World, ends: (a: string, b: string) => boolean): boolean =>
  [...world.tables.links.values()].some(({ a, b, cut }) => cut && (ends(a, b) || ends(b, a)));

/** Whether a node's kube-proxy isn't running or can't reach the API server. */
export function isProxyDown(world: World, node: string): boolean {
  const proxy = `${node}/kube-proxy`;
  if ((world.get('actors', proxy)?.state ?? 'running') !== 'running') return true;
  return isCut(world, (a, b) => [node, proxy].includes(a) && /kube-apiserver$|^\*$/.test(b));
}

/** Whether the cluster's own network plugin enforces NetworkPolicies, or one that was installed does so on a node. */
export function arePoliciesEnforced(world: World, topology: Topology | null): boolean {
  if (enforcesPolicies(topology)) return true;
  const hasAgent = (key: string): boolean =>
    inspectionOf(world.get('actors', `${key.slice('nodes/'.length)}/cni`), 'cni')?.policies !== undefined;
  return !topology?.hollow && world.byResource.keys('nodes').some(hasAgent);
}
