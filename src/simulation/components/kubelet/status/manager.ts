import type { ContainerStatus, PodCondition, PodStatus } from 'kubernetes-types/core/v1.d.ts';
import { getOrInsert } from '../../../../protocol/collections.ts';
import { deepEqual, deepFreeze } from '../../../apimachinery/equality.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import { formatTime, timeToUs } from '../../../apimachinery/time.ts';
import { isFailure, resources, type SharedInformer } from '../../../client-go/index.ts';
import { type Process, Signal, type SpanId } from '../../../engine/index.ts';
import { isStaticPod, mirrored } from '../config/static-pod.ts';
import { type KubeletContext, podAbout, type PodObject, KubeletComponent } from '../context.ts';
import { type ConditionDraft, containersReady, initialized, kubeletConditions, podReady } from './conditions.ts';
import { hasInitialized, lost, withLost } from './lost.ts';
import type { StatusDraft } from './generate.ts';
import { statusPatch } from './patch.ts';

interface Entry {
  readonly namespace: string;
  readonly name: string;
  status: PodStatus;
  /** True once no container remains or will be started, so the pod object can be deleted. */
  finished: boolean;
  /** The response to the last patch, which is briefly newer than the informer's copy. */
  answered: PodObject | undefined;
  span: SpanId;
  queued: boolean;
  /** True for a static pod, whose mirror pod in the API has a different UID. */
  readonly isStatic: boolean;
}

const SYNC_PERIOD_US = 10_000_000;
/** After this long, a pod that counts as already running but isn't Ready reports its status like any other. */
const RESUME_US = 20_000_000;

/**
 * Keeps every pod's latest status and sends changes to the API server, one pod at a time. Source: kubernetes v1.32
 * pkg/kubelet/status/status_manager.go. Differs: status patches are computed against the informer's copy of the pod,
 * instead of fetching the pod first.
 */
export class StatusManager extends KubeletComponent {
  private readonly entries = new Map<string, Entry>();
  private readonly queue: string[] = [];
  private readonly bell = new Signal();
  private retryArmed = false;
  private readonly pods: SharedInformer<PodObject>;
  /** Called with a pod that the API no longer has under this uid. */
  onGone: ((uid: string) => void) | undefined;
  /** Whether containers of a pod may still run. */
  mayRun: (uid: string) => boolean = () => false;
  private readonly client = this.context.client.resource(resources.pods);

  constructor(context: KubeletContext, pods: SharedInformer<PodObject>) {
    super(context);
    this.pods = pods;
    pods.addHandler({ onUpdate: (_old, pod) => this.notice(pod) });
  }

  /**
   * Detects that another component changed the kubelet's part of a status, as the node lifecycle controller does for an
   * unreachable node, and corrects it at the next tick. Source: syncBatch, needsReconcile.
   */
  private notice(pod: PodObject): void {
    const uid = mirrored(pod) ?? pod.metadata.uid!;
    const entry = this.entries.get(uid);
    if (!entry || entry.queued || pod.status === entry.status) return;
    const { answered } = entry;
    if (answered && Number(answered.metadata.resourceVersion) > Number(pod.metadata.resourceVersion)) return;
    if (statusPatch(uid, pod.status ?? {}, this.heldBack(uid, pod, merge(pod, entry.status))))
      this.retryLater(uid, entry);
  }

  /** The number of statuses waiting to be sent. */
  get pending(): number {
    return this.queue.length;
  }

  get(uid: string): PodStatus | undefined {
    return this.entries.get(uid)?.status;
  }

  /** Takes a new status; sends it if anything changed. */
  set(pod: PodObject, draft: StatusDraft): void {
    this.update(pod, this.complete(pod, draft), false);
  }

  /** Source: SetContainerReadiness. */
  setContainerReadiness(pod: PodObject, container: string, containerId: string, ready: boolean): void {
    this.setContainer(pod, container, containerId, (status) =>
      status.ready === ready ? status : { ...status, ready },
    );
  }

  /** Source: SetContainerStartup. */
  setContainerStarted(pod: PodObject, container: string, containerId: string, started: boolean): void {
    this.setContainer(pod, container, containerId, (status) =>
      status.started === started ? status : { ...status, started },
    );
  }

  /** Changes one container's status and the conditions that follow from it. */
  private setContainer(
    pod: PodObject,
    container: string,
    containerId: string,
    change: (status: ContainerStatus) => ContainerStatus,
  ): void {
    const known = this.entries.get(pod.metadata.uid!)?.status;
    if (!known) return;
    const apply = (statuses: ContainerStatus[] | undefined): ContainerStatus[] | undefined =>
      statuses?.map((status) =>
        status.name === container && status.containerID === containerId ? change(status) : status,
      );
    const containerStatuses = apply(known.containerStatuses) ?? [];
    const initContainerStatuses = apply(known.initContainerStatuses);
    const allContainersReady = containersReady(
      pod,
      [...(initContainerStatuses ?? []), ...containerStatuses],
      known.phase ?? '',
    );
    const fresh: readonly ConditionDraft[] = [
      initialized(pod, initContainerStatuses ?? [], containerStatuses, known.phase ?? ''),
      podReady(pod, allContainersReady, known.conditions ?? []),
      allContainersReady,
    ];
    const conditions = (known.conditions ?? []).map(
      (condition) => fresh.find(({ type }) => type === condition.type) ?? condition,
    );
    this.set(pod, {
      ...known,
      containerStatuses,
      ...(initContainerStatuses ? { initContainerStatuses } : {}),
      conditions,
    });
  }

