import { deepEqual } from '../../../apimachinery/equality.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { failure, isStatusFailure, type Status, timeout } from '../../../apimachinery/status.ts';
import {
  isEtcdError,
  type Compare,
  type EtcdError,
  type KeyValue,
  type Operation,
  type RangeResponse,
  type TxnRequest,
  type TxnResponse,
} from '../../../contracts/etcd.ts';
import type { MessageKind, Process } from '../../../engine/index.ts';
import { keepsOwners } from '../field-manager/ledger.ts';
import { type EtcdClient, EtcdUnavailable } from './etcd-client.ts';
import { objectOf, revisionOf } from './stamp.ts';

/** An object's etcd key and its name in the trace. */
export interface StoredPlace {
  readonly key: string;
  readonly about: string;
  readonly kind: MessageKind;
}

/**
 * Takes the current object (undefined if none) and returns the object to store, the same object to store nothing, or a
 * Status to reject. The result must not be shared, except that it may reuse the current metadata.
 */
export type Change = (current: KubeObject | undefined) => KubeObject | Status;

/**
 * Stores objects in etcd with optimistic concurrency. Returned objects have their resourceVersion set. Source:
 * kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/storage/etcd3/store.go.
 */
export class Storage {
  private readonly etcd: EtcdClient;

  constructor(etcd: EtcdClient) {
    this.etcd = etcd;
  }

  /** The newest revision of etcd. */
  *revision(kind: MessageKind = 'request'): Process<number | Status> {
    const answer = yield* this.etcd.call<{ revision: number }>({ method: 'status', request: {} }, '', kind);
    return answer instanceof EtcdUnavailable || isEtcdError(answer) ? unavailable(answer) : answer.revision;
  }

  /** The object at that key, or undefined. */
  *get(place: StoredPlace): Process<KubeObject | undefined | Status> {
    const answer = yield* this.etcd.call<RangeResponse>(
      { method: 'range', request: { key: place.key } },
      place.about,
      place.kind,
    );
    if (answer instanceof EtcdUnavailable || isEtcdError(answer)) return unavailable(answer);
    return answer.kvs.length === 0 ? undefined : objectOf(answer.kvs[0]);
  }

  /** Stores a new object. Returns undefined if the key exists. `object` and its metadata must not be shared. */
  *create(place: StoredPlace, object: KubeObject, lease: number): Process<KubeObject | undefined | Status> {
    const request: TxnRequest = { compare: [at(place.key, 0)], success: [put(place.key, object, lease)], failure: [] };
    const answer = yield* this.etcd.call<TxnResponse>({ method: 'txn', request }, place.about, place.kind);
    if (answer instanceof EtcdUnavailable || isEtcdError(answer)) return unavailable(answer);
    return answer.succeeded ? objectOf(answer.responses[0][0]) : undefined;
  }

  /** Stores several new objects in one transaction and returns the revision. If any exists, nothing is written. */
  *createTogether(
    entries: readonly { readonly place: { readonly key: string }; readonly object: KubeObject }[],
  ): Process<number | Status> {
    const request: TxnRequest = {
      compare: entries.map(({ place }) => at(place.key, 0)),
      success: entries.map(({ place, object }) => put(place.key, object, 0)),
      failure: [],
    };
    const answer = yield* this.etcd.call<TxnResponse>({ method: 'txn', request }, '', 'request');
    return answer instanceof EtcdUnavailable || isEtcdError(answer) ? unavailable(answer) : answer.revision;
  }

  /**
   * Applies `change` and retries until the result is stored on top of the exact state that it was based on. It starts
   * from `cached`. Because the cache may be stale, a rejection or a no-op is confirmed against etcd first.
   */
  *guaranteedUpdate(
    place: StoredPlace,
    cached: KubeObject | undefined,
    change: Change,
    lease = 0,
  ): Process<KubeObject | Status> {
    let current = cached;
    let certain = false;
    for (;;) {
      const next = current === undefined && !certain ? undefined : change(current);
      if (
        next === undefined ||
        isStatusFailure(next) ||
        (current !== undefined && deepEqual(next, current) && keepsOwners(next, current))
      ) {
        if (certain) return next!;
        const read: KubeObject | undefined | Status = yield* this.get(place);
        if (isStatusFailure(read)) return read;
        if (
          next !== undefined &&
          read !== undefined &&
          current !== undefined &&
          revisionOf(read) === revisionOf(current)
        )
          return isStatusFailure(next) ? next : current;
        current = read;
        certain = true;
        continue;
      }
      const request = swap(place.key, current, next, lease);
      const answer: TxnResponse | EtcdError | EtcdUnavailable = yield* this.etcd.call<TxnResponse>(
        { method: 'txn', request },
        place.about,
        place.kind,
      );
      if (answer instanceof EtcdUnavailable || isEtcdError(answer)) return unavailable(answer);
      if (answer.succeeded) return objectOf(answer.responses[0][0]);
      const [found] = answer.responses[0];
      current = found === undefined ? undefined : objectOf(found);
      certain = true;
    }
  }

