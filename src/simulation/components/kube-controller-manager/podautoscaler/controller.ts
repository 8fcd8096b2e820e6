import type { HorizontalPodAutoscaler, MetricStatus } from 'kubernetes-types/autoscaling/v2.d.ts';
import { getOrInsert } from '../../../../protocol/collections.ts';
import { compareStrings, deepEqual } from '../../../apimachinery/equality.ts';
import { parseApiVersion } from '../../../apimachinery/group.ts';
import { isSelectorError, parseSelector } from '../../../apimachinery/label-selector-parser.ts';
import { type Selector } from '../../../apimachinery/labels.ts';
import { type KubeObject, objectKey, type Typed } from '../../../apimachinery/meta.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import {
  byNamespace,
  type EventRecorder,
  isFailure,
  NAMESPACE_INDEX,
  type Resource,
  resources,
  type SharedInformer,
  type Workqueue,
} from '../../../client-go/index.ts';
import { horizontalPodAutoscalers } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { kindByKind } from '../../../kinds/registry.ts';
import type { ControllerContext, SyncResult } from '../context.ts';
import { textOf } from '../failures.ts';
import type { PodObject } from '../pod-state.ts';
import { defaultScaleDown, defaultScaleUp, type Limited, limitPlainly, limitReplicas, type Stamped } from './limits.ts';
import { isUnknown, measure, type Unknown, type Wish } from './measure.ts';
import { readingOf } from './reading.ts';
import { StatusDraft } from './status-draft.ts';

type AutoscalerObject = Typed<HorizontalPodAutoscaler>;

const WORKERS = 5;
/** --horizontal-pod-autoscaler-sync-period. */
const PERIOD_US = 15_000_000;
/** History older than this is discarded. */
const MEMORY_US = 3_600_000_000;
/** Marks the periodic sync and its status updates as heartbeats, so that observers can filter them out. */
const LOOK = { kind: 'heartbeat' } as const;
/** The status entry for a metric that couldn't be fetched. */
const UNMEASURED: MetricStatus = { type: '' };

/** The state kept for one HPA between syncs. */
interface Memory {
  recommendations: Stamped[];
  ups: Stamped[];
  downs: Stamped[];
}

/** A scale target and its current size. */
interface Target {
  readonly resource: Resource<KubeObject>;
  readonly scale: KubeObject;
  readonly replicas: number;
}

/**
 * Scales workloads based on their pods' resource usage, every 15 s. Source: kubernetes v1.32
 * pkg/controller/podautoscaler/horizontal.go. Differs: only Resource and ContainerResource metrics work. Pods, Object
 * and External metrics fail as they do in a cluster without a metrics adapter.
 */
export class HorizontalController {
  private readonly autoscalers: SharedInformer<AutoscalerObject>;
  private readonly pods: SharedInformer<PodObject>;
  private readonly queue: Workqueue;
  private readonly recorder: EventRecorder;
  private readonly memories = new Map<string, Memory>();
  /** Each HPA's pod selector. */
  private readonly selectors = new Map<string, Selector>();
  private readonly context: ControllerContext;

  constructor(context: ControllerContext) {
    this.context = context;
    this.autoscalers = context.informer(horizontalPodAutoscalers);
    this.pods = context.informer(resources.pods);
    this.pods.addIndex(NAMESPACE_INDEX, byNamespace);
    this.queue = context.queue('horizontalpodautoscaler');
    this.recorder = context.recorder('horizontal-pod-autoscaler');
    const seen = (autoscaler: AutoscalerObject): void => this.queue.addAfter(objectKey(autoscaler), PERIOD_US);
    this.autoscalers.addHandler({
      onAdd: seen,
      onUpdate: (_old, autoscaler) => seen(autoscaler),
      onDelete: (autoscaler) => this.forget(objectKey(autoscaler)),
    });
    context.work(this.queue, WORKERS, (key) => this.sync(key));
  }

  private forget(key: string): void {
    this.memories.delete(key);
    this.selectors.delete(key);
  }

  private *sync(key: string): Process<SyncResult> {
    const autoscaler = this.autoscalers.store.get(key);
    if (!autoscaler) return undefined;
    this.queue.addAfter(key, PERIOD_US);
    const draft = new StatusDraft(autoscaler.status, formatTime(this.context.nowUs));
    const problem = yield* this.reconcile(key, autoscaler, draft);
    const { generation } = autoscaler.metadata;
    if (generation && this.context.client.actor.release.has('HPAGeneration'))
      draft.status = { ...draft.status, observedGeneration: generation };
    if (!deepEqual(autoscaler.status, draft.status)) {
      const reply = yield* this.context.client
        .resource(horizontalPodAutoscalers)
        .updateStatus({ ...autoscaler, status: draft.status }, draft.matters ? undefined : LOOK);
      if (isFailure(reply)) this.recorder.event(autoscaler, 'Warning', 'FailedUpdateStatus', textOf(reply));
    }
    if (problem === undefined) return undefined;
    this.recorder.event(autoscaler, 'Warning', 'FailedComputeMetricsReplicas', problem);
    // The next sync runs after the normal period, even on error.
    this.context.note(key, problem);
    return undefined;
  }

