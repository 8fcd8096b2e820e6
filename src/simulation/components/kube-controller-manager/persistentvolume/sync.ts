import { compareStrings, deepEqual } from '../../../apimachinery/equality.ts';
import { objectKey } from '../../../apimachinery/meta.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import { isFailure } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import { isBoundTo } from '../../../kinds/core/volume-binding.ts';
import { CLAIM_INDEX } from '../claims-of-pod.ts';
import type { SyncResult } from '../context.ts';
import { textOf } from '../failures.ts';
import { isPodFinished } from '../pod-state.ts';
import { defaultClass } from './default-class.ts';
import { bestVolume, classOf, type ClaimObject, hasClass, mismatch, type VolumeObject } from './matching.ts';
import { fateOf } from './reclaiming.ts';
import type { PersistentVolumeController } from './controller.ts';

const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';
const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed';
const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
const PROVISIONERS = ['volume.beta.kubernetes.io/storage-provisioner', 'volume.kubernetes.io/storage-provisioner'];
/** The name prefix of the former in-tree volume plugins, none of which remain. */
const IN_TREE = 'kubernetes.io/';

export function* syncClaim(controller: PersistentVolumeController, key: string): Process<SyncResult> {
  const claim = controller.claims.store.get(key);
  if (!claim) return undefined;
  return claim.metadata.annotations?.[BIND_COMPLETED]
    ? yield* syncBound(controller, claim)
    : yield* syncUnbound(controller, key, claim);
}

function* syncUnbound(controller: PersistentVolumeController, key: string, claim: ClaimObject): Process<SyncResult> {
  const defaulted = yield* giveDefaultClass(controller, claim);
  if (defaulted !== undefined) return defaulted;
  const wanted = claim.spec?.volumeName;
  if (wanted) return yield* bindWanted(controller, claim, controller.volumes.get('', wanted));
  const delayed = waitsForConsumer(controller, claim);
  const volume = bestVolume(controller.volumes.store.values(), claim, delayed);
  if (volume) return yield* bind(controller, volume, claim);
  const error = yield* ask(controller, key, claim, delayed);
  return error ?? (yield* setClaimPhase(controller, claim, 'Pending'));
}

function* bindWanted(
  controller: PersistentVolumeController,
  claim: ClaimObject,
  volume: VolumeObject | undefined,
): Process<SyncResult> {
  if (!volume || (volume.spec?.claimRef && !isBoundTo(volume, claim)))
    return yield* setClaimPhase(controller, claim, 'Pending');
  const problem = volume.spec?.claimRef ? undefined : mismatch(volume, claim);
  if (problem === undefined) return yield* bind(controller, volume, claim);
  controller.recorder.event(
    claim,
    'Warning',
    'VolumeMismatch',
    `Cannot bind to requested volume "${volume.metadata.name}": ${problem}`,
  );
  return yield* setClaimPhase(controller, claim, 'Pending');
}

function waitsForConsumer(controller: PersistentVolumeController, claim: ClaimObject): boolean {
  const waits = controller.classes.get('', classOf(claim))?.volumeBindingMode === 'WaitForFirstConsumer';
  return waits && claim.metadata.annotations?.[SELECTED_NODE] === undefined;
}

/** Handles a claim with no matching volume: reports what it's waiting for, and requests provisioning if possible. */
function* ask(
  controller: PersistentVolumeController,
  key: string,
  claim: ClaimObject,
  delayed: boolean,
): Process<SyncResult> {
  if (delayed) return sayWhatItWaitsFor(controller, key, claim) as undefined;
  const name = classOf(claim);
  if (name === '')
    return controller.recorder.event(
      claim,
      'Normal',
      'FailedBinding',
      'no persistent volumes available for this claim and no storage class is set',
    );
  const storageClass = controller.classes.get('', name);
  if (!storageClass)
    return controller.recorder.event(
      claim,
      'Warning',
      'ProvisioningFailed',
      `storageclass.storage.k8s.io "${name}" not found`,
    );
  const { provisioner } = storageClass;
  if (provisioner.startsWith(IN_TREE))
    return controller.recorder.event(
      claim,
      'Warning',
      'ProvisioningFailed',
      `no volume plugin matched name: ${provisioner}`,
    );
  controller.recorder.event(
    claim,
    'Normal',
    'ExternalProvisioning',
    `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`,
  );
  if (claim.metadata.annotations?.[PROVISIONERS[1]] === provisioner) return undefined;
  const annotations = {
    ...claim.metadata.annotations,
    ...Object.fromEntries(PROVISIONERS.map((one) => [one, provisioner])),
  };
  const reply = yield* controller.claimDoor.update({ ...claim, metadata: { ...claim.metadata, annotations } });
  return isFailure(reply) ? textOf(reply) : undefined;
}

