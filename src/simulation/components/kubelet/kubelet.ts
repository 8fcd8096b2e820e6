import type { Node, Service } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { timeToUs } from '../../apimachinery/time.ts';
import type { SharedInformer } from '../../client-go/index.ts';
import type { Process } from '../../engine/index.ts';
import { mayBeResized } from '../../kinds/core/pod/resize-status.ts';
import { Admission, type Rejection } from './admission.ts';
import { underPressure } from './eviction/admit.ts';
import { type EvictionHost, EvictionWatch } from './eviction/watch.ts';
import { isStaticPod } from './config/static-pod.ts';
import type { StaticPods } from './config/static-pods.ts';
import { ConfigSource } from './config-source.ts';
import { type KubeletContext, podAbout, type PodObject, KubeletComponent } from './context.ts';
import { checkPullSecrets } from './images/pull-secrets.ts';
import { machineResources } from './node/node-object.ts';
import { watchOutOfMemory } from './node/oom-watcher.ts';
import { NODE_SHUTDOWN, ShutdownManager } from './node/shutdown.ts';
import { type PodSyncer, type PodWorker, PodWorkers } from './pod-workers.ts';
import { DEADLINE_EXCEEDED } from './options.ts';
import { isCritical, PREEMPTED, type Shortage, victimsFor } from './preemption.ts';
import { ProbeManager } from './prober/manager.ts';
import type { ProbeChange } from './prober/results.ts';
import { Allocations } from './resize/allocations.ts';
import { graceOf, RuntimeManager } from './runtime/manager.ts';
import { type PodCache, type RuntimePod } from './runtime/pod-cache.ts';
import { removeAllContainers, restartingStatus, shouldRestartAll } from './runtime/restart-all.ts';
import { ServiceVariables } from './runtime/service-variables.ts';
import type { StartError } from './status/container-statuses.ts';
import { type Eviction, generateStatus, type StatusDraft } from './status/generate.ts';
import type { StatusManager } from './status/manager.ts';
import { VOLUME_POLL_US, VolumeManager } from './volumes/manager.ts';
import { OperationBackoff } from './volumes/operation-backoff.ts';
import type { VolumeUse } from './volumes/usage.ts';

/** The grace period for an orphaned pod's containers. */
const ORPHAN_GRACE_SECONDS = 1;

/** The grace period for a hard eviction. */
const EVICTION_GRACE_SECONDS = 1;

/** The runtime state that determines whether pods can run. */
export interface RuntimeState {
  networkProblem(): string | undefined;
  runtimeName(): string;
}

/**
 * Implements the three stages of a pod's lifecycle on this node. Source: kubernetes v1.32 pkg/kubelet/kubelet.go,
 * SyncPod, SyncTerminatingPod, SyncTerminatedPod.
 */
export class Kubelet extends KubeletComponent implements PodSyncer, EvictionHost {
  readonly workers: PodWorkers;
  readonly runtime: RuntimeManager;
  readonly prober: ProbeManager;
  readonly volumes: VolumeManager;
  readonly eviction: EvictionWatch;
  readonly shutdown: ShutdownManager;
  /** The static pods. Set once, before anything runs. */
  statics: StaticPods | undefined;
  private readonly configs: ConfigSource;
  private readonly admission: Admission;
  private readonly allocations: Allocations;
  /** The preempted pods that each critical pod is waiting for. */
  private readonly victims = new Map<string, readonly PodWorker[]>();
  private readonly startErrors = new Map<string, ReadonlyMap<string, StartError>>();
  readonly cache: PodCache;
  private readonly statuses: StatusManager;
  private readonly nodes: SharedInformer<Typed<Node>>;
  private readonly state: RuntimeState;

  constructor(
    context: KubeletContext,
    cache: PodCache,
    statuses: StatusManager,
    nodes: SharedInformer<Typed<Node>>,
    services: SharedInformer<Typed<Service>>,
    state: RuntimeState,
  ) {
    super(context);
    this.cache = cache;
    this.statuses = statuses;
    this.nodes = nodes;
    this.state = state;
    this.prober = new ProbeManager(context, {
      status: (uid) => statuses.get(uid),
      pod: (uid) => this.workers.get(uid)?.pod,
      runtimeName: () => state.runtimeName(),
    });
    this.configs = new ConfigSource(context);
    this.volumes = new VolumeManager(context, this.configs, nodes);
    this.runtime = new RuntimeManager(
      context,
      cache,
      this.prober,
      this.volumes,
      this.configs,
      new ServiceVariables(services),
    );
    this.workers = new PodWorkers(context, this);
    this.volumes.watches.onDue = (uid) => {
      const worker = this.workers.get(uid);
      if (worker?.state === 'sync') this.workers.update(worker);
    };
    this.shutdown = new ShutdownManager(context, this.workers);
    this.admission = new Admission(machineResources(context.options).allocatable);
    this.allocations = new Allocations(context, this.admission, this.workers);
    statuses.mayRun = (uid) => {
      const state = this.workers.get(uid)?.state;
      return state === 'sync' || state === 'terminating';
    };
    this.eviction = new EvictionWatch(this);
    this.eviction.follow();
    watchOutOfMemory(context);
    this.prober.onChange = (change) => this.probed(change);
    cache.onChange = (uid, died, span) => {
      const worker = this.workers.get(uid);
      this.eviction.look();
      if (worker) this.workers.update(worker, span);
      if (worker && died.length > 0) context.self.spawn(this.runtime.garbage.prune(cache.get(uid), worker.pod), span);
    };
  }

