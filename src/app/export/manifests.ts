import type { ObjectRecord } from '../../protocol/index.ts';
import { controllerOf } from '../../read-cluster/owners.ts';
import { toYaml } from '../../yaml/index.ts';

type Fields = Record<string, unknown>;

/** Resources that the cluster creates itself or that are short-lived. */
const GENERATED = new Set([
  'certificatesigningrequests',
  'controllerrevisions',
  'csidrivers',
  'csinodes',
  'csistoragecapacities',
  'endpoints',
  'endpointslices',
  'events',
  'flowschemas',
  'leases',
  'nodes',
  'podmetrics',
  'nodemetrics',
  'prioritylevelconfigurations',
  'volumeattachments',
]);
const SYSTEM = /^kube-(system|public|node-lease)$/;
/** Objects that every cluster starts with. */
const BUILT_IN_OBJECTS =
  /^(namespaces\/(default|kube-.*)|services\/default\/kubernetes|serviceaccounts\/[^/]+\/default|configmaps\/[^/]+\/kube-root-ca\.crt|cluster(role|rolebinding)s\/((system:|csi-).*|network-policy)|priorityclasses\/system-.*|storageclasses\/(standard|local|shared))$/;
const WRITTEN_BY_SERVER = [
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'managedFields',
  'selfLink',
  'ownerReferences',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'finalizers',
];
const ANNOTATIONS =
  /^(kubectl\.kubernetes\.io\/last-applied|deployment\.kubernetes\.io\/|pv\.kubernetes\.io\/|volume\.(beta\.)?kubernetes\.io\/)/;
/** Resources that are exported first, because others are contained in them or refer to them. */
const FIRST = [
  'customresourcedefinitions',
  'namespaces',
  'priorityclasses',
  'storageclasses',
  'clusterroles',
  'clusterrolebindings',
  'serviceaccounts',
  'roles',
  'rolebindings',
  'secrets',
  'configmaps',
  'persistentvolumes',
  'persistentvolumeclaims',
  'services',
];

/**
 * Exports user-created objects as manifests that can be applied to another cluster. Omits the status and the fields
 * that controllers and the API server add.
 */
export function manifestsOf(objects: ReadonlyMap<string, ObjectRecord>): string {
  const mine = [...objects].filter(([key, record]) => isMine(key, record));
  const order = ({ resource }: ObjectRecord): number =>
    (FIRST.indexOf(resource) + FIRST.length + 1) % (FIRST.length + 1);
  mine.sort(([a, one], [b, other]) => order(one) - order(other) || (a < b ? -1 : 1));
  return mine.map(([, { object }]) => toYaml(cleaned(object as unknown as Fields))).join('---\n');
}

function isMine(key: string, record: ObjectRecord): boolean {
  const { metadata } = record.object;
  if (
    GENERATED.has(record.resource) ||
    BUILT_IN_OBJECTS.test(key) ||
    SYSTEM.test(metadata.namespace ?? '') ||
    controllerOf(record)
  )
    return false;
  return (
    metadata.labels?.['kubernetes.io/bootstrapping'] === undefined &&
    metadata.annotations?.['kubernetes.io/config.source'] === undefined &&
    metadata.annotations?.['pv.kubernetes.io/provisioned-by'] === undefined
  );
}

function cleaned({ status: _, metadata, ...rest }: Fields): Fields {
  const kept = without(metadata as Fields, WRITTEN_BY_SERVER);
  const annotations = Object.entries((kept['annotations'] ?? {}) as Fields).filter(([name]) => !ANNOTATIONS.test(name));
  delete kept['annotations'];
  if (annotations.length > 0) kept['annotations'] = Object.fromEntries(annotations);
  const { apiVersion, kind, spec, ...others } = rest;
  return {
    apiVersion,
    kind,
    metadata: kept,
    ...(spec === undefined ? {} : { spec: cleanedSpec(String(kind), spec as Fields) }),
    ...others,
  };
}

/** Removes fields that were assigned at creation and would be rejected or wrong in another cluster. */
function cleanedSpec(kind: string, spec: Fields): Fields {
  switch (kind) {
    case 'Service':
      return spec['clusterIP'] === 'None' ? without(spec, ['clusterIPs']) : without(spec, ['clusterIP', 'clusterIPs']);
    case 'PersistentVolumeClaim':
      return without(spec, ['volumeName']);
    case 'Namespace':
      return without(spec, ['finalizers']);
    case 'Job':
      return spec['manualSelector'] === true
        ? spec
        : { ...without(spec, ['selector']), template: withoutJobLabels(spec['template'] as Fields) };
    case 'Pod':
      return withoutToken(without(spec, ['nodeName']));
    default:
      return spec;
  }
}

const without = (fields: Fields, names: readonly string[]): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));

function withoutJobLabels(template: Fields): Fields {
  const metadata = template['metadata'] as Fields | undefined;
  const labels = Object.entries((metadata?.['labels'] ?? {}) as Fields).filter(
    ([name]) => !/(^|\/)(controller-uid|job-name)$/.test(name),
  );
  return { ...template, metadata: { ...metadata, labels: Object.fromEntries(labels) } };
}

/** Removes the service account token volume, which admission adds again when the pod is created. */
function withoutToken(spec: Fields): Fields {
  const isToken = (entry: unknown): boolean => String((entry as Fields)['name']).startsWith('kube-api-access-');
  const containers = (spec['containers'] as Fields[]).map((container) => ({
    ...container,
    volumeMounts: ((container['volumeMounts'] ?? []) as unknown[]).filter((mount) => !isToken(mount)),
  }));
  return { ...spec, containers, volumes: ((spec['volumes'] ?? []) as unknown[]).filter((volume) => !isToken(volume)) };
}
