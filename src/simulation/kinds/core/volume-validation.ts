import type {
  AzureDiskVolumeSource,
  FCVolumeSource,
  FlockerVolumeSource,
  HostPathVolumeSource,
  ISCSIVolumeSource,
  NFSVolumeSource,
  QuobyteVolumeSource,
  Volume,
} from 'kubernetes-types/core/v1.d.ts';
import { goText, invalid, notSupported, required, tooLong } from '../../apimachinery/field.ts';
import type { FieldError, Path } from '../../apimachinery/field.ts';
import { goStrings } from '../../apimachinery/go-format.ts';
import { inclusiveRangeError, isDNS1123Label, isDNS1123Subdomain } from '../../apimachinery/validation.ts';
import { invalidFor, oneOf, requiredFields, sortedKeys } from '../values.ts';
import { noBacksteps } from './pod/validate-paths.ts';

// Validation of the volume sources that pods and PersistentVolumes share. Source of all validators in this file:
// kubernetes v1.32 pkg/apis/core/validation, validate…VolumeSource.

type Rules = { readonly [K in keyof Volume]?: (source: NonNullable<Volume[K]>, at: Path) => FieldError[] };

/** The sources whose rules are the same in both. `at` is the path of the pod's volume or the PersistentVolume's spec. */
export const sharedVolumeRules = {
  hostPath: (source, at) => validateHostPath(source, at.child('hostPath')),
  gcePersistentDisk: (source, at) => [
    ...requiredFields(source, ['pdName'], at.child('persistentDisk')),
    ...validatePartition(source.partition, at.child('persistentDisk')),
  ],
  awsElasticBlockStore: (source, at) => [
    ...requiredFields(source, ['volumeID'], at.child('awsElasticBlockStore')),
    ...validatePartition(source.partition, at.child('awsElasticBlockStore')),
  ],
  nfs: (source, at) => validateNfs(source, at.child('nfs')),
  glusterfs: (source, at) => requiredFields(source, ['endpoints', 'path'], at.child('glusterfs')),
  flocker: (source, at) => validateFlocker(source, at.child('flocker')),
  rbd: (source, at) => requiredFields(source, ['monitors', 'image'], at.child('rbd')),
  cephfs: (source, at) => requiredFields(source, ['monitors'], at.child('cephfs')),
  quobyte: (source, at) => validateQuobyte(source, at.child('quobyte')),
  fc: (source, at) => validateFc(source, at.child('fc')),
  flexVolume: (source, at) => validateFlex(source, at.child('flexVolume')),
  vsphereVolume: (source, at) => requiredFields(source, ['volumePath'], at.child('vsphereVolume')),
  photonPersistentDisk: (source, at) => requiredFields(source, ['pdID'], at.child('photonPersistentDisk')),
  portworxVolume: (source, at) => requiredFields(source, ['volumeID'], at.child('portworxVolume')),
  azureDisk: (source, at) => validateAzureDisk(source, at.child('azureDisk')),
  scaleIO: (source, at) => requiredFields(source, ['gateway', 'system', 'volumeName'], at.child('scaleIO')),
} satisfies Rules;

const hostPathTypes = [
  '',
  'BlockDevice',
  'CharDevice',
  'Directory',
  'DirectoryOrCreate',
  'File',
  'FileOrCreate',
  'Socket',
];

function validateHostPath(source: HostPathVolumeSource, at: Path): FieldError[] {
  if (!source.path) return [required(at.child('path'), '')];
  return [
    ...noBacksteps(source.path, at.child('path')),
    ...(source.type == null ? [] : oneOf(source.type, hostPathTypes, at.child('type'))),
  ];
}

/** A missing path is also reported as not absolute. */
function validateNfs(source: NFSVolumeSource, at: Path): FieldError[] {
  const errors = requiredFields(source, ['server', 'path'], at);
  const text = source.path ?? '';
  return text.startsWith('/') ? errors : [...errors, invalid(at.child('path'), text, 'must be an absolute path')];
}

function validatePartition(partition: number | undefined | null, at: Path): FieldError[] {
  // The message says 1 to 255, although 0 is allowed too.
  return partition != null && (partition < 0 || partition > 255)
    ? [invalid(at.child('partition'), partition, inclusiveRangeError(1, 255))]
    : [];
}

const initiators: readonly (readonly [string, RegExp])[] = [
  ['iqn', /iqn\.\d{4}-\d{2}\.([a-zA-Z0-9\-.]+)(:[^,;*&$|\s]+)$/],
  ['eui', /^eui.[a-zA-Z0-9]{16}$/],
  ['naa', /^naa.[a-zA-Z0-9]{32}$/],
];

/** `unknownPrefix` is the error for a name that starts with none of iqn, eui and naa. */
export function validateIscsi(
  source: Omit<ISCSIVolumeSource, 'secretRef'> & { readonly secretRef?: object },
  at: Path,
  unknownPrefix = 'must be valid format starting with iqn, eui, or naa',
): FieldError[] {
  const errors = requiredFields(source, ['targetPortal', 'iqn'], at);
  if (source.iqn) errors.push(...validateInitiator(source.iqn, at.child('iqn'), unknownPrefix));
  const lun = source.lun ?? 0;
  if (lun < 0 || lun > 255) errors.push(invalid(at.child('lun'), lun, inclusiveRangeError(0, 255)));
  if ((source.chapAuthDiscovery || source.chapAuthSession) && source.secretRef == null)
    errors.push(required(at.child('secretRef'), ''));
  if (source.initiatorName != null)
    errors.push(...validateInitiator(source.initiatorName, at.child('initiatorname'), unknownPrefix));
  return errors;
}

