import type { FaultType } from '../../../protocol/commands/commands.ts';
import type { OutputRecord } from '../../../protocol/records/records.ts';
import type { CommitListener, MvccStore } from '../../components/etcd/index.ts';
import type { AssembledCluster, ObjectReader } from '../assembly/cluster-parts.ts';
import type { Supervisor } from '../assembly/supervisor.ts';

/** What the observer reads from a cluster, and the callbacks that it sets. */
export interface ObservedCluster extends AssembledCluster, ObjectReader {
  readonly nowUs: number;
  readonly store: MvccStore;
  readonly supervisor: Pick<Supervisor, 'restartOf'>;
  onFault: (() => void) | undefined;
  onNodeCommand: ((fault: FaultType, target: string) => void) | undefined;
  onOutput: ((record: OutputRecord) => void) | undefined;
  onCommit(listener: CommitListener): () => void;
}