  /** Returns an error message if the metrics are unavailable. Source: horizontal.go, reconcileAutoscaler. */
  private *reconcile(key: string, autoscaler: AutoscalerObject, draft: StatusDraft): Process<string | undefined> {
    const target = yield* this.findTarget(autoscaler);
    if (typeof target === 'string') {
      this.recorder.event(autoscaler, 'Warning', 'FailedGetScale', target);
      draft.set(
        'AbleToScale',
        'False',
        'FailedGetScale',
        `the HPA controller was unable to get the target's current scale: ${target}`,
      );
      return undefined;
    }
    const { replicas: current } = target;
    draft.set(
      'AbleToScale',
      'True',
      'SucceededGetScale',
      "the HPA controller was able to get the target's current scale",
    );
    this.memoryOf(key, current);
    const [min, max] = [autoscaler.spec!.minReplicas ?? 1, autoscaler.spec!.maxReplicas];
    if (current === 0 && min !== 0) {
      draft.set(
        'ScalingActive',
        'False',
        'ScalingDisabled',
        'scaling is disabled since the replica count of the target is zero',
      );
      return draft.sized(0, 0, undefined);
    }
    if (current > max || current < min) {
      const [bound, limit] = current > max ? [max, 'above Spec.MaxReplicas'] : [min, 'below Spec.MinReplicas'];
      return yield* this.rescale(
        key,
        autoscaler,
        target,
        draft,
        bound,
        `Current number of replicas ${limit}`,
        undefined,
      );
    }
    const found = yield* this.measureAll(key, autoscaler, target, draft);
    if ('problem' in found) {
      draft.sized(current, autoscaler.status?.desiredReplicas ?? 0, found.statuses);
      return found.problem;
    }
    const limited = this.limit(key, autoscaler, current, found.best.replicas);
    const { recommendations } = this.memoryOf(key, current);
    this.context.self.report(() => readingOf(autoscaler, current, found.best, limited, recommendations));
    draft.set(
      'AbleToScale',
      'True',
      limited.able?.reason ?? 'ReadyForNewScale',
      limited.able?.message ?? 'recommended size matches current size',
    );
    draft.set('ScalingLimited', limited.limited.status, limited.limited.reason, limited.limited.message);
    if (limited.replicas === current) return draft.sized(current, current, found.statuses);
    const reason =
      found.best.replicas > current
        ? `${found.best.name} above target`
        : found.best.replicas < current
          ? 'All metrics below target'
          : '';
    return yield* this.rescale(key, autoscaler, target, draft, limited.replicas, reason, found.statuses);
  }

  private *findTarget({ metadata, spec }: AutoscalerObject): Process<Target | string> {
    const { apiVersion = '', kind, name } = spec!.scaleTargetRef;
    const { group } = parseApiVersion(apiVersion);
    const found = kindByKind(group, kind);
    if (!found) return `no matches for kind "${kind}" in group "${group}"`;
    const resource = {
      group: found.group,
      version: found.version,
      resource: found.resource,
      namespaced: found.namespaced,
    };
    const scale = yield* this.context.client.ask<KubeObject>(
      resource,
      'get',
      metadata.namespace!,
      name,
      'scale',
      undefined,
      undefined,
      LOOK,
    );
    return isFailure(scale) ? textOf(scale) : { resource, scale, replicas: scale.spec?.replicas ?? 0 };
  }

  /**
   * Returns the largest replica count that any metric proposes. An unavailable metric blocks scaling down but not
   * scaling up. Source: computeReplicasForMetrics.
   */
  private *measureAll(
    key: string,
    autoscaler: AutoscalerObject,
    target: Target,
    draft: StatusDraft,
  ): Process<{ best: Wish; statuses: MetricStatus[] } | { problem: string; statuses?: MetricStatus[] }> {
    const text = (target.scale.status?.selector ?? '') as string;
    const pods = this.select(key, autoscaler, text, draft);
    if (typeof pods === 'string') return { problem: pods };
    const specs = autoscaler.spec!.metrics ?? [];
    const statuses: MetricStatus[] = [];
    const unknown: Unknown[] = [];
    let best: Wish | undefined;
    for (const spec of specs) {
      const found = yield* measure(
        this.context.client,
        autoscaler,
        spec,
        pods,
        text,
        target.replicas,
        this.context.nowUs,
      );
      if (isUnknown(found)) {
        this.recorder.event(autoscaler, 'Warning', found.reason, found.message);
        statuses.push(UNMEASURED);
        unknown.push(found);
        continue;
      }
      statuses.push(found.status);
      if (!best || found.replicas > best.replicas) best = found;
    }
    if (!best || (unknown.length > 0 && best.replicas < target.replicas)) {
      const [{ reason, message, wrapped }] = unknown;
      draft.set('ScalingActive', 'False', reason, `the HPA was unable to compute the replica count: ${message}`);
      return {
        problem: `invalid metrics (${unknown.length} invalid out of ${specs.length}), first error is: ${wrapped}`,
        statuses,
      };
    }
    draft.set(
      'ScalingActive',
      'True',
      'ValidMetricFound',
      `the HPA was able to successfully calculate a replica count from ${best.name}`,
    );
    return { best, statuses };
  }

