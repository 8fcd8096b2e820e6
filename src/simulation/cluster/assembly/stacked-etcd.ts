import type { EtcdDisk } from '../../components/etcd/index.ts';
import { type EtcdOptions } from '../../components/etcd/index.ts';
import { sealOnce } from '../../components/kube-apiserver/program.ts';
import type { KubeadmComponents } from '../configuration/kubeadm-components.ts';
import type { Host } from './assembly.ts';
import { etcdOptions } from './control-plane.ts';

/** etcd as kubeadm has it: a member on each machine of the control plane, started with the words of its manifest. */
export const stackedEtcd = (kubeadmComponents: KubeadmComponents, hosts: ReadonlyMap<string, Host>): EtcdOptions => ({
  ...etcdOptions,
  seal: sealOnce,
  // A new cluster goes on counting where the one before it ended: who looks on sees one history.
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
