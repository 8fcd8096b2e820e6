import type { StorageClass } from 'kubernetes-types/storage/v1.d.ts';
import { compareStrings, deepEqual } from '../../../apimachinery/equality.ts';
import { objectKey, type Typed } from '../../../apimachinery/meta.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import {
  type EventRecorder,
  isFailure,
  type ResourceClient,
  resources,
  type SharedInformer,
  type Workqueue,
} from '../../../client-go/index.ts';
import { persistentVolumeClaims, persistentVolumes, storageClasses } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { isBoundTo } from '../../../kinds/core/volume-binding.ts';
import { CLAIM_INDEX, claimsOf } from '../claims-of-pod.ts';
import type { ControllerContext, SyncResult } from '../context.ts';
import { textOf } from '../failures.ts';
import { isPodFinished, type PodObject } from '../pod-state.ts';
import { defaultClass } from './default-class.ts';
import { bestVolume, classOf, type ClaimObject, hasClass, mismatch, type VolumeObject } from './matching.ts';
import { fateOf } from './reclaiming.ts';

const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';
const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed';
const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
const PROVISIONERS = ['volume.beta.kubernetes.io/storage-provisioner', 'volume.kubernetes.io/storage-provisioner'];
/** The name prefix of the former in-tree volume plugins, none of which remain. */
const IN_TREE = 'kubernetes.io/';
/** --pvclaimbinder-sync-period. */
const RESYNC_US = 15_000_000;

/**
 * Binds claims to volumes and maintains both phases. There are no in-tree provisioners, so external provisioners create
 * and delete volumes. Source: kubernetes v1.32 pkg/controller/volume/persistentvolume/pv_controller.go.
 */
export class PersistentVolumeController {
  private readonly claims: SharedInformer<ClaimObject>;
  private readonly volumes: SharedInformer<VolumeObject>;
  private readonly classes: SharedInformer<Typed<StorageClass>>;
  private readonly pods: SharedInformer<PodObject>;
  private readonly claimQueue: Workqueue;
  private readonly volumeQueue: Workqueue;
  private readonly recorder: EventRecorder;
  private readonly claimDoor: ResourceClient<ClaimObject>;
  private readonly volumeDoor: ResourceClient<VolumeObject>;
  private readonly context: ControllerContext;

  constructor(context: ControllerContext) {
    this.context = context;
    this.claims = context.informer(persistentVolumeClaims);
    this.volumes = context.informer(persistentVolumes);
    this.classes = context.informer(storageClasses);
    this.pods = context.informer(resources.pods);
    this.pods.addIndex(CLAIM_INDEX, claimsOf);
    this.claimQueue = context.queue('claims');
    this.volumeQueue = context.queue('volumes');
    this.recorder = context.recorder('persistentvolume-controller');
    this.claimDoor = context.client.resource(persistentVolumeClaims);
    this.volumeDoor = context.client.resource(persistentVolumes);
    this.claims.addHandler({
      onAdd: (claim) => this.claimQueue.add(objectKey(claim)),
      onUpdate: (_old, claim) => this.claimQueue.add(objectKey(claim)),
      onDelete: (claim) => this.claimGone(claim),
    });
    this.volumes.addHandler({
      onAdd: (volume) => this.volumeSeen(volume),
      onUpdate: (_old, volume) => this.volumeSeen(volume),
      onDelete: (volume) => this.volumeGone(volume),
    });
    context.work(this.volumeQueue, 1, (key) => this.syncVolume(key));
    context.work(this.claimQueue, 1, (key) => this.syncClaim(key));
    context.every(RESYNC_US, () => this.resync());
  }

  /** Requeues unbound claims, because their StorageClass may exist by now. */
  private *resync(): Process<void> {
    for (const claim of this.claims.store.values())
      if (claim.status?.phase !== 'Bound') this.claimQueue.add(objectKey(claim));
  }

  private claimGone(claim: ClaimObject): void {
    if (claim.spec?.volumeName) this.volumeQueue.add(claim.spec.volumeName);
  }

