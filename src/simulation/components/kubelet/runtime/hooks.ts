import type { LifecycleHandler } from 'kubernetes-types/core/v1.d.ts';
import { type Container, type ExecResult, isCriError } from '../../../contracts/cri.ts';
import type { PacketAnswer } from '../../../contracts/programs.ts';
import { Future, isNetworkFailure, type Process } from '../../../engine/index.ts';
import { kernelOf } from '../../../linux/index.ts';
import { type KubeletContext, podAbout, type PodObject, podText, KubeletComponent } from '../context.ts';
import { headersOf } from '../prober/prober.ts';
import { rpcText } from './cri-client.ts';
import { containerField } from './fields.ts';
import type { PodCache } from './pod-cache.ts';

const HTTP_TIMEOUT_US = 30_000_000;

/** Runs lifecycle hooks. Source: kubernetes v1.32 pkg/kubelet/lifecycle/handlers.go. */
export class HookRunner extends KubeletComponent {
  private readonly cache: PodCache;

  constructor(context: KubeletContext, cache: PodCache) {
    super(context);
    this.cache = cache;
  }

  /**
   * Returns an error message, or undefined if the hook succeeded. An exec hook has no time limit. It blocks the pod's
   * worker, so a deleted pod stays Terminating until the hook ends, as in a real cluster.
   */
  *postStart(pod: PodObject, container: Container, hook: LifecycleHandler): Process<string | undefined> {
    const error = yield* this.run(pod, container, hook);
    if (error === undefined) return undefined;
    this.context.containerEvent(
      pod,
      containerField(pod, container.name),
      'Warning',
      'FailedPostStartHook',
      'PostStartHook failed',
    );
    return error;
  }

  /** Returns the seconds that the hook took, at most the grace period. A failing hook doesn't prevent termination. */
  *preStop(pod: PodObject, container: Container, hook: LifecycleHandler, graceSeconds: number): Process<number> {
    const startedUs = this.context.nowUs;
    const finished = new Future<string | undefined>();
    const task = this.context.self.spawn(this.run(pod, container, hook));
    task.onDone = (error) => finished.resolve(error as string | undefined);
    const deadline = this.context.self.engine.deadlines.add(graceSeconds * 1_000_000, () =>
      finished.resolve(undefined),
    );
    const error = yield* finished.wait();
    deadline.callback = null;
    task.cancel();
    if (error !== undefined)
      this.context.containerEvent(
        pod,
        containerField(pod, container.name),
        'Warning',
        'FailedPreStopHook',
        'PreStopHook failed',
      );
    return Math.floor((this.context.nowUs - startedUs) / 1_000_000);
  }

  /** Source: pkg/kubelet/lifecycle/handlers.go, runHTTPHandler. */
  private *http(
    pod: PodObject,
    container: Container,
    { host, port, path = '/', scheme = 'HTTP', httpHeaders }: NonNullable<LifecycleHandler['httpGet']>,
  ): Process<string | undefined> {
    const { self } = this.context;
    if (this.context.isHollow()) return undefined;
    const spec = [...pod.spec!.containers, ...(pod.spec!.initContainers ?? [])].find(
      ({ name }) => name === container.name,
    );
    const number =
      typeof port === 'number' ? port : (spec?.ports?.find(({ name }) => name === port)?.containerPort ?? 0);
    // The pod's IP address may not be in its status yet.
    const ip = host || this.cache.newest(pod.metadata.uid!).sandbox?.ip || this.context.hostIp;
    const packet = { ip, port: number, protocol: 'HTTP', path, ...headersOf(this.context, httpHeaders) } as const;
    const reply = yield* self.engine.network.call<PacketAnswer>(
      self,
      kernelOf(self.engine, self.machine).actor,
      'packet',
      `hook ${scheme} :${number}`,
      packet,
      { kind: 'packet', about: podAbout(pod), timeoutUs: HTTP_TIMEOUT_US },
    );
    if (isNetworkFailure(reply) || reply.outcome !== 'open')
      return `Get "${scheme.toLowerCase()}://${ip}:${number}${path}": dial tcp ${ip}:${number}: connect: connection refused`;
    return (reply.http?.status ?? 500) >= 400
      ? `HTTP handler failed with statuscode: ${reply.http?.status}`
      : undefined;
  }

  private *run(pod: PodObject, container: Container, hook: LifecycleHandler): Process<string | undefined> {
    const sleep = (hook as { sleep?: { seconds: number } }).sleep;
    if (sleep) {
      yield sleep.seconds * 1_000_000;
      return undefined;
    }
    if (container.override) {
      // An image override can't run the hook. It only keeps the delay, which affects how long a pod takes to stop.
      yield Number(/\bsleep (\d{1,4})\b/.exec(hook.exec?.command?.join(' ') ?? '')?.[1] ?? 0) * 1_000_000;
      return undefined;
    }
    const about = `for Container "${container.name}" in Pod "${podText(pod)}" failed - error`;
    if (hook.httpGet) {
      const error = yield* this.http(pod, container, hook.httpGet);
      return error && `HTTP lifecycle hook (${hook.httpGet.path ?? ''}) ${about}: ${error}`;
    }
    if (!hook.exec) return undefined;
    const { command = [] } = hook.exec;
    // A timeout of 0 also lifts the deadline of the call. Source: cri-client pkg/remote_runtime.go, ExecSync.
    const reply = yield* this.context.cri.call<ExecResult>(
      { method: 'ExecSync', containerId: container.id, command, timeoutSeconds: 0 },
      podAbout(pod),
      this.context.self.engine.leniency.timesOutHooks ? undefined : Infinity,
    );
    if (!isCriError(reply) && reply.exitCode === 0) return undefined;
    const output = isCriError(reply) || reply.output === '' ? '' : `${reply.output}\n`;
    const error = isCriError(reply)
      ? rpcText(reply)
      : `command '${command.join(' ')}' exited with ${reply.exitCode}: ${output}`;
    return `Exec lifecycle hook ([${command.join(' ')}]) ${about}: ${error}, message: ${JSON.stringify(output)}`;
  }
}
