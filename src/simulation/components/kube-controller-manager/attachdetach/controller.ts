import type { CSIDriver, VolumeAttachment } from 'kubernetes-types/storage/v1.d.ts';
import { append, getOrInsert } from '../../../../protocol/collections.ts';
import { compareStrings, deepEqual } from '../../../apimachinery/equality.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { isAlreadyExists, isNotFound } from '../../../apimachinery/status.ts';
import {
  type EventRecorder,
  isFailure,
  type ResourceClient,
  resources,
  type SharedInformer,
  type Workqueue,
} from '../../../client-go/index.ts';
import {
  csiDrivers,
  persistentVolumeClaims,
  persistentVolumes,
  volumeAttachments,
} from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { CLAIM_INDEX, claimsOf } from '../claims-of-pod.ts';
import type { ControllerContext, SyncResult } from '../context.ts';
import { textOf } from '../failures.ts';
import { isNodeReady } from '../../../kinds/core/node/conditions.ts';
import { hasTaint, type NodeObject, OUT_OF_SERVICE_TAINT } from '../node-conditions.ts';
import type { ClaimObject, VolumeObject } from '../persistentvolume/matching.ts';
import { isPodFinished, type PodObject } from '../pod-state.ts';
import { multiAttachMessage } from './multi-attach.ts';
import { attachmentName, mayAttachTwice, uniqueVolumeName } from './names.ts';

type AttachmentObject = Typed<VolumeAttachment>;
/** The pods that need a volume, by node. */
type Wanted = ReadonlyMap<string, readonly PodObject[]>;

const VOLUME_INDEX = 'volume';
const NODE_INDEX = 'node';
/**
 * How long to wait for an unhealthy node to unmount a volume. Source:
 * pkg/controller/volume/attachdetach/attach_detach_controller.go, ReconcilerMaxWaitForUnmountDuration.
 */
const MAX_WAIT_FOR_UNMOUNT_US = 360_000_000;
/** The timeout for the external attacher. Source: pkg/volume/csi/csi_plugin.go, csiTimeout. */
const ATTACH_TIMEOUT_US = 120_000_000;
const RESYNC_US = 60_000_000;
const WORKERS = 4;

/**
 * Attaches volumes to the nodes whose pods use them, and detaches them once no pod needs them and the node has
 * unmounted them. Source: kubernetes v1.32 pkg/controller/volume/attachdetach, reconciler/reconciler.go. Differs in
 * cost only: only volumes that changed are checked, instead of all volumes ten times a second.
 */
export class AttachDetachController {
  private readonly claims: SharedInformer<ClaimObject>;
  private readonly volumes: SharedInformer<VolumeObject>;
  private readonly pods: SharedInformer<PodObject>;
  private readonly nodes: SharedInformer<NodeObject>;
  private readonly attachments: SharedInformer<AttachmentObject>;
  private readonly drivers: SharedInformer<Typed<CSIDriver>>;
  private readonly queue: Workqueue;
  private readonly recorder: EventRecorder;
  private readonly door: ResourceClient<AttachmentObject>;
  private readonly context: ControllerContext;
  /** When each attachment stopped being needed, by name. */
  private readonly unwantedSinceUs = new Map<string, number>();
  /** Attachments that are about to be deleted: no longer safe to mount. */
  private readonly detaching = new Set<string>();
  /** The requested attachments whose result hasn't been reported yet, with the attacher's deadline. */
  private readonly askedUntilUs = new Map<string, number>();
  /** The last message reported for each failing attachment, so that it's reported only once. */
  private readonly told = new Map<string, string>();

