import { objectKey } from '../../../apimachinery/meta.ts';
import { isAlreadyExists } from '../../../apimachinery/status.ts';
import { isFailure, resources } from '../../../client-go/index.ts';
import { persistentVolumeClaims } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { ephemeralClaimName } from '../claims-of-pod.ts';
import { type ControllerContext, type SyncResult, Controller } from '../context.ts';
import { textOf } from '../failures.ts';
import { isPodTerminating, type PodObject } from '../pod-state.ts';
import type { ClaimObject } from '../persistentvolume/matching.ts';

/**
 * Creates the PVCs of generic ephemeral volumes. The pod owns them, so they're deleted with it. Source: kubernetes
 * v1.32 pkg/controller/volume/ephemeral/controller.go.
 */
export class EphemeralVolumeController extends Controller {
  private readonly pods = this.context.informer(resources.pods);
  private readonly claims = this.context.informer(persistentVolumeClaims);
  private readonly recorder = this.context.recorder('ephemeral_volume');

  constructor(context: ControllerContext) {
    super(context);
    const queue = context.queue('ephemeral_volume');
    this.pods.addHandler({
      onAdd: (pod) => pod.spec?.volumes?.some(({ ephemeral }) => ephemeral) && queue.add(objectKey(pod)),
    });
    context.work(queue, 1, (key) => this.sync(key));
  }

  private *sync(key: string): Process<SyncResult> {
    const pod = this.pods.store.get(key);
    if (!pod || isPodTerminating(pod)) return undefined;
    for (const { name, ephemeral } of pod.spec!.volumes ?? []) {
      if (!ephemeral?.volumeClaimTemplate) continue;
      const error = yield* this.claim(pod, name, ephemeral.volumeClaimTemplate);
      if (error !== undefined) return error;
    }
    return undefined;
  }

  private *claim(
    pod: PodObject,
    volume: string,
    template: { readonly metadata?: object; readonly spec: object },
  ): Process<SyncResult> {
    const { name: podName, namespace, uid } = pod.metadata;
    const name = ephemeralClaimName(pod, volume);
    const present = this.claims.get(namespace!, name);
    if (present)
      return present.metadata.ownerReferences?.some((owner) => owner.uid === uid)
        ? undefined
        : `PVC ${namespace}/${name} was not created for pod ${namespace}/${podName} (pod is not owner)`;
    const ownerReferences = [
      { apiVersion: 'v1', kind: 'Pod', name: podName, uid, controller: true, blockOwnerDeletion: true },
    ];
    const claim = {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { ...template.metadata, name, namespace, ownerReferences },
      spec: template.spec,
    } as unknown as ClaimObject;
    const reply = yield* this.context.client.resource(persistentVolumeClaims).create(claim);
    if (!isFailure(reply) || isAlreadyExists(reply)) return undefined;
    this.recorder.event(pod, 'Warning', 'ProvisioningFailed', textOf(reply));
    return textOf(reply);
  }
}
