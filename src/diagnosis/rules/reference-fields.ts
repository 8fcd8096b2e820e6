// Every field that names another object.
import { memoized } from '../../protocol/collections.ts';
import type { ObjectName } from '../../protocol/commands/import.ts';
import { conditionOf } from '../../read-cluster/objects.ts';
import type { KubeObject } from '../../simulation/apimachinery/meta.ts';
import type { Cluster } from '../cluster.ts';
import type { Mistake, Side } from '../model.ts';
import { listOf, routesIn } from '../routes.ts';
import { at, inPod } from '../sides.ts';
import { placedContainers, type Reference, referencesOf } from '../spec/references.ts';
import { routeSymptom } from '../symptoms.ts';
import { refusalOf, type Workload, workloadsIn } from '../workloads.ts';
import { blockedBy } from './keys.ts';
import { claimsIn } from './storage.ts';

/** A field that names another object. */
export interface ReferenceField extends Pick<Mistake, 'symptom' | 'affects' | 'detail'> {
  readonly user: KubeObject;
  readonly side: Side;
  readonly wanted: ObjectName;
  /** For a ConfigMap or a Secret, the keys that are needed. */
  readonly keys?: readonly string[];
  /** Whether it's no mistake if nothing like the object exists, because things work without it or others supply it. */
  readonly isOptional?: boolean | undefined;
  /** Set if the reference has a field for the namespace, or for the kind. */
  readonly namespaceSide?: Side | undefined;
  readonly kindSide?: Side;
}

/** A mount with a `subPath` needs that key too. */
function neededKeys({ keys, field: [list, index] }: Reference, { spec }: Workload): readonly string[] {
  if (keys.length > 0 || list !== 'volumes') return keys;
  return placedContainers(spec)
    .flatMap(({ volumeMounts = [] }) => volumeMounts)
    .flatMap(({ name, subPath }) => (subPath && name === spec.volumes![Number(index)].name ? subPath : []));
}

function* podUses(cluster: Cluster, workload: Workload): Generator<ReferenceField> {
  const { object: user, spec, namespace } = workload;
  const templates: KubeObject[] = user.spec.volumeClaimTemplates ?? [];
  for (const reference of referencesOf(spec)) {
    const { kind, name, field, optional } = reference;
    // A StatefulSet's claim template replaces a volume with its name.
    if (
      field[0] === 'volumes' &&
      templates.some(({ metadata }) => metadata?.name === spec.volumes![Number(field[1])].name)
    )
      continue;
    const isOptional = optional === true || field[0] === 'imagePullSecrets';
    const keys = kind === 'PersistentVolumeClaim' ? undefined : neededKeys(reference, workload);
    if (optional && !cluster.get(kind, namespace, name)) continue;
    yield {
      user,
      side: inPod(workload, field.join('.')),
      wanted: { kind, namespace, name },
      keys,
      isOptional,
      ...(!isOptional && blockedBy(workload, name)),
    };
  }
  const { serviceAccountName: name = 'default' } = spec;
  const detail = refusalOf(cluster, workload);
  if (name !== 'default')
    yield {
      user,
      side: inPod(workload, 'serviceAccountName'),
      wanted: { kind: 'ServiceAccount', namespace, name },
      symptom: detail ? 'noPods' : undefined,
      detail,
    };
}

