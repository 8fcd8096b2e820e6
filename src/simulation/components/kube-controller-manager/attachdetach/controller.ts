import type { VolumeAttachment } from 'kubernetes-types/storage/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { resources } from '../../../client-go/index.ts';
import {
  csiDrivers,
  persistentVolumeClaims,
  persistentVolumes,
  volumeAttachments,
} from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { CLAIM_INDEX, claimsOf } from '../claims-of-pod.ts';
import { type ControllerContext, Controller } from '../context.ts';
import { isNodeReady } from '../../../kinds/core/node/conditions.ts';
import type { NodeObject } from '../node-conditions.ts';
import type { ClaimObject } from '../persistentvolume/matching.ts';
import { isPodFinished, type PodObject } from '../pod-state.ts';
import { controllersModule } from '../lazy.ts';

export type AttachmentObject = Typed<VolumeAttachment>;

export const VOLUME_INDEX = 'volume';
export const NODE_INDEX = 'node';
const RESYNC_US = 60_000_000;
const WORKERS = 4;

/**
 * Attaches volumes to the nodes whose pods use them, and detaches them once no pod needs them and the node has
 * unmounted them. Source: kubernetes v1.32 pkg/controller/volume/attachdetach, reconciler/reconciler.go. Differs in
 * cost only: only volumes that changed are checked, instead of all volumes ten times a second.
 */
export class AttachDetachController extends Controller {
  /** When each attachment stopped being needed, by name. */
  readonly unwantedSinceUs = new Map<string, number>();
  /** Attachments that are about to be deleted: no longer safe to mount. */
  readonly detaching = new Set<string>();
  /** The requested attachments whose result hasn't been reported yet, with the attacher's deadline. */
  readonly askedUntilUs = new Map<string, number>();
  /** The last message reported for each failing attachment, so that it's reported only once. */
  readonly told = new Map<string, string>();
  readonly claims = this.context.informer(persistentVolumeClaims);
  readonly volumes = this.context.informer(persistentVolumes);
  readonly pods = this.context.informer(resources.pods);
  readonly nodes = this.context.informer(resources.nodes);
  readonly attachments = this.context.informer(volumeAttachments);
  readonly drivers = this.context.informer(csiDrivers);
  readonly queue = this.context.queue('volumes');
  readonly recorder = this.context.recorder('attachdetach-controller');
  readonly door = this.context.client.resource(volumeAttachments);

  constructor(context: ControllerContext) {
    super(context);
    this.pods.addIndex(CLAIM_INDEX, claimsOf);
    this.attachments.addIndex(VOLUME_INDEX, ({ spec }) => [spec.source.persistentVolumeName ?? '']);
    this.attachments.addIndex(NODE_INDEX, ({ spec }) => [spec.nodeName]);
    this.follow();
    context.work(this.queue, WORKERS, (name) =>
      controllersModule.run(({ syncAttachments }) => syncAttachments(this, name)),
    );
    context.every(RESYNC_US, () => this.resync());
  }

  private follow(): void {
    const claimSeen = ({ spec }: ClaimObject): void => {
      if (spec?.volumeName) this.queue.add(spec.volumeName);
    };
    this.claims.addHandler({
      onAdd: claimSeen,
      onUpdate: (old, claim) => old.spec !== claim.spec && claimSeen(claim),
      onDelete: claimSeen,
    });
    const moved = (old: PodObject, pod: PodObject): boolean =>
      old.spec?.nodeName !== pod.spec?.nodeName || isPodFinished(old) !== isPodFinished(pod);
    this.pods.addHandler({
      onAdd: (pod) => this.podSeen(pod),
      onUpdate: (old, pod) => moved(old, pod) && this.podSeen(pod),
      onDelete: (pod) => this.podSeen(pod),
    });
    const attachmentSeen = ({ spec }: AttachmentObject): void => this.queue.add(spec.source.persistentVolumeName ?? '');
    this.attachments.addHandler({ onWrite: attachmentSeen, onDelete: (attachment) => this.attachmentGone(attachment) });
    this.nodes.addHandler({
      onUpdate: (old, node) => this.nodeChanged(old, node) && this.nodeSeen(node),
      onDelete: (node) => this.nodeSeen(node),
    });
  }

  private podSeen(pod: PodObject): void {
    if (!pod.spec?.nodeName) return;
    for (const key of claimsOf(pod)) {
      const name = this.claims.store.get(key)?.spec?.volumeName;
      if (name) this.queue.add(name);
    }
  }

  private attachmentGone({ metadata, spec }: AttachmentObject): void {
    const name = metadata.name!;
    for (const one of [this.unwantedSinceUs, this.detaching, this.askedUntilUs]) one.delete(name);
    this.queue.add(spec.source.persistentVolumeName ?? '');
  }

  private nodeChanged(old: NodeObject, node: NodeObject): boolean {
    return (
      old.spec?.taints !== node.spec?.taints ||
      old.status?.volumesInUse !== node.status?.volumesInUse ||
      isNodeReady(old) !== isNodeReady(node)
    );
  }

  private nodeSeen({ metadata }: NodeObject): void {
    for (const { spec } of this.attachments.store.byIndex(NODE_INDEX, metadata.name!).values())
      this.queue.add(spec.source.persistentVolumeName ?? '');
  }

  /** Source: --attach-detach-reconcile-sync-period. */
  private *resync(): Process<void> {
    for (const { spec } of this.attachments.store.values()) this.queue.add(spec.source.persistentVolumeName ?? '');
  }
}