  /** Marks the pod as permanently terminated. Source: TerminatePod. */
  terminate(pod: PodObject): void {
    const known = this.entries.get(pod.metadata.uid!)?.status ?? pod.status ?? {};
    const { containerStatuses, initContainerStatuses } = known;
    const ended = isEnded(known.phase);
    const status: PodStatus = {
      ...known,
      phase: ended ? known.phase : 'Failed',
      // If no app container was reached, only the init container statuses are updated.
      ...(containerStatuses && hasInitialized(pod, known) ? { containerStatuses: containerStatuses.map(lost) } : {}),
      ...(initContainerStatuses ? { initContainerStatuses: withLost(initContainerStatuses) } : {}),
    };
    this.update(pod, ended ? status : this.failConditions(status), true);
  }

  /** Resends a static pod's status after its mirror pod was recreated. */
  renew(uid: string): void {
    const entry = this.entries.get(uid);
    if (entry) this.enqueue(uid, entry);
  }

  forget(uid: string): void {
    this.entries.delete(uid);
  }

  /** Sends what is queued, in order. */
  *run(): Process<void> {
    for (;;) {
      while (this.queue.length === 0) yield this.bell;
      const uid = this.queue.shift()!;
      const entry = this.entries.get(uid);
      if (!entry) continue;
      entry.queued = false;
      this.context.self.engine.task!.follow(entry.span);
      yield* this.sync(uid, entry);
    }
  }

  private update(pod: PodObject, status: PodStatus, finished: boolean): void {
    const uid = pod.metadata.uid!;
    const entry = getOrInsert(this.entries, uid, () => {
      const { namespace, name } = pod.metadata;
      return {
        namespace: namespace!,
        name: name!,
        status: pod.status ?? {},
        finished: false,
        answered: undefined,
        span: 0,
        queued: false,
        isStatic: isStaticPod(pod),
      };
    });
    const changed = !deepEqual(entry.status, status);
    if (!changed && entry.finished === finished) return;
    if (changed) entry.status = this.context.self.engine.freeze ? deepFreeze(status) : status;
    entry.finished ||= finished;
    this.enqueue(uid, entry);
  }

  private enqueue(uid: string, entry: Entry): void {
    entry.span = this.context.self.engine.span;
    if (entry.queued) return;
    entry.queued = true;
    this.queue.push(uid);
    this.bell.notify();
  }

  /** Adds timestamps to the conditions and preserves the start time. Takes ownership of the draft. */
  private complete(pod: PodObject, draft: StatusDraft): PodStatus {
    const old = this.entries.get(pod.metadata.uid!)?.status ?? pod.status;
    const now = formatTime(this.context.nowUs);
    const conditions = draft.conditions.map((condition) =>
      kubeletConditions.has(condition.type) || !('lastTransitionTime' in condition)
        ? withTime(condition, old, now)
        : (condition as PodCondition),
    );
    if (isReady(conditions) && !isReady(old?.conditions)) this.context.self.why('kubelet.ready', podAbout(pod));
    draft.conditions = conditions;
    draft.startTime = old?.startTime ?? now;
    return draft as PodStatus;
  }

  private failConditions(status: PodStatus): PodStatus {
    const now = formatTime(this.context.nowUs);
    const conditions = status.conditions?.map((condition) => {
      if (condition.type !== 'Ready' && condition.type !== 'ContainersReady') return condition;
      return withTime({ type: condition.type, status: 'False', reason: 'PodFailed' }, status, now);
    });
    return { ...status, ...(conditions ? { conditions } : {}) };
  }

  private *sync(uid: string, entry: Entry): Process<void> {
    const current = this.current(uid, entry);
    if (!current) return entry.isStatic ? undefined : this.onGone?.(uid);
    if (this.isResuming(current, entry)) return this.retryLater(uid, entry);
    const { namespace, name } = current.metadata;
    const patch = statusPatch(
      current.metadata.uid!,
      current.status ?? {},
      this.heldBack(uid, current, merge(current, entry.status)),
    );
    if (patch) {
      const reply = yield* this.client.patch(
        namespace!,
        name!,
        'application/strategic-merge-patch+json',
        patch,
        'status',
      );
      if (isFailure(reply))
        return isNotFound(reply) && !entry.isStatic ? this.onGone?.(uid) : this.retryLater(uid, entry);
      entry.answered = reply;
      // Share the equal object, so that the cluster keeps one copy and the next comparison is fast.
      if (reply.status && deepEqual(entry.status, reply.status)) entry.status = reply.status;
    }
    if (entry.finished && !entry.isStatic && (entry.answered ?? current).metadata.deletionTimestamp)
      yield* this.delete(uid, entry, namespace!, name!);
  }