/** Source: pv_controller.go, emitEventForUnboundDelayBindingClaim. */
function sayWhatItWaitsFor(controller: PersistentVolumeController, key: string, claim: ClaimObject): void {
  const waiting = [...controller.pods.store.byIndex(CLAIM_INDEX, key).values()]
    .filter((pod) => !pod.spec?.nodeName && !isPodFinished(pod))
    .map(({ metadata }) => metadata.name!);
  if (waiting.length === 0)
    return controller.recorder.event(
      claim,
      'Normal',
      'WaitForFirstConsumer',
      'waiting for first consumer to be created before binding',
    );
  const who = `${waiting.length === 1 ? 'pod' : 'pods'} ${waiting.sort(compareStrings).join(',')}`;
  return controller.recorder.event(claim, 'Normal', 'WaitForPodScheduled', `waiting for ${who} to be scheduled`);
}

/**
 * Assigns the default class to a claim that was created before one existed. Source: pv_controller.go,
 * assignDefaultStorageClass.
 */
function* giveDefaultClass(controller: PersistentVolumeController, claim: ClaimObject): Process<string | undefined> {
  if (hasClass(claim)) return undefined;
  const chosen = defaultClass(controller.classes.store.values());
  if (chosen === undefined) return undefined;
  const reply = yield* controller.claimDoor.update({
    ...claim,
    spec: { ...claim.spec, storageClassName: chosen },
  } as ClaimObject);
  return isFailure(reply) ? textOf(reply) : undefined;
}

function* syncBound(controller: PersistentVolumeController, claim: ClaimObject): Process<SyncResult> {
  const name = claim.spec?.volumeName;
  const volume = name ? controller.volumes.get('', name) : undefined;
  if (volume && (!volume.spec?.claimRef || isBoundTo(volume, claim))) return yield* bind(controller, volume, claim);
  const message = name
    ? 'Bound claim has lost its PersistentVolume. Data on the volume is lost!'
    : 'Bound claim has lost reference to PersistentVolume. Data on the volume is lost!';
  if (claim.status?.phase !== 'Lost')
    controller.recorder.event(
      claim,
      'Warning',
      volume ? 'ClaimMisbound' : 'ClaimLost',
      volume ? 'Two claims are bound to the same volume, this one is bound incorrectly' : message,
    );
  return yield* setClaimPhase(controller, claim, 'Lost');
}

/**
 * Updates the volume first and then the claim. If the controller crashes in between, the next sync finishes it.
 * Source: pv_controller.go, bind.
 */
function* bind(controller: PersistentVolumeController, volume: VolumeObject, claim: ClaimObject): Process<SyncResult> {
  const bound = yield* bindVolume(controller, volume, claim);
  if (typeof bound === 'string') return bound;
  const error = yield* setVolumePhase(controller, bound, 'Bound');
  if (error !== undefined) return error;
  const written = yield* bindClaim(controller, claim, bound);
  if (typeof written === 'string') return written;
  const status = { phase: 'Bound', accessModes: bound.spec?.accessModes, capacity: bound.spec?.capacity };
  if (
    deepEqual(
      { phase: written.status?.phase, accessModes: written.status?.accessModes, capacity: written.status?.capacity },
      status,
    )
  )
    return undefined;
  const reply = yield* controller.claimDoor.updateStatus({ ...written, status: { ...written.status, ...status } });
  if (isFailure(reply)) return textOf(reply);
  controller.context.why('persistentvolume.bound', `persistentvolumeclaims/${objectKey(claim)}`, {
    claim: claim.metadata.name!,
    volume: volume.metadata.name!,
  });
  return undefined;
}

function* bindVolume(
  controller: PersistentVolumeController,
  volume: VolumeObject,
  claim: ClaimObject,
): Process<VolumeObject | string> {
  const { namespace, name, uid, resourceVersion } = claim.metadata;
  if (volume.spec?.claimRef?.uid === uid) return volume;
  const annotations = volume.spec?.claimRef
    ? volume.metadata.annotations
    : { ...volume.metadata.annotations, [BOUND_BY_CONTROLLER]: 'yes' };
  const claimRef = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid, resourceVersion };
  const reply = yield* controller.volumeDoor.update({
    ...volume,
    metadata: { ...volume.metadata, annotations },
    spec: { ...volume.spec, claimRef },
  } as VolumeObject);
  return isFailure(reply) ? textOf(reply) : reply;
}

