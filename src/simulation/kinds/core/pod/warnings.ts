import type { Container, Pod, PodAffinityTerm, PodSpec, PodTemplateSpec } from 'kubernetes-types/core/v1.d.ts';
import { memoized } from '../../../../protocol/collections.ts';
import { path } from '../../../apimachinery/field.ts';
import type { Path } from '../../../apimachinery/field.ts';
import { quote } from '../../../apimachinery/go-format.ts';
import { isDNS1123Label } from '../../../apimachinery/validation.ts';
import { nodeLabelWarnings, renamedLabels } from '../node/renamed-labels.ts';
import { canonical, isWholeQuantity } from '../resources.ts';
import { claimSpecWarnings } from '../storage-warnings.ts';
import { portWarnings } from './port-warnings.ts';
import { allContainers } from './validate-os.ts';

const surprise = 'which can result in surprising behavior; a DNS label is recommended';

/**
 * Warns if a pod's name isn't a DNS label, because it becomes the hostname. Source: kubernetes v1.32
 * pkg/registry/core/pod/strategy.go, WarningsOnCreate.
 */
export function podNameWarnings(name: string): string[] {
  const problems = isDNS1123Label(name);
  return problems.length === 0
    ? []
    : [`metadata.name: this is used in the Pod's hostname, ${surprise}: [${problems.join(' ')}]`];
}

/**
 * Warns if a workload's name isn't a DNS label, because it becomes part of its pods' names. Source: kubernetes v1.32
 * pkg/registry/apps/deployment/strategy.go, WarningsOnCreate and its like.
 */
export function generatedNameWarnings(name: string): string[] {
  const problems = isDNS1123Label(name);
  return problems.length === 0
    ? []
    : [`metadata.name: this is used in Pod names and hostnames, ${surprise}: [${problems.join(' ')}]`];
}

/**
 * Returns the Warning header messages for a pod, or for the pod template at `at`. Source: kubernetes v1.32
 * pkg/api/pod/warnings.go, warningsForPodSpecAndMeta.
 */
export function podWarnings(pod: Pod | PodTemplateSpec | undefined, at = ''): string[] {
  if (!pod?.spec) return [];
  const prefix = at === '' ? '' : `${at}.`;
  return [...warningsOf(pod.spec), ...annotationWarnings(pod)].map((text) => `${prefix}${text}`);
}

const deprecatedAnnotations: readonly (readonly [string, string])[] = [
  ['scheduler.alpha.kubernetes.io/critical-pod', 'non-functional in v1.16+; use the "priorityClassName" field instead'],
  ['security.alpha.kubernetes.io/sysctls', 'non-functional in v1.11+; use the "sysctls" field instead'],
  ['security.alpha.kubernetes.io/unsafe-sysctls', 'non-functional in v1.11+; use the "sysctls" field instead'],
];

/** Annotations that have been replaced by fields. */
const profileAnnotations = [
  [
    'container.seccomp.security.alpha.kubernetes.io/',
    'seccompProfile',
    'non-functional in v1.27+; use the "seccompProfile" field instead',
  ],
  [
    'container.apparmor.security.beta.kubernetes.io/',
    'appArmorProfile',
    'deprecated since v1.30; use the "appArmorProfile" field instead',
  ],
] as const;
const podSeccomp = 'seccomp.security.alpha.kubernetes.io/pod';

function annotationWarnings({ metadata, spec }: Pod | PodTemplateSpec): string[] {
  const annotations = metadata?.annotations;
  if (!annotations || !spec) return [];
  const found = deprecatedAnnotations.filter(([key]) => annotations[key] !== undefined);
  if (annotations[podSeccomp] !== undefined && !spec.securityContext?.seccompProfile)
    found.push([podSeccomp, profileAnnotations[0][2]]);
  for (const [container] of allContainers(spec, path('spec'))) {
    for (const [prefix, profile, text] of profileAnnotations) {
      const fields = {
        ...(profile === 'appArmorProfile' ? spec.securityContext : undefined),
        ...container.securityContext,
      };
      if (annotations[`${prefix}${container.name}`] !== undefined && !fields[profile])
        found.push([`${prefix}${container.name}`, text]);
    }
  }
  return found.map(([key, text]) => `metadata.annotations[${key}]: ${text}`);
}

// Lists warnings in kube-apiserver's order. Annotation warnings are handled separately.
const warningsOf = memoized((spec: PodSpec): readonly string[] => {
  const at = path('spec');
  return [
    ...selectionWarnings(spec, at),
    ...spreadWarnings(spec, at),
    ...volumeWarnings(spec, at.child('volumes')),
    ...duplicateWarnings(spec, at),
    ...bytesWarnings(spec.overhead, at.child('overhead')),
    ...allContainers(spec, at).flatMap(([container, place]) => containerWarnings(container, place)),
    ...portWarnings(spec, at),
    ...((spec.terminationGracePeriodSeconds ?? 0) < 0
      ? [
          `${at.child('terminationGracePeriodSeconds')}: must be >= 0; negative values are invalid and will be treated as 1`,
        ]
      : []),
    ...affinityWarnings(spec, at),
  ];
});

const hard = 'requiredDuringSchedulingIgnoredDuringExecution';
const soft = 'preferredDuringSchedulingIgnoredDuringExecution';

function selectionWarnings(spec: PodSpec, at: Path): string[] {
  const affinity = spec.affinity?.nodeAffinity;
  const place = at.child('affinity', 'nodeAffinity');
  return [
    ...renamedLabels
      .filter(([label]) => spec.nodeSelector?.[label] !== undefined)
      .map(([label, text]) => `${at.child('nodeSelector').key(label)}: ${text}`),
    ...(affinity?.[hard]?.nodeSelectorTerms ?? []).flatMap((term, i) =>
      nodeLabelWarnings(term, place.child(hard, 'nodeSelectorTerms').index(i)),
    ),
    ...(affinity?.[soft] ?? []).flatMap((term, i) =>
      nodeLabelWarnings(term.preference ?? {}, place.child(soft).index(i).child('preference')),
    ),
  ];
}

