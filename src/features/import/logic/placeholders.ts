import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { encodeBase64 } from '../../../simulation/apimachinery/base64.ts';
import type { KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { type Inventory, podSpecOf } from './objects.ts';
import { placeholderClaimSpec } from './owners.ts';
import { referencesOf } from '../../../diagnosis/spec/references.ts';
import { PLACEHOLDER } from './secret-copies.ts';

const BUILT_IN_NAMESPACES: readonly string[] = ['default', 'kube-system', 'kube-public', 'kube-node-lease'];

/**
 * Adds what pods need in order to start and the files don't have, and any other `namespaces`. Objects that the files do
 * have aren't changed.
 */
export function addPlaceholders(inventory: Inventory, namespaces: readonly (string | undefined)[] = []): void {
  const given = new Set(inventory.objects);
  // Pods come first, because only they have the priority's value and the runtime's overhead.
  for (const object of new Set([...inventory.ofKind('Pod'), ...given])) {
    const [spec, { namespace }] = [podSpecOf(object), object.metadata];
    if (!spec) continue;
    for (const { kind, name, optional, keys } of referencesOf(spec)) {
      if (optional || kind === 'PersistentVolumeClaim') continue;
      const target = inventory.ensure({ apiVersion: 'v1', kind, metadata: { name, namespace }, data: {} });
      const value = kind === 'Secret' ? encodeBase64(PLACEHOLDER) : PLACEHOLDER;
      if (!given.has(target)) for (const key of keys) target.data[key] = value;
    }
    for (const needed of objectsFor(spec, namespace)) inventory.ensure(needed);
  }
  addClaims(inventory);
  for (const name of new Set([...inventory.objects.map(({ metadata }) => metadata.namespace), ...namespaces]))
    if (name && !BUILT_IN_NAMESPACES.includes(name))
      inventory.ensure({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
}

function* objectsFor(spec: PodSpec, namespace: string | undefined): Generator<KubeObject> {
  const { serviceAccountName = spec.serviceAccount, priorityClassName, runtimeClassName, overhead } = spec;
  if (serviceAccountName && serviceAccountName !== 'default')
    yield { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: serviceAccountName, namespace } };
  if (priorityClassName && !priorityClassName.startsWith('system-'))
    yield {
      apiVersion: 'scheduling.k8s.io/v1',
      kind: 'PriorityClass',
      metadata: { name: priorityClassName },
      value: spec.priority ?? 0,
      preemptionPolicy: spec.preemptionPolicy,
    };
  if (runtimeClassName)
    yield {
      apiVersion: 'node.k8s.io/v1',
      kind: 'RuntimeClass',
      metadata: { name: runtimeClassName },
      overhead: overhead && { podFixed: overhead },
    };
}

/** A missing claim that several pods use is assumed to be shared storage. */
function addClaims(inventory: Inventory): void {
  const users = new Map<string, { pods: number; replicas: number }>();
  for (const object of inventory.objects)
    for (const { name, persistentVolumeClaim: claim } of podSpecOf(object)?.volumes ?? []) {
      // A StatefulSet's claim template replaces a volume with its name.
      const isTemplate = object.spec.volumeClaimTemplates?.some(({ metadata }: KubeObject) => metadata?.name === name);
      if (!claim?.claimName || isTemplate) continue;
      const key = JSON.stringify({ name: claim.claimName, namespace: object.metadata.namespace });
      const { pods, replicas } = users.get(key) ?? { pods: 0, replicas: 0 };
      const wanted = object.kind === 'DaemonSet' ? Infinity : (object.spec.replicas ?? 1);
      users.set(key, { pods: pods + Number(object.kind === 'Pod'), replicas: Math.max(replicas, wanted) });
    }
  for (const [key, { pods, replicas }] of users) {
    const spec = placeholderClaimSpec(pods > 1 || replicas > 1);
    inventory.ensure({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: JSON.parse(key), spec });
  }
}
