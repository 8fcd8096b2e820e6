import { parseTime } from '../../../protocol/time.ts';
import { attachmentsOfVolume, claimsOf, nodesWithVolume } from '../../../read-cluster/disks.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { RECENT_US, type AttachmentKind } from './attachment.ts';

/** A PersistentVolumeClaim, its PersistentVolume, and the node that the disk is attached to. */
export const volume: AttachmentKind = {
  find: claimsOf,
  describe(key, { world, nowUs, t, pods }) {
    const line = { kind: 'PVC', name: nameIn(key) };
    const claim = world.object(key)?.object;
    if (!claim) return { ...line, status: t('attached.notFound'), short: '✕', cause: 'bad' };
    const phase = String(claim['status']?.phase ?? 'Pending');
    if (phase !== 'Bound') return { ...line, status: t('attached.noVolume', { phase }), short: phase, cause: 'wait' };
    const nodes = nodesWithVolume(world, claim['spec'].volumeName, pods);
    const to = pods
      .filter((pod) => pod.object['status']?.phase === 'Pending')
      .map(nodeNameOf)
      .find((name) => name !== '' && !nodes.includes(name));
    const node = nodes.join(', ');
    if (to !== undefined) {
      const status = t(node ? 'attached.diskHeld' : 'attached.diskAttaching', { node, to });
      return { ...line, status, short: `→ ${to}`, cause: 'wait' };
    }
    const isNew = attachmentsOfVolume(world, claim['spec'].volumeName).some(
      ({ object }) => nowUs - parseTime(object.metadata.creationTimestamp) < RECENT_US,
    );
    const status = t(node ? 'attached.diskOn' : 'attached.diskDetached', { node });
    return { ...line, status, short: node, cause: isNew ? 'ok' : undefined };
  },
};
