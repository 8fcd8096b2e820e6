import { objectKey } from '../../../apimachinery/meta.ts';
import { resources } from '../../../client-go/index.ts';
import { persistentVolumeClaims, persistentVolumes, storageClasses } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { CLAIM_INDEX, claimsOf } from '../claims-of-pod.ts';
import { type ControllerContext, Controller } from '../context.ts';
import type { ClaimObject, VolumeObject } from './matching.ts';
import { controllersModule } from '../lazy.ts';
/** --pvclaimbinder-sync-period. */
const RESYNC_US = 15_000_000;

/**
 * Binds claims to volumes and maintains both phases. There are no in-tree provisioners, so external provisioners create
 * and delete volumes. Source: kubernetes v1.32 pkg/controller/volume/persistentvolume/pv_controller.go.
 */
export class PersistentVolumeController extends Controller {
  readonly claims = this.context.informer(persistentVolumeClaims);
  readonly volumes = this.context.informer(persistentVolumes);
  readonly classes = this.context.informer(storageClasses);
  readonly pods = this.context.informer(resources.pods);
  readonly claimQueue = this.context.queue('claims');
  private readonly volumeQueue = this.context.queue('volumes');
  readonly recorder = this.context.recorder('persistentvolume-controller');
  readonly claimDoor = this.context.client.resource(persistentVolumeClaims);
  readonly volumeDoor = this.context.client.resource(persistentVolumes);

  constructor(context: ControllerContext) {
    super(context);
    this.pods.addIndex(CLAIM_INDEX, claimsOf);
    this.claims.addHandler({
      onWrite: (claim) => this.claimQueue.add(objectKey(claim)),
      onDelete: (claim) => this.claimGone(claim),
    });
    this.volumes.addHandler({
      onWrite: (volume) => this.volumeSeen(volume),
      onDelete: (volume) => this.volumeGone(volume),
    });
    context.work(this.volumeQueue, 1, (key) => controllersModule.run(({ syncVolume }) => syncVolume(this, key)));
    context.work(this.claimQueue, 1, (key) => controllersModule.run(({ syncClaim }) => syncClaim(this, key)));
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
}
