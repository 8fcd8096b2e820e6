import type { Container, VolumeDevice, VolumeMount } from 'kubernetes-types/core/v1.d.ts';
import { forbidden, invalid, notFound, required } from '../../../apimachinery/field.ts';
import type { FieldError, Path } from '../../../apimachinery/field.ts';
import { oneOf } from '../../values.ts';
import { descendingPath, noBacksteps } from './validate-paths.ts';
import type { SoundVolumes } from './validate-volumes.ts';

/**
 * subPath errors are reported on the list, not on its element. Source: kubernetes v1.32 pkg/apis/core/validation,
 * ValidateVolumeMounts.
 */
export function validateMounts(container: Container, volumes: SoundVolumes, at: Path): FieldError[] {
  const devices = container.volumeDevices ?? [];
  const places = new Set<string>();
  return (container.volumeMounts ?? []).flatMap((mount, i) => {
    const place = at.index(i);
    const errors = mount.name ? [] : [required(place.child('name'), '')];
    if (!volumes.has(mount.name)) errors.push(notFound(place.child('name'), mount.name ?? ''));
    if (!mount.mountPath) errors.push(required(place.child('mountPath'), ''));
    if (places.has(mount.mountPath)) errors.push(invalid(place.child('mountPath'), mount.mountPath, 'must be unique'));
    places.add(mount.mountPath);
    if (devices.some((device) => device.name === mount.name))
      errors.push(invalid(place.child('name'), mount.name, 'must not already exist in volumeDevices'));
    if (devices.some((device) => device.devicePath === mount.mountPath)) {
      errors.push(
        invalid(place.child('mountPath'), mount.mountPath, 'must not already exist as a path in volumeDevices'),
      );
    }
    return [
      ...errors,
      ...validateSubPaths(mount, at, place),
      ...validatePropagation(mount, container, at),
      ...validateRecursiveReadOnly(mount, at.child('recursiveReadOnly')),
    ];
  });
}

function validateSubPaths(mount: VolumeMount, at: Path, place: Path): FieldError[] {
  const errors = mount.subPath ? descendingPath(mount.subPath, at.child('subPath')) : [];
  if (!mount.subPathExpr) return errors;
  if (mount.subPath)
    errors.push(
      invalid(place.child('subPathExpr'), mount.subPathExpr, 'subPathExpr and subPath are mutually exclusive'),
    );
  return [...errors, ...descendingPath(mount.subPathExpr, at.child('subPathExpr'))];
}

function validatePropagation(mount: VolumeMount, container: Container, at: Path): FieldError[] {
  const place = at.child('mountPropagation');
  if (mount.mountPropagation == null) return [];
  const errors = oneOf(mount.mountPropagation, ['Bidirectional', 'HostToContainer', 'None'], place);
  if (mount.mountPropagation !== 'Bidirectional' || container.securityContext?.privileged === true) return errors;
  return [...errors, forbidden(place, 'Bidirectional mount propagation is available only to privileged containers')];
}

/** Source: kubernetes v1.32 pkg/apis/core/validation, validateMountRecursiveReadOnly. */
function validateRecursiveReadOnly(mount: VolumeMount, at: Path): FieldError[] {
  const mode = mount.recursiveReadOnly;
  if (mode == null || mode === 'Disabled') return [];
  if (mode !== 'Enabled' && mode !== 'IfPossible') return oneOf(mode, ['Disabled', 'Enabled', 'IfPossible'], at);
  const errors = mount.readOnly ? [] : [forbidden(at, 'may only be specified when readOnly is true')];
  if (mount.mountPropagation != null && mount.mountPropagation !== 'None') {
    errors.push(forbidden(at, 'may only be specified when mountPropagation is None or not specified'));
  }
  return errors;
}

/** Source: kubernetes v1.32 pkg/apis/core/validation, ValidateVolumeDevices. */
export function validateDevices(container: Container, volumes: SoundVolumes, at: Path): FieldError[] {
  const names = new Set<string>();
  const paths = new Set<string>();
  return (container.volumeDevices ?? []).flatMap((device, i) => {
    const errors = validateDevice(device, { container, volumes, names, paths }, at.index(i));
    if (device.devicePath && noBacksteps(device.devicePath, at).length === 0) paths.add(device.devicePath);
    if (device.name) names.add(device.name);
    return errors;
  });
}

interface DeviceContext {
  readonly container: Container;
  readonly volumes: SoundVolumes;
  readonly names: ReadonlySet<string>;
  readonly paths: ReadonlySet<string>;
}

function validateDevice(
  { name, devicePath }: VolumeDevice,
  { container, volumes, names, paths }: DeviceContext,
  place: Path,
): FieldError[] {
  const [nameAt, pathAt] = [place.child('name'), place.child('devicePath')];
  const errors = name ? [] : [required(nameAt, '')];
  if (names.has(name)) errors.push(invalid(nameAt, name, 'must be unique'));
  const volume = volumes.get(name);
  if (volume === undefined) errors.push(notFound(nameAt, name ?? ''));
  else if (!volume.persistentVolumeClaim && !volume.ephemeral) {
    errors.push(
      invalid(nameAt, name, 'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode'),
    );
  }
  if (!devicePath) errors.push(required(pathAt, ''));
  if (paths.has(devicePath)) errors.push(invalid(pathAt, devicePath, 'must be unique'));
  if (devicePath && noBacksteps(devicePath, pathAt).length > 0)
    errors.push(invalid(pathAt, devicePath, "can not contain backsteps ('..')"));
  const mounts = container.volumeMounts ?? [];
  if (mounts.some((mount) => mount.name === name))
    errors.push(invalid(nameAt, name, 'must not already exist in volumeMounts'));
  if (mounts.some((mount) => mount.mountPath === devicePath))
    errors.push(invalid(pathAt, devicePath, 'must not already exist as a path in volumeMounts'));
  return errors;
}