  /** Handles a pod that was assigned to this node or already existed when the kubelet started. */
  add(desired: PodObject): void {
    if (this.workers.get(desired.metadata.uid!)) return this.update(desired);
    const pod = this.allocations.allocated(desired);
    const ended = pod.status?.phase === 'Failed' || pod.status?.phase === 'Succeeded';
    if (!pod.metadata.deletionTimestamp && !ended) {
      const rejection =
        (this.shutdown.active ? NODE_SHUTDOWN : undefined) ??
        underPressure(pod, this.eviction.conditions) ??
        this.admission.admit(pod, this.nodes.get('', this.context.options.nodeName), (shortages) =>
          this.makeRoom(pod, shortages),
        );
      if (rejection) return this.reject(pod, rejection.reason, rejection.message);
    }
    const worker = this.workers.add(pod);
    const { activeDeadlineSeconds } = pod.spec!;
    if (activeDeadlineSeconds !== undefined && !ended)
      this.context.self.spawn(this.endAtDeadline(worker, activeDeadlineSeconds), 0);
    this.workers.update(worker);
  }

  update(desired: PodObject): void {
    const worker = this.workers.get(desired.metadata.uid!);
    if (!worker) return;
    const before = worker.pod;
    const pod = (worker.pod = this.allocations.allocated(desired, before));
    const asked =
      before.spec !== pod.spec ||
      before.metadata.deletionTimestamp !== pod.metadata.deletionTimestamp ||
      this.volumes.watches.metadataChanged(before, pod);
    // With readiness gates, conditions set by other components affect readiness.
    if (asked || (pod.spec!.readinessGates && before.status?.conditions !== pod.status?.conditions))
      this.workers.update(worker);
  }

  remove(uid: string): void {
    const worker = this.workers.get(uid);
    if (worker) this.workers.remove(worker);
    else this.statuses.forget(uid);
  }

  /**
   * Removes pods that are in the runtime but not in the API, because they were deleted while the kubelet was down.
   * Source: HandlePodCleanups.
   */
  *removeOrphans(): Process<void> {
    const orphans = [...this.cache.uids()].filter((uid) => !this.workers.get(uid) && !this.statics!.has(uid));
    for (const uid of orphans) {
      const { sandbox, containers } = this.cache.newest(uid);
      const about = sandbox ? `pods/${sandbox.podNamespace}/${sandbox.podName}` : '';
      this.context.self.why('kubelet.orphan', about);
      for (const { id, state } of containers) {
        if (state === 'CONTAINER_RUNNING')
          yield* this.context.cri.call<null>(
            { method: 'StopContainer', containerId: id, timeoutSeconds: ORPHAN_GRACE_SECONDS },
            about,
          );
      }
      yield* this.runtime.garbage.removeAll(this.cache.newest(uid), about);
      this.cache.forget(uid);
      this.volumes.unmount(uid);
    }
  }

  /**
   * Terminates a pod when its activeDeadlineSeconds expires. Source: kubernetes v1.32 pkg/kubelet/active_deadline.go.
   */
  private *endAtDeadline(worker: PodWorker, seconds: number): Process<void> {
    const startedUs = timeToUs(worker.pod.status?.startTime) ?? this.context.nowUs;
    const leftUs = startedUs + seconds * 1_000_000 - this.context.nowUs;
    if (leftUs > 0) yield leftUs;
    if (worker.state !== 'sync' || this.workers.get(worker.uid) !== worker) return;
    const message = 'Pod was active on the node longer than the specified deadline';
    this.context.recorder.event(worker.pod, 'Normal', DEADLINE_EXCEEDED, message);
    worker.eviction = { reason: DEADLINE_EXCEEDED, message, isDisruption: false };
    this.workers.update(worker);
  }

