import { objectKey } from '../../apimachinery/meta.ts';
import { bytesQuantity, value } from '../../apimachinery/quantity.ts';
import { isAlreadyExists, isNotFound } from '../../apimachinery/status.ts';
import { isFailure } from '../../client-go/index.ts';
import { persistentVolumeClaims, persistentVolumes } from '../../client-go/resources.ts';
import { isCsiError } from '../../contracts/csi.ts';
import type { Process } from '../../engine/index.ts';
import type { StorageContext } from './context.ts';
import { type Driver, driverOf, laptopDrivers } from './drivers.ts';
import { affinityOf, placeOf, SELECTED_NODE } from './placement.ts';
import type { ClaimObject, ClassObject, VolumeObject } from './resources.ts';

const PROVISIONER = 'volume.kubernetes.io/storage-provisioner';
const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';
const FINALIZER = 'external-provisioner.volume.kubernetes.io/finalizer';
const GI = 1_073_741_824;

/**
 * Creates volumes for claims with its drivers' StorageClasses, and deletes them when they're released. Source:
 * kubernetes-csi external-provisioner and sig-storage-lib-external-provisioner controller/controller.go.
 */
export function* provisionClaim(context: StorageContext, key: string): Process<string | void> {
  const claim = context.claims.store.get(key);
  const provisioner = claim?.metadata.annotations?.[PROVISIONER];
  const driver = driverOf(provisioner) ?? (context.isMinikube ? laptopDrivers.get(provisioner) : undefined);
  if (!claim || !driver || claim.spec?.volumeName || claim.metadata.deletionTimestamp) return undefined;
  const storageClass = context.classes.get('', claim.spec?.storageClassName ?? '');
  if (!storageClass || storageClass.provisioner !== provisioner) return undefined;
  if (storageClass.volumeBindingMode === 'WaitForFirstConsumer' && !claim.metadata.annotations?.[SELECTED_NODE])
    return undefined;
  if (context.volumes.get('', volumeName(claim))) return undefined;
  return yield* provision(context, driver, claim, storageClass);
}

