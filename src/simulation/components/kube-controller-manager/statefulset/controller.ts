import { objectKey } from '../../../apimachinery/meta.ts';
import { resources } from '../../../client-go/index.ts';
import { persistentVolumeClaims, statefulSets } from '../../../client-go/resources.ts';
import { type ControllerContext, Controller } from '../context.ts';
import { History } from '../history/history.ts';
import { OwnerKeys } from '../owner-keys.ts';
import { isPodReady, type PodObject } from '../pod-state.ts';
import type { ClaimObject } from './identity.ts';
import { controllersModule } from '../lazy.ts';

const WORKERS = 5;

/** Manages pods with stable names, ordering and their own PVCs. Source: kubernetes v1.32 pkg/controller/statefulset. */
export class StatefulSetController extends Controller {
  readonly pods = this.context.controlledPods();
  readonly sets = this.context.informer(statefulSets);
  readonly claims = this.context.informer(persistentVolumeClaims);
  readonly history = new History(this.context);
  readonly queue = this.context.queue('statefulset');
  readonly recorder = this.context.recorder('statefulset-controller');
  readonly door = this.context.client.resource(statefulSets);
  readonly podClient = this.context.client.resource(resources.pods);

  constructor(context: ControllerContext) {
    super(context);
    this.sets.onChange((set) => this.queue.add(objectKey(set)));
    // A new pod may be waiting for its predecessor's PVC to be deleted.
    this.claims.addHandler({ onDelete: (claim) => this.claimGone(claim) });
    const owners = new OwnerKeys('StatefulSet', this.sets, (set) => set.spec!.selector);
    owners.follow(this.pods.informer, (key, pod, old) => this.podSeen(key, pod, old));
    context.work(this.queue, WORKERS, (key) =>
      controllersModule.run(({ syncStatefulSet }) => syncStatefulSet(this, key)),
    );
  }

  private podSeen(key: string, pod: PodObject, old: PodObject | undefined): void {
    this.queue.add(key);
    const seconds = this.sets.store.get(key)?.spec?.minReadySeconds ?? 0;
    if (seconds > 0 && old && !isPodReady(old) && isPodReady(pod)) this.queue.addAfter(key, (seconds + 1) * 1_000_000);
  }

  private claimGone({ metadata }: ClaimObject): void {
    for (const set of this.sets.store.values())
      if (set.metadata.namespace === metadata.namespace && metadata.name!.includes(`-${set.metadata.name}-`))
        this.queue.add(objectKey(set));
  }
}
