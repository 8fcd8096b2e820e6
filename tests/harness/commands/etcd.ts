import type { EtcdInspection } from '../../../src/protocol/insides/etcd.ts';
import type { Command } from '../command.ts';

/** `etcd` prints the Raft role and term that each member reports. */
export const etcd: Command = {
  name: 'etcd',
  run: ({ cluster }) =>
    cluster.assembly.etcdMembers
      .map(({ machine, inspect }) => {
        const raft = (inspect?.() as EtcdInspection | undefined)?.raft;
        return `${machine.name} ${raft ? `${raft.role} term=${raft.term}` : 'is not there'}`;
      })
      .join('\n'),
};
