import type { Container as ContainerSpec, HTTPHeader, PodStatus, Probe } from 'kubernetes-types/core/v1.d.ts';
import { expandReferences } from '../../../apimachinery/expansion.ts';
import { type ExecResult, isCriError } from '../../../contracts/cri.ts';
import type { PacketAnswer, PacketRequest, RequestHeaders } from '../../../contracts/programs.ts';
import { isNetworkFailure, type Process } from '../../../engine/index.ts';
import { kernelOf, type LinuxProcess } from '../../../linux/index.ts';
import { type KubeletContext, podAbout, type PodObject, KubeletComponent } from '../context.ts';
import { rpcText } from '../runtime/cri-client.ts';
import { containerField } from '../runtime/fields.ts';
import type { ProbeType } from '../../../../protocol/insides/kubelet.ts';
import { processOf } from './process.ts';

/** The result of one probe attempt. */
interface ProbeTry {
  /** Undefined if the probe couldn't be run. */
  readonly ok: boolean | undefined;
  readonly output: string;
  /** The notes of an HTTP response. */
  readonly notes?: readonly string[] | undefined;
}

const OK: ProbeTry = Object.freeze({ ok: true, output: '' });
const READINESS_ANNOTATION = 'hollow.h1/readiness';
const title: Record<ProbeType, string> = { liveness: 'Liveness', readiness: 'Readiness', startup: 'Startup' };

/**
 * Runs probes against containers. Source: kubernetes v1.32 pkg/kubelet/prober/prober.go and pkg/probe.
 * Differs: an HTTP probe passes on any redirect. A real kubelet follows a redirect to the same host.
 */
export class Prober extends KubeletComponent {
  private readonly runtimeName: () => string;

  constructor(context: KubeletContext, runtimeName: () => string) {
    super(context);
    this.runtimeName = runtimeName;
  }

  /** Runs a probe once and records an event if it doesn't pass. Undefined counts as neither result. */
  *probe(
    type: ProbeType,
    pod: PodObject,
    status: PodStatus,
    spec: ContainerSpec,
    containerId: string,
    probe: Probe,
    override: LinuxProcess | undefined,
  ): Process<boolean | undefined> {
    const result = yield* override
      ? probeOverride(override, probe)
      : this.run(type, pod, status, spec, containerId, probe);
    const state = this.context.release.has('ProbeErrorState') ? ' and resulted in unknown state' : '';
    const outcome = result.ok === undefined ? `errored${state}` : 'failed';
    if (!result.ok)
      this.context.containerEvent(
        pod,
        containerField(pod, spec.name),
        'Warning',
        'Unhealthy',
        `${title[type]} probe ${outcome}: ${this.withNotes(result, containerId)}`,
      );
    return result.ok;
  }

  /** The real server might have passed, unless a fault made this one hang. */
  private withNotes({ output, notes }: ProbeTry, containerId: string): string {
    const process = processOf(this.context, containerId);
    return [output, ...(process?.hangs ? [] : (notes ?? process?.options.notes ?? [])).map((note) => `(${note})`)].join(
      ' ',
    );
  }

  private *run(
    type: ProbeType,
    pod: PodObject,
    status: PodStatus,
    spec: ContainerSpec,
    containerId: string,
    probe: Probe,
  ): Process<ProbeTry> {
    if (probe.exec) return yield* this.exec(pod, spec, containerId, probe);
    if (this.runtimeName() === 'fakeRuntime') return hollow(type, pod);
    const host = probe.httpGet?.host || probe.tcpSocket?.host || status.podIP || '';
    if (probe.grpc) return yield* this.grpc(pod, host, probe.grpc.port, probe);
    const given = (probe.httpGet ?? probe.tcpSocket)?.port;
    if (given === undefined) return OK;
    const port = typeof given === 'number' ? given : spec.ports?.find(({ name }) => name === given)?.containerPort;
    if (port !== undefined) return yield* this[probe.httpGet ? 'http' : 'tcp'](pod, host, port, probe);
    return this.context.release.has('PortNameNotFound')
      ? { ok: undefined, output: `port "${given}" not found` }
      : { ok: undefined, output: `strconv.Atoi: parsing "${given}": invalid syntax` };
  }

  private *exec(pod: PodObject, { env }: ContainerSpec, containerId: string, probe: Probe): Process<ProbeTry> {
    // Only literal values are known here, so a variable with `valueFrom` expands to nothing.
    const values = new Map(env?.map(({ name, value = '' }) => [name, value]));
    const command = (probe.exec!.command ?? []).map((word) => expandReferences(word, (name) => values.get(name)));
    const timeoutSeconds = probe.timeoutSeconds ?? 1;
    const reply = yield* this.context.cri.call<ExecResult>(
      { method: 'ExecSync', containerId, command, timeoutSeconds },
      podAbout(pod),
    );
    if (isCriError(reply)) {
      if (reply.code === 'DeadlineExceeded')
        return { ok: false, output: `command timed out: "${command.join(' ')}" timed out after ${timeoutSeconds}s` };
      // Docker reports a missing command as an exit code.
      if (!reply.code && this.runtimeName() === 'docker') return { ok: false, output: reply.error };
      return { ok: undefined, output: rpcText(reply) };
    }
    if (reply.exitCode === 0) return OK;
    return { ok: false, output: this.runtimeName() === 'fakeRuntime' ? 'emulated failure: exit code' : reply.output };
  }

