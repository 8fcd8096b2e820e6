import type { Container as ContainerSpec, ContainerStatus, PodStatus, Probe } from 'kubernetes-types/core/v1.d.ts';
import { parseTime, timeToUs } from '../../../apimachinery/time.ts';
import { Future, type Process, type Task } from '../../../engine/index.ts';
import { mayRestart } from '../../../kinds/core/pod/restart-rules.ts';
import type { LinuxProcess } from '../../../linux/index.ts';
import type { KubeletContext, PodObject } from '../context.ts';
import { ownPolicyHolder } from '../runtime/restart.ts';
import type { Prober } from './prober.ts';
import type { ProbeInspection, ProbeResult, ProbeType } from '../../../../protocol/insides/kubelet.ts';
import type { ProbeReading } from '../../../../protocol/insides/readings.ts';
import type { Results } from './results.ts';
import { processOf } from './process.ts';

/**
 * The latency of a program's first probe response, long enough for the pod to be seen as running but not ready. Later
 * responses add no delay.
 */
const FIRST_US = { least: 1_000, most: 5_000 } as const;
const initial: Record<ProbeType, ProbeResult> = { liveness: 'success', readiness: 'failure', startup: 'unknown' };

/** What a worker needs of the prober's manager. */
export interface WorkerHost {
  readonly context: KubeletContext;
  readonly prober: Prober;
  status(uid: string): PodStatus | undefined;
  pod(uid: string): PodObject | undefined;
  inherited(uid: string, containerId: string, type: ProbeType): boolean;
  report(worker: ProbeWorker, containerId: string, result: ProbeResult, isInitial: boolean): void;
}

/**
 * Runs one type of probe for one container for the lifetime of its pod. Source: kubernetes v1.32
 * pkg/kubelet/prober/worker.go.
 * A process with `passesProbesAfterUs` isn't probed before that time. Once it passes a probe, the probe isn't repeated
 * until it hangs or exits.
 * Differs: a kubelet that has just started delays the first probe at random only for pods that are older than itself.
 */
export class ProbeWorker {
  private containerId = '';
  /** The container's process, if it runs an image override. */
  private override: LinuxProcess | undefined;
  private onHold = false;
  private hasProbed = false;
  /** The last result and its count in a row carry over to the next instance of the container. */
  private last: ProbeResult | undefined;
  private run = 0;
  private task: Task | undefined;
  private bell: Future<true> | undefined;
  readonly podUid: string;
  readonly type: ProbeType;
  readonly spec: ContainerSpec;
  private readonly probe: Probe;
  private readonly results: Results;
  private readonly host: WorkerHost;

  constructor(host: WorkerHost, podUid: string, type: ProbeType, spec: ContainerSpec, probe: Probe, results: Results) {
    this.host = host;
    this.podUid = podUid;
    this.type = type;
    this.spec = spec;
    this.probe = probe;
    this.results = results;
  }

  inspect(): ProbeInspection {
    const { periodSeconds = 10, failureThreshold = 3, successThreshold = 1 } = this.probe;
    const kind =
      (['httpGet', 'tcpSocket', 'exec', 'grpc'] as const).find((name) => this.probe[name] !== undefined) ?? '';
    return {
      container: this.spec.name,
      type: this.type,
      kind,
      periodSeconds,
      failureThreshold,
      successThreshold,
      result: this.results.get(this.containerId) ?? 'unknown',
      inARow: this.run,
      last: this.last ?? '',
      onHold: this.onHold,
    };
  }

  start(): void {
    this.task = this.host.context.self.spawn(this.loop(), 0);
  }

  stop(): void {
    this.task?.cancel();
    if (this.containerId !== '') this.results.remove(this.containerId);
  }

  /** Probes now instead of at the next tick. */
  trigger(): void {
    this.bell?.resolve(true);
  }

  private *loop(): Process<void> {
    const { context } = this.host;
    const periodUs = (this.probe.periodSeconds ?? 10) * 1_000_000;
    // Add jitter after a kubelet restart, or all probes would run at the same time.
    const isNew = (timeToUs(this.host.pod(this.podUid)?.metadata.creationTimestamp) ?? 0) > context.startedUs;
    if (!isNew && context.nowUs - context.startedUs < periodUs) yield context.random.int(periodUs);
    const { engine } = context.self;
    // Periods count from the start of a run, so a slow probe doesn't delay the next one.
    for (let startUs = engine.nowUs; yield* this.doProbe(); startUs = engine.nowUs) {
      const bell = (this.bell = new Future<true>());
      const ring = (): void => bell.resolve(true);
      const timer = this.isSettled() ? undefined : engine.after(Math.max(0, startUs + periodUs - engine.nowUs), ring);
      if (!timer)
        (this.override!.watchers ??= []).push(() =>
          engine.after(periodUs - ((engine.nowUs - startUs) % periodUs), ring),
        );
      yield bell;
      if (timer) timer.target = null;
    }
  }

