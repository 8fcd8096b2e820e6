import type { Machine } from '../../engine/index.ts';
import { instant, type Tool, type ToolCall } from '../../userland/terminal/index.ts';
import { runOn } from './machine-process.ts';
import { aptCache, aptGet, aptMark } from './apt.ts';
import { crictl } from './crictl.ts';
import { dmesg } from './dmesg.ts';
import { exposeDataDirectory } from './etcd-data.ts';
import { etcdctl } from './etcdctl.ts';
import { journalctl } from './journalctl.ts';
import { lsmod, modprobe, swapoff, swapon, sysctl } from './kernel-settings.ts';
import { packetToolsOn } from './network.ts';
import { exportfs, nfsUnit } from './nfs-server.ts';
import { rm } from './node-disk.ts';
import { addConfigurationFiles, containerd, gpg, kubelet } from './packages.ts';
import { shutDown, systemctl } from './systemctl.ts';
import { unitsOf, unsupported } from './units.ts';
import { usageToolsOn } from './usage-tools.ts';
import { packageRelease } from '../assembly/package-releases.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';

/** Everyone is root already. `sudo NAME=VALUE COMMAND` sets variables, and `sudo -i` and `sudo su` change nothing. */
const sudo: Tool = function* (call) {
  const words = call.words.slice(1);
  while (/^-[EHisn]+$/.test(words[0] ?? '')) words.shift();
  if (words[0]?.startsWith('-')) return unsupported(call, words[0], "You're already root.");
  if (words.length === 0 || /^su( -)?( root)?$/.test(words.join(' '))) return 0;
  return yield* call.call(words[0].includes('=') ? ['env', ...words] : words);
};

/** Creates the files that only a machine's tools read, before the first of them runs. */
export function prepareNodeFiles(cluster: ClusterControl, machine: Machine): void {
  const etcd = unitsOf(cluster, machine).find(({ component }) => component === 'etcd');
  if (etcd) exposeDataDirectory(cluster, etcd);
  addConfigurationFiles(machine, cluster.engine.release);
}

/** The administration tools of a cluster machine. */
export function nodeTools(cluster: ClusterControl, machine: Machine): readonly (readonly [string, Tool])[] {
  const { kubeadmComponents, hosts } = cluster.assembly;
  prepareNodeFiles(cluster, machine);
  const hasEtcdctl = kubeadmComponents !== undefined || hosts.get(machine.name)?.role !== 'worker';
  return [
    ['sudo', sudo],
    ['systemctl', instant((call) => nfsUnit(machine, call) ?? systemctl(cluster, machine, call))],
    ['service', (call) => call.call(['systemctl', call.words[2] ?? 'status', ...call.words.slice(1, 2)])],
    ['journalctl', (call) => journalctl(cluster, machine, call)],
    ['dmesg', (call) => dmesg(machine, call)],
    ['rm', rm],
    ...usageToolsOn(machine),
    ['reboot', instant(() => shutDown(cluster, machine, 'reboot'))],
    ['poweroff', instant(() => shutDown(cluster, machine, 'poweroff'))],
    ['crictl', (call) => runOn(cluster.engine, machine, 'crictl', (self) => crictl(self, call))],
    ...packetToolsOn(machine),
    ...Object.entries({
      lsmod,
      modprobe,
      swapoff,
      swapon,
      sysctl,
      containerd,
      kubelet: (call: ToolCall) => kubelet(call, packageRelease(cluster.engine, machine, 'kubelet')),
    }).map(([name, run]) => [name, instant(run)] as const),
    ...['apt', 'apt-get'].map((name) => [name, (call: ToolCall) => aptGet(cluster, machine, call)] as const),
    ['apt-cache', instant((call) => aptCache(cluster, machine, call))],
    ['apt-mark', instant((call) => aptMark(cluster, machine, call))],
    ['exportfs', instant((call) => exportfs(machine, call))],
    ['gpg', gpg],
    ...(hasEtcdctl ? ['etcdctl', 'etcdutl'] : []).map((name) => [name, etcdctl(cluster, machine)] as const),
  ];
}
