// Summarizes each container's outgoing calls for observers. Nothing in the simulation depends on it.
import type { CallsReading, CallState } from '../../../protocol/insides/calls.ts';
import type { FollowedPacket, PacketRefusal } from '../../../protocol/insides/packets.ts';
import type { HostNote } from '../../contracts/programs.ts';
import { isQueueTimeout } from '../../contracts/queue-timeout.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

const MAX_HOSTS = 24;
const REFRESH_US = 8_000_000;
const DNS_PORT = 53;
/** A success or a failure counts as recent for this long. */
const RECENT_US = 4_000_000;

interface Host {
  state: CallState;
  succeededUs: number;
  failedUs: number;
}

type Result = Pick<CallState, 'outcome' | 'ip' | 'port' | 'status' | 'isQueueTimeout' | 'tookUs' | 'stopped'>;

export class CallSummary {
  private readonly hosts = new Map<string, Host>();
  /** The name that each address was looked up by. */
  readonly names: Map<string, string>;
  private dnsStopped: PacketRefusal | undefined;
  private readonly runtime: Runtime;
  private readonly record: ContainerRecord;
  private readonly settings: object | undefined;

  constructor(runtime: Runtime, record: ContainerRecord, settings?: object) {
    this.runtime = runtime;
    this.record = record;
    this.settings = settings;
    this.names = record.calls?.names ?? new Map();
  }

  note(note: HostNote): void {
    if ('ip' in note) {
      if (this.names.size >= 4 * MAX_HOSTS) this.names.clear();
      this.names.set(note.ip, note.host);
      const known = this.hosts.get(note.host);
      // A program may look a name up long before it connects.
      if (known?.state.outcome === 'no-name' || known?.state.outcome === 'no-dns')
        this.update(known, { outcome: undefined, stopped: undefined });
    } else if ('problem' in note) {
      this.add(note.host, { outcome: note.problem, stopped: note.problem === 'no-dns' ? this.dnsStopped : undefined });
    } else this.update(this.find(note.host), { ...note, isDeclared: true });
  }

  /** Counts a packet that has been answered or has timed out. */
  addPacket(ip: string, port: number, packet: Omit<FollowedPacket, 'asked' | 'path' | 'askedUs'>): void {
    const { outcome, status, tookUs, protocol, hops } = packet;
    const stopped = outcome === 'open' ? undefined : hops.find((hop) => hop.stopped)?.stopped;
    if (port === DNS_PORT) return void (this.dnsStopped = stopped);
    const answered = protocol !== 'HTTP' ? 'ok' : status === undefined ? 'not-http' : status < 400 ? 'ok' : 'status';
    const ended = outcome === 'open' ? answered : outcome;
    const result = { outcome: ended, ip, port, status, tookUs, stopped } as const;
    this.add(this.names.get(ip) ?? ip, isQueueTimeout(packet) ? { ...result, isQueueTimeout: true } : result);
  }

  private add(name: string, result: Result): void {
    const [host, { nowUs }] = [this.find(name), this.runtime];
    const isSuccess = result.outcome === 'ok';
    if (isSuccess) host.succeededUs = nowUs;
    else host.failedUs = nowUs;
    const { state } = host;
    const isPartial = nowUs - Math.min(host.succeededUs, host.failedUs) < RECENT_US;
    const shown = isSuccess && isPartial && state.outcome ? state : result;
    const isSame = shown.outcome === state.outcome && shown.status === state.status && isPartial === state.isPartial;
    if (!isSame || nowUs - state.atUs! >= REFRESH_US)
      this.update(host, { status: undefined, ...shown, isPartial, atUs: nowUs });
  }

  private find(name: string): Host {
    let host = this.hosts.get(name);
    if (host) return host;
    if (this.hosts.size >= MAX_HOSTS)
      this.hosts.delete([...this.hosts].find(([, { state }]) => !state.isDeclared)?.[0] ?? '');
    this.hosts.set(name, (host = { state: { host: name }, succeededUs: -Infinity, failedUs: -Infinity }));
    return host;
  }

  private update(host: Host, change: Partial<CallState>): void {
    host.state = { ...host.state, ...change };
    this.report();
  }

  report(): void {
    const { status, sandbox } = this.record;
    this.runtime.kernel.actor.report((): CallsReading => ({
      type: 'calls',
      about: `pods/${sandbox.status.podNamespace}/${sandbox.status.podName}`,
      uid: status.podUid,
      part: `${status.name}/calls`,
      container: status.name,
      calls: [...this.hosts.values()].map(({ state }) => state),
      settings: this.settings,
    }));
  }
}

/** Undefined for the cluster's own daemons, whose calls aren't part of an application. */
export const callsOf = (runtime: Runtime, record: ContainerRecord): CallSummary | undefined =>
  record.program.daemon === undefined ? (record.calls ??= new CallSummary(runtime, record)) : undefined;

/** Forgets a container's calls, because it has an extension with other settings, or none. */
export function resetCalls(runtime: Runtime, record: ContainerRecord, settings: object | undefined): void {
  record.calls = new CallSummary(runtime, record, settings);
  record.calls.report();
}
