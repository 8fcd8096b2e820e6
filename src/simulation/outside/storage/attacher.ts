import { objectKey } from '../../apimachinery/meta.ts';
import { isNotFound } from '../../apimachinery/status.ts';
import { formatTime } from '../../apimachinery/time.ts';
import { isFailure, type SharedInformer } from '../../client-go/index.ts';
import { persistentVolumes, volumeAttachments } from '../../client-go/resources.ts';
import type { Process } from '../../engine/index.ts';
import type { StorageContext } from './context.ts';
import { type Driver, driverOf } from './drivers.ts';
import type { AttachmentObject, VolumeObject } from './resources.ts';

const finalizerOf = (driver: Driver): string => `external-attacher/${driver.name.replace(/[^A-Za-z0-9-]/g, '-')}`;

/**
 * Attaches disks to machines as VolumeAttachments ask for it. Source: kubernetes-csi external-attacher pkg/controller/csi_handler.go.
 * Differs: the attacher doesn't add finalizers to volumes.
 */
export class ExternalAttacher {
  private readonly attachments: SharedInformer<AttachmentObject>;
  private readonly volumes: SharedInformer<VolumeObject>;
  private readonly context: StorageContext;

  constructor(context: StorageContext) {
    this.context = context;
    this.attachments = context.informers.informer(volumeAttachments);
    this.volumes = context.informers.informer(persistentVolumes);
  }

  start(): void {
    const queue = this.context.queue('attachments', (key) => this.sync(key));
    this.attachments.addHandler({ onWrite: (attachment) => queue.add(objectKey(attachment)) });
  }

  private *sync(key: string): Process<string | void> {
    const attachment = this.attachments.store.get(key);
    const driver = driverOf(attachment?.spec.attacher);
    if (!attachment || !driver) return undefined;
    if (attachment.metadata.deletionTimestamp) return yield* this.detach(driver, attachment);
    return attachment.status?.attached ? undefined : yield* this.attach(driver, attachment);
  }

  private *attach(driver: Driver, attachment: AttachmentObject): Process<string | void> {
    const { metadata, spec } = attachment;
    const finalizer = finalizerOf(driver);
    if (!metadata.finalizers?.includes(finalizer)) {
      const error = yield* this.patch(metadata.name!, {
        metadata: { finalizers: [...(metadata.finalizers ?? []), finalizer] },
      });
      if (error !== undefined) return error;
    }
    const volume = this.volumes.get('', spec.source.persistentVolumeName ?? '');
    const handle = volume?.spec?.csi?.volumeHandle;
    if (handle === undefined) return `persistentvolume "${spec.source.persistentVolumeName}" not found`;
    yield this.context.takes(driver.attachUs);
    const problem = this.context.disks.attach(handle, spec.nodeName);
    this.context.self.touch();
    if (problem)
      return (
        (yield* this.patch(
          metadata.name!,
          { status: { attachError: { message: problem.error, time: formatTime(this.context.self.engine.nowUs) } } },
          'status',
        )) ?? problem.error
      );
    this.context.self.why('storage.attached', `volumeattachments/${metadata.name}`, {
      volume: volume!.metadata.name!,
      node: spec.nodeName,
      driver: driver.name,
    });
    return yield* this.patch(metadata.name!, { status: { attached: true, attachError: null } }, 'status');
  }

  private *detach(driver: Driver, { metadata, spec }: AttachmentObject): Process<string | void> {
    const finalizer = finalizerOf(driver);
    if (!metadata.finalizers?.includes(finalizer)) return undefined;
    const handle = this.volumes.get('', spec.source.persistentVolumeName ?? '')?.spec?.csi?.volumeHandle;
    yield this.context.takes(driver.detachUs);
    if (handle !== undefined) this.context.disks.detach(handle, spec.nodeName);
    this.context.self.touch();
    this.context.self.why('storage.detached', `volumeattachments/${metadata.name}`, {
      volume: spec.source.persistentVolumeName ?? '',
      node: spec.nodeName,
      driver: driver.name,
    });
    return yield* this.patch(metadata.name!, {
      metadata: { finalizers: metadata.finalizers.filter((one) => one !== finalizer) },
    });
  }

  private *patch(name: string, body: object, subresource?: string): Process<string | undefined> {
    const reply = yield* this.context.client
      .resource(volumeAttachments)
      .patch('', name, 'application/merge-patch+json', body, subresource);
    return isFailure(reply) && !isNotFound(reply) ? (reply.message ?? 'unknown error') : undefined;
  }
}
