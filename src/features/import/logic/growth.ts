// Estimates what an import's objects grow into when they run.
import type { Container } from 'kubernetes-types/core/v1.d.ts';
import { MAX_PODS } from '../../../protocol/scenarios/topology.ts';
import { controllerOf, type KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { isKind, keyOf, nameOf } from '../../../simulation/cluster/commands/import-objects.ts';
import { expandedSize } from '../../../yaml/expanded-size.ts';
import { containersOf, type Inventory, podSpecOf } from './objects.ts';

/** A pod with more containers and claims than this counts as several. */
const PARTS_PER_POD = 4;
/** This many characters of a pod's spec count as another container. */
const PART_LENGTH = 50_000;

function podsWantedBy(object: KubeObject, nodes: number, areOwnNodes: boolean): number {
  const { kind, spec, status } = object;
  if (kind === 'DaemonSet') return areOwnNodes ? (status?.desiredNumberScheduled ?? nodes) : nodes;
  if (kind === 'Pod' || controllerOf(object)?.kind === 'Deployment') return 0;
  const { replicas, parallelism, completions } = spec.jobTemplate?.spec ?? spec;
  // CronJobs with one pod each seldom run at the same time.
  return Math.max(0, replicas ?? Math.min(parallelism ?? Number(kind !== 'CronJob'), completions ?? Infinity));
}

/** Counts the pods that exist or that the workloads and their autoscalers ask for, whichever is more. */
export function countPods(inventory: Inventory, nodes: number, areOwnNodes = false): number {
  const minimums = new Map<string, number>();
  for (const { metadata, spec } of inventory.ofKind('HorizontalPodAutoscaler'))
    minimums.set(keyOf({ ...spec?.scaleTargetRef, namespace: metadata.namespace }), spec?.minReplicas);
  let [wanted, parts] = [0, 0];
  for (const object of inventory.objects.filter(podSpecOf)) {
    const own = podsWantedBy(object, nodes, areOwnNodes);
    // An autoscaler leaves a workload with no replicas alone.
    const pods = own && Math.max(own, minimums.get(keyOf(nameOf(object))) ?? 0);
    wanted += pods;
    const [spec, claims] = [podSpecOf(object)!, object.spec.volumeClaimTemplates ?? []];
    parts += pods * (containersOf(spec).length + claims.length + Math.floor(expandedSize(spec) / PART_LENGTH));
  }
  return Math.max(inventory.ofKind('Pod').length, wanted, Math.floor(parts / PARTS_PER_POD));
}

/** Adds up the lengths of a container's variables and arguments, with each `$(NAME)` in them replaced. */
export function substitutedLength({ env = [], command = [], args = [] }: Container): number {
  const lengths = new Map<string, number>();
  const lengthOf = (text: string): number =>
    [...text.matchAll(/\$\(([^()]+)\)/g)].reduce((sum, [, name]) => sum + (lengths.get(name!) ?? 0), text.length);
  const variables = env.map(({ name, value = ' ' }) => lengths.set(name, lengthOf(value)).get(name)!);
  return [...variables, ...[...command, ...args].map(lengthOf)].reduce((sum, length) => sum + length, 0);
}

/** Whether the simulated API server would reject an object for a number of pods that a real one accepts. */
export const asksTooMuch = (object: KubeObject): boolean =>
  isKind(object, object.kind) &&
  ['replicas', 'maxReplicas', 'parallelism', 'completions'].some((field) => object.spec?.[field] > MAX_PODS);
