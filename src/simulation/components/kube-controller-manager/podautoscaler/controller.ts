import type { HorizontalPodAutoscaler } from 'kubernetes-types/autoscaling/v2.d.ts';
import { type Selector } from '../../../apimachinery/labels.ts';
import { objectKey, type Typed } from '../../../apimachinery/meta.ts';
import { byNamespace, NAMESPACE_INDEX, resources } from '../../../client-go/index.ts';
import { horizontalPodAutoscalers } from '../../../client-go/resources.ts';
import { type ControllerContext, Controller } from '../context.ts';
import type { Stamped } from './limits.ts';
import { controllersModule } from '../lazy.ts';

export type AutoscalerObject = Typed<HorizontalPodAutoscaler>;

const WORKERS = 5;
/** --horizontal-pod-autoscaler-sync-period. */
export const PERIOD_US = 15_000_000;

/** The state kept for one HPA between syncs. */
export interface Memory {
  recommendations: Stamped[];
  ups: Stamped[];
  downs: Stamped[];
}

/**
 * Scales workloads based on their pods' resource usage, every 15 s. Source: kubernetes v1.32
 * pkg/controller/podautoscaler/horizontal.go. Differs: only Resource and ContainerResource metrics work. Pods, Object
 * and External metrics fail as they do in a cluster without a metrics adapter.
 */
export class HorizontalController extends Controller {
  readonly memories = new Map<string, Memory>();
  /** Each HPA's pod selector. */
  readonly selectors = new Map<string, Selector>();
  readonly autoscalers = this.context.informer(horizontalPodAutoscalers);
  readonly pods = this.context.informer(resources.pods);
  readonly queue = this.context.queue('horizontalpodautoscaler');
  readonly recorder = this.context.recorder('horizontal-pod-autoscaler');

  constructor(context: ControllerContext) {
    super(context);
    this.pods.addIndex(NAMESPACE_INDEX, byNamespace);
    const isPrompt = context.self.release.has('HPAActsAtOnce');
    const seen = (autoscaler: AutoscalerObject, isNew: boolean): void =>
      this.queue.addAfter(objectKey(autoscaler), isPrompt && isNew ? 0 : PERIOD_US);
    this.autoscalers.addHandler({
      onAdd: (autoscaler) => seen(autoscaler, true),
      onUpdate: (old, autoscaler) => seen(autoscaler, old.metadata.generation !== autoscaler.metadata.generation),
      onDelete: (autoscaler) => this.forget(objectKey(autoscaler)),
    });
    context.work(this.queue, WORKERS, (key) =>
      controllersModule.run(({ syncAutoscaler }) => syncAutoscaler(this, key)),
    );
  }

  private forget(key: string): void {
    this.memories.delete(key);
    this.selectors.delete(key);
  }
}
