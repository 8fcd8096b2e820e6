import type {
  ClusterTrustBundleProjection,
  ProjectedVolumeSource,
  ServiceAccountTokenProjection,
  VolumeProjection,
} from 'kubernetes-types/core/v1.d.ts';
import { forbidden, invalid, required } from '../../../apimachinery/field.ts';
import type { FieldError, Path } from '../../../apimachinery/field.ts';
import { downwardFile, fileMode, keyToPath, localPath } from './validate-paths.ts';

/** Source: kubernetes v1.32 pkg/apis/core/validation, validateProjectedVolumeSource, validateProjectionSources. */
export function validateProjected(projected: ProjectedVolumeSource, at: Path): FieldError[] {
  const taken = new Set<string>();
  return [
    ...fileMode(projected.defaultMode, at.child('defaultMode')),
    ...(projected.sources ?? []).flatMap((source, i) =>
      validateSource(source, at.child('sources').index(i), at, taken),
    ),
  ];
}

/** `taken` holds the paths of earlier sources. A duplicate path is reported on the volume. */
function validateSource(source: VolumeProjection, at: Path, volume: Path, taken: Set<string>): FieldError[] {
  const { secret, configMap, downwardAPI, serviceAccountToken: token, clusterTrustBundle: bundle } = source;
  const errors: FieldError[] = [];
  const take = (text: string | undefined, value: string) => {
    if (text && taken.has(text)) errors.push(invalid(volume, value, 'conflicting duplicate paths'));
    if (text) taken.add(text);
  };
  for (const [name, keys] of [
    ['secret', secret],
    ['configMap', configMap],
  ] as const) {
    if (!keys) continue;
    if (!keys.name) errors.push(required(at.child(name, 'name'), ''));
    for (const [i, item] of (keys.items ?? []).entries()) {
      errors.push(...keyToPath(item, at.child(name, 'items').index(i)));
      take(item.path, keys.name ?? '');
    }
  }
  for (const file of downwardAPI?.items ?? []) {
    errors.push(...downwardFile(file, at.child('downwardAPI')));
    take(file.path, file.path);
  }
  if (token) errors.push(...validateToken(token, at.child('serviceAccountToken'), volume));
  if (bundle) {
    errors.push(...validateBundle(bundle, at.child('clusterTrustBundle')));
    take(bundle.path, bundle.path);
  }
  const given = [secret, configMap, downwardAPI, token, bundle].filter((part) => part != null).length;
  if (given > 1) errors.push(forbidden(at, 'may not specify more than 1 volume type per source'));
  return errors;
}

function validateToken(token: ServiceAccountTokenProjection, at: Path, volume: Path): FieldError[] {
  const errors: FieldError[] = [];
  const seconds = token.expirationSeconds ?? 3600;
  if (seconds < 600)
    errors.push(invalid(at.child('expirationSeconds'), seconds, 'may not specify a duration less than 10 minutes'));
  if (seconds > 4_294_967_296)
    errors.push(invalid(at.child('expirationSeconds'), seconds, 'may not specify a duration larger than 2^32 seconds'));
  const path = volume.child('path');
  return [...errors, ...(token.path ? localPath(token.path, path) : [required(path, '')])];
}

function validateBundle(bundle: ClusterTrustBundleProjection, at: Path): FieldError[] {
  const errors: FieldError[] = [];
  if (bundle.name == null && bundle.signerName == null)
    errors.push(required(at, 'either name or signerName must be specified'));
  if (!bundle.path) errors.push(required(at.child('path'), ''));
  return [...errors, ...localPath(bundle.path ?? '', at.child('path'))];
}
