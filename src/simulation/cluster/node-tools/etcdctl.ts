import type { ProgramIo, ProgramMain } from '../../contracts/programs.ts';
import type { Actor, Machine } from '../../engine/index.ts';
import { hostAddress } from '../../linux/index.ts';
import { toolOf } from '../../userland/images/find.ts';
import { execInContainer } from '../../userland/load-program.ts';
import { baseName } from '../../userland/shell/world.ts';
import { etcdTool, instant, type Tool } from '../../userland/terminal/index.ts';
import { packetTools } from '../../userland/tools/packet-tools.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { runOn } from './machine-process.ts';
import { unsupported } from './units.ts';

/** The etcd members that exist, or the first machine's if kubeadm hasn't created one yet. */
export function etcdMembersOf({ assembly: { etcdMembers, kubeadmComponents } }: ClusterControl): readonly Actor[] {
  const there = etcdMembers.filter((member) => !kubeadmComponents?.isAbsent(member));
  return there.length > 0 ? there : etcdMembers.slice(0, 1);
}

/** `etcdctl` and `etcdutl` on a machine, or in a pod in its network. */
export const etcdctl =
  (cluster: ClusterControl, machine: Machine): Tool =>
  (call) =>
    runOn(cluster.engine, machine, 'etcdctl', (actor) =>
      etcdTool({
        actor,
        members: etcdMembersOf(cluster),
        machineAt: (host) => [...cluster.assembly.hosts.keys()].find((name) => hostAddress(name) === host) ?? host,
        localhost: machine.name,
        needsCertificates: cluster.assembly.kubeadmComponents !== undefined,
      })(call),
    );

/** Runs a command in the container of a Kubernetes component. Only etcd's and kube-proxy's images have a shell. */
export function execInComponent(
  cluster: ClusterControl,
  component: string,
  command: readonly string[],
  io: ProgramIo,
): ProgramMain {
  const host = [...cluster.assembly.hosts.values()].find(({ machine }) => hostAddress(machine.name) === io.ip);
  return execInContainer(command, io, (path) => {
    const name = baseName(path);
    if (name === component)
      return instant((call) =>
        unsupported(call, 'running a second copy', `Use kubectl logs to see the one that runs.`),
      );
    if (component === 'etcd' && /^etcd(c|u)tl$/.test(name)) return host && etcdctl(cluster, host.machine);
    if (component === 'kube-proxy') return packetTools.get(name) ?? toolOf(path, 'debian');
    return component === 'etcd' ? toolOf(path, 'debian') : undefined;
  });
}