  /**
   * Evicts a pod to free the resource that it uses. Source: kubernetes v1.32 pkg/kubelet/eviction/eviction_manager.go,
   * evictPod.
   */
  evict(worker: PodWorker, message: string, resource: string, isDisruption: boolean): boolean {
    if (worker.state !== 'sync' || isCritical(worker.pod)) return false;
    worker.graceSeconds = EVICTION_GRACE_SECONDS;
    this.endFor(resource, worker, { reason: 'Evicted', message, isDisruption });
    return true;
  }

  private endFor(resource: string, worker: PodWorker, eviction: Eviction): void {
    this.context.recorder.event(worker.pod, 'Warning', eviction.reason, eviction.message);
    this.context.self.why('kubelet.evicted', podAbout(worker.pod), { resource });
    worker.eviction = eviction;
    this.workers.update(worker);
  }

  /**
   * Preempts other pods to free the resources that a critical pod requests. Source: kubernetes v1.32
   * pkg/kubelet/preemption/preemption.go.
   */
  private makeRoom(pod: PodObject, shortages: readonly Shortage[]): Rejection | undefined {
    const victims = victimsFor(pod, shortages, this.workers.workers.values());
    if ('reason' in victims) return victims;
    this.victims.set(pod.metadata.uid!, victims);
    for (const worker of victims) if (worker.state === 'sync') this.endFor(shortages[0]!.resource, worker, PREEMPTED);
    return undefined;
  }

  /**
   * Differs: only the critical pod waits for the pods it preempts. A real kubelet admits no other pod during that time.
   */
  private hasRoom(uid: string): boolean {
    if (this.victims.get(uid)?.some(({ state }) => state === 'sync' || state === 'terminating')) return false;
    this.victims.delete(uid);
    return true;
  }

  volumeUse(pod: PodObject): readonly VolumeUse[] {
    return this.volumes.usage(pod);
  }

  isVolumeUseStale(pod: PodObject): boolean {
    return this.volumes.isUsageStale(pod);
  }

  /** Source: kubernetes v1.32 pkg/kubelet/kuberuntime/kuberuntime_gc.go, evictContainers. */
  *removeEndedContainers(): Process<void> {
    for (const { state, uid, pod } of [...this.workers.workers.values()]) {
      if (state !== 'finished') continue;
      for (const { id } of this.cache.newest(uid).containers)
        yield* this.context.cri.call<null>({ method: 'RemoveContainer', containerId: id }, podAbout(pod));
    }
  }

  /** Handles a probe result. Readiness and startup update the status at once, and the pod is then synced. */
  private probed({ type, podUid, container, containerId, result }: ProbeChange): void {
    const worker = this.workers.get(podUid);
    if (!worker) return;
    if (type === 'readiness')
      this.statuses.setContainerReadiness(worker.pod, container, containerId, result === 'success');
    if (type === 'startup') this.statuses.setContainerStarted(worker.pod, container, containerId, result === 'success');
    if (type !== 'liveness' || result === 'failure') this.workers.update(worker);
  }

  *syncPod(worker: PodWorker): Process<{ terminal: boolean; failed: boolean; transient?: boolean }> {
    const { pod, uid } = worker;
    if (!this.hasRoom(uid)) return { terminal: false, failed: true, transient: true };
    const runtimePod = this.cache.get(uid);
    if (shouldRestartAll(pod, runtimePod)) return yield* this.restartAll(worker, runtimePod);
    this.allocations.observe(pod, runtimePod);
    const status = this.generate(worker, runtimePod, false);
    this.statuses.set(pod, status);
    if (status.phase === 'Succeeded' || status.phase === 'Failed') return { terminal: true, failed: false };
    if (!this.networkReady(pod)) return { terminal: false, failed: true, transient: true };
    if (isStaticPod(pod)) this.statics!.mirror(worker);
    if ((pod.spec!.volumes?.length ?? 0) > 0 && !(yield* this.mountVolumes(worker)))
      return { terminal: false, failed: true };
    if (worker.state !== 'sync') return { terminal: false, failed: false };
    if (pod.spec!.imagePullSecrets) yield* checkPullSecrets(this.context, this.configs, pod);
    this.prober.addPod(pod);
    const isResized = !mayBeResized(pod) || (yield* this.allocations.actuate(pod, runtimePod));
    const { startErrors, failed } = yield* this.runtime.syncPod(pod, runtimePod);
    if (startErrors.size > 0) this.startErrors.set(uid, startErrors);
    else this.startErrors.delete(uid);
    return { terminal: false, failed: failed || !isResized };
  }

  private *restartAll({ pod, uid }: PodWorker, runtimePod: RuntimePod): ReturnType<PodSyncer['syncPod']> {
    this.prober.removePod(uid);
    this.statuses.set(pod, restartingStatus(this.statuses.get(uid) ?? pod.status ?? {}, runtimePod));
    yield* removeAllContainers(this.context, this.cache, pod);
    return { terminal: false, failed: true, transient: true };
  }