function validateInitiator(name: string, at: Path, unknownPrefix: string): FieldError[] {
  const known = initiators.find(([prefix]) => name.startsWith(prefix));
  if (known === undefined) return [invalid(at, name, unknownPrefix)];
  return known[1].test(name) ? [] : [invalid(at, name, 'must be valid format')];
}

function validateFc(source: FCVolumeSource, at: Path): FieldError[] {
  const { targetWWNs = [], wwids = [], lun } = source;
  const place = at.child('targetWWNs');
  const errors: FieldError[] = [];
  if (targetWWNs.length === 0 && wwids.length === 0)
    errors.push(required(place, 'must specify either targetWWNs or wwids, but not both'));
  if (targetWWNs.length > 0 && wwids.length > 0)
    errors.push(
      invalid(place, goText(goStrings(targetWWNs)), 'targetWWNs and wwids can not be specified simultaneously'),
    );
  if (targetWWNs.length > 0 && lun == null)
    errors.push(required(at.child('lun'), 'lun is required if targetWWNs is specified'));
  if (targetWWNs.length > 0 && lun != null && (lun < 0 || lun > 255))
    errors.push(invalid(at.child('lun'), lun, inclusiveRangeError(0, 255)));
  return errors;
}

function validateFlocker(source: FlockerVolumeSource, at: Path): FieldError[] {
  const { datasetName = '', datasetUUID = '' } = source;
  const errors: FieldError[] = [];
  if (datasetName === '' && datasetUUID === '')
    errors.push(required(at, 'one of datasetName and datasetUUID is required'));
  if (datasetName !== '' && datasetUUID !== '')
    errors.push(invalid(at, 'resource', 'datasetName and datasetUUID can not be specified simultaneously'));
  if (datasetName.includes('/')) errors.push(invalid(at.child('datasetName'), datasetName, "must not contain '/'"));
  return errors;
}

const registryRule = 'must be a host:port pair or multiple pairs separated by commas';

function validateQuobyte(source: QuobyteVolumeSource, at: Path): FieldError[] {
  const { registry, tenant = '' } = source;
  const errors: FieldError[] = [];
  if (!registry) errors.push(required(at.child('registry'), registryRule));
  else if (tenant.length >= 65)
    errors.push(required(at.child('tenant'), 'must be a UUID and may not exceed a length of 64 characters'));
  else
    for (const pair of registry.split(','))
      if (!/^([^:[\]]*|\[[^\]]*\]):[^:]*$/.test(pair))
        errors.push(invalid(at.child('registry'), registry, registryRule));
  return [...errors, ...requiredFields(source, ['volume'], at)];
}

type SecretField = 'name' | 'namespace';
type SecretRef = { readonly [K in SecretField]?: string };

/**
 * `asked` lists the required fields of secretRef. A pod's reference has no namespace, because it uses the pod's own.
 */
export function validateCinder(
  source: { readonly volumeID: string; readonly secretRef?: SecretRef },
  at: Path,
  asked: readonly SecretField[],
): FieldError[] {
  return [
    ...requiredFields(source, ['volumeID'], at),
    ...(source.secretRef ? requiredFields(source.secretRef, asked, at.child('secretRef')) : []),
  ];
}

export function validateStorageOs(
  source: { readonly volumeName?: string; readonly volumeNamespace?: string; readonly secretRef?: SecretRef },
  at: Path,
  asked: readonly SecretField[],
): FieldError[] {
  return [
    ...(source.volumeName
      ? invalidFor(at.child('volumeName'), source.volumeName, isDNS1123Label(source.volumeName))
      : [required(at.child('volumeName'), '')]),
    ...(source.volumeNamespace
      ? invalidFor(at.child('volumeNamespace'), source.volumeNamespace, isDNS1123Label(source.volumeNamespace))
      : []),
    ...(source.secretRef ? requiredFields(source.secretRef, asked, at.child('secretRef')) : []),
  ];
}

function validateFlex(
  source: { readonly driver: string; readonly options?: Readonly<Record<string, string>> },
  at: Path,
): FieldError[] {
  const reserved = sortedKeys(source.options).filter((key) =>
    /\.(kubernetes|k8s)\.io$/.test(`.${key.includes('/') ? key.slice(0, key.indexOf('/')) : key}`.toLowerCase()),
  );
  return [
    ...requiredFields(source, ['driver'], at),
    ...reserved.map((key) =>
      invalid(at.child('options').key(key), key, 'kubernetes.io and k8s.io namespaces are reserved'),
    ),
  ];
}

const managedUri = '/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}';
const blobUri = 'https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd';

function validateAzureDisk(source: AzureDiskVolumeSource, at: Path): FieldError[] {
  const { diskURI = '', kind, cachingMode } = source;
  const errors = requiredFields(source, ['diskName', 'diskURI'], at);
  if (cachingMode != null)
    errors.push(...oneOf(cachingMode, ['None', 'ReadOnly', 'ReadWrite'], at.child('cachingMode')));
  if (kind != null) errors.push(...oneOf(kind, ['Dedicated', 'Managed', 'Shared'], at.child('kind')));
  if (kind === 'Managed' && !diskURI.startsWith('/subscriptions/'))
    errors.push(notSupported(at.child('diskURI'), diskURI, [managedUri]));
  if (kind != null && kind !== 'Managed' && !diskURI.startsWith('https://'))
    errors.push(notSupported(at.child('diskURI'), diskURI, [blobUri]));
  return errors;
}

/** Source: kubernetes v1.32 pkg/apis/core/validation, ValidateCSIDriverName. */
export function validateCsiDriverName(name: string | undefined, at: Path): FieldError[] {
  const text = name ?? '';
  const errors = text === '' ? [required(at, '')] : [];
  if (text.length > 63) errors.push(tooLong(at, 63));
  return [...errors, ...invalidFor(at, text, isDNS1123Subdomain(text.toLowerCase()))];
}
