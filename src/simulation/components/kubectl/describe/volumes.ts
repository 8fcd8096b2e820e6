import { sortedEntries } from '../../../apimachinery/equality.ts';
import type { Data } from './go-values.ts';
import type { Lines } from './lines.ts';
import { plainVolumeFields } from './volume-types.ts';

/** Source: kubectl describe, describeVolumes. */
export function describeVolumes(volumes: readonly Data[] | undefined, lines: Lines, level: number): void {
  if (!volumes || volumes.length === 0) return lines.at(level, 'Volumes:\t<none>');
  lines.at(level, 'Volumes:');
  for (const volume of volumes) {
    lines.raw(`${level === 0 ? '  ' : '   '}${volume.name}:\n`);
    const text = volumeText(volume, false, lines.release.has('DescribesOptionalSources'));
    if (text === '') lines.at(1, '<unknown>');
    lines.raw(text);
  }
}

/** Returns a volume's type and fields, one per line. Returns '' for an unknown type. */
export function volumeText(volume: Data, isPersistent: boolean, showsOptional = false): string {
  const plain = plainVolumeFields(volume, isPersistent);
  if (plain) return plain.map(([label, value]) => `    ${label}\t${value}\n`).join('');
  return volumeFields(volume, showsOptional)
    .map(([name, value]) => `    ${name}:${String(value).startsWith('\n') ? '' : '\t'}${value}\n`)
    .join('');
}

type Field = readonly [string, unknown];

function volumeFields(volume: Data, showsOptional: boolean): readonly Field[] {
  if (volume.emptyDir)
    return [
      ['Type', "EmptyDir (a temporary directory that shares a pod's lifetime)"],
      ['Medium', volume.emptyDir.medium ?? ''],
      ['SizeLimit', volume.emptyDir.sizeLimit ?? '<unset>'],
    ];
  if (volume.image)
    return [
      ['Type', 'Image (a container image or OCI artifact)'],
      ['Reference', volume.image.reference ?? ''],
      ['PullPolicy', volume.image.pullPolicy ?? ''],
    ];
  if (volume.hostPath)
    return [
      ['Type', 'HostPath (bare host directory volume)'],
      ['Path', volume.hostPath.path],
      ['HostPathType', volume.hostPath.type ?? '<none>'],
    ];
  if (volume.secret)
    return [
      ['Type', 'Secret (a volume populated by a Secret)'],
      ['SecretName', volume.secret.secretName],
      ['Optional', Boolean(volume.secret.optional)],
    ];
  if (volume.configMap)
    return [
      ['Type', 'ConfigMap (a volume populated by a ConfigMap)'],
      ['Name', volume.configMap.name],
      ['Optional', Boolean(volume.configMap.optional)],
    ];
  if (volume.persistentVolumeClaim) {
    return [
      ['Type', 'PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)'],
      ['ClaimName', volume.persistentVolumeClaim.claimName],
      ['ReadOnly', Boolean(volume.persistentVolumeClaim.readOnly)],
    ];
  }
  if (volume.projected)
    return [
      ['Type', 'Projected (a volume that contains injected data from multiple sources)'],
      ...(volume.projected.sources as Data[]).flatMap((source) => sourceFields(source, showsOptional)),
    ];
  if (volume.downwardAPI)
    return [
      ['Type', 'DownwardAPI (a volume populated by information about the pod)'],
      ['Items', ((volume.downwardAPI.items as Data[] | undefined) ?? []).map(itemText).join('')],
    ];
  if (volume.csi) return csiFields(volume.csi as Data);
  if (volume.ephemeral) return claimFields(volume.ephemeral as Data);
  return [];
}

function sourceFields(source: Data, showsOptional: boolean): readonly Field[] {
  // Before v1.33, kubectl prints the pointer's address instead of the value.
  const optionalOf = (label: string, { optional }: Data): Field =>
    showsOptional ? ['Optional', Boolean(optional)] : [label, optional === undefined ? '<nil>' : '0xc000123456'];
  if (source.serviceAccountToken) return [['TokenExpirationSeconds', source.serviceAccountToken.expirationSeconds]];
  const { configMap, secret } = source;
  if (configMap) return [['ConfigMapName', configMap.name], optionalOf('ConfigMapOptional', configMap)];
  if (secret) return [['SecretName', secret.name], optionalOf('SecretOptionalName', secret)];
  return source.downwardAPI ? [['DownwardAPI', true]] : [];
}

const itemText = ({ fieldRef, resourceFieldRef, path }: Data): string =>
  `\n      ${fieldRef ? fieldRef.fieldPath : resourceFieldRef?.resource} -> ${path}`;

function csiFields(csi: Data): readonly Field[] {
  const handle: readonly Field[] = csi.volumeHandle === undefined ? [] : [['VolumeHandle', csi.volumeHandle]];
  const attributes = sortedEntries((csi.volumeAttributes ?? {}) as Record<string, string>).map(
    ([key, value]) => `${key}=${value}`,
  );
  return [
    ['Type', 'CSI (a Container Storage Interface (CSI) volume source)'],
    ['Driver', csi.driver],
    ['FSType', csi.fsType ?? ''],
    ...handle,
    ['ReadOnly', Boolean(csi.readOnly)],
    ['VolumeAttributes', attributes.length === 0 ? '<none>' : attributes.map((one) => `    ${one}`).join('\n    \t')],
  ];
}

function claimFields({ volumeClaimTemplate }: Data): readonly Field[] {
  const spec = (volumeClaimTemplate?.spec ?? {}) as Data;
  return [
    ['Type', 'EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)'],
    ['StorageClass', spec.storageClassName ?? ''],
    ['Volume', ''],
    ['Labels', pairs(volumeClaimTemplate?.metadata?.labels, '=')],
    ['Annotations', pairs(volumeClaimTemplate?.metadata?.annotations, ': ')],
    ['Capacity', ''],
    ['Access Modes', ''],
    ...(spec.volumeMode ? [['VolumeMode', spec.volumeMode] as Field] : []),
    ...(spec.dataSource ? [['DataSource', dataSourceText(spec.dataSource as Data)] as Field] : []),
  ];
}

/** Formats one pair per line, with extra indentation. */
const pairs = (map: Readonly<Record<string, string>> | undefined, between: string): string =>
  sortedEntries(map)
    .map(([key, value]) => `    ${key}${between}${value}`)
    .join('\n    \t') || '    <none>';

const dataSourceText = ({ apiGroup, kind, name }: Data): string =>
  `\n${apiGroup ? `      APIGroup:\t${apiGroup}\n` : ''}      Kind:\t${kind}\n      Name:\t${name}`;
