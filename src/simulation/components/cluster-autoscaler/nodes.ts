import type { Node, Pod, Taint } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { isNodeReady } from '../../kinds/core/node/conditions.ts';
import { podRequests, resourcesOf } from '../../kinds/core/pod/requests.ts';

export type NodeObject = Typed<Node>;

/** The taint on a node that's being removed. Its value is the time it was added, in Unix seconds. */
const TO_BE_DELETED = 'ToBeDeletedByClusterAutoscaler';
const DISABLED = 'cluster-autoscaler.kubernetes.io/scale-down-disabled';
const HOSTNAME = 'kubernetes.io/hostname';

export const isClosing = ({ spec }: NodeObject): boolean =>
  spec?.taints?.some(({ key }) => key === TO_BE_DELETED) === true;
export const isKept = ({ metadata }: NodeObject): boolean => metadata.annotations?.[DISABLED] === 'true';

/** Returns the node's taints with the deletion taint set to `closedAtSeconds` (Unix time), or removed if undefined. */
export function taintsWhen({ spec }: NodeObject, closedAtSeconds: number | undefined): readonly Taint[] {
  const others = (spec?.taints ?? []).filter(({ key }) => key !== TO_BE_DELETED);
  if (closedAtSeconds === undefined) return others;
  return [...others, { key: TO_BE_DELETED, value: String(closedAtSeconds), effect: 'NoSchedule' }];
}

/** Matches taints that reflect a node's temporary state. */
const isPassing = (key: string): boolean =>
  key === TO_BE_DELETED || /^node\.(cloudprovider\.)?kubernetes\.io\//.test(key);

/** Returns whether the node can accept pods: it's Ready and has no temporary taints. */
export const isOpen = (node: NodeObject): boolean =>
  isNodeReady(node) && !(node.spec?.taints ?? []).some(({ key }) => isPassing(key));

/** Builds a template for a new node, based on an existing one. */
export function nodeLike({ apiVersion, kind, metadata, spec, status }: NodeObject, name: string): NodeObject {
  return {
    apiVersion,
    kind,
    metadata: { name, labels: { ...metadata.labels, [HOSTNAME]: name } },
    spec: { taints: (spec?.taints ?? []).filter(({ key }) => !isPassing(key)) },
    status: { capacity: status?.capacity, allocatable: status?.allocatable },
  };
}

/**
 * Returns the percentage of the node's CPU or memory that pods request, whichever is higher. Source: kubernetes
 * autoscaler v1.32 cluster-autoscaler/simulator/utilization/info.go, Calculate.
 */
export function utilisationOf({ status }: NodeObject, pods: readonly Typed<Pod>[]): number {
  const { milliCpu, memoryBytes } = resourcesOf(status?.allocatable);
  const requests = pods.map(({ spec }) => podRequests(spec!));
  const share = (asked: number, of: number): number => (of === 0 ? 0 : (100 * asked) / of);
  return Math.max(
    share(
      requests.reduce((sum, one) => sum + one.milliCpu, 0),
      milliCpu,
    ),
    share(
      requests.reduce((sum, one) => sum + one.memoryBytes, 0),
      memoryBytes,
    ),
  );
}
