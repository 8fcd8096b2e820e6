import { isEtcdError, type EtcdCall, type EtcdError } from '../../../contracts/etcd.ts';
import {
  type Actor,
  isNetworkFailure,
  type MessageKind,
  type NetworkFailure,
  type Process,
  type Stream,
} from '../../../engine/index.ts';
import { BACKOFF_MAX_US, BACKOFF_MIN_US, DIAL_TIMEOUT_US, EtcdClient, EtcdUnavailable } from './etcd-client.ts';

/**
 * Connects to one of several etcd members and fails over to the next. Reads are retried until the API request times
 * out. Writes aren't, because they may have taken effect. Source: etcd 3.5 client/v3/retry.go. Differs: the API server
 * uses one etcd member until it fails, so responses and watch events arrive in order. The real client balances calls
 * across all members. A broken watch resumes where it stopped, while a real server refills its cache.
 */
export class EtcdClusterClient extends EtcdClient {
  private at: number;
  private readonly members: readonly Actor[];

  constructor(self: Actor, members: readonly Actor[], first = 0) {
    super(self, () => members[this.at]);
    this.members = members;
    this.at = first % members.length;
  }

  override *call<T>(body: EtcdCall, about: string, kind: MessageKind): Process<T | EtcdError | EtcdUnavailable> {
    const { engine } = this.self;
    const deadlineAtUs = engine.nowUs + DIAL_TIMEOUT_US;
    for (let attempt = 1, backoffUs = BACKOFF_MIN_US; ; attempt++) {
      const member = this.members[this.at];
      const reply = (yield this.request(member, body, about, kind)) as T | EtcdError | NetworkFailure;
      if (isNetworkFailure(reply)) this.log.add(member, body, reply);
      const answer = isNetworkFailure(reply) ? new EtcdUnavailable(reply.reason) : reply;
      if (answer instanceof EtcdUnavailable || (isEtcdError(answer) && answer.error === 'no-leader'))
        this.leave(member);
      else if (body.method === 'watch' && member !== this.members[this.at])
        hangUp((answer as { stream: Stream }).stream);
      if (!mayRepeat(body, answer)) return answer;
      if (engine.nowUs + backoffUs > deadlineAtUs) return new EtcdUnavailable('deadline');
      if (attempt % this.members.length > 0) continue;
      yield backoffUs;
      backoffUs = Math.min(2 * backoffUs, BACKOFF_MAX_US);
    }
  }

  protected override endpoints(): readonly Actor[] {
    return [...this.members.slice(this.at), ...this.members.slice(0, this.at)];
  }

  /** Fails over to the next member. Watches on the old member are closed so that they restart. */
  private leave(member: Actor): void {
    if (member !== this.members[this.at]) return;
    this.at = (this.at + 1) % this.members.length;
    for (const stream of [...this.self.streams]) if (stream.server === member) hangUp(stream);
  }
}

function hangUp(stream: Stream): void {
  stream.finish('connection reset by peer');
  stream.close();
}

/** A call can be retried if it was refused, and so never ran, or if it only reads. */
function mayRepeat({ method }: EtcdCall, answer: unknown): boolean {
  const isRead = method === 'range' || method === 'status';
  if (answer instanceof EtcdUnavailable) return isRead || answer.reason === 'connection refused';
  return isRead && isEtcdError(answer) && answer.error === 'timeout';
}