  private volumeSeen(volume: VolumeObject): void {
    this.volumeQueue.add(volume.metadata.name!);
    // An available volume may match a pending claim.
    if (!volume.spec?.claimRef)
      for (const claim of this.claims.store.values())
        if (!claim.spec?.volumeName) this.claimQueue.add(objectKey(claim));
  }

  private volumeGone(volume: VolumeObject): void {
    const reference = volume.spec?.claimRef;
    if (reference) this.claimQueue.add(`${reference.namespace}/${reference.name}`);
  }

  private *syncClaim(key: string): Process<SyncResult> {
    const claim = this.claims.store.get(key);
    if (!claim) return undefined;
    return claim.metadata.annotations?.[BIND_COMPLETED]
      ? yield* this.syncBound(claim)
      : yield* this.syncUnbound(key, claim);
  }

  private *syncUnbound(key: string, claim: ClaimObject): Process<SyncResult> {
    const defaulted = yield* this.giveDefaultClass(claim);
    if (defaulted !== undefined) return defaulted;
    const wanted = claim.spec?.volumeName;
    if (wanted) return yield* this.bindWanted(claim, this.volumes.get('', wanted));
    const delayed = this.waitsForConsumer(claim);
    const volume = bestVolume(this.volumes.store.values(), claim, delayed);
    if (volume) return yield* this.bind(volume, claim);
    const error = yield* this.ask(key, claim, delayed);
    return error ?? (yield* this.setClaimPhase(claim, 'Pending'));
  }

  private *bindWanted(claim: ClaimObject, volume: VolumeObject | undefined): Process<SyncResult> {
    if (!volume || (volume.spec?.claimRef && !isBoundTo(volume, claim)))
      return yield* this.setClaimPhase(claim, 'Pending');
    const problem = volume.spec?.claimRef ? undefined : mismatch(volume, claim);
    if (problem === undefined) return yield* this.bind(volume, claim);
    this.recorder.event(
      claim,
      'Warning',
      'VolumeMismatch',
      `Cannot bind to requested volume "${volume.metadata.name}": ${problem}`,
    );
    return yield* this.setClaimPhase(claim, 'Pending');
  }

  private waitsForConsumer(claim: ClaimObject): boolean {
    const waits = this.classes.get('', classOf(claim))?.volumeBindingMode === 'WaitForFirstConsumer';
    return waits && claim.metadata.annotations?.[SELECTED_NODE] === undefined;
  }