  *syncTerminatingPod(worker: PodWorker): Process<string | undefined> {
    const { pod, uid } = worker;
    const runtimePod = this.cache.newest(uid);
    this.statuses.set(pod, this.generate(worker, runtimePod, false));
    this.prober.stopLivenessAndStartup(pod);
    const error = yield* this.runtime.killer.pod(pod, runtimePod, worker.graceSeconds ?? graceOf(pod));
    if (error !== undefined) return error;
    this.prober.removePod(uid);
    // Release before reporting the terminal status, because the scheduler reuses the capacity at once. Source:
    // kubernetes v1.32 pkg/kubelet/kubelet_pods.go, filterOutInactivePods.
    this.allocations.release(uid);
    this.statuses.set(worker.pod, this.generate(worker, this.cache.newest(uid), true));
    return undefined;
  }

  *syncTerminatedPod(worker: PodWorker): Process<void> {
    const { pod, uid } = worker;
    this.statuses.set(pod, this.generate(worker, this.cache.newest(uid), true));
    if (worker.mounted) yield VOLUME_POLL_US;
    this.volumes.unmount(uid);
    this.statuses.terminate(worker.pod);
  }

  /** Fills the pod's service account volume before its containers are accessed. */
  fillAccount({ pod }: PodWorker): Process<void> {
    return this.volumes.fillAccount(pod);
  }

  *forget(worker: PodWorker): Process<void> {
    const { uid } = worker;
    // Don't wait for the response, because the API server may depend on this static pod.
    if (isStaticPod(worker.pod)) this.context.self.spawn(this.statics!.forget(worker));
    this.startErrors.delete(uid);
    this.victims.delete(uid);
    this.allocations.release(uid);
    this.volumes.unmount(uid);
    this.statuses.forget(uid);
    yield* this.runtime.removePod(worker.pod);
    this.cache.forget(uid);
  }

  private generate(worker: PodWorker, runtimePod: RuntimePod, isTerminal: boolean): StatusDraft {
    const { pod, uid } = worker;
    return generateStatus(
      {
        pod,
        runtimePod,
        startErrors: this.startErrors.get(uid),
        runtimeName: this.state.runtimeName(),
        old: this.statuses.get(uid) ?? pod.status ?? {},
        probes: this.prober,
        hostIp: this.context.hostIp,
        hostIps: this.context.hostIps,
        eviction: worker.eviction,
        resizeConditions: this.allocations.conditions(uid),
        reportsPodResources: this.context.self.release.has('InPlacePodLevelResourcesVerticalScaling'),
        reportsGeneration: this.context.self.release.has('PodObservedGenerationTracking'),
        reportsResources: this.context.self.release.has('InPlacePodVerticalScaling'),
      },
      isTerminal,
    );
  }

  /**
   * Waits until the pod's volumes are mounted. Source: kubernetes v1.32 pkg/kubelet/volumemanager/volume_manager.go,
   * WaitForAttachAndMount.
   */
  private *mountVolumes(worker: PodWorker): Process<boolean> {
    if (!worker.mounted) yield VOLUME_POLL_US;
    const isWanted = (): boolean => worker.state === 'sync';
    for (const backoff = new OperationBackoff(this.context); ;) {
      const problems = yield* this.volumes.mount(worker.pod, isWanted);
      for (const { words } of problems)
        if (words !== undefined) this.context.recorder.event(worker.pod, 'Warning', 'FailedMount', words);
      worker.mounted ||= problems.length === 0;
      if (problems.length === 0 || !problems.every(({ isOperation }) => isOperation)) return problems.length === 0;
      yield* backoff.wait(isWanted);
      if (!isWanted()) return false;
    }
  }

  private networkReady(pod: PodObject): boolean {
    const problem = this.state.networkProblem();
    if (problem === undefined || pod.spec!.hostNetwork) return true;
    this.context.recorder.event(pod, 'Warning', 'NetworkNotReady', `network is not ready: ${problem}`);
    return false;
  }

  /** The new status has no containers and no address. Source: kubernetes v1.32 pkg/kubelet/kubelet.go, rejectPod. */
  private reject(pod: PodObject, reason: string, message: string): void {
    this.context.recorder.event(pod, 'Warning', reason, message);
    this.context.self.why('kubelet.rejected', podAbout(pod), { reason });
    this.statuses.set(pod, {
      qosClass: pod.status?.qosClass,
      phase: 'Failed',
      reason,
      message: `Pod was rejected: ${message}`,
      conditions: pod.status?.conditions ?? [],
    });
  }
}
