import type { PersistentVolume, PersistentVolumeClaim, PersistentVolumeClaimSpec } from 'kubernetes-types/core/v1.d.ts';
import { path } from '../../apimachinery/field.ts';
import type { Path } from '../../apimachinery/field.ts';
import { quote } from '../../apimachinery/go-format.ts';
import { nodeLabelWarnings } from './node/renamed-labels.ts';
import { canonical, isWholeQuantity } from './resources.ts';

const classAnnotation = 'volume.beta.kubernetes.io/storage-class';
const mountAnnotation = 'volume.beta.kubernetes.io/mount-options';

/** Volume plugins that are deprecated or removed. */
const oldPlugins: readonly (readonly ['cephfs' | 'photonPersistentDisk' | 'rbd' | 'scaleIO' | 'storageos', string])[] =
  [
    ['cephfs', 'cephfs: deprecated in v1.28, non-functional in v1.31+'],
    ['photonPersistentDisk', 'photonPersistentDisk: deprecated in v1.11, non-functional in v1.16+'],
    ['rbd', 'rbd: deprecated in v1.28, non-functional in v1.31+'],
    ['scaleIO', 'scaleIO: deprecated in v1.16, non-functional in v1.22+'],
    ['storageos', 'storageOS: deprecated in v1.22, non-functional in v1.25+'],
  ];

/** Source: kubernetes v1.32 pkg/api/persistentvolume/util.go, GetWarningsForPersistentVolume. */
export function volumeWarnings({ metadata, spec }: PersistentVolume): string[] {
  const warnings = (spec?.nodeAffinity?.required?.nodeSelectorTerms ?? []).flatMap((term, i) =>
    nodeLabelWarnings(term, path('spec', 'nodeAffinity', 'required', 'nodeSelectorTerms').index(i)),
  );
  warnings.push(
    ...annotationWarning(
      metadata?.annotations,
      classAnnotation,
      'deprecated since v1.8; use "storageClassName" attribute instead',
    ),
  );
  warnings.push(
    ...annotationWarning(
      metadata?.annotations,
      mountAnnotation,
      'deprecated since v1.31; use "mountOptions" attribute instead',
    ),
  );
  if (spec?.persistentVolumeReclaimPolicy === 'Recycle') {
    warnings.push(
      'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
    );
  }
  const old = oldPlugins.find(([plugin]) => spec?.[plugin] != null);
  return old ? [...warnings, `spec.${old[1]}`] : warnings;
}

function annotationWarning(
  annotations: Readonly<Record<string, string>> | undefined | null,
  name: string,
  text: string,
): string[] {
  return annotations?.[name] === undefined ? [] : [`metadata.annotations[${name}]: ${text}`];
}

/** Source: kubernetes v1.32 pkg/api/persistentvolumeclaim/util.go, GetWarningsForPersistentVolumeClaim. */
export function claimWarnings({ metadata, spec }: PersistentVolumeClaim): string[] {
  return [
    ...annotationWarning(
      metadata?.annotations,
      classAnnotation,
      'deprecated since v1.8; use "storageClassName" attribute instead',
    ),
    ...claimSpecWarnings(spec, path('spec')),
  ];
}

/**
 * Warns about sizes that aren't a whole number of bytes. Source: kubernetes v1.32
 * pkg/api/persistentvolumeclaim/util.go, GetWarningsForPersistentVolumeClaimSpec.
 */
export function claimSpecWarnings(spec: PersistentVolumeClaimSpec | undefined | null, at: Path): string[] {
  return (['requests', 'limits'] as const).flatMap((list) => {
    const size = spec?.resources?.[list]?.storage;
    if (size === undefined || isWholeQuantity(size)) return [];
    return [
      `${at.child('resources', list).key('storage')}: fractional byte value ${quote(canonical(size))} is invalid, must be an integer`,
    ];
  });
}