  /** Handles a claim with no matching volume: reports what it's waiting for, and requests provisioning if possible. */
  private *ask(key: string, claim: ClaimObject, delayed: boolean): Process<SyncResult> {
    if (delayed) return this.sayWhatItWaitsFor(key, claim) as undefined;
    const name = classOf(claim);
    if (name === '')
      return this.recorder.event(
        claim,
        'Normal',
        'FailedBinding',
        'no persistent volumes available for this claim and no storage class is set',
      );
    const storageClass = this.classes.get('', name);
    if (!storageClass)
      return this.recorder.event(
        claim,
        'Warning',
        'ProvisioningFailed',
        `storageclass.storage.k8s.io "${name}" not found`,
      );
    const { provisioner } = storageClass;
    if (provisioner.startsWith(IN_TREE))
      return this.recorder.event(
        claim,
        'Warning',
        'ProvisioningFailed',
        `no volume plugin matched name: ${provisioner}`,
      );
    this.recorder.event(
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
    const reply = yield* this.claimDoor.update({ ...claim, metadata: { ...claim.metadata, annotations } });
    return isFailure(reply) ? textOf(reply) : undefined;
  }

  /** Source: pv_controller.go, emitEventForUnboundDelayBindingClaim. */
  private sayWhatItWaitsFor(key: string, claim: ClaimObject): void {
    const waiting = [...this.pods.store.byIndex(CLAIM_INDEX, key).values()]
      .filter((pod) => !pod.spec?.nodeName && !isPodFinished(pod))
      .map(({ metadata }) => metadata.name!);
    if (waiting.length === 0)
      return this.recorder.event(
        claim,
        'Normal',
        'WaitForFirstConsumer',
        'waiting for first consumer to be created before binding',
      );
    const who = `${waiting.length === 1 ? 'pod' : 'pods'} ${waiting.sort(compareStrings).join(',')}`;
    return this.recorder.event(claim, 'Normal', 'WaitForPodScheduled', `waiting for ${who} to be scheduled`);
  }

  /**
   * Assigns the default class to a claim that was created before one existed. Source: pv_controller.go,
   * assignDefaultStorageClass.
   */
  private *giveDefaultClass(claim: ClaimObject): Process<string | undefined> {
    if (hasClass(claim)) return undefined;
    const chosen = defaultClass(this.classes.store.values());
    if (chosen === undefined) return undefined;
    const reply = yield* this.claimDoor.update({
      ...claim,
      spec: { ...claim.spec, storageClassName: chosen },
    } as ClaimObject);
    return isFailure(reply) ? textOf(reply) : undefined;
  }

  private *syncBound(claim: ClaimObject): Process<SyncResult> {
    const name = claim.spec?.volumeName;
    const volume = name ? this.volumes.get('', name) : undefined;
    if (volume && (!volume.spec?.claimRef || isBoundTo(volume, claim))) return yield* this.bind(volume, claim);
    const message = name
      ? 'Bound claim has lost its PersistentVolume. Data on the volume is lost!'
      : 'Bound claim has lost reference to PersistentVolume. Data on the volume is lost!';
    if (claim.status?.phase !== 'Lost')
      this.recorder.event(
        claim,
        'Warning',
        volume ? 'ClaimMisbound' : 'ClaimLost',
        volume ? 'Two claims are bound to the same volume, this one is bound incorrectly' : message,
      );
    return yield* this.setClaimPhase(claim, 'Lost');
  }

  /**
   * Updates the volume first and then the claim. If the controller crashes in between, the next sync finishes it.
   * Source: pv_controller.go, bind.
   */
  private *bind(volume: VolumeObject, claim: ClaimObject): Process<SyncResult> {
    const bound = yield* this.bindVolume(volume, claim);
    if (typeof bound === 'string') return bound;
    const error = yield* this.setVolumePhase(bound, 'Bound');
    if (error !== undefined) return error;
    const written = yield* this.bindClaim(claim, bound);
    if (typeof written === 'string') return written;
    const status = { phase: 'Bound', accessModes: bound.spec?.accessModes, capacity: bound.spec?.capacity };
    if (
      deepEqual(
        { phase: written.status?.phase, accessModes: written.status?.accessModes, capacity: written.status?.capacity },
        status,
      )
    )
      return undefined;
    const reply = yield* this.claimDoor.updateStatus({ ...written, status: { ...written.status, ...status } });
    if (isFailure(reply)) return textOf(reply);
    this.context.why('persistentvolume.bound', `persistentvolumeclaims/${objectKey(claim)}`, {
      claim: claim.metadata.name!,
      volume: volume.metadata.name!,
    });
    return undefined;
  }

  private *bindVolume(volume: VolumeObject, claim: ClaimObject): Process<VolumeObject | string> {
    const { namespace, name, uid, resourceVersion } = claim.metadata;
    if (volume.spec?.claimRef?.uid === uid) return volume;
    const annotations = volume.spec?.claimRef
      ? volume.metadata.annotations
      : { ...volume.metadata.annotations, [BOUND_BY_CONTROLLER]: 'yes' };
    const claimRef = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid, resourceVersion };
    const reply = yield* this.volumeDoor.update({
      ...volume,
      metadata: { ...volume.metadata, annotations },
      spec: { ...volume.spec, claimRef },
    } as VolumeObject);
    return isFailure(reply) ? textOf(reply) : reply;
  }

  private *bindClaim(claim: ClaimObject, volume: VolumeObject): Process<ClaimObject | string> {
    if (claim.spec?.volumeName === volume.metadata.name && claim.metadata.annotations?.[BIND_COMPLETED]) return claim;
    const chosen = claim.spec?.volumeName ? {} : { [BOUND_BY_CONTROLLER]: 'yes' };
    const annotations = { ...claim.metadata.annotations, ...chosen, [BIND_COMPLETED]: 'yes' };
    const reply = yield* this.claimDoor.update({
      ...claim,
      metadata: { ...claim.metadata, annotations },
      spec: { ...claim.spec, volumeName: volume.metadata.name },
    } as ClaimObject);
    return isFailure(reply) ? textOf(reply) : reply;
  }