  /** A pod that counts as already running gets its first status when it's Ready, which saves two of three writes. */
  private isResuming({ metadata, status: sent }: PodObject, { status, finished }: Entry): boolean {
    if (!this.context.options.isAlreadyRunning?.(metadata)) return false;
    if (sent?.startTime || finished || isReady(status.conditions)) return false;
    return this.context.nowUs - (timeToUs(status.startTime) ?? 0) < RESUME_US;
  }

  /**
   * Holds back a terminal phase while a container may still run, or other pods would take its resources too early.
   * Source: mergePodStatus.
   */
  private heldBack(uid: string, current: PodObject, next: PodStatus): PodStatus {
    const before = current.status ?? {};
    if (!isEnded(next.phase)) return next;
    if (isEnded(before.phase) || !this.mayRun(uid)) return neverReady(next);
    return { ...next, phase: before.phase, reason: before.reason, message: before.message };
  }

  /** Returns the latest known version of the pod in the API. */
  private current(uid: string, entry: Entry): PodObject | undefined {
    const seen = this.pods.get(entry.namespace, entry.name);
    if (!seen || (seen.metadata.uid !== uid && mirrored(seen) !== uid)) return undefined;
    const { answered } = entry;
    return answered &&
      answered.metadata.uid === seen.metadata.uid &&
      Number(answered.metadata.resourceVersion) > Number(seen.metadata.resourceVersion)
      ? answered
      : seen;
  }

  /** Deletes the pod object, which is the final step. */
  private *delete(uid: string, entry: Entry, namespace: string, name: string): Process<void> {
    const reply = yield* this.client.delete(namespace, name, {
      query: { gracePeriodSeconds: 0, preconditions: { uid } },
    });
    if (isFailure(reply) && !isNotFound(reply)) return this.retryLater(uid, entry);
    this.context.self.why('kubelet.deleted', `pods/${namespace}/${name}`);
  }

  /** Retries unsent statuses every 10 s. Source: syncTicker. */
  private retryLater(uid: string, entry: Entry): void {
    this.waiting.set(uid, entry);
    if (this.retryArmed) return;
    this.retryArmed = true;
    this.context.self.spawn(this.retry(), 0);
  }

  private readonly waiting = new Map<string, Entry>();

  private *retry(): Process<void> {
    const { nowUs } = this.context;
    yield this.context.nextTickUs(SYNC_PERIOD_US, nowUs) - nowUs;
    this.retryArmed = false;
    const again = [...this.waiting];
    this.waiting.clear();
    for (const [uid, entry] of again) if (this.entries.get(uid) === entry) this.enqueue(uid, entry);
  }
}

const isEnded = (phase: string | undefined): boolean => phase === 'Failed' || phase === 'Succeeded';
const isReady = (conditions: readonly PodCondition[] | undefined): boolean =>
  conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false;

/**
 * Marks a terminated pod as not ready, with a reason based on its phase. Source: mergePodStatus,
 * generateContainersReadyConditionForTerminalPhase.
 */
function neverReady(status: PodStatus): PodStatus {
  const reason = status.phase === 'Failed' ? 'PodFailed' : 'PodCompleted';
  const isRight = ({ type, status: ready, reason: given }: PodCondition): boolean =>
    (type !== 'Ready' && type !== 'ContainersReady') || (ready === 'False' && given === reason);
  if (status.conditions?.every(isRight) ?? true) return status;
  return {
    ...status,
    conditions: status.conditions!.map((condition) =>
      isRight(condition) ? condition : { ...condition, status: 'False', reason, message: undefined },
    ),
  };
}

function withTime(draft: ConditionDraft | PodCondition, old: PodStatus | undefined, now: string): PodCondition {
  const before = old?.conditions?.find((condition) => condition.type === draft.type);
  const { type, status, reason, message } = draft;
  const lastTransitionTime = before?.status === status && before.lastTransitionTime ? before.lastTransitionTime : now;
  const condition: Record<string, unknown> = { type, status, lastProbeTime: null, lastTransitionTime };
  if (reason) condition.reason = reason;
  if (message) condition.message = message;
  return condition as unknown as PodCondition;
}

/** Keeps the API's version of conditions that the kubelet doesn't own. Source: mergePodStatus. */
function merge(current: PodObject, status: PodStatus): PodStatus {
  const theirs = current.status?.conditions;
  if (!theirs || theirs.every((condition) => kubeletConditions.has(condition.type))) return status;
  const ours = status.conditions ?? [];
  const added = theirs.filter(
    (condition) => !kubeletConditions.has(condition.type) && !ours.some(({ type }) => type === condition.type),
  );
  const kept = ours.map((condition) =>
    kubeletConditions.has(condition.type)
      ? condition
      : (theirs.find(({ type }) => type === condition.type) ?? condition),
  );
  return { ...status, conditions: [...added, ...kept] };
}
