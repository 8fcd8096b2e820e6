import type { LabelSelector } from 'kubernetes-types/meta/v1.d.ts';
import type { PodSpec, Taint, TopologySpreadConstraint } from 'kubernetes-types/core/v1.d.ts';
import {
  controllerOf,
  type HeadlessCluster,
  type KubeObject,
  matchesNodeAffinity,
  type NodeObject,
  tolerationsTolerateTaint,
  ZONE_LABEL,
} from '../../../session/index.ts';
import { podsPerNode } from './capacity.ts';
import { combine, patchOf } from './change.ts';
import { isSingleInstance, sharesSingleWriterClaim } from './single-instance.ts';
import type { Fix } from './types.ts';
import { HOSTNAME_LABEL } from './workloads.ts';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PLACE_LABELS = [ZONE_LABEL, HOSTNAME_LABEL];

export const zoneOf = ({ metadata }: KubeObject): string | undefined => metadata.labels?.[ZONE_LABEL];

/** The nodes that a pod's selector, affinity, tolerations and size allow. Ignores the taints that a failure adds. */
export function nodesFor(cluster: HeadlessCluster, spec: PodSpec): NodeObject[] {
  const allows = (taint: Taint): boolean =>
    taint.effect === 'PreferNoSchedule' ||
    taint.key.startsWith('node.kubernetes.io/') ||
    tolerationsTolerateTaint(spec.tolerations, taint);
  return (cluster.objects('nodes') as NodeObject[]).filter(
    (node) => matchesNodeAffinity(spec, node) && podsPerNode(spec, node) > 0 && (node.spec?.taints ?? []).every(allows),
  );
}

export const zoneCount = (nodes: readonly KubeObject[]): number =>
  new Set(nodes.flatMap((node) => zoneOf(node) ?? [])).size;

/** The spec without its rules about zones and hostnames, and the patch that removes them. */
function unpin(spec: PodSpec): { readonly spec: PodSpec; readonly before: object; readonly after: object } {
  const selector = Object.entries(spec.nodeSelector ?? {});
  const pins = selector.filter(([key]) => PLACE_LABELS.includes(key));
  const terms = spec.affinity?.nodeAffinity?.[REQUIRED]?.nodeSelectorTerms ?? [];
  const rest = terms.map((term) => ({
    ...term,
    matchExpressions: (term.matchExpressions ?? []).filter(({ key }) => !PLACE_LABELS.includes(key)),
  }));
  const isPinned = terms.some(({ matchExpressions }) =>
    matchExpressions?.some(({ key }) => PLACE_LABELS.includes(key)),
  );
  // Terms are alternatives, so one that no longer requires anything allows every node.
  const isFree = rest.some(
    ({ matchExpressions, matchFields = [] }) => matchExpressions.length + matchFields.length === 0,
  );
  const affinity = (required: object | null) => isPinned && { affinity: { nodeAffinity: { [REQUIRED]: required } } };
  const nodeSelector = (entries: (readonly [string, unknown])[]) =>
    pins.length > 0 && { nodeSelector: Object.fromEntries(entries) };
  return {
    spec: {
      ...spec,
      nodeSelector: Object.fromEntries(selector.filter((entry) => !pins.includes(entry))),
      affinity: isFree || terms.length === 0 ? {} : { nodeAffinity: { [REQUIRED]: { nodeSelectorTerms: rest } } },
    },
    before: { ...nodeSelector(pins), ...affinity({ nodeSelectorTerms: terms }) },
    after: {
      ...nodeSelector(pins.map(([key]) => [key, null])),
      ...affinity(isFree ? null : { nodeSelectorTerms: rest }),
    },
  };
}

/**
 * Spreads pods over the zones of the nodes, or over the nodes if they are in one zone. `nodeTaintsPolicy` lets a
 * replacement start while a zone is down, and `matchLabelKeys` keeps a rollout's old pods out of the count.
 */