  /** Whether the result can't change until the override's process hangs or exits. */
  private isSettled(): boolean {
    const { override } = this;
    if (!override?.running || override.hangs) return false;
    return this.hasProbed && this.last === 'success' && this.results.get(this.containerId) === 'success';
  }

  private findOverride(): LinuxProcess | undefined {
    if (!this.host.context.options.imageOverride?.({ image: this.spec.image! })) return undefined;
    const process = processOf(this.host.context, this.containerId);
    return process?.options.passesProbesAfterUs === undefined ? undefined : process;
  }

  /** False when there is nothing left to probe. */
  private *doProbe(): Process<boolean> {
    const { host, podUid } = this;
    const { context } = host;
    const status = host.status(podUid);
    const pod = host.pod(podUid);
    if (!status || !pod) return true;
    if (status.phase === 'Failed' || status.phase === 'Succeeded') return false;
    const container = this.find(status);
    if (!container?.containerID) return true;
    this.adopt(container.containerID);
    if (this.onHold) return true;
    if (!container.state?.running) {
      this.set('failure');
      return container.state?.terminated === undefined || mayRestart(pod.spec!, ownPolicyHolder(pod, container.name));
    }
    const override = (this.override ??= this.findOverride());
    if (override && context.nowUs < override.startedAtUs + override.options.passesProbesAfterUs!) return true;
    if (!this.isDue(container)) return true;
    const id = this.containerId;
    if (!this.hasProbed) yield context.random.between(FIRST_US.least, FIRST_US.most);
    this.hasProbed = true;
    const askedUs = context.nowUs;
    const ok = yield* host.prober.probe(
      this.type,
      pod,
      status,
      this.spec,
      id.slice(id.indexOf('://') + 3),
      this.probe,
      override,
    );
    if (ok !== undefined) this.count(pod, ok ? 'success' : 'failure', context.nowUs - askedUs);
    return true;
  }

  private find(status: PodStatus): ContainerStatus | undefined {
    const { name } = this.spec;
    return (
      status.containerStatuses?.find((candidate) => candidate.name === name) ??
      status.initContainerStatuses?.find((candidate) => candidate.name === name)
    );
  }

  private adopt(containerId: string): void {
    if (containerId === this.containerId) return;
    if (this.containerId !== '') this.results.remove(this.containerId);
    this.containerId = containerId;
    this.set(this.host.inherited(this.podUid, containerId, this.type) ? 'success' : initial[this.type], true);
    this.override = undefined;
    this.onHold = false;
    this.hasProbed = false;
  }

  private isDue(container: ContainerStatus): boolean {
    const upUs = this.host.context.nowUs - parseTime(container.state!.running!.startedAt!);
    if (Math.floor(upUs / 1_000_000) < (this.probe.initialDelaySeconds ?? 0)) return false;
    return container.started ? this.type !== 'startup' : this.type === 'startup';
  }

  private count(pod: PodObject, result: ProbeResult, tookUs: number): void {
    this.run = this.last === result ? this.run + 1 : 1;
    this.last = result;
    this.host.context.self.report((): ProbeReading => ({
      type: 'probe',
      about: `pods/${pod.metadata.namespace}/${pod.metadata.name}`,
      uid: this.podUid,
      part: `${this.spec.name}/${this.type}`,
      container: this.spec.name,
      probe: this.type,
      passed: result === 'success',
      tookUs,
      ...(result === 'failure' && {
        cpu: processOf(this.host.context, this.containerId)?.cpu?.strain?.(this.host.context.nowUs),
      }),
      inARow: this.run,
    }));
    if (this.run < (result === 'failure' ? (this.probe.failureThreshold ?? 3) : (this.probe.successThreshold ?? 1)))
      return;
    this.set(result);
    if (result === 'failure' && this.type !== 'readiness') {
      // The container will be restarted, so probing resumes with the new instance.
      this.onHold = true;
      this.run = 0;
    }
  }

  private set(result: ProbeResult, isInitial = false): void {
    if (this.results.set(this.containerId, result)) this.host.report(this, this.containerId, result, isInitial);
  }
}
