import type { EtcdDisk } from '../../components/etcd/index.ts';
import { type EtcdOptions } from '../../components/etcd/index.ts';
import { sealOnce } from '../../components/kube-apiserver/program.ts';
import type { KubeadmComponents } from '../configuration/kubeadm-components.ts';
import type { Host } from './assembly.ts';
import { etcdOptions } from './control-plane.ts';

/** Options for kubeadm's stacked etcd: one member on each control plane machine, configured by its manifest's flags. */
export const stackedEtcd = (kubeadmComponents: KubeadmComponents, hosts: ReadonlyMap<string, Host>): EtcdOptions => ({
  ...etcdOptions,
  seal: sealOnce,
  // A new cluster continues from the previous one's revision, so that the observer sees a single history.
  get firstRevision() {
    const disks = [...hosts.values()].flatMap(({ machine }) => machine.disk.get('etcd') ?? []);
    const reached = disks.map((disk) => (disk as EtcdDisk).store.revision);
    return Math.max(etcdOptions.firstRevision!, ...reached);
  },
  peer: (name) => hosts.get(name)?.actors.find(({ component }) => component === 'etcd'),
  joins: (self) =>
    kubeadmComponents.flag(self, 'initial-cluster-state') === 'existing'
      ? kubeadmComponents
          .flag(self, 'initial-cluster')
          ?.split(',')
          .map((member) => member.replace(/=.*/, ''))
      : undefined,
});
