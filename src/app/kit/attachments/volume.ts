import type { ObjectRecord } from '../../../protocol/index.ts';
import { parseTime } from '../../../protocol/time.ts';
import { nameIn, objectOf, objectsOf } from '../../../read-cluster/objects.ts';
import { isRunning, nodeNameOf } from '../../../read-cluster/pods.ts';
import { keyIn, RECENT_US, type AttachmentKind } from './attachment.ts';

type Volume = { readonly persistentVolumeClaim?: { readonly claimName: string } };

/** A PersistentVolumeClaim, its PersistentVolume, and the node that the disk is attached to. */
export const volume: AttachmentKind = {
  find: (pod) =>
    ((pod.spec?.volumes ?? []) as readonly Volume[]).flatMap(({ persistentVolumeClaim: claim }) =>
      claim ? [keyIn(pod, 'persistentvolumeclaims', claim.claimName)] : [],
    ),
  describe(key, { world, nowUs, t, pods }) {
    const line = { kind: 'PVC', name: nameIn(key) };
    const claim = world.object(key)?.object;
    const waiting = { icon: 'disk', text: t('attached.waiting'), short: '…', tone: 'wait' } as const;
    if (!claim) return { ...line, status: t('attached.notFound'), short: '✕', cause: 'bad', markOf: () => waiting };
    const phase = String(claim['status']?.phase ?? 'Pending');
    if (phase !== 'Bound')
      return { ...line, status: t('attached.noVolume', { phase }), short: phase, cause: 'wait', markOf: () => waiting };
    const attachments = objectsOf(world, 'volumeattachments')
      .map(objectOf)
      .filter((one) => one['spec']?.source?.persistentVolumeName === claim['spec']?.volumeName);
    // A local or network volume has no VolumeAttachment. It is where its pods run.
    const nodes =
      attachments.length > 0
        ? attachments.filter((one) => one['status']?.attached).map((one) => String(one['spec']?.nodeName))
        : pods.filter(isRunning).map(nodeNameOf);
    const hasDisk = (pod: ObjectRecord): boolean => nodes.includes(nodeNameOf(pod));
    const isPending = (pod: ObjectRecord): boolean => pod.object['status']?.phase === 'Pending';
    const to = pods
      .filter((pod) => isPending(pod) && !hasDisk(pod))
      .map(nodeNameOf)
      .find(Boolean);
    const node = [...new Set(nodes)].join(', ');
    const markOf = (pod: ObjectRecord) =>
      hasDisk(pod)
        ? ({ icon: 'disk', text: t('attached.disk'), always: true } as const)
        : isPending(pod)
          ? waiting
          : undefined;
    if (to !== undefined) {
      const status = t(node ? 'attached.diskHeld' : 'attached.diskAttaching', { node, to });
      return { ...line, status, short: `→ ${to}`, cause: 'wait', markOf };
    }
    const isNew = attachments.some(({ metadata }) => nowUs - parseTime(metadata.creationTimestamp) < RECENT_US);
    const status = t(node ? 'attached.diskOn' : 'attached.diskDetached', { node });
    return { ...line, status, short: node, cause: isNew ? 'ok' : undefined, markOf };
  },
};