export const spreadConstraint = (
  nodes: readonly KubeObject[],
  kind: string,
  labelSelector: LabelSelector,
): TopologySpreadConstraint => ({
  maxSkew: 1,
  topologyKey: zoneCount(nodes) > 1 ? ZONE_LABEL : HOSTNAME_LABEL,
  whenUnsatisfiable: 'DoNotSchedule',
  nodeTaintsPolicy: 'Honor',
  labelSelector,
  ...(kind === 'Deployment' && { matchLabelKeys: ['pod-template-hash'] }),
});

/** An HPA would undo a change to `replicas`. */
function autoscalerFixes(cluster: HeadlessCluster, { kind, metadata }: KubeObject): Fix[] {
  return cluster
    .objects('horizontalpodautoscalers')
    .filter(({ metadata: { namespace }, spec: { scaleTargetRef: target, minReplicas = 1 } }) => {
      return (
        namespace === metadata.namespace && target.kind === kind && target.name === metadata.name && minReplicas < 2
      );
    })
    .map((autoscaler) => {
      const { minReplicas, maxReplicas } = autoscaler.spec;
      const maximum = (value: number) => maxReplicas < 2 && { maxReplicas: value };
      return patchOf(
        'replicas',
        autoscaler,
        { minReplicas, ...maximum(maxReplicas) },
        { minReplicas: 2, ...maximum(2) },
      );
    });
}

/**
 * Gives a Deployment or StatefulSet at least two replicas in different zones, or on different nodes if there is only
 * one zone. It removes a rule that pins the pods to one zone or node. Undefined if they can't run in two places,
 * if a second replica isn't safe, or if an operator would undo the change.
 */
export function spreadFix(cluster: HeadlessCluster, workload: KubeObject, pod: KubeObject): Fix | undefined {
  const { kind } = workload;
  const { replicas, selector, template } = workload.spec;
  // The pod and its containers have the requests that the API server adds by default.
  const spec: PodSpec = { ...template.spec, containers: pod.spec.containers, resources: pod.spec.resources };
  if ((kind !== 'Deployment' && kind !== 'StatefulSet') || spec.nodeName) return undefined;
  if (controllerOf(workload) || sharesSingleWriterClaim(cluster, workload)) return undefined;
  if (replicas < 2 && isSingleInstance(cluster, pod, workload)) return undefined;
  const unpinned = unpin(spec);
  const [allowed, possible] = [nodesFor(cluster, spec), nodesFor(cluster, unpinned.spec)];
  const isPinned = zoneCount(allowed) < 2 && (allowed.length < 2 || zoneCount(possible) > 1);
  const nodes = isPinned ? possible : allowed;
  if (nodes.length < 2) return undefined;
  const constraint = spreadConstraint(nodes, kind, selector);
  const old = spec.topologySpreadConstraints?.find(({ topologyKey }) => topologyKey === constraint.topologyKey);
  const part = (count: number, pins: object, one: TopologySpreadConstraint | undefined) => ({
    ...(replicas < 2 && { replicas: count }),
    template: { spec: { ...(isPinned && pins), topologySpreadConstraints: one && [one] } },
  });
  // A StatefulSet of two would lose its majority with either pod.
  const wanted = kind === 'StatefulSet' ? 3 : 2;
  const [before, after] = [part(replicas, unpinned.before, old), part(wanted, unpinned.after, constraint)];
  const spread = constraint.topologyKey === ZONE_LABEL ? 'spread-zones' : 'spread-nodes';
  const change = patchOf(replicas < 2 ? 'replicas' : spread, workload, before, after);
  const autoscalers = isSingleInstance(cluster, pod, workload) ? [] : autoscalerFixes(cluster, workload);
  if (autoscalers.length === 0) return change;
  // The manifest leaves `replicas` to the HPA. The command still sets it, because the HPA may have no metrics.
  const shown = patchOf(change.kind, workload, { template: before.template }, { template: after.template });
  return combine([...autoscalers, { ...shown, commands: change.commands }]);
}