  private *setClaimPhase(claim: ClaimObject, phase: string): Process<SyncResult> {
    const fresh = this.claims.store.get(objectKey(claim)) ?? claim;
    if (fresh.status?.phase === phase) return undefined;
    const reply = yield* this.claimDoor.updateStatus({ ...fresh, status: { ...fresh.status, phase } });
    return isFailure(reply) && !isNotFound(reply) ? textOf(reply) : undefined;
  }

  private *setVolumePhase(volume: VolumeObject, phase: string): Process<string | undefined> {
    if (volume.status?.phase === phase) return undefined;
    const reply = yield* this.volumeDoor.updateStatus({
      ...volume,
      status: { ...volume.status, phase, message: undefined },
    });
    return isFailure(reply) && !isNotFound(reply) ? textOf(reply) : undefined;
  }

  /** Source: pv_controller.go, syncVolume. */
  private *syncVolume(name: string): Process<SyncResult> {
    const volume = this.volumes.get('', name);
    if (!volume) return undefined;
    const reference = volume.spec?.claimRef;
    if (!reference?.uid) return yield* this.setVolumePhase(volume, 'Available');
    const key = `${reference.namespace}/${reference.name}`;
    const claim = this.claims.store.get(key);
    if (!claim || claim.metadata.uid !== reference.uid) return yield* this.reclaim(volume);
    if (!claim.spec?.volumeName) this.claimQueue.add(key);
    else if (claim.spec.volumeName === name) return yield* this.setVolumePhase(volume, 'Bound');
    return undefined;
  }

  /**
   * Applies the reclaim policy of a volume whose claim was deleted. Source: pv_controller.go, syncVolume and
   * reclaimVolume.
   */
  private *reclaim(volume: VolumeObject): Process<SyncResult> {
    if (volume.status?.phase === 'Failed') return undefined;
    const released = yield* this.setVolumePhase(volume, 'Released');
    if (released !== undefined || volume.status?.phase !== 'Released') return released;
    const fate = fateOf(volume);
    if (fate === 'kept') return undefined;
    if ('problem' in fate) return yield* this.failVolume(volume, fate.reason, fate.problem);
    if (fate.end === 'recycled') return yield* this.recycle(volume);
    const reply = yield* this.volumeDoor.delete('', volume.metadata.name!);
    return isFailure(reply) && !isNotFound(reply) ? textOf(reply) : undefined;
  }

  private *failVolume(volume: VolumeObject, reason: string, message: string): Process<string | undefined> {
    const reply = yield* this.volumeDoor.updateStatus({
      ...volume,
      status: { ...volume.status, phase: 'Failed', message },
    });
    if (isFailure(reply)) return isNotFound(reply) ? undefined : textOf(reply);
    this.recorder.event(volume, 'Warning', reason, message);
    return undefined;
  }

  /** Makes a recycled, now empty volume available again. Source: pv_controller.go, unbindVolume. */
  private *recycle(volume: VolumeObject): Process<SyncResult> {
    this.recorder.event(volume, 'Normal', 'VolumeRecycled', 'Volume recycled');
    const { [BOUND_BY_CONTROLLER]: chosen, ...annotations } = volume.metadata.annotations ?? {};
    // If a user set the claimRef, keep its name so that a new claim with that name can bind.
    const { claimRef, ...spec } = volume.spec!;
    const kept = chosen === undefined ? { claimRef: { ...claimRef, uid: undefined, resourceVersion: undefined } } : {};
    const reply = yield* this.volumeDoor.update({
      ...volume,
      metadata: { ...volume.metadata, annotations },
      spec: { ...spec, ...kept },
    } as VolumeObject);
    return isFailure(reply) ? textOf(reply) : yield* this.setVolumePhase(reply, 'Available');
  }
}