  constructor(context: ControllerContext) {
    this.context = context;
    this.claims = context.informer(persistentVolumeClaims);
    this.volumes = context.informer(persistentVolumes);
    this.pods = context.informer(resources.pods);
    this.pods.addIndex(CLAIM_INDEX, claimsOf);
    this.nodes = context.informer(resources.nodes);
    this.attachments = context.informer(volumeAttachments);
    this.attachments.addIndex(VOLUME_INDEX, ({ spec }) => [spec.source.persistentVolumeName ?? '']);
    this.attachments.addIndex(NODE_INDEX, ({ spec }) => [spec.nodeName]);
    this.drivers = context.informer(csiDrivers);
    this.queue = context.queue('volumes');
    this.recorder = context.recorder('attachdetach-controller');
    this.door = context.client.resource(volumeAttachments);
    this.follow();
    context.work(this.queue, WORKERS, (name) => this.sync(name));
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
    this.attachments.addHandler({
      onAdd: attachmentSeen,
      onUpdate: (_old, attachment) => attachmentSeen(attachment),
      onDelete: (attachment) => this.attachmentGone(attachment),
    });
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

  private *sync(name: string): Process<SyncResult> {
    const attached = [...this.attachments.store.byIndex(VOLUME_INDEX, name).values()];
    const volume = this.volumes.get('', name);
    const wanted = this.wanted(volume);
    for (const attachment of attached) {
      if (wanted.has(attachment.spec.nodeName)) continue;
      const error = yield* this.detach(attachment);
      if (error !== undefined) return error;
    }
    for (const [node, pods] of wanted) {
      const error = yield* this.attach(volume!, node, pods, attached, wanted);
      if (error !== undefined) return error;
    }
    return undefined;
  }

  /** Source: pkg/controller/volume/attachdetach/util/util.go, ProcessPodVolumes. */
  private wanted(volume: VolumeObject | undefined): Wanted {
    const wanted = new Map<string, PodObject[]>();
    const driver = volume?.spec?.csi?.driver;
    if (driver === undefined || this.drivers.get('', driver)?.spec.attachRequired === false) return wanted;
    const { namespace, name } = volume!.spec!.claimRef ?? {};
    const key = `${namespace}/${name}`;
    if (this.claims.store.get(key)?.spec?.volumeName !== volume!.metadata.name) return wanted;
    for (const pod of this.pods.store.byIndex(CLAIM_INDEX, key).values()) {
      const node = pod.spec?.nodeName;
      if (!node || isPodFinished(pod) || !this.nodes.get('', node)) continue;
      append(wanted, node, pod);
    }
    return wanted;
  }

  private *attach(
    volume: VolumeObject,
    node: string,
    pods: readonly PodObject[],
    attached: AttachmentObject[],
    wanted: Wanted,
  ): Process<SyncResult> {
    const { driver, volumeHandle } = volume.spec!.csi!;
    const present = attached.find(({ spec }) => spec.nodeName === node);
    if (present) return yield* this.watchOver(volume, present, pods);
    if (attached.length > 0 && !mayAttachTwice(volume))
      return this.reportMultiAttach(volume, node, pods, attached, wanted) as undefined;
    const name = attachmentName(driver, volumeHandle, node);
    const attachment = {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'VolumeAttachment',
      metadata: { name },
      spec: { attacher: driver, nodeName: node, source: { persistentVolumeName: volume.metadata.name! } },
    } as AttachmentObject;
    const reply = yield* this.door.create(attachment);
    if (isFailure(reply) && !isAlreadyExists(reply)) return textOf(reply);
    attached.push(attachment);
    this.askedUntilUs.set(name, this.context.nowUs + ATTACH_TIMEOUT_US);
    this.queue.addAfter(volume.metadata.name!, ATTACH_TIMEOUT_US);
    this.context.why('attachdetach.attach', `volumeattachments/${name}`, {
      volume: volume.metadata.name!,
      node,
      pod: pods[0].metadata.name!,
    });
    return undefined;
  }

  /** Waits for a needed attachment and reports the result. */
  private *watchOver(
    volume: VolumeObject,
    { metadata, spec, status }: AttachmentObject,
    pods: readonly PodObject[],
  ): Process<SyncResult> {
    const name = metadata.name!;
    if (metadata.deletionTimestamp || this.detaching.has(name)) return undefined;
    this.unwantedSinceUs.delete(name);
    if (status?.attached) {
      const error = yield* this.reportToNode(spec.nodeName);
      if (error === undefined && this.askedUntilUs.delete(name))
        this.say(
          pods,
          'Normal',
          'SuccessfulAttachVolume',
          `AttachVolume.Attach succeeded for volume "${volume.metadata.name}" `,
        );
      this.told.delete(`${volume.metadata.name}/${spec.nodeName}`);
      return error;
    }
    const problem = status?.attachError?.message ?? this.lateText(name, volume);
    if (problem === undefined || this.told.get(name) === problem) return undefined;
    this.told.set(name, problem);
    this.say(
      pods,
      'Warning',
      'FailedAttachVolume',
      `AttachVolume.Attach failed for volume "${volume.metadata.name}" : ${problem}`,
    );
    return undefined;
  }

  private lateText(name: string, { spec }: VolumeObject): string | undefined {
    const { driver, volumeHandle } = spec!.csi!;
    if (this.context.nowUs < (this.askedUntilUs.get(name) ?? Infinity)) return undefined;
    return `timed out waiting for external-attacher of ${driver} CSI driver to attach volume ${volumeHandle}`;
  }

  private reportMultiAttach(
    volume: VolumeObject,
    node: string,
    pods: readonly PodObject[],
    attached: readonly AttachmentObject[],
    wanted: Wanted,
  ): void {
    const name = volume.metadata.name!;
    const key = `${name}/${node}`;
    const uids = pods.map(({ metadata }) => metadata.uid).join();
    if (this.told.get(key) === uids) return;
    this.told.set(key, uids);
    const others = attached.flatMap(({ spec }) => wanted.get(spec.nodeName) ?? []);
    for (const pod of pods) this.say([pod], 'Warning', 'FailedAttachVolume', multiAttachMessage(name, pod, others));
    this.context.why('attachdetach.multi-attach', `pods/${pods[0].metadata.namespace}/${pods[0].metadata.name}`, {
      volume: name,
      node,
      holder: attached[0].spec.nodeName,
    });
  }

  private say(pods: readonly PodObject[], type: 'Normal' | 'Warning', reason: string, message: string): void {
    for (const pod of pods) this.recorder.event(pod, type, reason, message);
  }

  private *detach(attachment: AttachmentObject): Process<SyncResult> {
    const { metadata, spec } = attachment;
    const name = metadata.name!;
    if (metadata.deletionTimestamp) return undefined;
    const sinceUs = getOrInsert(this.unwantedSinceUs, name, () => this.context.nowUs);
    const manner = this.mannerOfDetach(attachment, sinceUs);
    if (manner === undefined) return undefined;
    this.detaching.add(name);
    const error = yield* this.reportToNode(spec.nodeName);
    if (error !== undefined) return error;
    const reply = yield* this.door.delete('', name);
    if (isFailure(reply) && !isNotFound(reply)) return textOf(reply);
    this.context.why(`attachdetach.${manner}`, `volumeattachments/${name}`, {
      volume: spec.source.persistentVolumeName ?? '',
      node: spec.nodeName,
    });
    return undefined;
  }

  /** Returns how an attachment can be detached now, or undefined if it must wait for the node to unmount it. */
  private mannerOfDetach(
    { spec }: AttachmentObject,
    sinceUs: number,
  ): 'detach' | 'force-detach' | 'out-of-service' | undefined {
    const node = this.nodes.get('', spec.nodeName);
    const volume = spec.source.persistentVolumeName ?? '';
    const handle = this.volumes.get('', volume)?.spec?.csi?.volumeHandle;
    const inUse = handle !== undefined && node?.status?.volumesInUse?.includes(uniqueVolumeName(spec.attacher, handle));
    if (!node || !inUse) return 'detach';
    if (hasTaint(node, OUT_OF_SERVICE_TAINT, 'NoExecute') || hasTaint(node, OUT_OF_SERVICE_TAINT, 'NoSchedule'))
      return 'out-of-service';
    const leftUs = sinceUs + MAX_WAIT_FOR_UNMOUNT_US - this.context.nowUs;
    if (leftUs > 0) this.queue.addAfter(volume, leftUs);
    return leftUs <= 0 && !isNodeReady(node) ? 'force-detach' : undefined;
  }

  /**
   * Updates a node's status with the volumes that it can mount. Source:
   * pkg/controller/volume/attachdetach/statusupdater/node_status_updater.go.
   */
  private *reportToNode(name: string): Process<SyncResult> {
    const node = this.nodes.get('', name);
    if (!node) return undefined;
    const names: string[] = [];
    for (const { metadata, spec, status } of this.attachments.store.byIndex(NODE_INDEX, name).values()) {
      const handle = this.volumes.get('', spec.source.persistentVolumeName ?? '')?.spec?.csi?.volumeHandle;
      if (
        status?.attached &&
        handle !== undefined &&
        !metadata.deletionTimestamp &&
        !this.detaching.has(metadata.name!)
      )
        names.push(uniqueVolumeName(spec.attacher, handle));
    }
    const volumesAttached = names.sort(compareStrings).map((one) => ({ name: one, devicePath: '' }));
    if (deepEqual(node.status?.volumesAttached ?? [], volumesAttached)) return undefined;
    const body = { status: { volumesAttached: volumesAttached.length > 0 ? volumesAttached : null } };
    const reply = yield* this.context.client
      .resource(resources.nodes)
      .patch('', name, 'application/strategic-merge-patch+json', body, 'status');
    return isFailure(reply) && !isNotFound(reply) ? textOf(reply) : undefined;
  }
}
