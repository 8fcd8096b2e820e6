import type { EtcdError, EtcdMembers } from '../../contracts/etcd.ts';
import { isEtcdError } from '../../contracts/etcd.ts';
import { type Actor, isNetworkFailure, type Process } from '../../engine/index.ts';
import type { Peer } from './cluster-member.ts';
import type { EtcdDisk } from './disk.ts';

const ASK_US = 2_000_000;

/**
 * Joins an existing cluster in which this machine was added as a member that hasn't started yet. Returns false if no
 * member knows of such an entry. Source: etcd 3.5 server/etcdserver/bootstrap.go, bootstrapExistingClusterNoWAL.
 * Differs: a member that is removed and added again starts with an empty data directory. With real etcd, you have to
 * delete the directory yourself.
 */
export function* joinCluster(self: Actor, disk: EtcdDisk, peer: Peer, machines: readonly string[]): Process<boolean> {
  for (const machine of machines) {
    const member = peer(machine);
    if (!member || member === self) continue;
    const call = { method: 'memberList', request: { local: true } };
    const options = { about: '', timeoutUs: ASK_US };
    const { network } = self.engine;
    const reply = yield* network.call<EtcdMembers | EtcdError>(self, member, 'etcd', 'etcd MemberList', call, options);
    if (isNetworkFailure(reply) || isEtcdError(reply)) continue;
    const own = reply.members.find(({ host, name }) => host === self.machine.name && name === '');
    if (!own) continue;
    disk.join(own.id, { members: reply.members, gone: [] });
    return true;
  }
  return false;
}
