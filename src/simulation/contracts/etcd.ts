/** The messages between kube-apiserver and etcd. Source: etcd 3.5 api/etcdserverpb/rpc.proto, in shape. */

/** A key with its newest value. Values are frozen objects that are shared, never copied. */
export interface KeyValue {
  readonly key: string;
  readonly value: unknown;
  readonly createRevision: number;
  readonly modRevision: number;
  /** Starts at 1, increases with each put, and resets after a delete. */
  readonly version: number;
  /** Lease that the key is attached to, 0 for none. */
  readonly lease: number;
}

export interface EtcdEvent {
  readonly type: 'put' | 'delete';
  /** For a delete: the key with the tombstone's modRevision and value null. */
  readonly kv: KeyValue;
  readonly previous: KeyValue | undefined;
}

/** Keys in [key, rangeEnd). Without `rangeEnd` just `key`. `revision` 0 or absent: the newest. */
export interface RangeRequest {
  readonly key: string;
  readonly rangeEnd?: string;
  readonly revision?: number;
  readonly limit?: number;
  readonly countOnly?: boolean;
}

export interface RangeResponse {
  readonly revision: number;
  readonly kvs: readonly KeyValue[];
  readonly more: boolean;
  readonly count: number;
}

export interface Compare {
  readonly key: string;
  readonly target: 'mod' | 'create' | 'version';
  readonly result: '=' | '!=' | '<' | '>';
  readonly to: number;
}

export type Operation =
  | { readonly op: 'put'; readonly key: string; readonly value: unknown; readonly lease?: number }
  | { readonly op: 'delete'; readonly key: string; readonly rangeEnd?: string }
  | { readonly op: 'range'; readonly key: string; readonly rangeEnd?: string };

/** Runs `success` if all comparisons hold and `failure` otherwise, all at one revision. */
export interface TxnRequest {
  readonly compare: readonly Compare[];
  readonly success: readonly Operation[];
  readonly failure: readonly Operation[];
}

export interface TxnResponse {
  readonly succeeded: boolean;
  readonly revision: number;
  /** One per operation: the put key value, the deleted ones, or the range read. */
  readonly responses: readonly (readonly KeyValue[])[];
}

export interface WatchRequest {
  readonly key: string;
  readonly rangeEnd?: string;
  /** The first revision to send. If 0 or absent, the watch starts after the current revision. */
  readonly startRevision?: number;
}

/** Sent on the watch stream. `compactRevision` set: the start was compacted and the stream ends. */
export interface WatchResponse {
  readonly revision: number;
  readonly events: readonly EtcdEvent[];
  readonly compactRevision?: number;
}

/** A backup's contents by key. `ttlUs` is 0 for keys without a lease. */
export type Backup = ReadonlyMap<string, { readonly value: unknown; readonly ttlUs: number }>;

/** A member's local status, which needs no consensus. */
export interface MemberStatus {
  readonly revision: number;
  readonly keys: number;
  /** The total characters of all values, including uncompacted history. */
  readonly size: number;
  /** The leader's machine, or empty if there is no leader. */
  readonly leader: string;
  readonly term: number;
  readonly index: number;
  readonly applied: number;
  /** Undefined if this member was removed. */
  readonly member: EtcdMember | undefined;
}

/** A member of an etcd cluster, whether or not it's running. */
export interface EtcdMember {
  /** IDs are never reused. */
  readonly id: number;
  /** Empty until it was started for the first time. */
  readonly name: string;
  /** The machine where the other members reach it. */
  readonly host: string;
  /** How many times this machine was a member before. */
  readonly before: number;
  /** A learner replicates the log but doesn't count toward the quorum. */
  readonly isLearner: boolean;
}

/** The response to every membership call. */
export interface EtcdMembers {
  readonly members: readonly EtcdMember[];
}

type EtcdErrorCode =
  'compacted' | 'future-revision' | 'no-leader' | 'not-leader' | 'timeout' | 'lease-not-found' | 'no-space' | 'members';
export interface EtcdError {
  readonly error: EtcdErrorCode;
  /** etcd's message, such as `etcdserver: mvcc: required revision has been compacted`. */
  readonly message: string;
  readonly compactRevision?: number;
}

/** Returns true for an expected etcd failure. Source: etcd 3.5 api/v3rpc/rpctypes/error.go. */
export const isEtcdError = (answer: unknown): answer is EtcdError =>
  typeof answer === 'object' && answer !== null && 'error' in answer;

/** Returns the range end that covers every key starting with `prefix`. */
export const prefixEnd = (prefix: string): string =>
  prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);

/** Requests by service name; call as `network.call(self, etcd, 'etcd', '<method>', {method, request})`. */
export type EtcdCall =
  | { readonly method: 'range'; readonly request: RangeRequest }
  | { readonly method: 'txn'; readonly request: TxnRequest }
  | { readonly method: 'watch'; readonly request: WatchRequest }
  | { readonly method: 'compact'; readonly request: { readonly revision: number } }
  | { readonly method: 'leaseGrant'; readonly request: { readonly ttlSeconds: number } }
  | { readonly method: 'leaseKeepAlive'; readonly request: { readonly lease: number } }
  | { readonly method: 'leaseRevoke'; readonly request: { readonly lease: number } }
  | { readonly method: 'status'; readonly request: Record<string, never> }
  | { readonly method: 'memberStatus'; readonly request: Record<string, never> }
  /** Returns a Backup of this member's local data, without consensus. */
  | { readonly method: 'snapshot'; readonly request: Record<string, never> }
  /** Transfers leadership to the member on that machine. */
  | { readonly method: 'moveLeader'; readonly request: { readonly to: string } }
  | MemberCall;

/** The calls that list or change the membership. Each returns the resulting EtcdMembers. */
export type MemberCall =
  /** With `local`, returns this member's own view, which works without a quorum. */
  | { readonly method: 'memberList'; readonly request: { readonly local?: boolean } }
  | { readonly method: 'memberAdd'; readonly request: { readonly host: string; readonly isLearner: boolean } }
  | { readonly method: 'memberRemove'; readonly request: { readonly id: number } }
  /** Promotes a learner that has caught up to a voting member. */
  | { readonly method: 'memberPromote'; readonly request: { readonly id: number } };
