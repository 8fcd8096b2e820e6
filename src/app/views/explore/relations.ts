import { append, memoized } from '../../../protocol/collections.ts';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { matches, selectorOf } from '../../../read-cluster/selectors.ts';

/** How two objects are related. */
export type RelationKind = 'owner' | 'selector' | 'reference' | 'binding';
export const relationKinds: readonly RelationKind[] = ['owner', 'selector', 'reference', 'binding'];

/** An edge between two object keys. `from` is the object that owns, selects, refers to or is bound to `to`. */
export interface Relation {
  readonly kind: RelationKind;
  readonly from: string;
  readonly to: string;
}

/** A reference by name from one object to another. */
interface Pointer {
  readonly kind: RelationKind;
  readonly to: string;
}

type Objects = ReadonlyMap<string, ObjectRecord>;
/** An untyped part of an object, because this file reads fields from forty kinds. */
type Loose = ObjectRecord['object'][string];

/** The objects that a spec refers to by name, cached per version. Owners aren't included: they are found by UID. */
const pointersOf = memoized(({ resource, object }: ObjectRecord): Pointer[] => {
  const { namespace = '' } = object.metadata;
  const spec = (object as Loose).spec ?? {};
  const refer = (target: string, name: unknown, within = namespace): Pointer[] =>
    typeof name === 'string' && name !== ''
      ? [{ kind: 'reference', to: `${target}/${within === '' ? '' : `${within}/`}${name}` }]
      : [];
  const bind = (target: string, name: unknown, within = ''): Pointer[] =>
    refer(target, name, within).map((pointer) => ({ ...pointer, kind: 'binding' }));
  switch (resource) {
    case 'pods':
      return [...podPointers(spec, refer), ...bind('nodes', spec.nodeName)];
    case 'persistentvolumeclaims':
      return [...bind('persistentvolumes', spec.volumeName), ...refer('storageclasses', spec.storageClassName, '')];
    case 'persistentvolumes':
      return refer('storageclasses', spec.storageClassName, '');
    case 'volumeattachments':
      return [...bind('persistentvolumes', spec.source?.persistentVolumeName), ...bind('nodes', spec.nodeName)];
    case 'horizontalpodautoscalers':
      return refer(`${String(spec.scaleTargetRef?.kind).toLowerCase()}s`, spec.scaleTargetRef?.name);
    case 'ingresses':
      return [
        ...backends(spec).flatMap((name) => refer('services', name)),
        ...refer('ingressclasses', spec.ingressClassName, ''),
      ];
    case 'gateways':
      return refer('gatewayclasses', spec.gatewayClassName, '');
    case 'httproutes':
      return [
        ...listOf(spec.parentRefs).flatMap((one) => refer('gateways', one.name, one.namespace)),
        ...listOf(spec.rules).flatMap((rule) =>
          listOf(rule.backendRefs).flatMap((one) => refer('services', one.name, one.namespace)),
        ),
      ];
    case 'statefulsets':
      return refer('services', spec.serviceName);
    case 'rolebindings':
    case 'clusterrolebindings':
      return bindingPointers(object as Loose, namespace, refer);
    default:
      return [];
  }
});

/** Reads a list from a custom resource, whose schema may allow any value there. */
const listOf = (value: unknown): readonly Loose[] => (Array.isArray(value) ? value.filter(Boolean) : []);

type Refer = (target: string, name: unknown, within?: string) => Pointer[];

function podPointers(spec: Loose, refer: Refer): Pointer[] {
  const containers: Loose[] = [...(spec.initContainers ?? []), ...(spec.containers ?? [])];
  const volumes: Loose[] = (spec.volumes ?? []).flatMap((volume: Loose) => [
    volume,
    ...(volume.projected?.sources ?? []),
  ]);
  const env: Loose[] = containers.flatMap((container) => [
    ...(container.envFrom ?? []),
    ...(container.env ?? []).map((one: Loose) => one.valueFrom ?? {}),
  ]);
  const found = [
    ...volumes.flatMap(({ configMap, secret, persistentVolumeClaim }) => [
      ...refer('configmaps', configMap?.name),
      ...refer('secrets', secret?.secretName ?? secret?.name),
      ...refer('persistentvolumeclaims', persistentVolumeClaim?.claimName),
    ]),
    ...env.flatMap(({ configMapRef, secretRef, configMapKeyRef, secretKeyRef }) => [
      ...refer('configmaps', (configMapRef ?? configMapKeyRef)?.name),
      ...refer('secrets', (secretRef ?? secretKeyRef)?.name),
    ]),
    ...refer('serviceaccounts', spec.serviceAccountName),
    ...(spec.priorityClassName ? refer('priorityclasses', spec.priorityClassName, '') : []),
  ];
  return [...new Map(found.map((pointer) => [pointer.to, pointer])).values()];
}

function backends(spec: Loose): unknown[] {
  const paths: Loose[] = (spec.rules ?? []).flatMap((rule: Loose) => rule.http?.paths ?? []);
  return [...new Set([spec.defaultBackend?.service?.name, ...paths.map((path) => path.backend?.service?.name)])];
}

function bindingPointers(object: Loose, namespace: string, refer: Refer): Pointer[] {
  const role = object.roleRef ?? {};
  const accounts: Loose[] = (object.subjects ?? []).filter((subject: Loose) => subject.kind === 'ServiceAccount');
  return [
    ...refer(
      role.kind === 'ClusterRole' ? 'clusterroles' : 'roles',
      role.name,
      role.kind === 'ClusterRole' ? '' : namespace,
    ),
    ...accounts.flatMap((subject) => refer('serviceaccounts', subject.name, subject.namespace ?? namespace)),
  ];
}

/** An object's pod selector. Controllers' selectors are left out, since owner references are more exact. */
const drawnSelectorOf = memoized((record: ObjectRecord) =>
  /^(services|poddisruptionbudgets|networkpolicies)$/.test(record.resource) ? selectorOf(record) : undefined,
);

/**
 * All relations between the objects in `shown`, sorted by their endpoints. Each object's references are cached per
 * version. Owners and targets are looked up in `all`.
 */
export function relationsAmong(shown: readonly string[], all: Objects): Relation[] {
  const inView = new Set(shown);
  const byUid = new Map<string, string>();
  const podsByNamespace = new Map<string, string[]>();
  for (const key of shown) {
    const { resource, object } = all.get(key)!;
    if (object.metadata.uid !== undefined) byUid.set(object.metadata.uid, key);
    if (resource === 'pods') append(podsByNamespace, object.metadata.namespace ?? '', key);
  }
  const relations: Relation[] = [];
  for (const key of shown) {
    const record = all.get(key)!;
    for (const { uid } of record.object.metadata.ownerReferences ?? []) {
      const owner = byUid.get(uid);
      if (owner !== undefined) relations.push({ kind: 'owner', from: owner, to: key });
    }
    for (const { kind, to } of pointersOf(record)) if (inView.has(to)) relations.push({ kind, from: key, to });
    const selector = drawnSelectorOf(record);
    if (!selector) continue;
    for (const pod of podsByNamespace.get(record.object.metadata.namespace ?? '') ?? [])
      if (matches(selector, all.get(pod)!.object.metadata.labels ?? {}))
        relations.push({ kind: 'selector', from: key, to: pod });
  }
  return relations;
}