  private *http(pod: PodObject, host: string, port: number, probe: Probe): Process<ProbeTry> {
    const path = (probe.httpGet!.path ?? '').replace(/^\/?/, '/');
    const url = `${(probe.httpGet!.scheme ?? 'HTTP').toLowerCase()}://${host}:${port}${path}`;
    const secure = probe.httpGet!.scheme === 'HTTPS' ? { secure: true } : {};
    const agent = `kube-probe/${this.context.self.release.version}`;
    const headers = { agent, ...headersOf(this.context, probe.httpGet!.httpHeaders) };
    const answer = yield* this.send(pod, { ip: host, port, protocol: 'HTTP', path, ...headers, ...secure }, probe);
    if (answer === 'timeout')
      return {
        ok: false,
        output: `Get "${url}": context deadline exceeded (Client.Timeout exceeded while awaiting headers)`,
      };
    if (answer.outcome !== 'open')
      return { ok: false, output: `Get "${url}": dial tcp ${dialled(host)}:${port}: connect: ${dialError(answer)}` };
    if (answer.http && answer.tls === 'absent')
      return { ok: false, output: `Get "${url}": http: server gave HTTP response to HTTPS client` };
    if (!answer.http)
      return {
        ok: false,
        output: `Get "${url}": net/http: HTTP/1.x transport connection broken: malformed HTTP response`,
      };
    const { status, notes } = answer.http;
    return status >= 200 && status < 400
      ? OK
      : { ok: false, output: `HTTP probe failed with statuscode: ${status}`, notes };
  }

  private *tcp(pod: PodObject, host: string, port: number, probe: Probe): Process<ProbeTry> {
    const answer = yield* this.send(pod, { ip: host, port, protocol: 'TCP', path: '' }, probe);
    if (answer === 'timeout') return { ok: false, output: `dial tcp ${dialled(host)}:${port}: i/o timeout` };
    return answer.outcome === 'open'
      ? OK
      : { ok: false, output: `dial tcp ${dialled(host)}:${port}: connect: ${dialError(answer)}` };
  }

  private *grpc(pod: PodObject, host: string, port: number, probe: Probe): Process<ProbeTry> {
    const answer = yield* this.send(pod, { ip: host, port, protocol: 'GRPC', path: probe.grpc!.service ?? '' }, probe);
    if (answer !== 'timeout' && answer.outcome === 'open') return OK;
    return {
      ok: false,
      output: `timeout: failed to connect service "${host}:${port}" within ${probe.timeoutSeconds ?? 1}s: context deadline exceeded`,
    };
  }

  private *send(pod: PodObject, asked: PacketRequest, probe: Probe): Process<PacketAnswer | 'timeout'> {
    const { self } = this.context;
    const packet = asked.ip === 'localhost' ? { ...asked, ip: '127.0.0.1' } : asked;
    const kernel = kernelOf(self.engine, self.machine);
    const reply = yield* self.engine.network.call<PacketAnswer>(
      self,
      kernel.actor,
      'packet',
      `probe ${packet.protocol} :${packet.port}`,
      packet,
      {
        kind: 'packet',
        about: podAbout(pod),
        timeoutUs: (probe.timeoutSeconds ?? 1) * 1_000_000,
      },
    );
    return isNetworkFailure(reply) ? 'timeout' : reply;
  }
}

/** Converts `httpHeaders`. Differs: a probe or a hook sends only the last of several headers with the same name. */
export function headersOf({ self }: KubeletContext, list: readonly HTTPHeader[] | undefined): RequestHeaders {
  if (!list || self.engine.leniency.dropsRequestOptions) return {};
  const all = Object.fromEntries(list.map(({ name, value }) => [name.toLowerCase(), value]));
  const { host, 'user-agent': agent, ...headers } = all;
  return { headers, ...(host && { host }), ...(agent !== undefined && { agent: agent || '-', isProbe: true }) };
}

/** An image override passes every kind of probe, on any host and port, unless it hangs. */
function* probeOverride({ hangs }: LinuxProcess, { timeoutSeconds = 1 }: Probe): Process<ProbeTry> {
  if (!hangs) return OK;
  yield timeoutSeconds * 1_000_000;
  return { ok: false, output: 'context deadline exceeded' };
}

/** `localhost` has two addresses, and Go reports the first. */
const dialled = (host: string): string => (host === 'localhost' ? '[::1]' : host);
const dialError = (answer: PacketAnswer): string =>
  answer.outcome === 'refused' ? 'connection refused' : 'no route to host';

/** A hollow node's probes succeed, unless the pod says otherwise. */
function hollow(type: ProbeType, pod: PodObject): ProbeTry {
  return type === 'readiness' && pod.metadata.annotations?.[READINESS_ANNOTATION] === 'fail'
    ? { ok: false, output: 'emulated failure' }
    : OK;
}
