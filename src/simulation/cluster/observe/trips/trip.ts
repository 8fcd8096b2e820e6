import type { Cargo, TripFailure, TripRecord } from '../../../../protocol/index.ts';
import { isMessage, type MessageSpan, type Span, type SpanId } from '../../../engine/index.ts';

type Traits = Pick<TripRecord, 'episode' | 'topic' | 'isFollower' | 'group' | 'cargo'>;

interface Commit {
  readonly span: SpanId;
  readonly atUs: number;
  readonly receivers: readonly string[];
  /** The main receiver's actor, if that can't be reached. */
  readonly absent: string | undefined;
}

/** No request outlasts its client's timeout. */
const LONGEST_US = 35_000_000;
/** A controller retries after these, so they aren't failures. */
const RETRIED: ReadonlySet<number | undefined> = new Set([404, 409]);

/** Collects the messages of one write. They are the engine's own, so their fates stay current. */
export class Trip {
  readonly id: SpanId;
  readonly group: number;
  readonly cargo: Cargo;
  readonly legs: MessageSpan[];
  endUs: number | undefined;
  failure: TripFailure | undefined;
  private readonly traits: Traits;
  private readonly deliveries: MessageSpan[] = [];
  private key: string;
  private commit: Commit | undefined;

  constructor(request: MessageSpan, traits: Traits) {
    ({ id: this.id, about: this.key } = request);
    ({ group: this.group, cargo: this.cargo } = traits);
    this.legs = [request];
    this.traits = traits;
  }

  /** A request can store other objects too, as an eviction does with a PodDisruptionBudget. */
  isAbout(key: string): boolean {
    return key === this.key || (this.key.endsWith('/') && key.startsWith(this.key));
  }

  /** Takes the API server's write to etcd. Returns whether it became a leg. */
  onStore(write: MessageSpan): boolean {
    if (this.legs.length > 1 || this.endUs !== undefined || !this.isAbout(write.about)) return false;
    this.key = write.about;
    this.legs.push(write);
    return true;
  }

  onCommit(key: string, commit: Commit): void {
    if (this.commit || this.legs.length < 2) return;
    this.key = key;
    if (commit.receivers.length === 0) this.endUs = commit.atUs;
    else this.commit = commit;
  }

  /** A response before the commit means that nothing was stored. `code` is undefined if the connection failed. */
  onResponse({ from, sentUs, receivedUs }: MessageSpan, code: number | undefined): void {
    if (this.commit || this.endUs !== undefined) return;
    const isRetried = RETRIED.has(code) && !this.legs[0]!.from.startsWith('users/');
    if (code === undefined || code < 400 || isRetried) this.endUs = sentUs;
    else [this.failure, this.endUs] = [{ reason: 'refused', actor: from, atUs: sentUs }, receivedUs];
  }

  /** Takes a watch event with its cause. Returns whether it became a leg. */
  onWatch(event: MessageSpan, cause: Span | undefined): boolean {
    const { commit, legs, deliveries } = this;
    if (!commit || this.failure) return false;
    if (event.cause === commit.span && legs.length === 2) {
      legs.push(event);
      if (commit.absent !== undefined) this.fail(commit.absent, event.receivedUs);
      return true;
    }
    const isForReceiver = commit.receivers.some((one) => event.to === one || event.to.endsWith(`/${one}`));
    if (event.about !== this.key || !isForReceiver || !cause || !isMessage(cause) || cause.sentUs < commit.atUs)
      return false;
    if (deliveries.length > 0 && cause.id !== legs[2]!.id) return false;
    // With several API servers, the receiver may watch through another one.
    if (cause.id !== legs[2]?.id) legs[2] = cause;
    if (deliveries.some(({ to }) => to === event.to)) return false;
    deliveries.push(event);
    this.endUs = Math.max(this.endUs ?? 0, event.receivedUs);
    return true;
  }

  /** Ends the trip if its latest message can't arrive, or if nothing has followed it. */
  settle(nowUs: number, isUp: (actor: string) => boolean): void {
    const { legs, deliveries } = this;
    const isDoomed = ({ fate, to }: MessageSpan): boolean => fate !== 'delivered' && (fate !== 'flying' || !isUp(to));
    const last = deliveries[0] ?? legs.at(-1)!;
    if (this.failure) return;
    if (deliveries.length > 0 ? deliveries.every(isDoomed) : isDoomed(last))
      this.fail(last.to, Math.max(last.receivedUs, last.sentUs + 1));
    else if (this.endUs !== undefined) return;
    else if (legs.length === 3 && nowUs > last.receivedUs) this.endUs = nowUs;
    else if (nowUs - last.sentUs > LONGEST_US) this.endUs = last.receivedUs;
  }

  record(): TripRecord {
    const { id, key, endUs, failure } = this;
    const copy = (messages: readonly MessageSpan[]) => messages.map((message) => ({ ...message }));
    return {
      ...{ id, ...this.traits, key, legs: copy(this.legs), deliveries: copy(this.deliveries) },
      ...(endUs !== undefined && { endUs }),
      ...(failure && { failure }),
    };
  }

  private fail(actor: string, atUs: number): void {
    this.failure = { reason: 'unreachable', actor, atUs };
    this.endUs = atUs + 1;
  }
}
