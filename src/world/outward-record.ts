import type { ActorRecord, MachineRecord, Reading, TableName, TableRecord } from '../protocol/index.ts';
import type { World } from './world.ts';

/** The processes whose state anyone can see: users know their own results, and `kubectl top` prints the metrics. */
const PUBLIC = /^(traffic|metrics-server)$/;

/** The pods that the stage lists. In a challenge, the cluster's own would point to the broken component. */
export function listedPods(keys: readonly string[], { isConcealed, filter }: Pick<World, 'isConcealed' | 'filter'>) {
  const isListed = (key: string): boolean => filter.shows(key) && !(isConcealed && key.startsWith('pods/kube-'));
  return isConcealed || filter.namespace !== '' ? keys.filter(isListed) : keys;
}

/**
 * A record without what only someone logged in to its machine could find out. Processes and machines keep their place,
 * and all look alike. Null if nothing is left.
 */
export function outwardRecord(table: TableName, record: TableRecord): TableRecord | null {
  if (table === 'objects' || (table === 'readings' && (record as Reading).type === 'slots')) return record;
  if (table === 'machines') {
    const { filled: _, ...machine } = record as MachineRecord;
    return { ...machine, powered: true };
  }
  if (table !== 'actors') return null;
  const { id, component, machine, inspection } = record as ActorRecord;
  return {
    id,
    component,
    machine,
    state: 'running',
    starts: 1,
    inspection: PUBLIC.test(component) ? inspection : null,
  };
}
