import type { Node } from 'kubernetes-types/core/v1.d.ts';
import { node as nodeSchema } from '../../../protocol/scenarios/topology-file.ts';
import type { NodeSpec, Topology } from '../../../protocol/scenarios/topology.ts';
import type { KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { value } from '../../../simulation/apimachinery/quantity.ts';
import { ZONE_LABEL } from '../../../simulation/apimachinery/well-known.ts';
import { nameOf } from '../../../simulation/cluster/commands/import-objects.ts';
import type { Inventory } from './objects.ts';
import { IMPORTED_CLUSTER } from './types.ts';

const REGION_LABEL = 'topology.kubernetes.io/region';

/** Every simulated node is in a zone. This one is for nodes without a zone label, which don't get one. */
const NO_ZONE = 'default-zone';

/** Controllers set these from a node's conditions, so the copy gets its own. */
const CONDITION_TAINT = /^node\.(cloudprovider\.)?kubernetes\.io\//;

/** Machines that every simulated cluster has. */
const RESERVED_NAMES: readonly string[] = ['users', 'outside'];

/**
 * Takes the Node objects out of the inventory and returns them as machines. A node that must be cordoned, or lose
 * the zone label that its kubelet adds, stays in the inventory as a patch.
 */
export function takeNodes(inventory: Inventory): NodeSpec[] {
  return inventory.ofKind('Node').flatMap((object) => {
    inventory.delete(object);
    const spec = specOf(object as Node);
    const problem = problemWith(spec);
    if (problem !== undefined) {
      inventory.problems.push({ object: nameOf(object), message: problem });
      return [];
    }
    const conditions = (object as Node).status?.conditions ?? [];
    const isNotReady = conditions.some(({ type, status }) =>
      type === 'Ready' ? status !== 'True' : /Pressure$/.test(type) && status === 'True',
    );
    if (isNotReady) inventory.limit('node-not-ready', object);
    const unschedulable = isNotReady || object.spec?.unschedulable === true;
    const absent = [ZONE_LABEL, REGION_LABEL].filter((key) => spec.labels?.[key] === undefined);
    if (unschedulable || absent.length > 0) inventory.set(patchOf(spec.name, unschedulable, absent));
    return [spec];
  });
}

const patchOf = (name: string, unschedulable: boolean, absentLabels: readonly string[]): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: Object.fromEntries(absentLabels.map((key) => [key, null as never])) },
  spec: { unschedulable },
});

function specOf({ metadata, spec, status }: Node): NodeSpec {
  const { name = '', labels = {} } = metadata!;
  const { allocatable = status?.capacity ?? {}, capacity = allocatable } = status ?? {};
  const taints = (spec?.taints ?? []).filter(({ key }) => !CONDITION_TAINT.test(key));
  return {
    name,
    zone: labels[ZONE_LABEL] || labels['failure-domain.beta.kubernetes.io/zone'] || NO_ZONE,
    cpu: capacity.cpu,
    memory: capacity.memory,
    pods: value(allocatable.pods ?? '110'),
    ...(value(capacity['ephemeral-storage'] ?? '0') > 0 ? { disk: capacity['ephemeral-storage'] } : {}),
    allocatable: Object.fromEntries(Object.entries(allocatable).filter(([, amount]) => value(amount) > 0)),
    labels,
    taints: taints.map(({ timeAdded: _, ...taint }) => taint) as NodeSpec['taints'],
  };
}

function problemWith(spec: NodeSpec): string | undefined {
  if (!spec.cpu || !spec.memory) return 'status.capacity needs cpu and memory.';
  if (RESERVED_NAMES.includes(spec.name)) return 'Kubeglass uses this name for a machine of its own. Rename the node.';
  const [issue] = nodeSchema.safeParse(spec).error?.issues ?? [];
  return issue && `Kubeglass can't simulate this node's ${issue.path.join('.')}.`;
}

/** The control plane isn't a node, as in a managed cluster, so that the cluster has only the user's nodes and pods. */
export function topologyOf(nodes: readonly NodeSpec[], hasDns: boolean): Topology {
  const isTaken = nodes.some(({ name }) => name === 'control-plane');
  return {
    name: IMPORTED_CLUSTER,
    region: nodes[0].labels?.[REGION_LABEL] || 'region-1',
    controlPlane: { name: isTaken ? 'simulated-control-plane' : 'control-plane', zone: nodes[0].zone, node: false },
    nodes,
    storage: true,
    ...(hasDns ? { dns: true } : {}),
  };
}
