import type { Container as ContainerSpec } from 'kubernetes-types/core/v1.d.ts';
import { hostPorts } from '../admission.ts';
import { type Container, isCriError, type Sandbox } from '../../../contracts/cri.ts';
import type { Process } from '../../../engine/index.ts';
import { podCeiling } from '../../../kinds/core/pod/requests.ts';
import { Backoff } from '../backoff.ts';
import { type KubeletContext, podAbout, type PodObject, podText, KubeletComponent } from '../context.ts';
import { ImageManager, volumeImages } from '../images/manager.ts';
import type { StartError } from '../status/container-statuses.ts';
import { computePodActions, type FailedProbes } from './actions.ts';
import { rpcText } from './cri-client.ts';
import type { ConfigSource } from '../config-source.ts';
import { Environment } from './environment.ts';
import { containerField } from './fields.ts';
import { PodGarbage } from './garbage.ts';
import { kubeletFeaturesModule } from '../lazy.ts';
import { Killer } from './kill.ts';
import { newestContainer, type PodCache, type RuntimePod } from './pod-cache.ts';
import { podNames } from './pod-names.ts';
import { isSidecar } from './restart.ts';
import { breaksNonRoot, runtimeHandler } from './security.ts';
import type { ServiceVariables } from './service-variables.ts';
import { Attempts } from './attempts.ts';
import { commandsReadToken } from '../volumes/account-volume.ts';
import type { VolumeManager } from '../volumes/manager.ts';
import type { ContainerRole } from '../../../contracts/image-overrides.ts';
import { roleOf } from './role.ts';

/** The result of a pod sync. `failed` requests a retry after a delay. */
export interface SyncOutcome {
  readonly startErrors: ReadonlyMap<string, StartError>;
  readonly failed: boolean;
}

const NO_CONTAINERS: readonly ContainerSpec[] = [];
const NO_ERRORS: ReadonlyMap<string, StartError> = new Map();
const FINE: SyncOutcome = Object.freeze({ startErrors: NO_ERRORS, failed: false });
const FAILED: SyncOutcome = Object.freeze({ startErrors: NO_ERRORS, failed: true });

/**
 * Reconciles a pod's containers with its spec. Source: kubernetes v1.32 pkg/kubelet/kuberuntime/kuberuntime_manager.go,
 * SyncPod.
 */
export class RuntimeManager extends KubeletComponent {
  readonly killer: Killer;
  readonly garbage: PodGarbage;
  readonly backoff: Backoff;
  private readonly environment: Environment;
  private readonly attempts: Attempts;
  private readonly cache: PodCache;
  private readonly probes: FailedProbes;
  private readonly volumes: VolumeManager;
  readonly images = new ImageManager(this.context);

  constructor(
    context: KubeletContext,
    cache: PodCache,
    probes: FailedProbes,
    volumes: VolumeManager,
    configs: ConfigSource,
    services: ServiceVariables,
  ) {
    super(context);
    this.cache = cache;
    this.probes = probes;
    this.killer = new Killer(context, cache);
    this.garbage = new PodGarbage(context, cache);
    this.backoff = new Backoff(10_000_000, context.config.maxContainerBackOffUs);
    this.volumes = volumes;
    this.attempts = new Attempts(context);
    this.environment = new Environment(context, configs, services, volumes);
  }

  /** Whether the override for a container's image was turned on, turned off or changed since the container was created. */
  private readonly isOutdated = (container: Container): boolean =>
    container.override !== this.context.options.imageOverride?.(container)?.variant;

  *syncPod(pod: PodObject, runtimePod: RuntimePod): Process<SyncOutcome> {
    const actions = computePodActions(pod, runtimePod, this.probes, this.isOutdated);
    if (actions.killPod) {
      if (actions.createSandbox)
        this.context.recorder.event(
          pod,
          'Normal',
          'SandboxChanged',
          'Pod sandbox changed, it will be killed and re-created.',
        );
      if (yield* this.killer.pod(pod, runtimePod, graceOf(pod))) return FAILED;
      if (actions.createSandbox) yield* this.garbage.makeRoom(runtimePod, pod);
    }
    for (const kill of actions.toKill) {
      const grace = kill.reason === 'Unknown' ? undefined : probeGrace(kill.spec, kill.reason);
      if (yield* this.killer.container(pod, kill.spec, kill.container, kill.message, grace ?? graceOf(pod)))
        return FAILED;
    }
    const sandbox = actions.createSandbox ? yield* this.createSandbox(pod, actions.attempt) : runtimePod.sandbox;
    if (!sandbox) return actions.createSandbox ? FAILED : FINE;
    if (actions.ephemeralToStart.length > 0)
      yield* this.startAll(pod, runtimePod, sandbox, NO_CONTAINERS, actions.ephemeralToStart);
    return yield* this.startAll(pod, runtimePod, sandbox, actions.initToStart, actions.toStart);
  }

