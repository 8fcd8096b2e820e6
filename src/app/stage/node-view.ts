import type { Amounts, MachineRecord, ObjectRecord } from '../../protocol/index.ts';
import { GPU } from '../registry/attachments/index.ts';
import { conditionOf, pressuresOf } from '../state/index.ts';
import type { Tone } from '../ui/index.ts';

/** What a node's card shows, according to the API. */
export interface NodeView {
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

const joining: NodeView = {
  status: 'joining',
  tone: 'wait',
  cordoned: false,
  kubeletVersion: '',
  taints: [],
  pressures: [],
  allocatable: nothing,
  gpus: 0,
};
const known = new WeakMap<ObjectRecord, NodeView>();

/** The view of a Node, cached per record. Pass undefined if the kubelet hasn't registered the node yet. */
export function nodeView(record: ObjectRecord | undefined): NodeView {
  if (!record) return joining;
  let view = known.get(record);
  if (!view) known.set(record, (view = makeView(record)));
  return view;
}

function makeView(record: ObjectRecord): NodeView {
  const { object, node } = record;
  const ready = conditionOf(record, 'Ready')?.status;
  const status = ready === 'True' ? 'Ready' : ready === 'Unknown' ? 'Unknown' : 'NotReady';
  return {
    status,
    tone: status === 'Ready' ? 'ok' : status === 'Unknown' ? 'lost' : 'bad',
    cordoned: object['spec']?.unschedulable === true,
    kubeletVersion: object['status']?.nodeInfo?.kubeletVersion ?? '',
    taints: taintsByKey(object['spec']?.taints ?? []),
    pressures: pressuresOf(record),
    allocatable: node?.allocatable ?? nothing,
    gpus: Number(object['status']?.allocatable?.[GPU] ?? 0),
  };
}

function taintsByKey(taints: readonly { readonly key: string; readonly effect: string }[]): NodeView['taints'] {
  const effects = new Map<string, string[]>();
  for (const { key, effect } of taints) {
    // A cordon already has a label of its own.
    if (key !== 'node.kubernetes.io/unschedulable') effects.set(key, [...(effects.get(key) ?? []), effect]);
  }
  return [...effects].map(([key, list]) => ({ key, effects: list.join('+') }));
}

/** Whether a machine is powered off or its node's Ready condition is Unknown. */
export const isLost = (machine: MachineRecord | undefined, view: NodeView): boolean =>
  machine?.powered === false || view.status === 'Unknown';
