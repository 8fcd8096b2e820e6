import { type Data, goList, goMap } from './go-values.ts';

/**
 * A volume type's description in kubectl, and its fields as 'Label field[:form]'. The label is all but the last word.
 */
type VolumeType = readonly [description: string, ...fields: string[]];

const mount = "on the host that shares a pod's lifetime";

/** Sources of volumes that are described field by field. Source: kubectl describe, describeVolumes and print…VolumeSource. */
const volumeTypes: Readonly<Record<string, VolumeType>> = {
  nfs: ['NFS (an NFS mount that lasts the lifetime of a pod)', 'Server server', 'Path path', 'ReadOnly readOnly:flag'],
  local: ['LocalVolume (a persistent volume backed by local storage on a node)', 'Path path'],
  image: ['Image (a container image or OCI artifact)', 'Reference reference', 'PullPolicy pullPolicy'],
  iscsi: [
    "ISCSI (an ISCSI Disk resource that is attached to a kubelet's host machine and then exposed to the pod)",
    'TargetPortal targetPortal',
    'IQN iqn',
    'Lun lun:number',
    'ISCSIInterface iscsiInterface:bare',
    'FSType fsType',
    'ReadOnly readOnly:flag',
    'Portals portals:list',
    'DiscoveryCHAPAuth chapAuthDiscovery:flag',
    'SessionCHAPAuth chapAuthSession:flag',
    'SecretRef secretRef:reference',
    'InitiatorName initiatorName:none',
  ],
  cephfs: [
    `CephFS (a CephFS mount ${mount})`,
    'Monitors monitors:list',
    'Path path',
    'User user',
    'SecretFile secretFile',
    'SecretRef secretRef:reference',
    'ReadOnly readOnly:flag',
  ],
  rbd: [
    `RBD (a Rados Block Device mount ${mount})`,
    'CephMonitors monitors:list',
    'RBDImage image',
    'FSType fsType',
    'RBDPool pool',
    'RadosUser user',
    'Keyring keyring',
    'SecretRef secretRef:reference',
    'ReadOnly readOnly:flag',
  ],
  gcePersistentDisk: [
    'GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)',
    'PDName pdName',
    'FSType fsType',
    'Partition partition:number',
    'ReadOnly readOnly:flag',
  ],
  awsElasticBlockStore: [
    'AWSElasticBlockStore (a Persistent Disk resource in AWS)',
    'VolumeID volumeID',
    'FSType fsType',
    'Partition partition:number',
    'ReadOnly readOnly:flag',
  ],
  azureDisk: [
    'AzureDisk (an Azure Data Disk mount on the host and bind mount to the pod)',
    'DiskName diskName',
    'DiskURI diskURI',
    'Kind kind',
    'FSType fsType',
    'CachingMode cachingMode',
    'ReadOnly readOnly:flag',
  ],
  azureFile: [
    'AzureFile (an Azure File Service mount on the host and bind mount to the pod)',
    'SecretName secretName',
    'SecretNamespace secretNamespace:persistent',
    'ShareName shareName',
    'ReadOnly readOnly:flag',
  ],
  cinder: [
    'Cinder (a Persistent Disk resource in OpenStack)',
    'VolumeID volumeID',
    'FSType fsType',
    'ReadOnly readOnly:flag',
    'SecretRef secretRef:reference',
  ],
  fc: [
    'FC (a Fibre Channel disk)',
    'TargetWWNs targetWWNs:commas',
    'LUN lun:none',
    'FSType fsType',
    'ReadOnly readOnly:flag',
  ],
  flexVolume: [
    'FlexVolume (a generic volume resource that is provisioned/attached using an exec based plugin)',
    'Driver driver',
    'FSType fsType',
    'SecretRef secretRef:reference',
    'ReadOnly readOnly:flag',
    'Options options:map',
  ],
  flocker: [
    'Flocker (a Flocker volume mounted by the Flocker agent)',
    'DatasetName datasetName',
    'DatasetUUID datasetUUID',
  ],
  gitRepo: [
    'GitRepo (a volume that is pulled from git when the pod is created)',
    'Repository repository',
    'Revision revision',
  ],
  glusterfs: [
    `Glusterfs (a Glusterfs mount ${mount})`,
    'EndpointsName endpoints',
    'EndpointsNamespace endpointsNamespace:persistent',
    'Path path',
    'ReadOnly readOnly:flag',
  ],
  portworxVolume: ['PortworxVolume (a Portworx Volume resource)', 'VolumeID volumeID'],
  quobyte: [`Quobyte (a Quobyte mount ${mount})`, 'Registry registry', 'Volume volume', 'ReadOnly readOnly:flag'],
  scaleIO: [
    'ScaleIO (a persistent volume backed by a block device in ScaleIO)',
    'Gateway gateway',
    'System system',
    'Protection Domain protectionDomain',
    'Storage Pool storagePool',
    'Storage Mode storageMode',
    'VolumeName volumeName',
    'SecretName secretRef:name',
    'SecretNamespace secretRef:namespace',
    'FSType fsType',
    'ReadOnly readOnly:flag',
  ],
  storageos: [
    'StorageOS (a StorageOS Persistent Disk resource)',
    'VolumeName volumeName',
    'VolumeNamespace volumeNamespace',
    'FSType fsType',
    'ReadOnly readOnly:flag',
  ],
  vsphereVolume: [
    'vSphereVolume (a Persistent Disk resource in vSphere)',
    'VolumePath volumePath',
    'FSType fsType',
    'StoragePolicyName storagePolicyName',
  ],
  photonPersistentDisk: [
    'PhotonPersistentDisk (a Persistent Disk resource in photon platform)',
    'PdID pdID',
    'FSType fsType',
  ],
};

