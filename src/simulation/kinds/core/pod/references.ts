import type { Container, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { getOrInsert } from '../../../../protocol/collections.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';

/** The names of the objects that a pod references in its namespace. */
interface PodReferences {
  readonly secrets: ReadonlySet<string>;
  readonly configMaps: ReadonlySet<string>;
  readonly claims: ReadonlySet<string>;
  /** The names of generic ephemeral volumes. Their PVC names also include the pod's name. */
  readonly ephemeral: readonly string[];
}

/** Cached by spec, because pods from one template share one spec. */
const known = new WeakMap<PodSpec, PodReferences>();

/** Source: kubernetes v1.32 pkg/api/pod/util.go, VisitPodSecretNames and VisitPodConfigmapNames. */
export function referencesOf(pod: KubeObject): PodReferences {
  const spec = pod.spec as PodSpec;
  return getOrInsert(known, spec, read);
}

function read(spec: PodSpec): PodReferences {
  const [secrets, configMaps, claims] = [new Set<string>(), new Set<string>(), new Set<string>()];
  const add = (set: Set<string>, ...names: readonly (string | undefined)[]): void => {
    for (const name of names) if (name) set.add(name);
  };
  for (const { name } of spec.imagePullSecrets ?? []) add(secrets, name);
  for (const container of [
    ...(spec.initContainers ?? []),
    ...spec.containers,
    ...((spec.ephemeralContainers ?? []) as Container[]),
  ]) {
    add(
      configMaps,
      ...(container.envFrom ?? []).map(({ configMapRef }) => configMapRef?.name),
      ...(container.env ?? []).map(({ valueFrom }) => valueFrom?.configMapKeyRef?.name),
    );
    add(
      secrets,
      ...(container.envFrom ?? []).map(({ secretRef }) => secretRef?.name),
      ...(container.env ?? []).map(({ valueFrom }) => valueFrom?.secretKeyRef?.name),
    );
  }
  for (const volume of spec.volumes ?? []) {
    const sources = volume.projected?.sources ?? [];
    add(secrets, volume.secret?.secretName, ...sources.map(({ secret }) => secret?.name));
    add(configMaps, volume.configMap?.name, ...sources.map(({ configMap }) => configMap?.name));
    add(claims, volume.persistentVolumeClaim?.claimName);
  }
  return {
    secrets,
    configMaps,
    claims,
    ephemeral: (spec.volumes ?? []).filter((volume) => volume.ephemeral).map(({ name }) => name),
  };
}

/** Returns the PVCs that a pod uses, including those of its ephemeral volumes. */
export function claimsOf(pod: KubeObject): ReadonlySet<string> {
  const { claims, ephemeral } = referencesOf(pod);
  return ephemeral.length === 0
    ? claims
    : new Set([...claims, ...ephemeral.map((volume) => `${pod.metadata.name}-${volume}`)]);
}
