import { type Container, type CriCall, type ExecResult, isCriError } from '../../contracts/cri.ts';
import { type KubeletAnswer, type KubeletCall, LOG_DIRECTORY, type LogFile } from '../../contracts/kubelet.ts';
import type { PacketAnswer } from '../../contracts/programs.ts';
import { type CallContext, isNetworkFailure, type Process, relay, type Stream } from '../../engine/index.ts';
import { parseTime } from '../../apimachinery/time.ts';
import { kernelOf } from '../../linux/index.ts';
import { type KubeletContext, podAbout, KubeletComponent } from './context.ts';
import type { PodWorker, PodWorkers } from './pod-workers.ts';
import { newestContainer, type PodCache } from './runtime/pod-cache.ts';

/** The polling interval when following a log. */
const FOLLOW_US = 50_000;

/**
 * Handles kube-apiserver's calls to the kubelet. Source: kubernetes v1.32 pkg/kubelet/server/server.go;
 * pkg/kubelet/kubelet_pods.go, GetKubeletContainerLogs.
 */
export class KubeletServer extends KubeletComponent {
  private readonly workers: PodWorkers;
  private readonly cache: PodCache;
  private readonly fillAccount: (worker: PodWorker) => Process<void>;

  constructor(
    context: KubeletContext,
    workers: PodWorkers,
    cache: PodCache,
    fillAccount: (worker: PodWorker) => Process<void>,
  ) {
    super(context);
    this.workers = workers;
    this.cache = cache;
    this.fillAccount = fillAccount;
  }

  *answer(call: KubeletCall, context: CallContext): Process<KubeletAnswer> {
    const worker = this.find(call.namespace, call.pod);
    if (!worker) return { code: 404, message: `pod "${call.pod}" cannot be found - no logs available` };
    if (call.method === 'exec' || call.method === 'attach') yield* this.fillAccount(worker);
    switch (call.method) {
      case 'exec':
        return call.stream
          ? yield* this.stream(worker, call, context)
          : yield* this.exec(worker, call.container, call.command);
      case 'attach':
        return yield* this.stream(worker, call, context);
      case 'portForward':
        return yield* this.portForward(worker, call);
      case 'containerLogs':
        return call.follow ? this.follow(worker, call, context) : this.logs(worker, call);
    }
  }

  /** Relays an exec or attach stream between kube-apiserver and the runtime. */
  private *stream(
    worker: PodWorker,
    call: KubeletCall & { method: 'exec' | 'attach' },
    context: CallContext,
  ): Process<KubeletAnswer> {
    const about = podAbout(worker.pod);
    const running = newestContainer(this.cache.newest(worker.uid), call.container);
    if (running?.state !== 'CONTAINER_RUNNING')
      return { code: 500, message: `container not found ("${call.container}")` };
    const terminal = { containerId: running.id, stdin: call.stdin === true, tty: call.tty === true };
    const wish: CriCall =
      call.method === 'exec'
        ? { method: 'Exec', command: call.command, ...terminal }
        : { method: 'Attach', ...terminal };
    const reply = yield* this.context.cri.call<{ readonly stream: Stream }>(wish, about);
    if (isCriError(reply)) return { code: 500, message: `Internal error occurred: ${reply.error}` };
    const stream = context.openStream();
    relay(reply.stream, stream, 'cri', call.method, about);
    return { stream };
  }

  /** Connects to a pod's port from its node. Without a path, it only checks that the port is open. */
  private *portForward(
    worker: PodWorker,
    { port, path, request }: KubeletCall & { method: 'portForward' },
  ): Process<KubeletAnswer> {
    const { self } = this.context;
    const packet = {
      ip: worker.pod.status?.podIP ?? '',
      port,
      protocol: path === undefined ? 'TCP' : 'HTTP',
      path: path ?? '',
      ...request,
      isPortForward: true,
    };
    const reply = yield* self.engine.network.call<PacketAnswer>(
      self,
      kernelOf(self.engine, self.machine).actor,
      'packet',
      `port-forward :${port}`,
      packet,
      { kind: 'packet', about: podAbout(worker.pod) },
    );
    return isNetworkFailure(reply) ? { outcome: 'no-route' } : reply;
  }

  private find(namespace: string, name: string): PodWorker | undefined {
    for (const worker of this.workers.workers.values()) {
      const { metadata } = worker.pod;
      if (metadata.name === name && metadata.namespace === namespace && !worker.removed) return worker;
    }
    return undefined;
  }

