import { type KubeObject, objectKey } from '../../../apimachinery/meta.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import { isFailure, type Resource, resources, type SharedInformer, type Workqueue } from '../../../client-go/index.ts';
import { persistentVolumeClaims, persistentVolumes } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { CLAIM_INDEX, claimsOf } from '../claims-of-pod.ts';
import { type ControllerContext, type SyncResult, Controller } from '../context.ts';
import { textOf } from '../failures.ts';
import { isPodFinished, type PodObject } from '../pod-state.ts';

/** Prevents the deletion of an object in use by keeping its finalizer until it's unused. */
abstract class Protection extends Controller {
  protected readonly queue: Workqueue;
  protected readonly informer: SharedInformer<KubeObject>;
  private readonly resource: Resource<KubeObject>;
  private readonly finalizer: string;

  constructor(context: ControllerContext, resource: Resource<KubeObject>, finalizer: string) {
    super(context);
    this.resource = resource;
    this.finalizer = finalizer;
    this.queue = context.queue(finalizer);
    this.informer = context.informer(resource);
    this.informer.addHandler({ onWrite: (object) => this.queue.add(objectKey(object)) });
  }

  protected abstract inUse(object: KubeObject, key: string): boolean;

  protected *sync(key: string): Process<SyncResult> {
    const object = this.informer.store.get(key);
    if (!object) return undefined;
    const finalizers = object.metadata.finalizers ?? [];
    const has = finalizers.includes(this.finalizer);
    const having = (list: string[]): KubeObject => ({ ...object, metadata: { ...object.metadata, finalizers: list } });
    if (!object.metadata.deletionTimestamp)
      return has ? undefined : yield* this.write(having([...finalizers, this.finalizer]));
    if (!has) return undefined;
    if (!this.inUse(object, key)) return yield* this.write(having(finalizers.filter((one) => one !== this.finalizer)));
    this.context.why('protection.in-use', `${this.resource.resource}/${key}`, {
      name: object.metadata.name!,
      finalizer: this.finalizer,
    });
    return undefined;
  }

  protected *write(object: KubeObject, verb: 'update' | 'updateStatus' = 'update'): Process<SyncResult> {
    const reply = yield* this.context.client.resource(this.resource)[verb](object);
    return isFailure(reply) && !isNotFound(reply) ? textOf(reply) : undefined;
  }
}

/**
 * Protects a PVC while a non-terminated pod references it. Source: kubernetes v1.32
 * pkg/controller/volume/pvcprotection.
 */
export class ClaimProtection extends Protection {
  private readonly pods: SharedInformer<PodObject>;

  constructor(context: ControllerContext) {
    super(context, persistentVolumeClaims as unknown as Resource<KubeObject>, 'kubernetes.io/pvc-protection');
    this.pods = context.informer(resources.pods);
    this.pods.addIndex(CLAIM_INDEX, claimsOf);
    const reportsUse = context.self.release.has('PersistentVolumeClaimUnusedSinceTime');
    const seen = (pod: PodObject): void => {
      for (const key of claimsOf(pod))
        if (reportsUse || this.informer.store.get(key)?.metadata.deletionTimestamp) this.queue.add(key);
    };
    this.pods.addHandler({ onWrite: seen, onDelete: seen });
    context.work(this.queue, 1, (key) => (reportsUse && this.reportUse(key)) || this.sync(key));
  }

  /** Updates a bound claim's Unused condition, if it's out of date. Source: v1.37, updateUnusedCondition. */
  private reportUse(key: string): Process<SyncResult> | undefined {
    const claim = this.informer.store.get(key);
    if (claim?.status?.phase !== 'Bound' || claim.metadata.deletionTimestamp) return undefined;
    const [status, reason, message] = [...this.pods.store.byIndex(CLAIM_INDEX, key).values()].every(isPodFinished)
      ? ['True', 'NoPodsUsingPVC', 'No pods are currently referencing this PVC']
      : ['False', 'PodUsingPVC', 'A pod is currently referencing this PVC'];
    if (claim.status.conditions?.[0]?.reason === reason) return undefined;
    const lastTransitionTime = formatTime(this.context.nowUs);
    const conditions = [{ type: 'Unused', status, lastProbeTime: null, lastTransitionTime, reason, message }];
    return this.write({ ...claim, status: { ...claim.status, conditions } }, 'updateStatus');
  }

  protected inUse(_claim: KubeObject, key: string): boolean {
    for (const pod of this.pods.store.byIndex(CLAIM_INDEX, key).values())
      if (!isPodFinished(pod) && pod.spec?.nodeName) return true;
    return false;
  }
}

/** Protects a PV while it's bound. Source: kubernetes v1.32 pkg/controller/volume/pvprotection. */
export class VolumeProtection extends Protection {
  constructor(context: ControllerContext) {
    super(context, persistentVolumes as unknown as Resource<KubeObject>, 'kubernetes.io/pv-protection');
    context.work(this.queue, 1, (key) => this.sync(key));
  }

  protected inUse(volume: KubeObject): boolean {
    return volume.status?.phase === 'Bound';
  }
}