function* bindClaim(
  controller: PersistentVolumeController,
  claim: ClaimObject,
  volume: VolumeObject,
): Process<ClaimObject | string> {
  if (claim.spec?.volumeName === volume.metadata.name && claim.metadata.annotations?.[BIND_COMPLETED]) return claim;
  const chosen = claim.spec?.volumeName ? {} : { [BOUND_BY_CONTROLLER]: 'yes' };
  const annotations = { ...claim.metadata.annotations, ...chosen, [BIND_COMPLETED]: 'yes' };
  const reply = yield* controller.claimDoor.update({
    ...claim,
    metadata: { ...claim.metadata, annotations },
    spec: { ...claim.spec, volumeName: volume.metadata.name },
  } as ClaimObject);
  return isFailure(reply) ? textOf(reply) : reply;
}

function* setClaimPhase(
  controller: PersistentVolumeController,
  claim: ClaimObject,
  phase: string,
): Process<SyncResult> {
  const fresh = controller.claims.store.get(objectKey(claim)) ?? claim;
  if (fresh.status?.phase === phase) return undefined;
  const reply = yield* controller.claimDoor.updateStatus({ ...fresh, status: { ...fresh.status, phase } });
  return isFailure(reply) && !isNotFound(reply) ? textOf(reply) : undefined;
}

function* setVolumePhase(
  controller: PersistentVolumeController,
  volume: VolumeObject,
  phase: string,
): Process<string | undefined> {
  if (volume.status?.phase === phase) return undefined;
  const reply = yield* controller.volumeDoor.updateStatus({
    ...volume,
    status: { ...volume.status, phase, message: undefined },
  });
  return isFailure(reply) && !isNotFound(reply) ? textOf(reply) : undefined;
}

/** Source: pv_controller.go, syncVolume. */
export function* syncVolume(controller: PersistentVolumeController, name: string): Process<SyncResult> {
  const volume = controller.volumes.get('', name);
  if (!volume) return undefined;
  const reference = volume.spec?.claimRef;
  if (!reference?.uid) return yield* setVolumePhase(controller, volume, 'Available');
  const key = `${reference.namespace}/${reference.name}`;
  const claim = controller.claims.store.get(key);
  if (!claim || claim.metadata.uid !== reference.uid) return yield* reclaim(controller, volume);
  if (!claim.spec?.volumeName) controller.claimQueue.add(key);
  else if (claim.spec.volumeName === name) return yield* setVolumePhase(controller, volume, 'Bound');
  return undefined;
}

/**
 * Applies the reclaim policy of a volume whose claim was deleted. Source: pv_controller.go, syncVolume and
 * reclaimVolume.
 */
function* reclaim(controller: PersistentVolumeController, volume: VolumeObject): Process<SyncResult> {
  if (volume.status?.phase === 'Failed') return undefined;
  const released = yield* setVolumePhase(controller, volume, 'Released');
  if (released !== undefined || volume.status?.phase !== 'Released') return released;
  const fate = fateOf(volume);
  if (fate === 'kept') return undefined;
  if ('problem' in fate) return yield* failVolume(controller, volume, fate.reason, fate.problem);
  if (fate.end === 'recycled') return yield* recycle(controller, volume);
  const reply = yield* controller.volumeDoor.delete('', volume.metadata.name!);
  return isFailure(reply) && !isNotFound(reply) ? textOf(reply) : undefined;
}

function* failVolume(
  controller: PersistentVolumeController,
  volume: VolumeObject,
  reason: string,
  message: string,
): Process<string | undefined> {
  const reply = yield* controller.volumeDoor.updateStatus({
    ...volume,
    status: { ...volume.status, phase: 'Failed', message },
  });
  if (isFailure(reply)) return isNotFound(reply) ? undefined : textOf(reply);
  controller.recorder.event(volume, 'Warning', reason, message);
  return undefined;
}

/** Makes a recycled, now empty volume available again. Source: pv_controller.go, unbindVolume. */
function* recycle(controller: PersistentVolumeController, volume: VolumeObject): Process<SyncResult> {
  controller.recorder.event(volume, 'Normal', 'VolumeRecycled', 'Volume recycled');
  const { [BOUND_BY_CONTROLLER]: chosen, ...annotations } = volume.metadata.annotations ?? {};
  // If a user set the claimRef, keep its name so that a new claim with that name can bind.
  const { claimRef, ...spec } = volume.spec!;
  const kept = chosen === undefined ? { claimRef: { ...claimRef, uid: undefined, resourceVersion: undefined } } : {};
  const reply = yield* controller.volumeDoor.update({
    ...volume,
    metadata: { ...volume.metadata, annotations },
    spec: { ...spec, ...kept },
  } as VolumeObject);
  return isFailure(reply) ? textOf(reply) : yield* setVolumePhase(controller, reply, 'Available');
}