function* provision(
  context: StorageContext,
  driver: Driver,
  claim: ClaimObject,
  storageClass: ClassObject,
): Process<string | void> {
  const { disks, self } = context;
  context
    .recorder(driver.name)
    .event(
      claim,
      'Normal',
      'Provisioning',
      `External provisioner is provisioning volume for claim "${objectKey(claim)}"`,
    );
  yield context.takes(driver.createUs);
  const modes = claim.spec?.accessModes ?? [];
  const unsupported = modes.find((mode) => !driver.accessModes.includes(mode));
  if (unsupported !== undefined)
    return failed(
      context,
      driver,
      claim,
      storageClass,
      `rpc error: code = InvalidArgument desc = access mode ${unsupported} is not supported`,
    );
  const place = placeOf(driver, claim, storageClass, context.nodes.store.values());
  if (place === undefined)
    return failed(
      context,
      driver,
      claim,
      storageClass,
      'error generating accessibility requirements: no available topology found',
    );
  const disk = disks.create(driver, handleOf(driver, claim), place, bytesOf(claim));
  self.touch();
  if (isCsiError(disk)) {
    const words = failed(context, driver, claim, storageClass, disk.error);
    // Another node may have enough space, so let the scheduler choose again.
    if (disk.error.includes('ResourceExhausted')) yield* giveBack(context, claim);
    return words;
  }
  const volume = volumeFor(driver, claim, storageClass, place, disk.bytes);
  const reply = yield* context.client.resource(persistentVolumes).create(volume);
  if (isFailure(reply) && !isAlreadyExists(reply)) return reply.message;
  context
    .recorder(driver.name)
    .event(claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${volume.metadata.name}`);
  self.why('storage.provisioned', `persistentvolumeclaims/${objectKey(claim)}`, {
    claim: claim.metadata.name!,
    volume: volume.metadata.name!,
    driver: driver.name,
    place,
  });
  return undefined;
}

function failed(
  context: StorageContext,
  driver: Driver,
  claim: ClaimObject,
  { metadata }: ClassObject,
  error: string,
): string {
  const words = `failed to provision volume with StorageClass "${metadata.name}": ${error}`;
  context.recorder(driver.name).event(claim, 'Warning', 'ProvisioningFailed', words);
  context.self.why('storage.provisioning-failed', `persistentvolumeclaims/${objectKey(claim)}`, {
    claim: claim.metadata.name!,
    driver: driver.name,
    error,
  });
  return words;
}

function* giveBack(context: StorageContext, { metadata }: ClaimObject): Process<void> {
  if (!metadata.annotations?.[SELECTED_NODE]) return;
  yield* context.client
    .resource(persistentVolumeClaims)
    .patch(metadata.namespace!, metadata.name!, 'application/merge-patch+json', {
      metadata: { annotations: { [SELECTED_NODE]: null } },
    });
}

/** Deletes a released volume if its reclaim policy is Delete. The disk is deleted first. */
export function* reclaimVolume(context: StorageContext, name: string): Process<string | void> {
  const volume = context.volumes.get('', name);
  const driver = driverOf(volume?.metadata.annotations?.[PROVISIONED_BY]);
  if (!volume || !driver) return undefined;
  const finalizers = volume.metadata.finalizers ?? [];
  const deletes = volume.spec?.persistentVolumeReclaimPolicy === 'Delete';
  if (deletes !== finalizers.includes(FINALIZER) && !volume.metadata.deletionTimestamp)
    return yield* setFinalizers(
      context,
      volume,
      deletes ? [...finalizers, FINALIZER] : finalizers.filter((one) => one !== FINALIZER),
    );
  if (!deletes || (volume.status?.phase !== 'Released' && volume.status?.phase !== 'Failed')) return undefined;
  if (!finalizers.includes(FINALIZER)) return undefined;
  return yield* remove(context, driver, volume, finalizers);
}

function* remove(
  context: StorageContext,
  driver: Driver,
  volume: VolumeObject,
  finalizers: readonly string[],
): Process<string | void> {
  const name = volume.metadata.name!;
  const { disks, self, client } = context;
  const node = nodeWith(context, name);
  if (node !== undefined) {
    const words = `persistentvolume ${name} is still attached to node ${node}`;
    context.recorder(driver.name).event(volume, 'Warning', 'VolumeFailedDelete', words);
    return words;
  }
  yield context.takes(driver.deleteUs);
  disks.delete(volume.spec!.csi!.volumeHandle);
  self.touch();
  if (!volume.metadata.deletionTimestamp) {
    const reply = yield* client.resource(persistentVolumes).delete('', name);
    if (isFailure(reply) && !isNotFound(reply)) return reply.message;
  }
  self.why('storage.deleted', `persistentvolumes/${name}`, { volume: name, driver: driver.name });
  return yield* setFinalizers(
    context,
    volume,
    finalizers.filter((one) => one !== FINALIZER),
  );
}

function* setFinalizers(
  context: StorageContext,
  { metadata }: VolumeObject,
  finalizers: readonly string[],
): Process<string | void> {
  const reply = yield* context.client
    .resource(persistentVolumes)
    .patch('', metadata.name!, 'application/merge-patch+json', { metadata: { finalizers } });
  return isFailure(reply) && !isNotFound(reply) ? reply.message : undefined;
}

function nodeWith(context: StorageContext, volume: string): string | undefined {
  for (const { spec } of context.attachments.store.values())
    if (spec.source.persistentVolumeName === volume) return spec.nodeName;
  return undefined;
}

const volumeName = (claim: ClaimObject): string => `pvc-${claim.metadata.uid}`;
const handleOf = (driver: Driver, claim: ClaimObject): string =>
  `${driver.handlePrefix}-${claim.metadata.uid!.replaceAll('-', '').slice(0, 17)}`;
/** Sizes are rounded up to whole gibibytes. */
const bytesOf = (claim: ClaimObject): number =>
  Math.ceil(value(claim.spec?.resources?.requests?.storage ?? '1Gi') / GI) * GI;

function volumeFor(
  driver: Driver,
  claim: ClaimObject,
  storageClass: ClassObject,
  place: string,
  bytes: number,
): VolumeObject {
  const { namespace, name, uid, resourceVersion } = claim.metadata;
  const nodeAffinity = affinityOf(driver, place);
  const policy = storageClass.reclaimPolicy ?? 'Delete';
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name: volumeName(claim),
      annotations: {
        [PROVISIONED_BY]: driver.name,
        'volume.kubernetes.io/provisioner-deletion-secret-name': '',
        'volume.kubernetes.io/provisioner-deletion-secret-namespace': '',
      },
      ...(policy === 'Delete' ? { finalizers: [FINALIZER] } : {}),
    },
    spec: {
      accessModes: claim.spec?.accessModes,
      capacity: { storage: bytesQuantity(bytes) },
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid, resourceVersion },
      csi: {
        driver: driver.name,
        volumeHandle: handleOf(driver, claim),
        ...(driver.fsType ? { fsType: driver.fsType } : {}),
        volumeAttributes: { 'storage.kubernetes.io/csiProvisionerIdentity': `csi-controller-0-${driver.name}` },
      },
      ...(nodeAffinity ? { nodeAffinity } : {}),
      ...(storageClass.mountOptions ? { mountOptions: storageClass.mountOptions } : {}),
      persistentVolumeReclaimPolicy: policy,
      storageClassName: storageClass.metadata.name,
      volumeMode: claim.spec?.volumeMode ?? 'Filesystem',
    },
  } as VolumeObject;
}