  /** Returns the pods to measure, or an error message. Source: validateAndParseSelector. */
  private select(key: string, autoscaler: AutoscalerObject, text: string, draft: StatusDraft): PodObject[] | string {
    const refuse = (reason: string, condition: string, message: string, told = message): string => {
      this.recorder.event(autoscaler, 'Warning', reason, message);
      draft.set('ScalingActive', 'False', condition, told);
      return message;
    };
    if (text === '')
      return refuse(
        'SelectorRequired',
        'InvalidSelector',
        'selector is required',
        "the HPA target's scale is missing a selector",
      );
    const selector = parseSelector(text);
    if (isSelectorError(selector))
      return refuse(
        'InvalidSelector',
        'InvalidSelector',
        `couldn't convert selector into a corresponding internal selector object: ${selector.error}`,
      );
    this.selectors.set(key, selector);
    const { namespace } = autoscaler.metadata;
    const all = this.pods.store.byIndex(NAMESPACE_INDEX, namespace!).values();
    const pods = [...all].filter((pod) => selector.matches(pod.metadata.labels ?? {}));
    const rivals = [...this.selectors].filter(
      ([other, theirs]) =>
        other.startsWith(`${namespace}/`) && pods.some((pod) => theirs.matches(pod.metadata.labels ?? {})),
    );
    if (rivals.length < 2) return pods;
    const names = rivals.map(([other]) => other).sort(compareStrings);
    return refuse(
      'AmbiguousSelector',
      'AmbiguousSelector',
      `pods by selector ${text} are controlled by multiple HPAs: [${names.join(' ')}]`,
    );
  }

  private limit(key: string, autoscaler: AutoscalerObject, current: number, wanted: number): Limited {
    const { nowUs } = this.context;
    const memory = this.memoryOf(key, current);
    const { minReplicas = 1, maxReplicas, behavior } = autoscaler.spec!;
    const situation = { current, wanted, min: minReplicas, max: maxReplicas, ...memory, nowUs };
    const limited = behavior
      ? limitReplicas({
          ...situation,
          scaleUp: behavior.scaleUp ?? defaultScaleUp,
          scaleDown: behavior.scaleDown ?? defaultScaleDown,
        })
      : limitPlainly(situation);
    memory.recommendations = [
      ...memory.recommendations.filter(({ atUs }) => atUs > nowUs - MEMORY_US),
      { value: wanted, atUs: nowUs },
    ];
    return limited;
  }

  private memoryOf(key: string, current: number): Memory {
    return getOrInsert(this.memories, key, () => ({
      recommendations: [{ value: current, atUs: this.context.nowUs }],
      ups: [],
      downs: [],
    }));
  }

  private *rescale(
    key: string,
    autoscaler: AutoscalerObject,
    { resource, scale, replicas: from }: Target,
    draft: StatusDraft,
    to: number,
    reason: string,
    statuses: MetricStatus[] | undefined,
  ): Process<undefined> {
    const { namespace, name } = scale.metadata;
    const reply = yield* this.context.client.ask<KubeObject>(
      resource,
      'update',
      namespace!,
      name,
      'scale',
      undefined,
      { ...scale, spec: { ...scale.spec, replicas: to } },
      undefined,
    );
    if (isFailure(reply)) {
      this.recorder.event(
        autoscaler,
        'Warning',
        'FailedRescale',
        `New size: ${to}; reason: ${reason}; error: ${textOf(reply)}`,
      );
      draft.set(
        'AbleToScale',
        'False',
        'FailedUpdateScale',
        `the HPA controller was unable to update the target scale: ${textOf(reply)}`,
      );
      return draft.sized(from, autoscaler.status?.desiredReplicas ?? 0, statuses);
    }
    draft.set(
      'AbleToScale',
      'True',
      'SucceededRescale',
      `the HPA controller was able to update the target scale to ${to}`,
    );
    this.recorder.event(autoscaler, 'Normal', 'SuccessfulRescale', `New size: ${to}; reason: ${reason}`);
    this.context.why('horizontalpodautoscaler.rescaled', `horizontalpodautoscalers/${key}`, {
      target: name!,
      from,
      to,
      reason,
    });
    const memory = this.memoryOf(key, from);
    if (to > from) memory.ups.push({ value: to - from, atUs: this.context.nowUs });
    else memory.downs.push({ value: from - to, atUs: this.context.nowUs });
    this.context.note(key, `${from} → ${to}`);
    draft.sized(from, to, statuses);
    draft.rescaled();
    return undefined;
  }
}