  private *createSandbox(pod: PodObject, attempt: number): Process<Sandbox | undefined> {
    const { name, namespace, uid } = pod.metadata;
    const handler = yield* runtimeHandler(this.context, pod);
    if (typeof handler !== 'string') {
      this.context.recorder.event(
        pod,
        'Warning',
        'FailedCreatePodSandBox',
        `Failed to create pod sandbox: ${handler.problem}`,
      );
      return undefined;
    }
    const names = podNames(pod, this.context.options);
    const { memoryBytes } = podCeiling(pod.spec!);
    const portMappings = hostPorts(pod);
    const config = {
      podUid: uid!,
      podName: name!,
      podNamespace: namespace!,
      attempt,
      hostNetwork: pod.spec!.hostNetwork === true,
      ...(portMappings.length > 0 && { portMappings }),
      ...(handler === '' ? {} : { runtimeHandler: handler }),
      ...(memoryBytes ? { memoryLimitBytes: memoryBytes } : {}),
      ...(names && { names }),
      ...(pod.spec!.shareProcessNamespace ? { sharesProcesses: true } : {}),
      ...(pod.spec!.hostPID ? { seesMachine: true } : {}),
    };
    const reply = yield* this.context.cri.call<Sandbox>(
      { method: 'RunPodSandbox', config },
      podAbout(pod),
      240_000_000,
    );
    if (!isCriError(reply)) {
      this.cache.noteSandbox(uid!, reply);
      return reply;
    }
    this.context.recorder.event(
      pod,
      'Warning',
      'FailedCreatePodSandBox',
      `Failed to create pod sandbox: ${rpcText(reply)}`,
    );
    return undefined;
  }

  private *startAll(
    pod: PodObject,
    runtimePod: RuntimePod,
    sandbox: Sandbox,
    init: readonly ContainerSpec[],
    containers: readonly ContainerSpec[],
  ): Process<SyncOutcome> {
    let errors: Map<string, StartError> | undefined;
    for (const spec of init) {
      const error = yield* this.start(pod, runtimePod, sandbox, spec);
      if (!error) continue;
      (errors ??= new Map()).set(spec.name, error);
      if (!isSidecar(spec)) return { startErrors: errors, failed: true };
    }
    for (const spec of containers) {
      const error = yield* this.start(pod, runtimePod, sandbox, spec);
      if (error) (errors ??= new Map()).set(spec.name, error);
    }
    return errors ? { startErrors: errors, failed: true } : FINE;
  }

  private *start(
    pod: PodObject,
    runtimePod: RuntimePod,
    sandbox: Sandbox,
    spec: ContainerSpec,
  ): Process<StartError | undefined> {
    const waiting = this.backOff(pod, spec, runtimePod);
    if (waiting) return waiting;
    const field = containerField(pod, spec.name);
    const fail = (reason: string, message: string, event: string): StartError => {
      this.context.containerEvent(pod, field, 'Warning', 'Failed', `Error: ${event}`);
      return { reason, message };
    };
    const image = yield* this.images.ensure(pod, spec, field);
    if (typeof image !== 'string') return fail(image.reason, image.message, image.reason);
    const missing = spec.volumeMounts && (yield* this.images.ensureVolumes(pod, spec));
    if (missing) return fail(missing.reason, missing.message, missing.reason);
    const refusal = yield* breaksNonRoot(this.context, pod, spec, image);
    if (refusal !== undefined) return fail('CreateContainerConfigError', refusal, refusal);
    const before = newestContainer(runtimePod, spec.name);
    const config = yield* this.environment.config(
      pod,
      spec,
      image,
      sandbox,
      this.attempts.next(pod, spec.name, before),
      (expand) => this.volumes.mounts(pod, spec, expand),
    );
    if ('problem' in config) return fail('CreateContainerConfigError', config.problem, config.problem);
    const created = yield* this.context.cri.call<Container>(
      { method: 'CreateContainer', sandboxId: sandbox.id, config },
      podAbout(pod),
    );
    if (isCriError(created)) return fail('CreateContainerError', created.error, created.error);
    this.attempts.record(pod, spec.name, config.attempt);
    const [wasCreated, wasStarted] = this.context.self.release.has('UnnamedContainerEvents')
      ? ['Container created', 'Container started']
      : [`Created container: ${spec.name}`, `Started container ${spec.name}`];
    this.context.containerEvent(pod, field, 'Normal', 'Created', wasCreated);
    if (created.readsFiles || commandsReadToken(spec)) yield* this.volumes.fillAccount(pod);
    const started = yield* this.context.cri.call<Container>(
      { method: 'StartContainer', containerId: created.id },
      podAbout(pod),
    );
    if (isCriError(started)) return fail('RunContainerError', started.error, started.error);
    this.context.containerEvent(pod, field, 'Normal', 'Started', wasStarted);
    this.context.self.why('kubelet.started-container', podAbout(pod), {
      container: spec.name,
      image: spec.image!,
      restart: config.attempt,
    });
    return yield* this.postStart(pod, spec, started);
  }

