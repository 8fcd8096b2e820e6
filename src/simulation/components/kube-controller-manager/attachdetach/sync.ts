import { append, getOrInsert } from '../../../../protocol/collections.ts';
import { compareStrings, deepEqual } from '../../../apimachinery/equality.ts';
import { isAlreadyExists, isNotFound } from '../../../apimachinery/status.ts';
import { isFailure, resources } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import { CLAIM_INDEX } from '../claims-of-pod.ts';
import type { SyncResult } from '../context.ts';
import { textOf } from '../failures.ts';
import { isNodeReady } from '../../../kinds/core/node/conditions.ts';
import { hasTaint, OUT_OF_SERVICE_TAINT } from '../node-conditions.ts';
import type { VolumeObject } from '../persistentvolume/matching.ts';
import { isPodFinished, type PodObject } from '../pod-state.ts';
import { multiAttachMessage } from './multi-attach.ts';
import { attachmentName, mayAttachTwice, uniqueVolumeName } from './names.ts';
import { type AttachDetachController, type AttachmentObject, NODE_INDEX, VOLUME_INDEX } from './controller.ts';

/** The pods that need a volume, by node. */
type Wanted = ReadonlyMap<string, readonly PodObject[]>;
/**
 * How long to wait for an unhealthy node to unmount a volume. Source:
 * pkg/controller/volume/attachdetach/attach_detach_controller.go, ReconcilerMaxWaitForUnmountDuration.
 */
const MAX_WAIT_FOR_UNMOUNT_US = 360_000_000;
/** The timeout for the external attacher. Source: pkg/volume/csi/csi_plugin.go, csiTimeout. */
const ATTACH_TIMEOUT_US = 120_000_000;

export function* syncAttachments(controller: AttachDetachController, name: string): Process<SyncResult> {
  const attached = [...controller.attachments.store.byIndex(VOLUME_INDEX, name).values()];
  const volume = controller.volumes.get('', name);
  const wanted = wantedNodes(controller, volume);
  for (const attachment of attached) {
    if (wanted.has(attachment.spec.nodeName)) continue;
    const error = yield* detach(controller, attachment);
    if (error !== undefined) return error;
  }
  for (const [node, pods] of wanted) {
    const error = yield* attach(controller, volume!, node, pods, attached, wanted);
    if (error !== undefined) return error;
  }
  return undefined;
}

/** Source: pkg/controller/volume/attachdetach/util/util.go, ProcessPodVolumes. */
function wantedNodes(controller: AttachDetachController, volume: VolumeObject | undefined): Wanted {
  const wanted = new Map<string, PodObject[]>();
  const driver = volume?.spec?.csi?.driver;
  if (driver === undefined || controller.drivers.get('', driver)?.spec.attachRequired === false) return wanted;
  const { namespace, name } = volume!.spec!.claimRef ?? {};
  const key = `${namespace}/${name}`;
  if (controller.claims.store.get(key)?.spec?.volumeName !== volume!.metadata.name) return wanted;
  for (const pod of controller.pods.store.byIndex(CLAIM_INDEX, key).values()) {
    const node = pod.spec?.nodeName;
    if (!node || isPodFinished(pod) || !controller.nodes.get('', node)) continue;
    append(wanted, node, pod);
  }
  return wanted;
}

function* attach(
  controller: AttachDetachController,
  volume: VolumeObject,
  node: string,
  pods: readonly PodObject[],
  attached: AttachmentObject[],
  wanted: Wanted,
): Process<SyncResult> {
  const { driver, volumeHandle } = volume.spec!.csi!;
  const present = attached.find(({ spec }) => spec.nodeName === node);
  if (present) return yield* watchOver(controller, volume, present, pods);
  if (attached.length > 0 && !mayAttachTwice(volume))
    return reportMultiAttach(controller, volume, node, pods, attached, wanted) as undefined;
  const name = attachmentName(driver, volumeHandle, node);
  const attachment = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'VolumeAttachment',
    metadata: { name },
    spec: { attacher: driver, nodeName: node, source: { persistentVolumeName: volume.metadata.name! } },
  } as AttachmentObject;
  const reply = yield* controller.door.create(attachment);
  if (isFailure(reply) && !isAlreadyExists(reply)) return textOf(reply);
  attached.push(attachment);
  controller.askedUntilUs.set(name, controller.context.nowUs + ATTACH_TIMEOUT_US);
  controller.queue.addAfter(volume.metadata.name!, ATTACH_TIMEOUT_US);
  controller.context.why('attachdetach.attach', `volumeattachments/${name}`, {
    volume: volume.metadata.name!,
    node,
    pod: pods[0].metadata.name!,
  });
  return undefined;
}

/** Waits for a needed attachment and reports the result. */
function* watchOver(
  controller: AttachDetachController,
  volume: VolumeObject,
  { metadata, spec, status }: AttachmentObject,
  pods: readonly PodObject[],
): Process<SyncResult> {
  const name = metadata.name!;
  if (metadata.deletionTimestamp || controller.detaching.has(name)) return undefined;
  controller.unwantedSinceUs.delete(name);
  if (status?.attached) {
    const error = yield* reportToNode(controller, spec.nodeName);
    if (error === undefined && controller.askedUntilUs.delete(name))
      say(
        controller,
        pods,
        'Normal',
        'SuccessfulAttachVolume',
        `AttachVolume.Attach succeeded for volume "${volume.metadata.name}" `,
      );
    controller.told.delete(`${volume.metadata.name}/${spec.nodeName}`);
    return error;
  }
  const problem = status?.attachError?.message ?? lateText(controller, name, volume);
  if (problem === undefined || controller.told.get(name) === problem) return undefined;
  controller.told.set(name, problem);
  say(
    controller,
    pods,
    'Warning',
    'FailedAttachVolume',
    `AttachVolume.Attach failed for volume "${volume.metadata.name}" : ${problem}`,
  );
  return undefined;
}

