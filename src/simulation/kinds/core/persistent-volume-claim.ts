import type {
  PersistentVolumeClaim,
  PersistentVolumeClaimSpec,
  TypedLocalObjectReference,
} from 'kubernetes-types/core/v1.d.ts';
import { path } from '../../apimachinery/field.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, nameColumn, wideColumn } from '../columns.ts';
import { declareKind } from '../declare.ts';
import { changeField, fill, withField } from '../fill.ts';
import { statusOnly } from '../strategies.ts';
import { accessModeText } from './access-modes.ts';
import { validateClaimSpec } from './claim-spec.ts';
import { canonicalResources } from './resources.ts';
import { claimWarnings } from './storage-warnings.ts';
import { deferred } from '../lazy.ts';

/** Source: kubernetes v1.32 pkg/registry/core/persistentvolumeclaim/strategy.go; pkg/printers/internalversion/printers.go, printPersistentVolumeClaim. */
export const persistentVolumeClaimKind = declareKind<Typed<PersistentVolumeClaim>>({
  group: '',
  version: 'v1',
  kind: 'PersistentVolumeClaim',
  resource: 'persistentvolumeclaims',
  shortNames: ['pvc'],
  categories: [],
  namespaced: true,
  subresources: ['status'],
  etcdPrefix: 'persistentvolumeclaims',
  default: (claim) => changeField(fill(claim, { status: { phase: 'Pending' } }), 'spec', defaultClaimSpec),
  strategy: {
    ...statusOnly({ phase: 'Pending' }),
    prepareForCreate: (claim) => changeField({ ...claim, status: { phase: 'Pending' } }, 'spec', withBothSources),
    validate: (claim) => validateClaimSpec(claim.spec ?? {}, at),
    validateUpdate: deferred('validateClaimUpdate'),
    warningsOnCreate: claimWarnings,
    warningsOnUpdate: claimWarnings,
  },
  printer: {
    columns: [
      nameColumn,
      column('Status', 'phase represents the current phase of PersistentVolumeClaim.'),
      column('Volume', 'volumeName is the binding reference to the PersistentVolume backing this claim.'),
      column('Capacity', 'capacity represents the actual resources of the underlying volume.'),
      column('Access Modes', 'accessModes contains the actual access modes the volume backing the PVC has.'),
      column('StorageClass', 'storageClassName is the name of the StorageClass required by the claim.'),
      column(
        'VolumeAttributesClass',
        'volumeAttributesClassName may be used to set the VolumeAttributesClass used by this claim.',
      ),
      ageColumn,
      wideColumn('VolumeMode', 'volumeMode defines what type of volume is required by the claim.'),
    ],
    row: ({ metadata, spec, status }, nowUs) => {
      const bound = !!spec?.volumeName;
      return [
        metadata.name ?? '',
        metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? ''),
        spec?.volumeName ?? '',
        bound ? (status?.capacity?.storage ?? '0') : '',
        bound ? accessModeText(status?.accessModes) : '',
        metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec?.storageClassName ?? '',
        spec?.volumeAttributesClassName ?? '<unset>',
        ageOf(metadata.creationTimestamp, nowUs),
        spec?.volumeMode ?? '<unset>',
      ];
    },
  },
});

export const at = path('spec');

/** Source: kubernetes v1.32 pkg/apis/core/v1/defaults.go, SetDefaults_PersistentVolumeClaimSpec. */
export function defaultClaimSpec(spec: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  return changeField(
    fill(withField(spec, 'volumeAttributesClassName', undefined), { volumeMode: 'Filesystem', resources: {} }),
    'resources',
    (resources) => changeField(changeField(resources, 'requests', canonicalResources), 'limits', canonicalResources),
  );
}

/**
 * Keeps dataSource and dataSourceRef in sync. The older dataSource supports only claims and snapshots. Cross-namespace
 * references are dropped. Source: kubernetes v1.32 pkg/api/persistentvolumeclaim, DropDisabledFields,
 * EnforceDataSourceBackwardsCompatibility, NormalizeDataSources.
 */
function withBothSources(spec: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  const result = spec.dataSourceRef?.namespace ? withField(spec, 'dataSourceRef', undefined) : spec;
  const { dataSource, dataSourceRef } = result;
  if (dataSource && !dataSourceRef)
    return isClaimOrSnapshot(dataSource)
      ? { ...result, dataSourceRef: dataSource }
      : withField(result, 'dataSource', undefined);
  if (dataSource || !dataSourceRef) return result;
  const { namespace: _, ...local } = dataSourceRef;
  return { ...result, dataSource: local };
}

function isClaimOrSnapshot({ apiGroup, kind }: TypedLocalObjectReference): boolean {
  return (
    (kind === 'PersistentVolumeClaim' && !apiGroup) ||
    (kind === 'VolumeSnapshot' && apiGroup === 'snapshot.storage.k8s.io')
  );
}
