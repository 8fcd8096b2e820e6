import { objectKey } from '../../apimachinery/meta.ts';
import { bytesQuantity, value } from '../../apimachinery/quantity.ts';
import { isNotFound } from '../../apimachinery/status.ts';
import { isFailure, type SharedInformer } from '../../client-go/index.ts';
import { persistentVolumeClaims, persistentVolumes } from '../../client-go/resources.ts';
import type { Process } from '../../engine/index.ts';
import type { StorageContext } from './context.ts';
import { driverOf } from './drivers.ts';
import type { ClaimObject, VolumeObject } from './resources.ts';

/**
 * Expands a volume when its claim requests more storage. Source: kubernetes-csi external-resizer
 * pkg/controller/controller.go. Differs: resizing needs no file system step on the node, and sets no condition while it
 * runs.
 */
export class ExternalResizer {
  private readonly claims: SharedInformer<ClaimObject>;
  private readonly volumes: SharedInformer<VolumeObject>;
  private readonly context: StorageContext;

  constructor(context: StorageContext) {
    this.context = context;
    this.claims = context.informers.informer(persistentVolumeClaims);
    this.volumes = context.informers.informer(persistentVolumes);
  }

  start(): void {
    const queue = this.context.queue('sizes', (key) => this.sync(key));
    const seen = (claim: ClaimObject): void => {
      if (claim.status?.phase === 'Bound' && wantedBytes(claim) > value(claim.status.capacity?.storage))
        queue.add(objectKey(claim));
    };
    this.claims.addHandler({ onWrite: seen });
  }

  private *sync(key: string): Process<string | void> {
    const claim = this.claims.store.get(key);
    const volume = this.volumes.get('', claim?.spec?.volumeName ?? '');
    const driver = driverOf(volume?.spec?.csi?.driver);
    if (!claim || !volume || !driver || wantedBytes(claim) <= value(claim.status?.capacity?.storage)) return undefined;
    const recorder = this.context.recorder(driver.name);
    recorder.event(claim, 'Normal', 'Resizing', `External resizer is resizing volume ${volume.metadata.name}`);
    yield this.context.takes(driver.createUs);
    const bytes = wantedBytes(claim);
    const disk = this.context.disks.byHandle.get(volume.spec!.csi!.volumeHandle);
    if (!disk || bytes > driver.maxVolumeBytes) {
      const words = `resize volume "${volume.metadata.name}" by resizer "${driver.name}" failed: rpc error: code = OutOfRange desc = requested size ${bytes} is greater than the largest volume of ${driver.maxVolumeBytes} bytes`;
      recorder.event(claim, 'Warning', 'VolumeResizeFailed', words);
      return words;
    }
    disk.bytes = disk.files.device.totalBytes = bytes;
    this.context.self.touch();
    const storage = bytesQuantity(bytes);
    const grown = yield* this.context.client
      .resource(persistentVolumes)
      .patch('', volume.metadata.name!, 'application/merge-patch+json', { spec: { capacity: { storage } } });
    if (isFailure(grown)) return isNotFound(grown) ? undefined : grown.message;
    const told = yield* this.context.client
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
}

const wantedBytes = (claim: ClaimObject): number => value(claim.spec?.resources?.requests?.storage);
