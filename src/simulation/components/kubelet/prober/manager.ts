import type { Container as ContainerSpec, PodStatus, Probe } from 'kubernetes-types/core/v1.d.ts';
import type { Container } from '../../../contracts/cri.ts';
import { type KubeletContext, podAbout, type PodObject, KubeletComponent } from '../context.ts';
import type { ProbeInspection, ProbeResult, ProbeType } from '../../../../protocol/insides/kubelet.ts';
import type { FailedProbes } from '../runtime/actions.ts';
import { isSidecar } from '../runtime/restart.ts';
import type { ProbeResults } from '../status/generate.ts';
import { Prober } from './prober.ts';
import { type ProbeChange, Results } from './results.ts';
import { ProbeWorker, type WorkerHost } from './worker.ts';

const types: readonly ProbeType[] = ['startup', 'readiness', 'liveness'];

/** Where the prober finds pods and their statuses. */
interface PodSource {
  status(uid: string): PodStatus | undefined;
  pod(uid: string): PodObject | undefined;
  runtimeName(): string;
}

/** All probe workers of a node. A pod without probes costs nothing here. Source: kubernetes v1.32 pkg/kubelet/prober/prober_manager.go. */
export class ProbeManager extends KubeletComponent implements ProbeResults, FailedProbes, WorkerHost {
  private readonly workers = new Map<string, ProbeWorker[]>();
  private readonly results: Record<ProbeType, Results> = {
    startup: new Results(),
    readiness: new Results(),
    liveness: new Results(),
  };
  readonly prober: Prober;
  /** Called whenever a probe's result changes. */
  onChange: ((change: ProbeChange) => void) | undefined;
  private readonly source: PodSource;

  constructor(context: KubeletContext, source: PodSource) {
    super(context);
    this.source = source;
    this.prober = new Prober(context, () => source.runtimeName());
  }

  get size(): number {
    let count = 0;
    for (const workers of this.workers.values()) count += workers.length;
    return count;
  }

  inspect(uid: string): ProbeInspection[] {
    return (this.workers.get(uid) ?? []).map((worker) => worker.inspect());
  }

  status(uid: string): PodStatus | undefined {
    return this.source.status(uid);
  }

  pod(uid: string): PodObject | undefined {
    return this.source.pod(uid);
  }

  /** Starts the probes of a pod, once. */
  addPod(pod: PodObject): void {
    const uid = pod.metadata.uid!;
    if (this.workers.has(uid)) return;
    const workers: ProbeWorker[] = [];
    const sidecars = (pod.spec!.initContainers ?? []).filter(isSidecar);
    for (const spec of [...pod.spec!.containers, ...sidecars]) {
      for (const type of types) {
        const probe = probeOf(spec, type);
        if (probe) workers.push(new ProbeWorker(this, uid, type, spec, probe, this.results[type]));
      }
    }
    if (workers.length === 0) return;
    this.workers.set(uid, workers);
    for (const worker of workers) worker.start();
  }

  /** Sidecars keep their probes while the pod terminates, although a failure no longer restarts them. */
  stopLivenessAndStartup({ metadata, spec }: PodObject): void {
    const [uid, containers] = [metadata.uid!, spec!.containers.map(({ name }) => name)];
    const workers = this.workers.get(uid);
    if (!workers) return;
    const kept = workers.filter(({ type, spec }) => type === 'readiness' || !containers.includes(spec.name));
    for (const worker of workers) if (!kept.includes(worker)) worker.stop();
    this.workers.set(uid, kept);
  }

  removePod(uid: string): void {
    for (const worker of this.workers.get(uid) ?? []) worker.stop();
    this.workers.delete(uid);
  }

  isStarted(podUid: string, container: string, containerId: string): boolean {
    const result = this.results.startup.get(containerId);
    if (result !== undefined) return result === 'success';
    return !this.workerOf(podUid, container, 'startup') || this.inherited(podUid, containerId, 'startup');
  }

  isReady(podUid: string, container: string, containerId: string): boolean {
    const result = this.results.readiness.get(containerId);
    const worker = this.workerOf(podUid, container, 'readiness');
    if (result === 'success' || !worker) return true;
    // Only readiness probes run early. An extra run of another type would bring a restart closer.
    worker.trigger();
    return result === undefined && this.inherited(podUid, containerId, 'readiness');
  }

  /**
   * Whether the API says that a container has passed this probe. From v1.35 on, a restarted kubelet starts from that.
   * Source: kubernetes v1.35 pkg/kubelet/prober/prober_manager.go, setReadyStateOnKubeletRestart.
   */
  inherited(podUid: string, containerId: string, type: ProbeType): boolean {
    if (type === 'liveness' || !this.context.release.has('KeepsContainerStatusOnKubeletRestart')) return false;
    const { containerStatuses = [], initContainerStatuses = [], conditions } = this.pod(podUid)?.status ?? {};
    const known = [...containerStatuses, ...initContainerStatuses].find((one) => one.containerID === containerId);
    if (type === 'startup') return known?.started === true;
    return known?.ready === true && conditions?.find((one) => one.type === 'Ready')?.status === 'True';
  }

  livenessFailed(containerId: string): boolean {
    return this.results.liveness.get(`${this.source.runtimeName()}://${containerId}`) === 'failure';
  }

  startupFailed(containerId: string): boolean {
    return this.results.startup.get(`${this.source.runtimeName()}://${containerId}`) === 'failure';
  }

  sidecarStarted(container: Container): boolean {
    return this.isStarted(container.podUid, container.name, `${this.source.runtimeName()}://${container.id}`);
  }

  report(worker: ProbeWorker, containerId: string, result: ProbeResult, isInitial: boolean): void {
    const pod = this.pod(worker.podUid);
    if (pod && result !== 'unknown')
      this.context.self.why('kubelet.probe', podAbout(pod), {
        probe: worker.type,
        container: worker.spec.name,
        // Readiness starts out as a failure, before the probe has ever run.
        result: isInitial && result === 'failure' ? 'pending' : result,
      });
    this.onChange?.({ type: worker.type, podUid: worker.podUid, container: worker.spec.name, containerId, result });
  }

  private workerOf(podUid: string, container: string, type: ProbeType): ProbeWorker | undefined {
    return this.workers.get(podUid)?.find((worker) => worker.type === type && worker.spec.name === container);
  }
}

function probeOf(spec: ContainerSpec, type: ProbeType): Probe | undefined {
  if (type === 'startup') return spec.startupProbe;
  return type === 'readiness' ? spec.readinessProbe : spec.livenessProbe;
}
