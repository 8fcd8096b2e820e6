import type { Container as ContainerSpec, LifecycleHandler } from 'kubernetes-types/core/v1.d.ts';
import { type Container, isCriError } from '../../../contracts/cri.ts';
import { Future, type Process } from '../../../engine/index.ts';
import { type KubeletContext, podAbout, type PodObject, KubeletComponent } from '../context.ts';
import { kubeletFeaturesModule } from '../lazy.ts';
import { containerField } from './fields.ts';
import type { PodCache, RuntimePod } from './pod-cache.ts';
import { isSidecar } from './restart.ts';

/** The least time that a container gets between SIGTERM and SIGKILL. */
const MINIMUM_GRACE_SECONDS = 2;

/** Stops containers and pods. Source: kubernetes v1.32 pkg/kubelet/kuberuntime/kuberuntime_container.go, killContainer. */
export class Killer extends KubeletComponent {
  private readonly cache: PodCache;

  constructor(context: KubeletContext, cache: PodCache) {
    super(context);
    this.cache = cache;
  }

  /**
   * Stops one container: runs the preStop hook, waits for its turn, sends SIGTERM, and sends SIGKILL after the grace
   * period. `turn` lists the containers that must exit first. Returns an error message or undefined.
   */
  *container(
    pod: PodObject,
    spec: ContainerSpec | undefined,
    container: Container,
    message: string,
    graceSeconds: number,
    turn?: Turn,
  ): Process<string | undefined> {
    const { context } = this;
    context.containerEvent(
      pod,
      containerField(pod, container.name),
      'Normal',
      'Killing',
      message || `Stopping container ${container.name}`,
    );
    context.self.why('kubelet.killing', podAbout(pod), {
      container: container.name,
      reason: message || 'deleted',
      gracePeriodSeconds: graceSeconds,
    });
    let left = graceSeconds;
    const hook = spec?.lifecycle?.preStop as LifecycleHandler | undefined;
    if (hook && left > 0) {
      const { HookRunner } = yield* kubeletFeaturesModule.load();
      left -= yield* new HookRunner(this.context, this.cache).preStop(pod, container, hook, left);
    }
    if (turn && left > 0) left -= yield* this.waitForTurn(turn, left);
    if (left < MINIMUM_GRACE_SECONDS) left = MINIMUM_GRACE_SECONDS;
    const timeoutUs = (left + 120) * 1_000_000;
    const reply = yield* context.cri.call<null>(
      { method: 'StopContainer', containerId: container.id, timeoutSeconds: left },
      podAbout(pod),
      timeoutUs,
    );
    turn?.ended.resolve(true);
    return isCriError(reply) && reply.code !== 'NotFound' ? reply.error : undefined;
  }

  /**
   * Returns the seconds spent waiting, at most the remaining grace period. Source:
   * pkg/kubelet/kuberuntime/kuberuntime_termination_order.go.
   */
  private *waitForTurn({ after }: Turn, seconds: number): Process<number> {
    const { nowUs, self } = this.context;
    for (const ended of after) {
      const leftUs = nowUs + seconds * 1_000_000 - this.context.nowUs;
      if (leftUs <= 0) break;
      const woken = new Future<true>();
      const timer = self.engine.after(leftUs, () => woken.resolve(true));
      const waiter = self.spawn(waitFor(ended, woken));
      yield* woken.wait();
      timer.target = null;
      waiter.cancel();
    }
    return Math.floor((this.context.nowUs - nowUs) / 1_000_000);
  }

  /** Stops a pod's app containers in parallel, then its sidecars in reverse order, then its sandbox. */
  *pod(pod: PodObject, runtimePod: RuntimePod, graceSeconds: number): Process<string | undefined> {
    const running = runtimePod.containers.filter((container) => container.state === 'CONTAINER_RUNNING');
    const failure = yield* this.together(pod, running, graceSeconds);
    if (failure !== undefined) return failure;
    const { sandbox } = runtimePod;
    if (sandbox?.state !== 'SANDBOX_READY') return undefined;
    const reply = yield* this.context.cri.call<null>(
      { method: 'StopPodSandbox', sandboxId: sandbox.id },
      podAbout(pod),
    );
    if (isCriError(reply)) return reply.error;
    // A terminated pod keeps its IP address in its status.
    this.cache.noteSandbox(pod.metadata.uid!, { ...sandbox, state: 'SANDBOX_NOTREADY' });
    return undefined;
  }

  private *together(
    pod: PodObject,
    containers: readonly Container[],
    graceSeconds: number,
  ): Process<string | undefined> {
    if (containers.length === 1)
      return yield* this.container(pod, specOf(pod, containers[0].name), containers[0], '', graceSeconds);
    let failure: string | undefined;
    let left = containers.length;
    const done = new Future<true>();
    const turns = turnsOf(pod, containers);
    for (const container of containers) {
      const task = this.context.self.spawn(
        this.container(pod, specOf(pod, container.name), container, '', graceSeconds, turns?.get(container.name)),
      );
      task.onDone = (error) => {
        failure ??= error as string | undefined;
        if (--left === 0) done.resolve(true);
      };
    }
    if (left > 0) yield done;
    return failure;
  }
}

/** A container's place in the termination order: it's stopped after the others in `after` exit. */
interface Turn {
  readonly after: readonly Future<true>[];
  readonly ended: Future<true>;
}

/** Returns undefined if the pod has no sidecars, because the order then doesn't matter. */
function turnsOf(pod: PodObject, containers: readonly Container[]): ReadonlyMap<string, Turn> | undefined {
  const sidecars = (pod.spec!.initContainers ?? []).filter(isSidecar).map(({ name }) => name);
  if (sidecars.length === 0) return undefined;
  const ends = new Map(containers.map(({ name }) => [name, new Future<true>()]));
  const later = containers.filter(({ name }) => !sidecars.includes(name)).map(({ name }) => ends.get(name)!);
  const turns = new Map<string, Turn>();
  for (const name of sidecars.toReversed()) {
    const ended = ends.get(name);
    if (!ended) continue;
    turns.set(name, { after: [...later], ended });
    later.push(ended);
  }
  for (const [name, ended] of ends) if (!turns.has(name)) turns.set(name, { after: [], ended });
  return turns;
}

function* waitFor(ended: Future<true>, woken: Future<true>): Process<void> {
  yield* ended.wait();
  woken.resolve(true);
}

function specOf(pod: PodObject, name: string): ContainerSpec | undefined {
  return (
    pod.spec!.containers.find((spec) => spec.name === name) ??
    pod.spec!.initContainers?.find((spec) => spec.name === name)
  );
}
