import { type EtcdCall, type EtcdError, isEtcdError } from '../../../contracts/etcd.ts';
import {
  type Actor,
  isNetworkFailure,
  type MessageKind,
  type NetworkFailure,
  type Process,
  type Waitable,
} from '../../../engine/index.ts';
import { EtcdFailureLog } from './etcd-failure-log.ts';

const REQUEST_TIMEOUT_US = 10_000_000;
/** A refused connection is retried until the API request times out. */
export const DIAL_TIMEOUT_US = 60_000_000;
export const BACKOFF_MIN_US = 100_000;
export const BACKOFF_MAX_US = 1_600_000;
/** The default of `--etcd-healthcheck-timeout` and `--etcd-readycheck-timeout`. */
const HEALTH_TIMEOUT_US = 2_000_000;
const HEALTH_READ: EtcdCall = { method: 'range', request: { key: '/registry/health' } };

/**
 * etcd didn't respond, so a write may or may not have taken effect. `deadline` means that the API request timed out.
 */
export class EtcdUnavailable {
  readonly reason: NetworkFailure['reason'] | 'deadline';
  constructor(reason: EtcdUnavailable['reason']) {
    this.reason = reason;
  }
}

/** The server's one connection to etcd. */
export class EtcdClient {
  protected readonly self: Actor;
  protected readonly log: EtcdFailureLog;
  private readonly etcd: () => Actor;

  constructor(self: Actor, etcd: () => Actor) {
    this.self = self;
    this.log = new EtcdFailureLog(self);
    this.etcd = etcd;
  }

  /** Calls etcd. A refused call never ran, so it's retried. A call that was lost in transit isn't. */
  *call<T>(body: EtcdCall, about: string, kind: MessageKind): Process<T | EtcdError | EtcdUnavailable> {
    const { engine } = this.self;
    const deadlineAtUs = engine.nowUs + DIAL_TIMEOUT_US;
    for (let backoffUs = BACKOFF_MIN_US; ; backoffUs = Math.min(2 * backoffUs, BACKOFF_MAX_US)) {
      const reply = (yield this.request(this.etcd(), body, about, kind)) as T | EtcdError | NetworkFailure;
      if (!isNetworkFailure(reply)) return reply;
      this.log.add(this.etcd(), body, reply);
      if (reply.reason !== 'connection refused' || engine.nowUs + backoffUs > deadlineAtUs)
        return new EtcdUnavailable(reply.reason);
      yield backoffUs;
    }
  }

  /**
   * Whether etcd answers a read within 2 s, which takes a majority of its members. A failure takes the whole 2 s.
   * Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/storage/storagebackend/factory/etcd3.go, newETCD3Check.
   */
  *checkHealth(): Process<boolean> {
    const { engine } = this.self;
    const deadlineAtUs = engine.nowUs + HEALTH_TIMEOUT_US;
    for (const member of this.endpoints()) {
      const reply: unknown = yield this.request(member, HEALTH_READ, '', 'heartbeat', deadlineAtUs - engine.nowUs);
      if (isNetworkFailure(reply)) this.log.add(member, HEALTH_READ, reply);
      else if (!isEtcdError(reply)) return true;
      if (engine.nowUs >= deadlineAtUs) return false;
    }
    yield deadlineAtUs - engine.nowUs;
    return false;
  }

  /** The members to try, starting with the one in use. */
  protected endpoints(): readonly Actor[] {
    return [this.etcd()];
  }

  protected request(
    etcd: Actor,
    body: EtcdCall,
    about: string,
    kind: MessageKind,
    timeoutUs = REQUEST_TIMEOUT_US,
  ): Waitable {
    return this.self.engine.network.request(
      this.self,
      etcd,
      'etcd',
      methodLabels[body.method],
      body,
      kind,
      about,
      timeoutUs,
    );
  }
}

const methodLabels: Readonly<Record<EtcdCall['method'], string>> = {
  range: 'etcd Range',
  txn: 'etcd Txn',
  watch: 'etcd Watch',
  compact: 'etcd Compact',
  leaseGrant: 'etcd LeaseGrant',
  leaseKeepAlive: 'etcd LeaseKeepAlive',
  leaseRevoke: 'etcd LeaseRevoke',
  status: 'etcd Status',
  memberStatus: 'etcd Status',
  moveLeader: 'etcd MoveLeader',
  snapshot: 'etcd Snapshot',
  memberList: 'etcd MemberList',
  memberAdd: 'etcd MemberAdd',
  memberRemove: 'etcd MemberRemove',
  memberPromote: 'etcd MemberPromote',
};
