import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { type ClusterShape, IMPORT_LIMITS } from './types.ts';
import { type NodeSpec, workers } from '../../../protocol/scenarios/topology.ts';
import { value } from '../../../simulation/apimachinery/quantity.ts';
import { isQualifiedName, isValidLabelValue } from '../../../simulation/apimachinery/validation.ts';
import { ZONE_LABEL } from '../../../simulation/apimachinery/well-known.ts';
import { isKind } from '../../../simulation/cluster/commands/import-objects.ts';
import { containersOf, type Inventory, podSpecOf } from './objects.ts';

/** The values that a workload accepts for each node label. */
type Requirements = ReadonlyMap<string, readonly string[]>;

function requirementsOf({ nodeSelector = {}, affinity }: PodSpec): Requirements {
  const [term] = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const expressions = (term?.matchExpressions ?? []).filter(
    ({ operator }) => operator === 'In' || operator === 'Exists',
  );
  const pairs: (readonly [key: string, values: readonly string[]])[] = [
    ...expressions.map(({ key = '', values = ['true'] }) => [key, values] as const),
    ...Object.entries(nodeSelector).map(([key, wanted]) => [key, [wanted]] as const),
  ];
  const isValid = ([key, values]: (typeof pairs)[number]): boolean =>
    isQualifiedName(key).length === 0 && values.every((one) => isValidLabelValue(one).length === 0);
  return new Map(pairs.filter(isValid));
}

/** Labels that every simulated node already has. */
const DEFAULT_LABELS: ReadonlyMap<string, string> = new Map([
  ['kubernetes.io/os', 'linux'],
  ['beta.kubernetes.io/os', 'linux'],
  ['kubernetes.io/arch', 'amd64'],
]);

/** Groups the workloads' label requirements into as few sets of labels as a first fit finds. */
function poolsFor(all: readonly Requirements[]): Map<string, string>[] {
  const pools = [new Map<string, string>()];
  for (const requirements of all) {
    const wanted = [...requirements].filter(
      ([key, values]) =>
        key !== ZONE_LABEL && key !== 'kubernetes.io/hostname' && !values.includes(DEFAULT_LABELS.get(key) ?? '\n'),
    );
    let pool = pools.find((one) => wanted.every(([key, values]) => !one.has(key) || values.includes(one.get(key)!)));
    if (!pool) pools.push((pool = new Map<string, string>()));
    for (const [key, values] of wanted) if (!pool.has(key)) pool.set(key, values[0]);
  }
  return pools;
}

/** Extended resources such as GPUs. Each node gets enough for all pods, because the files don't say how many it has. */
function devicesFor(workloads: readonly { spec: PodSpec; replicas: number }[]): Record<string, string> {
  const totals = new Map<string, number>();
  for (const { spec, replicas } of workloads)
    for (const { resources } of containersOf(spec))
      for (const [name, amount] of Object.entries(resources?.limits ?? {}))
        if (name.includes('/') && isQualifiedName(name).length === 0)
          totals.set(name, (totals.get(name) ?? 0) + Math.max(value(amount) * replicas, 1));
  return Object.fromEntries([...totals].map(([name, total]) => [name, String(Math.min(total, 1_000_000))]));
}

/**
 * The nodes of a shape, with the zone names, labels and devices that the workloads ask for. Workloads that ask for
 * different values of one label get a pool of that shape each. What is made up is reported as added.
 */
export function nodesOfShape(
  { nodes: count, zones, cpu, memory }: ClusterShape,
  inventory: Inventory,
  reportsZones = false,
): NodeSpec[] {
  const workloads = inventory.objects.flatMap((object) => {
    const spec = isKind(object, 'DaemonSet', 'ReplicaSet') ? undefined : podSpecOf(object);
    const isDerived = object.metadata.ownerReferences?.some((owner) => isKind(owner, owner.kind));
    return spec && !isDerived ? [{ spec, replicas: object.spec.replicas ?? 1 }] : [];
  });
  const requirements = workloads.map(({ spec }) => requirementsOf(spec));
  const named = requirements.flatMap((one) => one.get(ZONE_LABEL) ?? []).filter((zone) => zone !== '');
  const usual = Array.from({ length: zones }, (_, i) => `zone-${i < 26 ? String.fromCharCode(97 + i) : i + 1}`);
  const invent = (kind: string, pairs: Iterable<[string, string]>): [string, string][] =>
    [...pairs].filter((pair) => inventory.invent({ kind, name: pair.join('=') }));
  const ownZones = [...new Set(named)]
    .slice(0, zones)
    .filter((zone) => !reportsZones || inventory.invent({ kind: 'Node label', name: `${ZONE_LABEL}=${zone}` }));
  const zoneNames = [...new Set([...ownZones, ...usual])].slice(0, zones);
  const pools = poolsFor(requirements)
    .slice(0, Math.floor(IMPORT_LIMITS.nodes / count))
    .map((labels) => new Map(invent('Node label', labels)))
    .filter((labels, index) => index === 0 || labels.size > 0);
  const devices = Object.fromEntries(invent('Node resource', Object.entries(devicesFor(workloads))));
  const nodes = pools.flatMap((labels, index) =>
    workers({ count, zones: zoneNames, cpu, memory, firstIndex: index * count + 1 }).nodes.map((node) => ({
      ...node,
      ...(labels.size > 0 ? { labels: Object.fromEntries(labels) } : {}),
      ...(Object.keys(devices).length > 0 ? { allocatable: devices } : {}),
    })),
  );
  for (const { name } of nodes.slice(count)) inventory.added.push({ kind: 'Node', name });
  return nodes;
}
