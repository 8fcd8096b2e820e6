import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';

/** The keys and indexes that lead to a field, such as `['spec', 'containers', '0', 'image']`. */
export type FieldPath = readonly string[];

/** A pod's use of another object. */
export interface Reference {
  readonly kind: 'Secret' | 'ConfigMap' | 'PersistentVolumeClaim';
  readonly name: string;
  readonly optional?: boolean;
  /** The keys without which the pod doesn't start. */
  readonly keys: readonly string[];
  /** Where the name is, from the pod's spec. */
  readonly field: FieldPath;
}

interface Source {
  readonly name?: string;
  readonly secretName?: string;
  readonly claimName?: string;
  readonly optional?: boolean;
  readonly key?: string;
  readonly items?: readonly { readonly key: string }[];
}

const KINDS = {
  secret: 'Secret',
  secretRef: 'Secret',
  secretKeyRef: 'Secret',
  configMap: 'ConfigMap',
  configMapRef: 'ConfigMap',
  configMapKeyRef: 'ConfigMap',
  persistentVolumeClaim: 'PersistentVolumeClaim',
} as const;

function reference(kind: Reference['kind'], source: Source, path: string): Reference[] {
  const nameField = (['name', 'secretName', 'claimName'] as const).find((one) => source[one]);
  // Every namespace gets this ConfigMap.
  if (!nameField || source.name === 'kube-root-ca.crt') return [];
  const { optional, key, items = [] } = source;
  const keys = key === undefined ? items.map((item) => item.key) : [key];
  return [{ kind, name: source[nameField]!, optional, keys, field: [...path.split('.'), nameField] }];
}

const referencesIn = (parent: object | undefined, path: string): Reference[] =>
  Object.entries(KINDS).flatMap(([field, kind]) =>
    reference(kind, Reflect.get(parent ?? {}, field) ?? {}, `${path}.${field}`),
  );

/** A pod's containers, each with its path from the spec. */
export const placedContainers = (spec: PodSpec) =>
  (['initContainers', 'containers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, index) => ({ ...container, path: `${list}.${index}` })),
  );

/** The ConfigMaps, Secrets and claims that a decoded pod spec names. */
export function referencesOf(spec: PodSpec): Reference[] {
  const containers = placedContainers(spec);
  const { volumes = [], imagePullSecrets = [] } = spec;
  return [
    ...containers.flatMap(({ env = [], path }) =>
      env.flatMap(({ valueFrom }, i) => referencesIn(valueFrom, `${path}.env.${i}.valueFrom`)),
    ),
    ...containers.flatMap(({ envFrom = [], path }) =>
      envFrom.flatMap((one, i) => referencesIn(one, `${path}.envFrom.${i}`)),
    ),
    ...volumes.flatMap((volume, i) => referencesIn(volume, `volumes.${i}`)),
    ...volumes.flatMap(({ projected }, i) =>
      (projected?.sources ?? []).flatMap((one, j) => referencesIn(one, `volumes.${i}.projected.sources.${j}`)),
    ),
    ...imagePullSecrets.flatMap((one, i) => reference('Secret', one, `imagePullSecrets.${i}`)),
  ];
}

/** The path from a pod or a workload to its pod spec. */
export const podSpecPath = ({ kind }: { readonly kind: string }): FieldPath =>
  kind === 'Pod' ? ['spec'] : [...(kind === 'CronJob' ? ['spec', 'jobTemplate'] : []), 'spec', 'template', 'spec'];