function* routeUses(cluster: Cluster): Generator<ReferenceField> {
  for (const route of routesIn(cluster)) {
    const { object: user, field, namespace, name } = route;
    const wanted = { kind: 'Service', namespace, name };
    yield {
      user,
      side: { ...at(user, `${field}.name`), label: 'service' },
      wanted,
      symptom: routeSymptom(cluster, route),
    };
  }
  for (const user of cluster.own('Ingress')) {
    const {
      spec: { ingressClassName, tls } = {},
      metadata: { namespace, annotations },
    } = user;
    if (ingressClassName && ingressClassName !== 'nginx')
      yield {
        user,
        side: at(user, 'spec.ingressClassName'),
        wanted: { kind: 'IngressClass', name: ingressClassName },
        symptom: routeSymptom(cluster, user),
      };
    if (/cert-manager|tls-acme/.test(Object.keys(annotations ?? {}).join())) continue;
    for (const [i, { secretName: name }] of listOf<{ secretName?: string }>(tls).entries())
      if (name)
        yield {
          user,
          side: at(user, `spec.tls.${i}.secretName`),
          wanted: { kind: 'Secret', namespace, name },
          keys: ['tls.crt'],
          isOptional: true,
        };
  }
  for (const user of cluster.own('HTTPRoute'))
    for (const [i, parent] of listOf<Partial<ObjectName>>(user.spec?.parentRefs).entries()) {
      const { kind = 'Gateway', namespace = user.metadata.namespace, name } = parent;
      const [side, namespaceSide] = ['name', 'namespace'].map((field) => at(user, `spec.parentRefs.${i}.${field}`));
      if (kind === 'Gateway')
        yield {
          user,
          side,
          namespaceSide,
          wanted: { kind, namespace, name: String(name) },
          symptom: routeSymptom(cluster, user),
        };
    }
}

function* bindingUses(cluster: Cluster): Generator<ReferenceField> {
  for (const user of cluster.own('RoleBinding', 'ClusterRoleBinding')) {
    const { roleRef: role = {}, subjects, metadata } = user;
    const wanted = {
      kind: role.kind,
      name: role.name,
      namespace: role.kind === 'Role' ? metadata.namespace : undefined,
    };
    yield {
      user,
      side: { ...at(user, 'roleRef.name'), label: 'roleRef' },
      kindSide: at(user, 'roleRef.kind'),
      wanted,
      isOptional: role.kind !== 'Role' || metadata.namespace === 'kube-system',
    };
    for (const [i, { kind, name, namespace = metadata.namespace }] of listOf<ObjectName>(subjects).entries())
      if (kind === 'ServiceAccount' && name !== 'default')
        yield {
          user,
          side: at(user, `subjects.${i}.name`),
          namespaceSide: at(user, `subjects.${i}.namespace`),
          wanted: { kind, namespace, name },
          isOptional: true,
        };
  }
}

export const SCALABLE = ['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController'];

function* otherUses(cluster: Cluster): Generator<ReferenceField> {
  for (const user of cluster.own('HorizontalPodAutoscaler')) {
    const { kind = '', name = '' } = user.spec?.scaleTargetRef ?? {};
    const able = conditionOf(user, 'AbleToScale');
    const [side, kindSide] = ['name', 'kind'].map((field) => at(user, `spec.scaleTargetRef.${field}`));
    const shown = able?.status === 'False' && ({ symptom: 'noScaling', detail: able.message } as const);
    if (/^(deployment|statefulset|replica|pod|service)/i.test(kind))
      yield {
        user,
        side: { ...side, label: 'target' },
        kindSide,
        wanted: { kind, namespace: user.metadata.namespace, name },
        ...shown,
      };
  }
  for (const { claim, source: user, at: inClaim, effects } of claimsIn(cluster)) {
    const { storageClassName, volumeName } = claim.spec;
    const hasVolumes =
      cluster.own('PersistentVolume').some(({ status }) => status?.phase !== 'Bound') ||
      cluster.own('PersistentVolume').some(({ spec }) => spec?.storageClassName === storageClassName);
    if (volumeName)
      yield { user, side: inClaim('volumeName'), wanted: { kind: 'PersistentVolume', name: volumeName }, ...effects };
    else if (storageClassName && !hasVolumes)
      yield {
        user,
        side: inClaim('storageClassName'),
        wanted: { kind: 'StorageClass', name: storageClassName },
        ...effects,
      };
  }
}

export const referenceFieldsIn = memoized((cluster: Cluster): ReferenceField[] => [
  ...workloadsIn(cluster).flatMap((one) => [...podUses(cluster, one)]),
  ...routeUses(cluster),
  ...bindingUses(cluster),
  ...otherUses(cluster),
]);