function spreadWarnings(spec: PodSpec, at: Path): string[] {
  return (spec.topologySpreadConstraints ?? []).flatMap((constraint, i) => {
    const place = at.child('topologySpreadConstraints').index(i);
    const renamed = renamedLabels.find(([label]) => label === constraint.topologyKey);
    return [
      ...(renamed ? [`${place.child('topologyKey')}: ${constraint.topologyKey} is ${renamed[1]}`] : []),
      ...(constraint.labelSelector
        ? []
        : [`${place.child('labelSelector')}: a null labelSelector results in matching no pod`]),
    ];
  });
}

const oldVolumes: readonly (readonly [string, string, string])[] = [
  ['photonPersistentDisk', 'photonPersistentDisk', 'deprecated in v1.11, non-functional in v1.16+'],
  ['gitRepo', 'gitRepo', 'deprecated in v1.11'],
  ['scaleIO', 'scaleIO', 'deprecated in v1.16, non-functional in v1.22+'],
  ['flocker', 'flocker', 'deprecated in v1.22, non-functional in v1.25+'],
  ['storageos', 'storageOS', 'deprecated in v1.22, non-functional in v1.25+'],
  ['quobyte', 'quobyte', 'deprecated in v1.22, non-functional in v1.25+'],
  ['glusterfs', 'glusterfs', 'deprecated in v1.25, non-functional in v1.26+'],
  ['cephfs', 'cephfs', 'deprecated in v1.28, non-functional in v1.31+'],
  ['rbd', 'rbd', 'deprecated in v1.28, non-functional in v1.31+'],
];

function volumeWarnings(spec: PodSpec, at: Path): string[] {
  return (spec.volumes ?? []).flatMap((volume, i) => {
    const given = volume as unknown as Readonly<Record<string, unknown>>;
    return [
      ...claimSpecWarnings(
        volume.ephemeral?.volumeClaimTemplate?.spec,
        at.index(i).child('ephemeral', 'volumeClaimTemplate', 'spec'),
      ),
      ...oldVolumes
        .filter(([type]) => given[type] != null)
        .map(([, name, text]) => `${at.index(i).child(name)}: ${text}`),
    ];
  });
}

function duplicateWarnings(spec: PodSpec, at: Path): string[] {
  const addresses = (spec.hostAliases ?? []).map((alias) => alias.ip ?? '');
  const secrets = (spec.imagePullSecrets ?? []).map((secret) => secret.name ?? '');
  return [
    ...repeated(addresses).map(
      (i) => `${at.child('hostAliases').index(i).child('ip')}: duplicate ip ${quote(addresses[i] ?? '')}`,
    ),
    ...repeated(secrets).map(
      (i) => `${at.child('imagePullSecrets').index(i).child('name')}: duplicate name ${quote(secrets[i] ?? '')}`,
    ),
    ...secrets.flatMap((name, i) =>
      name === '' ? [`${at.child('imagePullSecrets').index(i).child('name')}: invalid empty name ""`] : [],
    ),
  ];
}

/** Returns the indexes of strings that already occurred earlier in the list. */
function repeated(texts: readonly string[]): number[] {
  return texts.flatMap((text, i) => (texts.indexOf(text) < i ? [i] : []));
}

function bytesWarnings(list: Readonly<Record<string, string>> | undefined | null, at: Path): string[] {
  return ['memory', 'ephemeral-storage'].flatMap((name) => {
    const quantity = list?.[name];
    return quantity === undefined || isWholeQuantity(quantity)
      ? []
      : [`${at.key(name)}: fractional byte value ${quote(canonical(quantity))} is invalid, must be an integer`];
  });
}

function containerWarnings(container: Container, at: Path): string[] {
  const { limits, requests } = container.resources ?? {};
  const place = at.child('resources');
  const bytes = ['memory', 'ephemeral-storage'].flatMap((name) => [
    ...bytesWarnings(only(limits, name), place.child('limits')),
    ...bytesWarnings(only(requests, name), place.child('requests')),
  ]);
  const names = (container.env ?? []).map((env) => env.name);
  const hidden = repeated(names).filter((i) => {
    const { valueFrom, value = '', name } = container.env?.[i] ?? { name: '' };
    return valueFrom != null || value === `$(${name})` || !value.includes(`$(${name})`);
  });
  return [
    ...bytes,
    ...hidden.map(
      (i) =>
        `${at.child('env').index(i)}: hides previous definition of ${quote(names[i] ?? '')}, which may be dropped when using apply`,
    ),
  ];
}

function only(list: Readonly<Record<string, string>> | undefined | null, name: string): Record<string, string> {
  const value = list?.[name];
  return value === undefined ? {} : { [name]: value };
}

function affinityWarnings(spec: PodSpec, at: Path): string[] {
  return (['podAffinity', 'podAntiAffinity'] as const).flatMap((kind) => {
    const place = at.child('affinity', kind);
    const warn = (term: PodAffinityTerm | undefined, here: Path) =>
      term?.labelSelector ? [] : [`${here.child('labelSelector')}: a null labelSelector results in matching no pod`];
    return [
      ...(spec.affinity?.[kind]?.[hard] ?? []).flatMap((term, i) => warn(term, place.child(hard).index(i))),
      ...(spec.affinity?.[kind]?.[soft] ?? []).flatMap((term, i) =>
        warn(term.podAffinityTerm, place.child(soft).index(i).child('podAffinityTerm')),
      ),
    ];
  });
}
