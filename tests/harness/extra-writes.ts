import { onTestFinished, vi } from 'vitest';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { EtcdDisk } from '../../src/simulation/components/etcd/index.ts';

const create = Cluster.create.bind(Cluster);

/** Until the test ends, new clusters start with more writes to etcd, as a later simulation may. */
export function addStartupWrites(count: number): void {
  const spy = vi.spyOn(Cluster, 'create').mockImplementation((options) => {
    const cluster = create(options);
    for (const { machine } of cluster.assembly.etcdMembers) {
      const { store } = EtcdDisk.of(machine);
      // A store gets its initial revision only while it's empty, so these follow its first write.
      const stop = store.onCommit(() => {
        stop();
        for (let i = 0; i < count; i++)
          store.txn({ compare: [], success: [{ op: 'put', key: '/extra', value: { metadata: {} } }], failure: [] });
      });
    }
    return cluster;
  });
  onTestFinished(() => spy.mockRestore());
}
