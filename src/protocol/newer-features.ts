import { splitDocuments, tryYaml } from '../yaml/index.ts';

/** Something in a manifest that Kubernetes v1.32 rejects or drops, and the first version that enables it by default. */
export interface NewerFeature {
  readonly name: string;
  readonly version: string;
}

// Source: kubernetes test/compatibility_lifecycle/reference/feature_list.md. Each comment names the feature gate.
// A `*` stands for every item of a list.
const containerFields = {
  resizePolicy: 'v1.33', // InPlacePodVerticalScaling
  'securityContext.procMount=Unmasked': 'v1.33', // ProcMountType
  'resources.claims': 'v1.34', // DynamicResourceAllocation
  restartPolicyRules: 'v1.35', // ContainerRestartRules
  'env.*.valueFrom.fileKeyRef': 'v1.35', // EnvFiles
};

const below = (prefix: string, fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).map(([path, version]) => [`${prefix}.${path}`, version]));

type Fields = Readonly<Record<string, string>>;

const podFields: Fields = {
  hostUsers: 'v1.33', // UserNamespacesSupport
  'securityContext.supplementalGroupsPolicy': 'v1.33', // SupplementalGroupsPolicy
  'securityContext.seLinuxChangePolicy': 'v1.33', // SELinuxChangePolicy
  resources: 'v1.34', // PodLevelResources
  resourceClaims: 'v1.34', // DynamicResourceAllocation
  hostnameOverride: 'v1.35', // HostnameOverride
  'volumes.*.image': 'v1.35', // ImageVolume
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
  // PreferSameTrafficDistribution
  '/Service': {
    'spec.trafficDistribution=PreferSameZone': 'v1.34',
    'spec.trafficDistribution=PreferSameNode': 'v1.34',
  },
  // VolumeAttributesClass
  '/PersistentVolumeClaim': { 'spec.volumeAttributesClassName': 'v1.34' },
  // HPAConfigurableTolerance
  'autoscaling/HorizontalPodAutoscaler': {
    'spec.behavior.scaleUp.tolerance': 'v1.35',
    'spec.behavior.scaleDown.tolerance': 'v1.35',
  },
};

const newerKinds: Readonly<Record<string, string>> = {
  // MultiCIDRServiceAllocator
  'networking.k8s.io/ServiceCIDR': 'v1.33',
  'networking.k8s.io/IPAddress': 'v1.33',
  // DynamicResourceAllocation
  'resource.k8s.io/DeviceClass': 'v1.34',
  'resource.k8s.io/ResourceClaim': 'v1.34',
  'resource.k8s.io/ResourceClaimTemplate': 'v1.34',
  'resource.k8s.io/ResourceSlice': 'v1.34',
  // VolumeAttributesClass
  'storage.k8s.io/VolumeAttributesClass': 'v1.34',
};

const field = (value: unknown, name: string): unknown => (value as Record<string, unknown> | null | undefined)?.[name];
const items = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

function valuesAt(value: unknown, [step, ...rest]: readonly string[]): unknown[] {
  if (value === undefined || value === null) return [];
  if (step === undefined) return [value];
  return (step === '*' ? items(value) : [field(value, step)]).flatMap((next) => valuesAt(next, rest));
}

/** The newer fields of one object, or its kind if that is newer. */
export function newerFeaturesOf(object: unknown): NewerFeature[] {
  const [apiVersion, kind] = [field(object, 'apiVersion'), field(object, 'kind')];
  if (typeof apiVersion !== 'string' || typeof kind !== 'string') return [];
  if (kind === 'List') return items(field(object, 'items')).flatMap(newerFeaturesOf);
  const type = `${apiVersion.includes('/') ? apiVersion.split('/')[0] : ''}/${kind}`;
  if (newerKinds[type]) return [{ name: kind, version: newerKinds[type] }];
  return Object.entries(fieldsByKind[type] ?? {}).flatMap(([rule, version]) => {
    const [path = '', wanted] = rule.split('=');
    const isUsed = valuesAt(object, path.split('.')).some((value) => wanted === undefined || value === wanted);
    return isUsed ? [{ name: rule.replaceAll('.*', '[]').replace('=', ': '), version }] : [];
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
export function newerFeatures(manifest: string): NewerFeature[] {
  const found = splitDocuments(manifest).flatMap(({ text }) => {
    const parsed = markers.test(text) ? tryYaml(text) : undefined;
    return parsed && 'value' in parsed ? newerFeaturesOf(parsed.value) : [];
  });
  return [...new Map(found.map((feature) => [feature.name, feature])).values()];
}
