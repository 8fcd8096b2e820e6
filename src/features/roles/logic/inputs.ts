// What the three components know, which is only API objects.
import type { Taint } from 'kubernetes-types/core/v1.d.ts';
import type { ObjectRecord, Tables } from '../../../protocol/index.ts';
import { isActive, nodeNameOf } from '../../../read-cluster/pods.ts';

export interface NodeInput {
  readonly name: string;
  readonly record: ObjectRecord;
  readonly pods: readonly ObjectRecord[];
  readonly taints: readonly Taint[];
}

export interface SetInput {
  readonly record: ObjectRecord;
  /** Its Deployment's name, unless that has several ReplicaSets in use. */
  readonly name: string;
  readonly desired: number;
  /** The pods that count: those that are neither terminating nor finished. */
  readonly pods: readonly ObjectRecord[];
}

export interface Inputs {
  readonly nodes: readonly NodeInput[];
  readonly sets: readonly SetInput[];
  readonly unscheduled: readonly ObjectRecord[];
}

const orderOf = ({ resource, object: { metadata } }: ObjectRecord): string =>
  `${resource === 'nodes' ? '' : metadata.creationTimestamp} ${metadata.name}`;

function setsOf(records: readonly ObjectRecord[], pods: readonly ObjectRecord[]): SetInput[] {
  const sets = records
    .map((record) => {
      const { uid, name = '', ownerReferences } = record.object.metadata;
      const owned = pods.filter(({ object }) => object.metadata.ownerReferences?.some((owner) => owner.uid === uid));
      return {
        record,
        name: ownerReferences?.[0]?.name ?? name,
        desired: Number(record.object.spec.replicas),
        pods: owned.filter(isActive),
      };
    })
    // The cluster's own are listed only while they need something.
    .filter(
      (set) =>
        set.desired !== set.pods.length || (set.desired > 0 && set.record.object.metadata.namespace !== 'kube-system'),
    );
  const isShared = (set: SetInput): boolean => sets.some((other) => other !== set && other.name === set.name);
  return sets.map((set) => (isShared(set) ? { ...set, name: set.record.object.metadata.name! } : set));
}

/** Pods are listed oldest first. Nodes that are reserved for the control plane are left out. */
export function inputsOf({ objects }: Tables): Inputs {
  const all = (resource: string): ObjectRecord[] =>
    [...objects.values()].filter((one) => one.resource === resource).sort((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1));
  const pods = all('pods');
  const nodes = all('nodes').map((record): NodeInput => {
    const name = record.object.metadata.name!;
    return {
      name,
      record,
      pods: pods.filter((pod) => nodeNameOf(pod) === name),
      taints: record.object.spec?.taints ?? [],
    };
  });
  return {
    nodes: nodes.filter(({ taints }) => !taints.some(({ key }) => key === 'node-role.kubernetes.io/control-plane')),
    sets: setsOf(all('replicasets'), pods),
    unscheduled: pods.filter(
      (pod) => isActive(pod) && nodeNameOf(pod) === '' && !pod.object.spec.schedulingGates?.length,
    ),
  };
}