  private *postStart(pod: PodObject, spec: ContainerSpec, container: Container): Process<StartError | undefined> {
    const hook = spec.lifecycle?.postStart;
    if (!hook) return undefined;
    const { HookRunner } = yield* kubeletFeaturesModule.load();
    const error = yield* new HookRunner(this.context, this.cache).postStart(pod, container, hook);
    if (error === undefined) return undefined;
    yield* this.killer.container(pod, spec, container, 'FailedPostStartHook', graceOf(pod));
    return { reason: 'PostStartHookError', message: error };
  }

  /** Returns an error if an exited container is still in its restart backoff. Source: doBackOff. */
  private backOff(pod: PodObject, spec: ContainerSpec, runtimePod: RuntimePod): StartError | undefined {
    // For a container just killed by a probe, this is its previous run, because the snapshot predates the kill.
    const last = runtimePod.containers.findLast(
      ({ name, state }) => name === spec.name && state === 'CONTAINER_EXITED',
    );
    if (!last) return undefined;
    const key = `${pod.metadata.uid}/${spec.name}/${spec.image}`;
    const { nowUs } = this.context;
    if (!this.backoff.isInBackOffSince(key, last.finishedAtUs, nowUs)) {
      this.backoff.next(key, last.finishedAtUs, nowUs);
      return undefined;
    }
    const seconds = this.backoff.get(key) / 1_000_000;
    this.context.containerEvent(
      pod,
      containerField(pod, spec.name),
      'Warning',
      'BackOff',
      `Back-off restarting failed container ${spec.name} in pod ${podText(pod)}`,
    );
    const untilUs = last.finishedAtUs + this.backoff.get(key);
    this.context.self.why('kubelet.back-off', podAbout(pod), { container: spec.name, seconds, untilUs });
    return {
      reason: 'CrashLoopBackOff',
      message: `back-off ${backOffText(seconds)} restarting failed container=${spec.name} pod=${podText(pod)}`,
    };
  }

  /** Resets the restart and pull backoff of a pod's containers with matching images. False if it has none. */
  forgetBackoff(pod: PodObject, matches: (role: ContainerRole) => boolean): boolean {
    const [{ uid }, { spec }] = [pod.metadata, pod];
    const specs = [...spec!.containers, ...(spec!.initContainers ?? [])].filter((one) => matches(roleOf(pod, one)));
    for (const { name, image } of specs) this.backoff.forget(`${uid}/${name}/${image}`);
    this.images.forgetPod(uid!, [...specs, ...volumeImages(spec!)]);
    return specs.length > 0;
  }

  /** Removes the sandbox and remaining containers once the pod is deleted from the API. */
  *removePod(pod: PodObject): Process<void> {
    const { uid } = pod.metadata;
    this.forgetBackoff(pod, () => true);
    this.attempts.forget(uid!);
    yield* this.garbage.removeAll(this.cache.newest(uid!), podAbout(pod));
  }
}

/**
 * Returns a pod's grace period, at least one second. Source: pkg/kubelet/pod_workers.go, calculateEffectiveGracePeriod.
 */
export const graceOf = ({ metadata, spec }: PodObject): number =>
  metadata.deletionGracePeriodSeconds || (spec!.terminationGracePeriodSeconds ?? 30) || 1;

function probeGrace(spec: ContainerSpec, reason: 'LivenessProbe' | 'StartupProbe'): number | undefined {
  return (reason === 'LivenessProbe' ? spec.livenessProbe : spec.startupProbe)?.terminationGracePeriodSeconds;
}

/** Seconds as Go prints a duration: `10s`, `1m20s`, `5m0s`. */
function backOffText(seconds: number): string {
  return seconds < 60 ? `${seconds}s` : `${Math.floor(seconds / 60)}m${seconds % 60}s`;
}
