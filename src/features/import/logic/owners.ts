import type { OwnerReference } from 'kubernetes-types/meta/v1.d.ts';
import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { controllerOf, type KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { isKind, keyOf, POD_OWNERS } from '../../../simulation/cluster/commands/import-objects.ts';
import type { Inventory } from './objects.ts';

type Labels = Readonly<Record<string, string>>;

/** Labels that a controller adds to each pod, and that aren't in its template. */
const POD_LABEL = /^(controller-revision-hash|pod-template-generation|(statefulset|apps)\.kubernetes\.io\/)/;

/**
 * Adds the controllers that pods name but the files don't have, so that the pods are replaced after a failure. For
 * example, `kubectl cluster-info dump` has no StatefulSets.
 */
export function inferOwners(inventory: Inventory, nodeCount: number): void {
  const groups = new Map<string, KubeObject[]>();
  for (const pod of inventory.ofKind('Pod')) {
    const [owner, { namespace }] = [controllerOf(pod), pod.metadata];
    if (!pod.spec || !owner || !isKind(owner, ...POD_OWNERS) || inventory.get(owner.kind, namespace, owner.name))
      continue;
    const key = keyOf({ ...owner, namespace });
    groups.set(key, [...(groups.get(key) ?? []), pod]);
  }
  for (const pods of groups.values()) {
    const { apiVersion, kind, name } = controllerOf(pods[0])!;
    const labels = commonLabels(pods);
    const spec = specOf(controllerOf(pods[0])!, pods, labels, inventory);
    if (kind === 'DaemonSet' && pods.length < nodeCount) keepToNodes(spec.template.spec, pods);
    inventory.ensure({ apiVersion, kind, metadata: { name, namespace: pods[0].metadata.namespace, labels }, spec });
  }
}

const commonLabels = ([first, ...others]: readonly KubeObject[]): Labels =>
  Object.fromEntries(
    Object.entries(first.metadata.labels ?? {}).filter(
      ([key, value]) => !POD_LABEL.test(key) && others.every(({ metadata }) => metadata.labels?.[key] === value),
    ),
  );

const copy = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

function specOf(
  owner: OwnerReference,
  pods: readonly KubeObject[],
  labels: Labels,
  inventory: Inventory,
): KubeObject['spec'] {
  const [{ metadata, spec: podSpec }] = pods;
  const { nodeName: _node, hostname: _hostname, subdomain, ...spec } = copy<PodSpec>(podSpec);
  const common = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } };
  const replicas = pods.length;
  if (owner.kind === 'ReplicationController') return { ...common, selector: labels, replicas };
  if (owner.kind === 'StatefulSet')
    return {
      ...common,
      replicas: lastOrdinal(pods) + 1,
      serviceName: subdomain,
      ...takeClaimTemplates(spec, metadata.name!),
    };
  if (owner.kind === 'DaemonSet') {
    // The DaemonSet controller replaced the node affinity with one for this pod's node.
    delete spec.affinity?.nodeAffinity;
    return common;
  }
  const hash = { 'pod-template-hash': labels['pod-template-hash'] ?? '' };
  const deploymentName = owner.name.slice(0, -hash['pod-template-hash'].length - 1);
  const { selector, template } = copy(inventory.get('Deployment', metadata.namespace, deploymentName)?.spec ?? {});
  if (!selector || !template?.metadata) return { ...common, replicas };
  template.metadata.labels = { ...template.metadata.labels, ...hash };
  return { replicas, template, selector: { ...selector, matchLabels: { ...selector.matchLabels, ...hash } } };
}

function keepToNodes(spec: PodSpec, pods: readonly KubeObject[]): void {
  const nodeSelectorTerms = pods
    .filter((pod) => pod.spec.nodeName)
    .map((pod) => ({ matchFields: [{ key: 'metadata.name', operator: 'In', values: [pod.spec.nodeName] }] }));
  if (nodeSelectorTerms.length > 0)
    spec.affinity = {
      ...spec.affinity,
      nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
    };
}

const lastOrdinal = (pods: readonly KubeObject[]): number =>
  pods.reduce((last, { metadata }) => Math.max(last, Number(/\d{1,4}$/.exec(metadata.name ?? '')?.[0] ?? 0)), 0);

/** Moves the volumes whose claims are named after the pod from the spec to claim templates. */
function takeClaimTemplates(spec: PodSpec, podName: string): { volumeClaimTemplates: object[] } {
  const own = (spec.volumes ?? []).filter((one) => one.persistentVolumeClaim?.claimName === `${one.name}-${podName}`);
  spec.volumes = spec.volumes?.filter((volume) => !own.includes(volume));
  return { volumeClaimTemplates: own.map(({ name }) => ({ metadata: { name }, spec: placeholderClaimSpec() })) };
}

export const placeholderClaimSpec = (isShared = false): object => ({
  accessModes: [isShared ? 'ReadWriteMany' : 'ReadWriteOnce'],
  resources: { requests: { storage: '1Gi' } },
});
