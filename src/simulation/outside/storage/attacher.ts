import { isNotFound } from '../../apimachinery/status.ts';
import { formatTime } from '../../apimachinery/time.ts';
import { isFailure } from '../../client-go/index.ts';
import { volumeAttachments } from '../../client-go/resources.ts';
import type { Process } from '../../engine/index.ts';
import type { StorageContext } from './context.ts';
import { type Driver, driverOf } from './drivers.ts';
import type { AttachmentObject } from './resources.ts';

const finalizerOf = (driver: Driver): string => `external-attacher/${driver.name.replace(/[^A-Za-z0-9-]/g, '-')}`;

/**
 * Attaches disks to machines as VolumeAttachments ask for it. Source: kubernetes-csi external-attacher pkg/controller/csi_handler.go.
 * Differs: the attacher doesn't add finalizers to volumes.
 */
export function* syncAttachment(context: StorageContext, key: string): Process<string | void> {
  const attachment = context.attachments.store.get(key);
  const driver = driverOf(attachment?.spec.attacher);
  if (!attachment || !driver) return undefined;
  if (attachment.metadata.deletionTimestamp) return yield* detach(context, driver, attachment);
  return attachment.status?.attached ? undefined : yield* attach(context, driver, attachment);
}

function* attach(context: StorageContext, driver: Driver, attachment: AttachmentObject): Process<string | void> {
  const { metadata, spec } = attachment;
  const finalizer = finalizerOf(driver);
  if (!metadata.finalizers?.includes(finalizer)) {
    const error = yield* patch(context, metadata.name!, {
      metadata: { finalizers: [...(metadata.finalizers ?? []), finalizer] },
    });
    if (error !== undefined) return error;
  }
  const volume = context.volumes.get('', spec.source.persistentVolumeName ?? '');
  const handle = volume?.spec?.csi?.volumeHandle;
  if (handle === undefined) return `persistentvolume "${spec.source.persistentVolumeName}" not found`;
  yield context.takes(driver.attachUs);
  const problem = context.disks.attach(handle, spec.nodeName);
  context.self.touch();
  if (problem)
    return (
      (yield* patch(
        context,
        metadata.name!,
        { status: { attachError: { message: problem.error, time: formatTime(context.self.engine.nowUs) } } },
        'status',
      )) ?? problem.error
    );
  context.self.why('storage.attached', `volumeattachments/${metadata.name}`, {
    volume: volume!.metadata.name!,
    node: spec.nodeName,
    driver: driver.name,
  });
  return yield* patch(context, metadata.name!, { status: { attached: true, attachError: null } }, 'status');
}

function* detach(
  context: StorageContext,
  driver: Driver,
  { metadata, spec }: AttachmentObject,
): Process<string | void> {
  const finalizer = finalizerOf(driver);
  if (!metadata.finalizers?.includes(finalizer)) return undefined;
  const handle = context.volumes.get('', spec.source.persistentVolumeName ?? '')?.spec?.csi?.volumeHandle;
  yield context.takes(driver.detachUs);
  if (handle !== undefined) context.disks.detach(handle, spec.nodeName);
  context.self.touch();
  context.self.why('storage.detached', `volumeattachments/${metadata.name}`, {
    volume: spec.source.persistentVolumeName ?? '',
    node: spec.nodeName,
    driver: driver.name,
  });
  return yield* patch(context, metadata.name!, {
    metadata: { finalizers: metadata.finalizers.filter((one) => one !== finalizer) },
  });
}

function* patch(
  context: StorageContext,
  name: string,
  body: object,
  subresource?: string,
): Process<string | undefined> {
  const reply = yield* context.client
    .resource(volumeAttachments)
    .patch('', name, 'application/merge-patch+json', body, subresource);
  return isFailure(reply) && !isNotFound(reply) ? (reply.message ?? 'unknown error') : undefined;
}
