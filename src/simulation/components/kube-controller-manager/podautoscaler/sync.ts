import type { MetricStatus } from 'kubernetes-types/autoscaling/v2.d.ts';
import { getOrInsert } from '../../../../protocol/collections.ts';
import { compareStrings, deepEqual } from '../../../apimachinery/equality.ts';
import { parseApiVersion } from '../../../apimachinery/group.ts';
import { isSelectorError, parseSelector } from '../../../apimachinery/label-selector-parser.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import { isFailure, NAMESPACE_INDEX, type Resource } from '../../../client-go/index.ts';
import { horizontalPodAutoscalers } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { kindByKind } from '../../../kinds/registry.ts';
import type { SyncResult } from '../context.ts';
import { textOf } from '../failures.ts';
import type { PodObject } from '../pod-state.ts';
import { defaultScaleDown, defaultScaleUp, type Limited, limitPlainly, limitReplicas } from './limits.ts';
import { isUnknown, measure, type Unknown, type Wish } from './measure.ts';
import { readingOf } from './reading.ts';
import { StatusDraft } from './status-draft.ts';
import { type AutoscalerObject, type HorizontalController, type Memory, PERIOD_US } from './controller.ts';

/** History older than this is discarded. */
const MEMORY_US = 3_600_000_000;
/** Marks the periodic sync and its status updates as heartbeats, so that observers can filter them out. */
const LOOK = { kind: 'heartbeat' } as const;
/** The status entry for a metric that couldn't be fetched. */
const UNMEASURED: MetricStatus = { type: '' };

/** A scale target and its current size. */
interface Target {
  readonly resource: Resource<KubeObject>;
  readonly scale: KubeObject;
  readonly replicas: number;
}

export function* syncAutoscaler(controller: HorizontalController, key: string): Process<SyncResult> {
  const autoscaler = controller.autoscalers.store.get(key);
  if (!autoscaler) return undefined;
  controller.queue.addAfter(key, PERIOD_US);
  const draft = new StatusDraft(autoscaler.status, formatTime(controller.context.nowUs));
  const problem = yield* reconcile(controller, key, autoscaler, draft);
  const { generation } = autoscaler.metadata;
  if (generation && controller.context.client.actor.release.has('HPAGeneration'))
    draft.status = { ...draft.status, observedGeneration: generation };
  if (!deepEqual(autoscaler.status, draft.status)) {
    const reply = yield* controller.context.client
      .resource(horizontalPodAutoscalers)
      .updateStatus({ ...autoscaler, status: draft.status }, draft.matters ? undefined : LOOK);
    if (isFailure(reply)) controller.recorder.event(autoscaler, 'Warning', 'FailedUpdateStatus', textOf(reply));
  }
  if (problem === undefined) return undefined;
  controller.recorder.event(autoscaler, 'Warning', 'FailedComputeMetricsReplicas', problem);
  // The next sync runs after the normal period, even on error.
  controller.context.note(key, problem);
  return undefined;
}

/** Returns an error message if the metrics are unavailable. Source: horizontal.go, reconcileAutoscaler. */
function* reconcile(
  controller: HorizontalController,
  key: string,
  autoscaler: AutoscalerObject,
  draft: StatusDraft,
): Process<string | undefined> {
  const target = yield* findTarget(controller, autoscaler);
  if (typeof target === 'string') {
    controller.recorder.event(autoscaler, 'Warning', 'FailedGetScale', target);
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
  memoryOf(controller, key, current);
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
    const reason = `Current number of replicas ${limit}`;
    return yield* rescale(controller, key, autoscaler, target, draft, bound, reason, undefined);
  }
  const found = yield* measureAll(controller, key, autoscaler, target, draft);
  if ('problem' in found) {
    draft.sized(current, autoscaler.status?.desiredReplicas ?? 0, found.statuses);
    return found.problem;
  }
  const limited = limit(controller, key, autoscaler, current, found.best.replicas);
  const { recommendations } = memoryOf(controller, key, current);
  controller.context.self.report(() => readingOf(autoscaler, current, found.best, limited, recommendations));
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
  return yield* rescale(controller, key, autoscaler, target, draft, limited.replicas, reason, found.statuses);
}