  /** Deletes the key if it's still at `current`'s revision. Otherwise returns its current value, if any. */
  *delete(
    place: StoredPlace,
    current: KubeObject,
  ): Process<
    { readonly deleted: boolean; readonly found: KubeObject | undefined; readonly revision: number } | Status
  > {
    const { key } = place;
    const request: TxnRequest = {
      compare: [at(key, revisionOf(current))],
      success: [{ op: 'delete', key }],
      failure: [{ op: 'range', key }],
    };
    const answer = yield* this.etcd.call<TxnResponse>({ method: 'txn', request }, place.about, place.kind);
    if (answer instanceof EtcdUnavailable || isEtcdError(answer)) return unavailable(answer);
    const kv: KeyValue | undefined = answer.responses[0][0];
    return { deleted: answer.succeeded, found: kv && objectOf(kv), revision: answer.revision };
  }

  /** The keys in [key, rangeEnd) at a revision, at most `limit`. */
  *list(
    key: string,
    rangeEnd: string,
    revision: number,
    limit: number,
    kind: MessageKind = 'request',
  ): Process<RangeResponse | Status | 'compacted'> {
    const answer = yield* this.etcd.call<RangeResponse>(
      { method: 'range', request: { key, rangeEnd, revision, limit } },
      '',
      kind,
    );
    if (answer instanceof EtcdUnavailable) return unavailable(answer);
    if (!isEtcdError(answer)) return answer;
    return answer.error === 'compacted' ? 'compacted' : unavailable(answer);
  }

  /** Compacts etcd's revisions before `revision`. */
  *compact(revision: number): Process<void> {
    yield* this.etcd.call<unknown>({ method: 'compact', request: { revision } }, '', 'heartbeat');
  }

  /** A new lease for keys that expire. */
  *grantLease(ttlSeconds: number, kind: MessageKind = 'request'): Process<number | Status> {
    const answer = yield* this.etcd.call<{ lease: number }>(
      { method: 'leaseGrant', request: { ttlSeconds } },
      '',
      kind,
    );
    return answer instanceof EtcdUnavailable || isEtcdError(answer) ? unavailable(answer) : answer.lease;
  }
}

/** Builds a transaction that replaces `current` (undefined if none) with `next`, or else reads the current value. */
function swap(key: string, current: KubeObject | undefined, next: KubeObject, lease: number): TxnRequest {
  // etcd stamps the revision into the metadata, so it must not be shared.
  const own = next.metadata === current?.metadata ? { ...next, metadata: { ...next.metadata } } : next;
  const revision = current === undefined ? 0 : revisionOf(current);
  return { compare: [at(key, revision)], success: [put(key, own, lease)], failure: [{ op: 'range', key }] };
}

const at = (key: string, revision: number): Compare => ({ key, target: 'mod', result: '=', to: revision });
const put = (key: string, value: KubeObject, lease: number): Operation =>
  lease === 0 ? { op: 'put', key, value } : { op: 'put', key, value, lease };

/** Builds the error for a failed etcd call, worded like etcd's gRPC client. */
function unavailable(answer: EtcdUnavailable | { readonly message: string }): Status {
  if (!(answer instanceof EtcdUnavailable)) return failure(500, '', answer.message);
  if (answer.reason === 'timeout') return failure(500, '', 'etcdserver: request timed out');
  if (answer.reason === 'connection refused' || answer.reason === 'deadline')
    return timeout('request did not complete within requested timeout - context deadline exceeded');
  return failure(500, '', 'rpc error: code = Unavailable desc = error reading from server: EOF');
}
