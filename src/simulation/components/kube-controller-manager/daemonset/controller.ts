import { deepEqual } from '../../../apimachinery/equality.ts';
import { objectKey } from '../../../apimachinery/meta.ts';
import { resources } from '../../../client-go/index.ts';
import { daemonSets } from '../../../client-go/resources.ts';
import { type ControllerContext, Controller } from '../context.ts';
import { Expectations } from '../expectations.ts';
import { History } from '../history/history.ts';
import type { NodeObject } from '../node-conditions.ts';
import { OwnerKeys } from '../owner-keys.ts';
import { PodControl } from '../pod-control.ts';
import { isPodReady, type PodObject } from '../pod-state.ts';
import { controllersModule } from '../lazy.ts';

const WORKERS = 2;

/** Runs one pod on each eligible node. Source: kubernetes v1.32 pkg/controller/daemon. */
export class DaemonSetController extends Controller {
  /** For each node, when a failed daemon pod can be replaced, and the next backoff delay. */
  readonly backoff = new Map<string, { untilUs: number; delayUs: number }>();
  readonly pods = this.context.controlledPods();
  readonly sets = this.context.informer(daemonSets);
  readonly nodes = this.context.informer(resources.nodes);
  readonly history = new History(this.context);
  readonly queue = this.context.queue('daemonset');
  readonly recorder = this.context.recorder('daemonset-controller');
  readonly expectations = new Expectations(this.context.self.engine);
  readonly podControl = new PodControl(this.context.client, this.recorder);
  readonly door = this.context.client.resource(daemonSets);

  constructor(context: ControllerContext) {
    super(context);
    this.sets.onChange((set) => this.queue.add(objectKey(set)));
    // There is no delete handler. The controller notices a deleted Node when the garbage collector deletes its pods.
    this.nodes.addHandler({
      onAdd: () => this.enqueueAll(),
      onUpdate: (old, node) => this.nodeUpdated(old, node),
    });
    new OwnerKeys('DaemonSet', this.sets, (set) => set.spec!.selector).follow(
      this.pods.informer,
      (key, pod, old, gone) => this.podSeen(key, pod, old, gone),
    );
    context.work(this.queue, WORKERS, (key) => controllersModule.run(({ syncDaemonSet }) => syncDaemonSet(this, key)));
  }

  private enqueueAll(): void {
    for (const key of this.sets.store.keys()) this.queue.add(key);
  }

  /** Ignores updates such as heartbeats that don't affect daemon placement. */
  private nodeUpdated(old: NodeObject, node: NodeObject): void {
    if (deepEqual(old.metadata.labels, node.metadata.labels) && deepEqual(old.spec?.taints, node.spec?.taints)) return;
    this.enqueueAll();
  }

  private podSeen(key: string, pod: PodObject, old: PodObject | undefined, gone: boolean): void {
    if (gone || pod.metadata.deletionTimestamp) this.expectations.deletionObserved(key, pod.metadata.uid!);
    else if (!old) this.expectations.creationObserved(key);
    this.queue.add(key);
    const seconds = this.sets.store.get(key)?.spec?.minReadySeconds ?? 0;
    if (seconds > 0 && old && !isPodReady(old) && isPodReady(pod)) this.queue.addAfter(key, (seconds + 1) * 1_000_000);
  }
}
