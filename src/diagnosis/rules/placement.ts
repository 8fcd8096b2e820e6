// Constraints that no node meets.
import type { NodeSelectorTerm, Taint } from 'kubernetes-types/core/v1.d.ts';
import { isReady } from '../../read-cluster/objects.ts';
import { parseSchedulerMessage } from '../../read-cluster/scheduler-message.ts';
import { selectorFromLabelSelector } from '../../simulation/apimachinery/labels.ts';
import type { KubeObject } from '../../simulation/apimachinery/meta.ts';
import { findUntoleratedTaint } from '../../simulation/kinds/core/node/taints.ts';
import type { Cluster } from '../cluster.ts';
import type { Assumption, Mistake, Side } from '../model.ts';
import { isSimilar } from '../names.ts';
import { set, at, change, inPod, listText, nameOf, present, remove, rename } from '../sides.ts';
import { serversOf, type Workload, workloadsIn } from '../workloads.ts';
import { labelMismatch, workloadLike } from './selectors.ts';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
type PlacementMistake = Omit<Mistake, 'rule'> | undefined;

const taintsOf = ({ spec }: KubeObject): Taint[] => spec?.taints ?? [];

export const workersIn = (cluster: Cluster): KubeObject[] =>
  cluster.ofKind('Node').filter((node) => !taintsOf(node).some(({ key }) => key.startsWith('node-role.')));

export const nodeAssumption = ({ source }: Cluster): Assumption | undefined =>
  source.files?.hasInventedNodes ? 'nodes' : undefined;

interface Wanted {
  readonly key: string;
  readonly values: readonly string[];
  readonly side: Side;
}

const wantedBy = (terms: readonly NodeSelectorTerm[] = [], sideOf: (path: string) => Side): Wanted[] =>
  (terms[0]?.matchExpressions ?? []).flatMap(({ key, operator, values = [] }, i) =>
    operator === 'In' ? { key, values, side: sideOf(`nodeSelectorTerms.0.matchExpressions.${i}.values.0`) } : [],
  );

function unmatchedLabel(cluster: Cluster, wanted: readonly Wanted[]): PlacementMistake {
  const nodes = cluster.ofKind('Node').map(({ metadata }) => metadata.labels ?? {});
  const found = wanted.find(({ key, values }) => !nodes.some((labels) => values.includes(labels[key])));
  if (!found) return undefined;
  const {
    key,
    values: [value],
    side,
  } = found;
  const others = present(...workersIn(cluster).map(({ metadata }) => metadata.labels?.[key]));
  const meant = others.find((one) => isSimilar(value, one, true));
  const meantKey =
    others.length === 0 &&
    side.field!.at(-1) === key &&
    nodes.flatMap(Object.keys).find((one) => isSimilar(key, one, true));
  return {
    variant: others.length > 0 ? 'value' : 'label',
    values: { name: key, names: listText(others.slice(0, 6)) },
    sides: [side],
    fixes: present(meant && change(side, meant), meantKey && rename(side, meantKey)),
  };
}

function labels(cluster: Cluster, workload: Workload): PlacementMistake {
  const { nodeSelector = {}, affinity } = workload.spec;
  return unmatchedLabel(cluster, [
    ...Object.entries(nodeSelector).map(([key, value]) => ({
      key,
      values: [value],
      side: inPod(workload, 'nodeSelector', key),
    })),
    ...wantedBy(affinity?.nodeAffinity?.[REQUIRED]?.nodeSelectorTerms, (path) =>
      inPod(workload, `affinity.nodeAffinity.${REQUIRED}.${path}`),
    ),
  ]);
}

function taint(cluster: Cluster, workload: Workload): PlacementMistake {
  const { tolerations = [], nodeSelector = {} } = workload.spec;
  const untolerated = (node: KubeObject): Taint | undefined =>
    findUntoleratedTaint(taintsOf(node), tolerations, ({ effect }) => effect !== 'PreferNoSchedule');
  const nodes = [...workersIn(cluster), ...cluster.ofKind('Node')].filter(({ metadata }) =>
    Object.entries(nodeSelector).every(([key, value]) => metadata.labels?.[key] === value),
  );
  if (nodes.length === 0 || !nodes.every(untolerated)) return undefined;
  const { key, value, effect } = untolerated(nodes[0])!;
  if (key.startsWith('node.')) return undefined;
  return {
    variant: 'taint',
    values: { name: `${key}${value ? `=${value}` : ''}:${effect}` },
    sides: [inPod(workload, 'tolerations'), at(nodes[0], 'spec.taints')],
  };
}

