import { EtcdDisk } from '../../components/etcd/index.ts';
import type { Backup } from '../../contracts/etcd.ts';
import type { Actor } from '../../engine/index.ts';
import { hostAddress } from '../../linux/index.ts';
import { etcdTool, type Tool } from '../../userland/terminal/index.ts';
import { etcdMembersOf } from '../node-tools/etcdctl.ts';

/** etcdctl and etcdutl on the terminal's machine. */
export function etcdTools(cluster: Parameters<typeof etcdMembersOf>[0]): [string, Tool][] {
  const { kubectl: actor, hosts } = cluster.assembly;
  const tool = etcdTool({
    actor,
    get members() {
      return etcdMembersOf(cluster);
    },
    machineAt: (host) => [...hosts.keys()].find((name) => hostAddress(name) === host) ?? host,
    restore(backup) {
      restoreEtcd(this.members, backup);
    },
  });
  return [
    ['etcdctl', tool],
    ['etcdutl', tool],
  ];
}

/** Stops every member and replaces its data with the backup. The supervisor or the kubelet then restarts it. */
function restoreEtcd(members: readonly Actor[], backup: Backup): void {
  const [first, ...others] = members.map(({ machine }) => EtcdDisk.of(machine));
  for (const member of members) if (member.alive) member.crash();
  first!.restoreBackup(backup, members[0]!.engine.nowUs);
  for (const disk of others) disk.become(first!.snapshot());
  const machines = members.map(({ machine }) => machine.name);
  for (const { machine } of members) EtcdDisk.of(machine).foundCluster(machines, machine.name);
}
