import type { EtcdError, EtcdMember } from '../../contracts/etcd.ts';
import { refused } from './errors.ts';

/** A replicated membership change. With `memberPublish`, a member announces its name on its first start. */
export type MemberChange =
  | { readonly op: 'memberAdd'; readonly host: string; readonly isLearner: boolean }
  | { readonly op: 'memberRemove'; readonly id: number }
  | { readonly op: 'memberPromote'; readonly id: number }
  | { readonly op: 'memberPublish'; readonly id: number; readonly name: string };

/** The cluster's membership, as stored on each member's disk. */
export interface Membership {
  readonly members: readonly EtcdMember[];
  /** Removed members. Their IDs are never reused. */
  readonly gone: readonly EtcdMember[];
}

/** Returns the membership of a new cluster in which all members have started. */
export const founded = (machines: readonly string[]): Membership => ({
  members: machines.map((name, index) => ({ id: index + 1, name, host: name, before: 0, isLearner: false })),
  gone: [],
});

/** Applies a committed membership change. */
export function changed({ members, gone }: Membership, change: MemberChange): Membership {
  if (change.op === 'memberAdd') {
    const { host, isLearner } = change;
    const id = Math.max(...[...members, ...gone].map((member) => member.id)) + 1;
    const before = gone.filter((member) => member.host === host).length;
    return { members: [...members, { id, name: '', host, before, isLearner }], gone };
  }
  if (change.op === 'memberRemove') {
    const [leaving, staying] = [true, false].map((is) => members.filter(({ id }) => (id === change.id) === is));
    return { members: staying, gone: [...gone, ...leaving] };
  }
  const news = change.op === 'memberPromote' ? { isLearner: false } : { name: change.name };
  return { members: members.map((member) => (member.id === change.id ? { ...member, ...news } : member)), gone };
}

/** Returns the number of votes needed for a quorum. */
export const quorumOf = (members: readonly EtcdMember[]): number => (votersIn(members).length >> 1) + 1;

export const votersIn = (members: readonly EtcdMember[]): readonly EtcdMember[] =>
  members.filter(({ isLearner }) => !isLearner);

/** --max-learners. */
const MAX_LEARNERS = 1;
const tooFew = (): EtcdError => refused('re-configuration failed due to not enough started members');

/**
 * Returns an error for an invalid membership change, including one that would lose quorum. `isThere` reports whether
 * this member is connected to another. Source: etcd 3.5 server/etcdserver/server.go, mayAddMember and mayRemoveMember
 * (--strict-reconfig-check).
 */
export function refusalOf(
  change: MemberChange,
  members: readonly EtcdMember[],
  isThere: (member: EtcdMember) => boolean,
): EtcdError | undefined {
  if (change.op === 'memberPublish') return undefined;
  if (change.op === 'memberAdd') return refusalToAdd(change, members, isThere);
  const member = members.find(({ id }) => id === change.id);
  if (!member) return refused('member not found');
  if (change.op === 'memberPromote') return member.isLearner ? undefined : refused('can only promote a learner member');
  if (member.isLearner) return undefined;
  const others = votersIn(members).filter((one) => one !== member);
  if (others.filter(isStarted).length < (others.length >> 1) + 1) return tooFew();
  // Removing a member that's already down can't reduce the number of available votes.
  if (!isThere(member)) return undefined;
  return others.filter(isThere).length < (others.length >> 1) + 1 ? refused('unhealthy cluster') : undefined;
}

const isStarted = ({ name }: EtcdMember): boolean => name !== '';

function refusalToAdd(
  { host, isLearner }: Extract<MemberChange, { op: 'memberAdd' }>,
  members: readonly EtcdMember[],
  isThere: (member: EtcdMember) => boolean,
): EtcdError | undefined {
  if (members.some((member) => member.host === host)) return refused('Peer URLs already exists');
  const voters = votersIn(members);
  if (isLearner && members.length - voters.length >= MAX_LEARNERS)
    return refused('too many learner members in cluster');
  // A single member may add a second one, although the cluster has no quorum until it starts.
  const started = voters.filter(isStarted).length;
  if (!isLearner && !(started === 1 && voters.length === 2) && started < quorumOf(members)) return tooFew();
  return voters.every(isThere) ? undefined : refused('unhealthy cluster');
}