function* findTarget(controller: HorizontalController, { metadata, spec }: AutoscalerObject): Process<Target | string> {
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
  const scale = yield* controller.context.client.ask<KubeObject>(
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
function* measureAll(
  controller: HorizontalController,
  key: string,
  autoscaler: AutoscalerObject,
  target: Target,
  draft: StatusDraft,
): Process<{ best: Wish; statuses: MetricStatus[] } | { problem: string; statuses?: MetricStatus[] }> {
  const text = (target.scale.status?.selector ?? '') as string;
  const pods = select(controller, key, autoscaler, text, draft);
  if (typeof pods === 'string') return { problem: pods };
  const specs = autoscaler.spec!.metrics ?? [];
  const statuses: MetricStatus[] = [];
  const unknown: Unknown[] = [];
  let best: Wish | undefined;
  for (const spec of specs) {
    const found = yield* measure(
      controller.context.client,
      autoscaler,
      spec,
      pods,
      text,
      target.replicas,
      controller.context.nowUs,
    );
    if (isUnknown(found)) {
      controller.recorder.event(autoscaler, 'Warning', found.reason, found.message);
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
function select(
  controller: HorizontalController,
  key: string,
  autoscaler: AutoscalerObject,
  text: string,
  draft: StatusDraft,
): PodObject[] | string {
  const refuse = (reason: string, condition: string, message: string, told = message): string => {
    controller.recorder.event(autoscaler, 'Warning', reason, message);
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
  controller.selectors.set(key, selector);
  const { namespace } = autoscaler.metadata;
  const all = controller.pods.store.byIndex(NAMESPACE_INDEX, namespace!).values();
  const pods = [...all].filter((pod) => selector.matches(pod.metadata.labels ?? {}));
  const rivals = [...controller.selectors].filter(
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

function limit(
  controller: HorizontalController,
  key: string,
  autoscaler: AutoscalerObject,
  current: number,
  wanted: number,
): Limited {
  const { nowUs } = controller.context;
  const memory = memoryOf(controller, key, current);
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

function memoryOf(controller: HorizontalController, key: string, current: number): Memory {
  return getOrInsert(controller.memories, key, () => ({
    recommendations: [{ value: current, atUs: controller.context.nowUs }],
    ups: [],
    downs: [],
  }));
}

function* rescale(
  controller: HorizontalController,
  key: string,
  autoscaler: AutoscalerObject,
  { resource, scale, replicas: from }: Target,
  draft: StatusDraft,
  to: number,
  reason: string,
  statuses: MetricStatus[] | undefined,
): Process<undefined> {
  const { namespace, name } = scale.metadata;
  // Without a resourceVersion, the update has the result of a retry after a conflict.
  const metadata = controller.context.self.release.has('HPARetriesConflicts') ? { namespace, name } : scale.metadata;
  const reply = yield* controller.context.client.ask<KubeObject>(
    resource,
    'update',
    namespace!,
    name,
    'scale',
    undefined,
    { ...scale, metadata, spec: { ...scale.spec, replicas: to } },
    undefined,
  );
  if (isFailure(reply)) {
    controller.recorder.event(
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
  if (controller.context.self.release.has('HPAScaleToZero'))
    draft.set('ScaledToZero', 'False', 'NotScaledToZero', 'the HPA controller did not scale the workload to zero');
  controller.recorder.event(autoscaler, 'Normal', 'SuccessfulRescale', `New size: ${to}; reason: ${reason}`);
  controller.context.why('horizontalpodautoscaler.rescaled', `horizontalpodautoscalers/${key}`, {
    target: name!,
    from,
    to,
    reason,
  });
  const memory = memoryOf(controller, key, from);
  if (to > from) memory.ups.push({ value: to - from, atUs: controller.context.nowUs });
  else memory.downs.push({ value: from - to, atUs: controller.context.nowUs });
  controller.context.note(key, `${from} → ${to}`);
  draft.sized(from, to, statuses);
  draft.rescaled();
  return undefined;
}