  private *exec(worker: PodWorker, container: string, command: readonly string[]): Process<KubeletAnswer> {
    const running = newestContainer(this.cache.newest(worker.uid), container);
    if (running?.state !== 'CONTAINER_RUNNING') return { code: 500, message: `container not found ("${container}")` };
    const reply = yield* this.context.cri.call<ExecResult>(
      { method: 'ExecSync', containerId: running.id, command, timeoutSeconds: 0 },
      podAbout(worker.pod),
    );
    return isCriError(reply) ? { code: 500, message: `Internal error occurred: ${reply.error}` } : reply;
  }

  private logs(worker: PodWorker, call: KubeletCall & { method: 'containerLogs' }): KubeletAnswer {
    const container = this.instance(worker, call.container, call.previous === true);
    if (typeof container === 'string') return { code: 400, message: container };
    let lines = this.file(container)?.lines ?? [];
    const fromUs =
      call.sinceSeconds !== undefined
        ? this.context.nowUs - call.sinceSeconds * 1_000_000
        : call.sinceTime !== undefined
          ? parseTime(call.sinceTime)
          : NaN;
    if (!Number.isNaN(fromUs)) lines = lines.filter(({ atUs }) => atUs >= fromUs);
    return {
      lines:
        call.tailLines === undefined
          ? [...lines]
          : lines.slice(lines.length - call.tailLines < 0 ? 0 : lines.length - call.tailLines),
    };
  }

  /**
   * Streams the existing log and then new lines, until the container exits. Source: kubernetes v1.32 staging cri-client
   * pkg/logs/logs.go, ReadLogs.
   */
  private follow(
    worker: PodWorker,
    call: KubeletCall & { method: 'containerLogs' },
    context: CallContext,
  ): KubeletAnswer {
    const container = this.instance(worker, call.container, call.previous === true);
    const first = this.logs(worker, call);
    if (typeof container === 'string' || !('lines' in first)) return first;
    const stream = context.openStream();
    const written = this.file(container)?.written ?? 0;
    this.context.self.spawn(this.tail(stream, worker, container, first, written));
    return { stream };
  }

  private *tail(
    stream: Stream,
    worker: PodWorker,
    container: Container,
    first: KubeletAnswer,
    writtenBefore: number,
  ): Process<void> {
    const about = podAbout(worker.pod);
    let written = writtenBefore;
    stream.send('response', 'log', about, first);
    while (stream.open) {
      const running = this.cache
        .newest(worker.uid)
        .containers.some(({ id, state }) => id === container.id && state === 'CONTAINER_RUNNING');
      const file = this.file(container);
      if (file !== undefined && file.written > written) {
        stream.send('response', 'log', about, {
          lines: file.lines.slice(Math.max(0, file.lines.length - (file.written - written))),
        });
        written = file.written;
      } else if (!running) return stream.end();
      yield FOLLOW_US;
    }
  }

  private file({ id }: Container): LogFile | undefined {
    return (this.context.self.machine.disk.get(LOG_DIRECTORY) as ReadonlyMap<string, LogFile> | undefined)?.get(id);
  }

  /** Returns the container instance whose log is requested, or an error message. Source: validateContainerLogStatus. */
  private instance(worker: PodWorker, name: string, previous: boolean): Container | string {
    const { containers } = this.cache.newest(worker.uid);
    const instances = containers.filter((container) => container.name === name);
    const newest = instances.at(-1);
    const found = previous ? (newest?.state === 'CONTAINER_EXITED' ? newest : instances.at(-2)) : newest;
    if (found) return found;
    const pod = worker.pod.metadata.name!;
    if (previous) return `previous terminated container "${name}" in pod "${pod}" not found`;
    const status = worker.pod.status?.containerStatuses?.find((candidate) => candidate.name === name);
    if (!status) return `container "${name}" in pod "${pod}" is not available`;
    const reason = status.state?.waiting?.reason;
    if (reason === 'ErrImagePull')
      return `container "${name}" in pod "${pod}" is waiting to start: image can't be pulled`;
    if (reason === 'ImagePullBackOff')
      return `container "${name}" in pod "${pod}" is waiting to start: trying and failing to pull image`;
    return `container "${name}" in pod "${pod}" is waiting to start: ${reason ?? 'no logs yet'}`;
  }
}
