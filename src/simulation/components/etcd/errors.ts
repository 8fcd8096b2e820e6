import type { EtcdError } from '../../contracts/etcd.ts';

export function compacted(compactRevision: number): EtcdError {
  return { error: 'compacted', message: 'etcdserver: mvcc: required revision has been compacted', compactRevision };
}

export function futureRevision(): EtcdError {
  return { error: 'future-revision', message: 'etcdserver: mvcc: required revision is a future revision' };
}

export function leaseNotFound(): EtcdError {
  return { error: 'lease-not-found', message: 'etcdserver: requested lease not found' };
}

/** The request wasn't committed in time. `leaderFailed` means that the leader changed while it waited. */
export function requestTimedOut(leaderFailed = false): EtcdError {
  return {
    error: 'timeout',
    message: `etcdserver: request timed out${leaderFailed ? ', possibly due to previous leader failure' : ''}`,
  };
}

/** Builds the error for a rejected membership change. */
export const refused = (why: string): EtcdError => ({ error: 'members', message: `etcdserver: ${why}` });

export function notLeader(): EtcdError {
  return { error: 'not-leader', message: 'etcdserver: not leader' };
}

export function noLeader(): EtcdError {
  return { error: 'no-leader', message: 'etcdserver: no leader' };
}