/**
 * Returns a volume's type and fields as label and text pairs. A PersistentVolume's fields include a namespace. Returns
 * undefined for a source that's described elsewhere.
 */
export function plainVolumeFields(
  volume: Data,
  isPersistent: boolean,
): readonly (readonly [label: string, text: string])[] | undefined {
  const name = Object.keys(volumeTypes).find((one) => volume[one] != null);
  if (name === undefined) return undefined;
  const [description, ...fields] = volumeTypes[name];
  return [['Type:', description], ...fields.flatMap((field) => line(field, volume[name] as Data, isPersistent))];
}

function line(field: string, source: Data, isPersistent: boolean): readonly (readonly [string, string])[] {
  const [, label, key, , form = 'text'] = /^(.+) (\w+)(:(\w+))?$/.exec(field)!;
  const value: unknown = source[key];
  if (form === 'name' || form === 'namespace')
    return isPersistent ? [[`${label}:`, String((value as Data | undefined)?.[form] ?? '')]] : [];
  if (form === 'persistent') return isPersistent ? [[`${label}:`, String(value ?? '<unset>')]] : [];
  return [[form === 'bare' ? label : `${label}:`, textOf(form, value)]];
}

function textOf(form: string, value: unknown): string {
  switch (form) {
    case 'flag':
      return String(Boolean(value));
    case 'number':
      return String(value ?? 0);
    case 'none':
      return String(value ?? '<none>');
    case 'list':
      return goList(value as readonly string[] | undefined);
    case 'commas':
      return ((value ?? []) as readonly string[]).join(', ');
    case 'map':
      return goMap(value as Readonly<Record<string, string>> | undefined);
    case 'reference':
      return referenceText(value as { name?: string; namespace?: string } | undefined);
    default:
      return String(value ?? '');
  }
}

/** Formats a Secret reference as Go prints the struct. Only a PersistentVolume's reference has a namespace. */
function referenceText(reference: { readonly name?: string; readonly namespace?: string } | undefined): string {
  if (reference === undefined) return 'nil';
  const { name = '', namespace } = reference;
  return namespace === undefined
    ? `&LocalObjectReference{Name:${name},}`
    : `&SecretReference{Name:${name},Namespace:${namespace},}`;
}
