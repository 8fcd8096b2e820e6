import { bytesQuantity, value } from '../../apimachinery/quantity.ts';
import { isNotFound } from '../../apimachinery/status.ts';
import { isFailure } from '../../client-go/index.ts';
import { persistentVolumeClaims, persistentVolumes } from '../../client-go/resources.ts';
import type { Process } from '../../engine/index.ts';
import { type StorageContext, wantedBytes } from './context.ts';
import { driverOf } from './drivers.ts';

/**
 * Expands a volume when its claim requests more storage. Source: kubernetes-csi external-resizer
 * pkg/controller/controller.go. Differs: resizing needs no file system step on the node, and sets no condition while it
 * runs.
 */
export function* resizeClaim(context: StorageContext, key: string): Process<string | void> {
  const claim = context.claims.store.get(key);
  const volume = context.volumes.get('', claim?.spec?.volumeName ?? '');
  const driver = driverOf(volume?.spec?.csi?.driver);
  if (!claim || !volume || !driver || wantedBytes(claim) <= value(claim.status?.capacity?.storage)) return undefined;
  const recorder = context.recorder(driver.name);
  recorder.event(claim, 'Normal', 'Resizing', `External resizer is resizing volume ${volume.metadata.name}`);
  yield context.takes(driver.createUs);
  const bytes = wantedBytes(claim);
  const disk = context.disks.byHandle.get(volume.spec!.csi!.volumeHandle);
  if (!disk || bytes > driver.maxVolumeBytes) {
    const words = `resize volume "${volume.metadata.name}" by resizer "${driver.name}" failed: rpc error: code = OutOfRange desc = requested size ${bytes} is greater than the largest volume of ${driver.maxVolumeBytes} bytes`;
    recorder.event(claim, 'Warning', 'VolumeResizeFailed', words);
    return words;
  }
  disk.bytes = disk.files.device.totalBytes = bytes;
  context.self.touch();
  const storage = bytesQuantity(bytes);
  const grown = yield* context.client
    .resource(persistentVolumes)
    .patch('', volume.metadata.name!, 'application/merge-patch+json', { spec: { capacity: { storage } } });
  if (isFailure(grown)) return isNotFound(grown) ? undefined : grown.message;
  const told = yield* context.client
    .resource(persistentVolumeClaims)
    .patch(
      claim.metadata.namespace!,
      claim.metadata.name!,
      'application/merge-patch+json',
      { status: { capacity: { storage } } },
      'status',
    );
  if (isFailure(told)) return isNotFound(told) ? undefined : told.message;
  recorder.event(claim, 'Normal', 'VolumeResizeSuccessful', 'Resize volume succeeded');
  return undefined;
}
