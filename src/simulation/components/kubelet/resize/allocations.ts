import type { Container, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import type { Process } from '../../../engine/index.ts';
import type { NewerPodSpec } from '../../../kinds/core/pod/newer-fields.ts';
import { podQosClass } from '../../../kinds/core/pod/qos.ts';
import { actualSpec, mayBeResized, RESIZE_IN_PROGRESS, RESIZE_PENDING } from '../../../kinds/core/pod/resize-status.ts';
import { changeField, mapSame, withField } from '../../../kinds/fill.ts';
import type { Admission, Rejection } from '../admission.ts';
import { type KubeletContext, podAbout, type PodObject, KubeletComponent } from '../context.ts';
import type { PodWorker, PodWorkers } from '../pod-workers.ts';
import type { RuntimePod } from '../runtime/pod-cache.ts';
import type { ConditionDraft } from '../status/conditions.ts';
import { containersToResize, resizeContainers } from './actuate.ts';
import { recordResize } from './events.ts';

/** A resize that the node hasn't accepted. */
interface Pending {
  /** The pod as the API has it. */
  readonly desired: PodObject;
  rejection?: Rejection;
}

const NONE: readonly ConditionDraft[] = Object.freeze([]);
const qosOrder = ['Guaranteed', 'Burstable', 'BestEffort'];

/**
 * Decides whether a resize fits on the node. The rest of the kubelet sees each pod with its allocated resources, which
 * differ from the desired ones while a resize is pending. Source: kubernetes v1.34
 * pkg/kubelet/allocation/allocation_manager.go. Differs: a restarted kubelet reads its allocations from the pods'
 * statuses instead of a checkpoint file.
 */
export class Allocations extends KubeletComponent {
  /** In the order of the requests. */
  private readonly pending = new Map<string, Pending>();
  /** The resizes that are allocated but not applied yet, each with its last error or ''. */
  private readonly inProgress = new Map<string, string>();
  private isRetryDue = false;
  private readonly admission: Admission;
  private readonly workers: PodWorkers;

  constructor(context: KubeletContext, admission: Admission, workers: PodWorkers) {
    super(context);
    this.admission = admission;
    this.workers = workers;
  }

  /** Returns the pod with its allocated resources, and queues a resize if it asks for others. */
  allocated(pod: PodObject, before?: PodObject): PodObject {
    if (!mayBeResized(pod) || !this.context.self.release.has('InPlacePodVerticalScaling')) return pod;
    const uid = pod.metadata.uid!;
    const spec = withResourcesOf(pod.spec!, before?.spec ?? actualSpec(pod));
    const known = this.pending.get(uid);
    if (spec === pod.spec) {
      const worker = this.pending.delete(uid) ? this.workers.get(uid) : undefined;
      if (worker) this.context.self.spawn(this.syncSoon(worker));
      return pod;
    }
    if (known?.desired.metadata.generation !== pod.metadata.generation) {
      this.pending.set(uid, { desired: pod });
      this.retrySoon();
    }
    return { ...pod, spec: before && deepEqual(spec, before.spec) ? before.spec : spec };
  }

  /** Frees a terminated pod's resources, which may let a deferred resize proceed. */
  release(uid: string): void {
    this.admission.release(uid);
    this.pending.delete(uid);
    this.inProgress.delete(uid);
    if (this.pending.size > 0) this.retrySoon();
  }

  conditions(uid: string): readonly ConditionDraft[] {
    const [rejection, error] = [this.pending.get(uid)?.rejection, this.inProgress.get(uid)];
    if (!rejection && error === undefined) return NONE;
    const conditions: ConditionDraft[] = rejection ? [{ type: RESIZE_PENDING, status: 'True', ...rejection }] : [];
    if (error !== undefined)
      conditions.push({ type: RESIZE_IN_PROGRESS, status: 'True', ...(error && { reason: 'Error', message: error }) });
    return conditions;
  }

  /** Ends a resize once every running container has its allocated resources. */
  observe(pod: PodObject, runtimePod: RuntimePod): void {
    const uid = pod.metadata.uid!;
    if (!this.inProgress.has(uid) || containersToResize(pod, runtimePod).length > 0) return;
    this.inProgress.delete(uid);
    recordResize(this.context, pod, 'Completed');
  }

  /** Applies the allocated resources to the running containers. Returns false if that has to be tried again. */
  *actuate(pod: PodObject, runtimePod: RuntimePod): Process<boolean> {
    const uid = pod.metadata.uid!;
    if (!this.inProgress.has(uid)) return true;
    const error = yield* resizeContainers(this.context, pod, runtimePod);
    const worker = this.workers.get(uid);
    if (error !== undefined && worker && this.inProgress.get(uid) !== error) {
      this.inProgress.set(uid, error);
      recordResize(this.context, pod, 'Error', error);
      this.workers.update(worker);
    }
    return error === undefined;
  }

  private *syncSoon(worker: PodWorker): Process<void> {
    yield 1;
    this.workers.update(worker);
  }

  private retrySoon(): void {
    if (this.isRetryDue) return;
    this.isRetryDue = true;
    this.context.self.spawn(this.retry());
  }

  /** Waits a moment, so that a kubelet that is starting admits all of its pods first. */
  private *retry(): Process<void> {
    yield 1;
    this.isRetryDue = false;
    const waiting = [...this.pending.values()].filter(({ rejection }) => rejection?.reason !== 'Infeasible');
    for (const one of waiting.sort(byUrgency)) this.decide(one);
  }

  private decide(one: Pending): void {
    const { desired } = one;
    const worker = this.workers.get(desired.metadata.uid!);
    if (worker?.state !== 'sync') return;
    const pod = { ...worker.pod, spec: withResourcesOf(worker.pod.spec!, desired.spec!) };
    const rejection = this.admission.resize(pod);
    if (rejection && deepEqual(rejection, one.rejection)) return;
    const step = (rejection?.reason ?? 'Started') as 'Started' | 'Deferred' | 'Infeasible';
    if (step !== one.rejection?.reason) {
      recordResize(this.context, pod, step, rejection?.message);
      this.context.self.why(`kubelet.resize-${step.toLowerCase()}`, podAbout(pod));
    }
    if (rejection) one.rejection = rejection;
    else {
      worker.pod = pod;
      this.pending.delete(worker.uid);
      this.inProgress.set(worker.uid, '');
      // A pod that shrank may have made room for one that was tried before it.
      if (this.pending.size > 0) this.retrySoon();
    }
    this.workers.update(worker);
  }
}

/** Higher priority goes first, then the better QoS class, then the older request. */
function byUrgency({ desired: { spec: a } }: Pending, { desired: { spec: b } }: Pending): number {
  return (
    (b!.priority ?? 0) - (a!.priority ?? 0) || qosOrder.indexOf(podQosClass(a!)) - qosOrder.indexOf(podQosClass(b!))
  );
}

/** Returns `spec` with the resources of `source`, or the same object if they're equal. */
function withResourcesOf(spec: NewerPodSpec, source: NewerPodSpec): PodSpec {
  const take = <T extends Pick<Container, 'resources'>>(holder: T, { resources }: Pick<Container, 'resources'>): T =>
    deepEqual(holder.resources, resources) ? holder : withField(holder, 'resources', resources);
  let result = take(spec, source);
  for (const list of ['containers', 'initContainers'] as const)
    result = changeField(result, list, (containers) => mapSame(containers, (one, i) => take(one, source[list]![i])));
  return result;
}