function lateText(controller: AttachDetachController, name: string, { spec }: VolumeObject): string | undefined {
  const { driver, volumeHandle } = spec!.csi!;
  if (controller.context.nowUs < (controller.askedUntilUs.get(name) ?? Infinity)) return undefined;
  return `timed out waiting for external-attacher of ${driver} CSI driver to attach volume ${volumeHandle}`;
}

function reportMultiAttach(
  controller: AttachDetachController,
  volume: VolumeObject,
  node: string,
  pods: readonly PodObject[],
  attached: readonly AttachmentObject[],
  wanted: Wanted,
): void {
  const name = volume.metadata.name!;
  const key = `${name}/${node}`;
  const uids = pods.map(({ metadata }) => metadata.uid).join();
  if (controller.told.get(key) === uids) return;
  controller.told.set(key, uids);
  const others = attached.flatMap(({ spec }) => wanted.get(spec.nodeName) ?? []);
  const { release } = controller.context.self;
  for (const pod of pods)
    say(controller, [pod], 'Warning', 'FailedAttachVolume', multiAttachMessage(name, pod, others, release));
  controller.context.why('attachdetach.multi-attach', `pods/${pods[0].metadata.namespace}/${pods[0].metadata.name}`, {
    volume: name,
    node,
    holder: attached[0].spec.nodeName,
  });
}

function say(
  controller: AttachDetachController,
  pods: readonly PodObject[],
  type: 'Normal' | 'Warning',
  reason: string,
  message: string,
): void {
  for (const pod of pods) controller.recorder.event(pod, type, reason, message);
}

function* detach(controller: AttachDetachController, attachment: AttachmentObject): Process<SyncResult> {
  const { metadata, spec } = attachment;
  const name = metadata.name!;
  if (metadata.deletionTimestamp) return undefined;
  const sinceUs = getOrInsert(controller.unwantedSinceUs, name, () => controller.context.nowUs);
  const manner = mannerOfDetach(controller, attachment, sinceUs);
  if (manner === undefined) return undefined;
  controller.detaching.add(name);
  const error = yield* reportToNode(controller, spec.nodeName);
  if (error !== undefined) return error;
  const reply = yield* controller.door.delete('', name);
  if (isFailure(reply) && !isNotFound(reply)) return textOf(reply);
  controller.context.why(`attachdetach.${manner}`, `volumeattachments/${name}`, {
    volume: spec.source.persistentVolumeName ?? '',
    node: spec.nodeName,
  });
  return undefined;
}

/** Returns how an attachment can be detached now, or undefined if it must wait for the node to unmount it. */
function mannerOfDetach(
  controller: AttachDetachController,
  { spec }: AttachmentObject,
  sinceUs: number,
): 'detach' | 'force-detach' | 'out-of-service' | undefined {
  const node = controller.nodes.get('', spec.nodeName);
  const volume = spec.source.persistentVolumeName ?? '';
  const handle = controller.volumes.get('', volume)?.spec?.csi?.volumeHandle;
  const inUse = handle !== undefined && node?.status?.volumesInUse?.includes(uniqueVolumeName(spec.attacher, handle));
  if (!node || !inUse) return 'detach';
  if (hasTaint(node, OUT_OF_SERVICE_TAINT, 'NoExecute') || hasTaint(node, OUT_OF_SERVICE_TAINT, 'NoSchedule'))
    return 'out-of-service';
  const leftUs = sinceUs + MAX_WAIT_FOR_UNMOUNT_US - controller.context.nowUs;
  if (leftUs > 0) controller.queue.addAfter(volume, leftUs);
  return leftUs <= 0 && !isNodeReady(node) ? 'force-detach' : undefined;
}

/**
 * Updates a node's status with the volumes that it can mount. Source:
 * pkg/controller/volume/attachdetach/statusupdater/node_status_updater.go.
 */
function* reportToNode(controller: AttachDetachController, name: string): Process<SyncResult> {
  const node = controller.nodes.get('', name);
  if (!node) return undefined;
  const names: string[] = [];
  for (const { metadata, spec, status } of controller.attachments.store.byIndex(NODE_INDEX, name).values()) {
    const handle = controller.volumes.get('', spec.source.persistentVolumeName ?? '')?.spec?.csi?.volumeHandle;
    if (
      status?.attached &&
      handle !== undefined &&
      !metadata.deletionTimestamp &&
      !controller.detaching.has(metadata.name!)
    )
      names.push(uniqueVolumeName(spec.attacher, handle));
  }
  const volumesAttached = names.sort(compareStrings).map((one) => ({ name: one, devicePath: '' }));
  if (deepEqual(node.status?.volumesAttached ?? [], volumesAttached)) return undefined;
  const body = { status: { volumesAttached: volumesAttached.length > 0 ? volumesAttached : null } };
  const reply = yield* controller.context.client
    .resource(resources.nodes)
    .patch('', name, 'application/strategic-merge-patch+json', body, 'status');
  return isFailure(reply) && !isNotFound(reply) ? textOf(reply) : undefined;
}
