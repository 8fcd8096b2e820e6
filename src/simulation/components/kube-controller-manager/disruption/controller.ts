import { type KubeObject, objectKey } from '../../../apimachinery/meta.ts';
import { type EventRecorder, resources, type SharedInformer, type Workqueue } from '../../../client-go/index.ts';
import { podDisruptionBudgets, statefulSets } from '../../../client-go/resources.ts';
import { type ControllerContext, Controller } from '../context.ts';
import type { PodObject } from '../pod-state.ts';
import { replicationControllerFlavour } from '../replicaset/flavour.ts';
import { selectorMatches } from '../selector.ts';
import type { BudgetObject } from './budget.ts';
import { controllersModule } from '../lazy.ts';

export const LABEL_INDEX = 'label';

/** `namespace/key=value` for each label, and `namespace/` for the pod itself. */
export const labelKeys = ({ metadata: { namespace, labels = {} } }: PodObject): string[] => [
  `${namespace}/`,
  ...Object.entries(labels).map(([key, value]) => `${namespace}/${key}=${value}`),
];

/** One of the `labelKeys` that all of a budget's pods have. */
export function labelKeyOf({ metadata, spec }: BudgetObject): string {
  const label = Object.entries(spec?.selector?.matchLabels ?? {}).at(-1);
  return `${metadata.namespace}/${label?.join('=') ?? ''}`;
}

/**
 * Works out how many pods of each PodDisruptionBudget may be evicted now.
 * Source: kubernetes v1.32 pkg/controller/disruption/disruption.go.
 * Differs: only built-in workload kinds are supported. Pods of a custom resource with a scale subresource count as
 * unmanaged.
 */
export class DisruptionController extends Controller {
  readonly owners: ReadonlyMap<string, SharedInformer<KubeObject>>;
  readonly queue: Workqueue;
  readonly recorder: EventRecorder;
  readonly budgets = this.context.informer(podDisruptionBudgets);
  readonly pods = this.context.informer(resources.pods);

  constructor(context: ControllerContext) {
    super(context);
    this.budgets.addIndex(LABEL_INDEX, (budget) => [labelKeyOf(budget)]);
    const any = (informer: unknown): SharedInformer<KubeObject> => informer as SharedInformer<KubeObject>;
    this.owners = new Map([
      ['ReplicaSet', any(context.informer(resources.replicaSets))],
      ['Deployment', any(context.informer(resources.deployments))],
      ['StatefulSet', any(context.informer(statefulSets))],
      ['ReplicationController', any(context.informer(replicationControllerFlavour.resource))],
    ]);
    this.queue = context.queue('disruption');
    this.recorder = context.recorder('controllermanager');
    this.budgets.addHandler({ onWrite: (budget) => this.queue.add(objectKey(budget)) });
    this.pods.onChange((pod) => this.podSeen(pod));
    context.work(this.queue, 1, (key) => controllersModule.run(({ syncBudget }) => syncBudget(this, key)));
  }

  private podSeen(pod: PodObject): void {
    if (this.budgets.store.size === 0) return;
    for (const label of labelKeys(pod))
      for (const [key, budget] of this.budgets.store.byIndex(LABEL_INDEX, label))
        if (selectorMatches(budget.spec?.selector, pod.metadata.labels)) this.queue.add(key);
  }
}
