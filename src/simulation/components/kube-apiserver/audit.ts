import type { ApiRequest } from '../../apimachinery/request.ts';
import type { Machine, SpanId } from '../../engine/index.ts';
import type { UserInfo } from './authentication.ts';
import type { AccessVerdict } from './authorization.ts';
import type { Passage, Station } from './stations.ts';

/** A completed request. It keeps references to its inputs and formats text only when it's read. */
export class AuditRecord {
  /** The sequence number assigned by the log, starting at 0. */
  number = 0;
  /** The time of the response. */
  readonly atUs: number;
  readonly startUs: number;
  readonly code: number;
  /** The span of the request message. */
  readonly span: SpanId;
  /** True for a heartbeat, or a routine read that changes nothing. */
  readonly heartbeat: boolean;
  private readonly committedUs: number | undefined;
  private readonly passage: Passage;
  private readonly request: ApiRequest;
  private readonly who: UserInfo;
  private readonly verdict: AccessVerdict | undefined;

  constructor(
    atUs: number,
    startUs: number,
    committedUs: number | undefined,
    passage: Passage,
    request: ApiRequest,
    code: number,
    span: SpanId,
    heartbeat: boolean,
    who: UserInfo,
    verdict: AccessVerdict | undefined,
  ) {
    this.atUs = atUs;
    this.startUs = startUs;
    this.committedUs = committedUs;
    this.passage = passage;
    this.request = request;
    this.code = code;
    this.span = span;
    this.heartbeat = heartbeat;
    this.who = who;
    this.verdict = verdict;
  }

  get verb(): string {
    return this.request.verb;
  }

  /** `pods`, `pods/status`. */
  get resource(): string {
    const { resource, subresource } = this.request;
    return subresource ? `${resource}/${subresource}` : resource;
  }

  /** `pods/default/web` or `nodes/node-1`. For a list, only the resource and namespace. */
  get about(): string {
    const { resource, namespace, name, body } = this.request;
    const named = name ?? (body as { metadata?: { name?: string } } | undefined)?.metadata?.name ?? '';
    return namespace ? `${resource}/${namespace}/${named}` : `${resource}/${named}`;
  }

  get user(): string {
    return this.who.name;
  }

  get latencyUs(): number {
    return this.atUs - this.startUs;
  }

  /** For a write, the stages that it passed through and when each ended. */
  get stations(): readonly Station[] | undefined {
    return this.committedUs === undefined
      ? undefined
      : this.passage.ofWrite(this.startUs, this.committedUs, this.who, this.verdict);
  }
}

const CAPACITY = 2_000;
const HEARTBEATS = 500;

/**
 * Keeps the last 2,000 requests, like an audit log. The last 500 heartbeats are kept separately, because they would
 * push out everything else within minutes. Stored at `machine.disk.get('kube-apiserver/audit')`.
 */
export class AuditLog {
  /** How many requests were ever recorded; the next one has this number. */
  total = 0;
  private readonly ring: AuditRecord[] = [];
  private readonly heartbeats: AuditRecord[] = [];
  private beats = 0;

  /** Returns the machine's audit log, creating it if needed. */
  static of(machine: Machine): AuditLog {
    const found = machine.disk.get('kube-apiserver/audit');
    if (found instanceof AuditLog) return found;
    const log = new AuditLog();
    machine.disk.set('kube-apiserver/audit', log);
    return log;
  }

  record(record: AuditRecord): void {
    record.number = this.total++;
    if (record.heartbeat) this.heartbeats[this.beats++ % HEARTBEATS] = record;
    else this.ring[(this.total - this.beats - 1) % CAPACITY] = record;
  }

  /** The records from number `first` on that are still kept, oldest first. */
  since(first: number): AuditRecord[] {
    return [...this.ring, ...this.heartbeats]
      .filter(({ number }) => number >= first)
      .sort((a, b) => a.number - b.number);
  }
}
