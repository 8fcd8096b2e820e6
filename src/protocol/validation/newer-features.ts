import {
  type Feature,
  features,
  type KubernetesVersion,
  type Release,
  releaseOf,
} from '../../simulation/versions/index.ts';
import { splitDocuments, tryYaml } from '../../yaml/index.ts';

/** Something in a manifest that a cluster's version rejects or drops, and the first version that enables it by default. */
export interface NewerFeature {
  readonly name: string;
  readonly version: string;
}

// The feature gate of each field. A `*` stands for every item of a list.
const containerFields: Fields = {
  resizePolicy: 'InPlacePodVerticalScaling',
  'securityContext.procMount=Unmasked': 'ProcMountType',
  'resources.claims': 'DynamicResourceAllocation',
  restartPolicyRules: 'ContainerRestartRules',
  'env.*.valueFrom.fileKeyRef': 'EnvFiles',
};

const below = (prefix: string, fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).map(([path, gate]) => [`${prefix}.${path}`, gate]));

type Fields = Readonly<Record<string, Feature>>;

const podFields: Fields = {
  hostUsers: 'UserNamespacesSupport',
  'securityContext.supplementalGroupsPolicy': 'SupplementalGroupsPolicy',
  'securityContext.seLinuxChangePolicy': 'SELinuxChangePolicy',
  resources: 'PodLevelResources',
  resourceClaims: 'DynamicResourceAllocation',
  hostnameOverride: 'HostnameOverride',
  'volumes.*.image': 'ImageVolume',
  ...below('containers.*', containerFields),
  ...below('initContainers.*', containerFields),
};
const templateFields = below('spec.template.spec', podFields);

/** By API group and kind. */
const fieldsByKind: Readonly<Record<string, Fields>> = {
  '/Pod': below('spec', podFields),
  '/ReplicationController': templateFields,
  'apps/Deployment': templateFields,
  'apps/ReplicaSet': templateFields,
  'apps/DaemonSet': templateFields,
  'apps/StatefulSet': templateFields,
  'batch/Job': templateFields,
  'batch/CronJob': below('spec.jobTemplate', templateFields),
  '/Service': {
    'spec.trafficDistribution=PreferSameZone': 'PreferSameTrafficDistribution',
    'spec.trafficDistribution=PreferSameNode': 'PreferSameTrafficDistribution',
  },
  '/PersistentVolumeClaim': { 'spec.volumeAttributesClassName': 'VolumeAttributesClass' },
  'autoscaling/HorizontalPodAutoscaler': {
    'spec.behavior.scaleUp.tolerance': 'HPAConfigurableTolerance',
    'spec.behavior.scaleDown.tolerance': 'HPAConfigurableTolerance',
  },
};

const newerKinds: Fields = {
  'networking.k8s.io/ServiceCIDR': 'MultiCIDRServiceAllocator',
  'networking.k8s.io/IPAddress': 'MultiCIDRServiceAllocator',
  'resource.k8s.io/DeviceClass': 'DynamicResourceAllocation',
  'resource.k8s.io/ResourceClaim': 'DynamicResourceAllocation',
  'resource.k8s.io/ResourceClaimTemplate': 'DynamicResourceAllocation',
  'resource.k8s.io/ResourceSlice': 'DynamicResourceAllocation',
  'storage.k8s.io/VolumeAttributesClass': 'VolumeAttributesClass',
};

const field = (value: unknown, name: string): unknown => (value as Record<string, unknown> | null | undefined)?.[name];
const items = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

function valuesAt(value: unknown, [step, ...rest]: readonly string[]): unknown[] {
  if (value === undefined || value === null) return [];
  if (step === undefined) return [value];
  return (step === '*' ? items(value) : [field(value, step)]).flatMap((next) => valuesAt(next, rest));
}

/** The fields of one object that are newer than a release, or its kind if that is newer. */
export function newerFeaturesOf(object: unknown, release: Release): NewerFeature[] {
  const [apiVersion, kind] = [field(object, 'apiVersion'), field(object, 'kind')];
  if (typeof apiVersion !== 'string' || typeof kind !== 'string') return [];
  if (kind === 'List') return items(field(object, 'items')).flatMap((item) => newerFeaturesOf(item, release));
  const ifNewer = (name: string, gate: Feature) => (release.has(gate) ? [] : [{ name, version: `v${features[gate]}` }]);
  const type = `${apiVersion.includes('/') ? apiVersion.split('/')[0] : ''}/${kind}`;
  if (newerKinds[type]) return ifNewer(kind, newerKinds[type]);
  return Object.entries(fieldsByKind[type] ?? {}).flatMap(([rule, gate]) => {
    const [path = '', wanted] = rule.split('=');
    const isUsed = valuesAt(object, path.split('.')).some((value) => wanted === undefined || value === wanted);
    return isUsed ? ifNewer(rule.replaceAll('.*', '[]').replace('=', ': '), gate) : [];
  });
}

/** Deletes a field that `newerFeaturesOf` found, in place. */
export function removeNewerFeature(object: unknown, { name }: NewerFeature): void {
  const [path = '', wanted] = name.replaceAll('[]', '.*').split(': ');
  const steps = path.split('.');
  const last = steps.pop()!;
  for (const parent of valuesAt(object, steps))
    if (typeof parent === 'object' && (wanted === undefined || field(parent, last) === wanted))
      Reflect.deleteProperty(parent!, last);
}

/** The last field name of every rule. Most manifests have none of them and don't have to be parsed. */
const markers = new RegExp(
  [...Object.values(fieldsByKind).flatMap(Object.keys), ...Object.keys(newerKinds)]
    .map((rule) => rule.split(/[./=]/).at(-1))
    .join('|'),
);

/** Lists each newer field or kind of a manifest once. Documents that can't be parsed are skipped. */
export function newerFeatures(manifest: string, version?: KubernetesVersion): NewerFeature[] {
  const found = splitDocuments(manifest).flatMap(({ text }) => {
    const parsed = markers.test(text) ? tryYaml(text) : undefined;
    return parsed && 'value' in parsed ? newerFeaturesOf(parsed.value, releaseOf(version)) : [];
  });
  return [...new Map(found.map((feature) => [feature.name, feature])).values()];
}