/** More replicas than there are nodes or zones, where each can have only one. */
function crowded(
  cluster: Cluster,
  workload: Workload,
  variant: string,
  side: Side,
  key = 'kubernetes.io/hostname',
): PlacementMistake {
  const total = new Set(workersIn(cluster).map(({ metadata }) => metadata.labels?.[key])).size;
  const replicas = at(workload.object, 'spec.replicas');
  return Number(replicas.value) > total
    ? {
        variant,
        values: { total },
        sides: [side, replicas],
        fixes: present(variant === 'hostPort' && remove(side), set(replicas, total)),
      }
    : undefined;
}

function affinity(cluster: Cluster, workload: Workload): PlacementMistake {
  const [{ labelSelector } = {}] = workload.spec.affinity?.podAffinity?.[REQUIRED] ?? [];
  const [selector, path] = [
    selectorFromLabelSelector(labelSelector),
    `affinity.podAffinity.${REQUIRED}.0.labelSelector`,
  ];
  const near = workloadsIn(cluster).filter(({ namespace }) => namespace === workload.namespace);
  if (!labelSelector || near.some((one) => selector.matches(one.labels))) return undefined;
  const { matchLabels = {}, matchExpressions } = labelSelector;
  const meant =
    !matchExpressions &&
    workloadLike(
      matchLabels,
      '',
      near.filter((one) => one !== workload),
    );
  const { sides, fix } = meant
    ? labelMismatch(matchLabels, meant, (key) => inPod(workload, `${path}.matchLabels`, key))
    : { sides: [inPod(workload, path)] };
  return {
    variant: 'affinity',
    values: { selector: String(selector) },
    sides,
    fixes: present(fix),
    assumes: cluster.source.files && 'complete',
  };
}

function topologyKey(cluster: Cluster, workload: Workload): PlacementMistake {
  const side = [`topologySpreadConstraints`, `affinity.podAffinity.${REQUIRED}`]
    .map((path) => inPod(workload, `${path}.0.topologyKey`))
    .find(({ value }) => value && !cluster.ofKind('Node').some(({ metadata }) => metadata.labels?.[value]));
  return side && { variant: 'topologyKey', sides: [side] };
}

function causeOf(cluster: Cluster, workload: Workload): PlacementMistake {
  const kinds = parseSchedulerMessage(workload.trouble!.message).reasons.map(({ kind }) => kind);
  const term = inPod(workload, `affinity.podAntiAffinity.${REQUIRED}.0.topologyKey`);
  const port = serversOf(cluster, workload)
    .flatMap((one) => (one.container.ports ?? []).map((_, i) => one.at(`ports.${i}.hostPort`)))
    .find(({ value }) => value);
  const volumes = cluster
    .own('PersistentVolume')
    .flatMap((volume) =>
      wantedBy(volume.spec.nodeAffinity?.required?.nodeSelectorTerms, (path) =>
        at(volume, `spec.nodeAffinity.required.${path}`),
      ),
    );
  return present(
    labels(cluster, workload),
    kinds.includes('taint') && taint(cluster, workload),
    kinds.includes('disk') && unmatchedLabel(cluster, volumes),
    kinds.includes('antiAffinity') && term.value && crowded(cluster, workload, 'antiAffinity', term, term.value),
    kinds.includes('port') && crowded(cluster, workload, 'hostPort', port ?? inPod(workload, 'hostNetwork')),
    kinds.includes('affinity') && affinity(cluster, workload),
    (kinds.includes('affinity') || kinds.includes('spread')) && topologyKey(cluster, workload),
  )[0];
}

export function* placement(cluster: Cluster): Generator<Mistake> {
  if (!workersIn(cluster).some(isReady)) return;
  for (const workload of workloadsIn(cluster)) {
    const {
      spec: { nodeName },
      object,
      trouble,
    } = workload;
    const common = { rule: 'placement', assumes: nodeAssumption(cluster), affects: [nameOf(object)] } as const;
    const side = inPod(workload, 'nodeName');
    // The scheduler writes a Pod's own `nodeName`.
    if (nodeName && object.kind !== 'Pod' && !cluster.get('Node', undefined, nodeName))
      yield { ...common, variant: 'nodeName', sides: [side], symptom: 'cannotStart', fixes: [remove(side)] };
    const isIdle = object.status?.observedGeneration && object.status.desiredNumberScheduled === 0;
    const cause = isIdle ? labels(cluster, workload) : trouble?.isUnschedulable && causeOf(cluster, workload);
    if (cause) yield { ...common, symptom: isIdle ? 'noPods' : 'pending', ...cause };
  }
}
