import { ContainerLog } from './log.ts';
import type { ContainerRecord, Store } from './store.ts';

/** The record of a container that hasn't started. */
export function newRecord(
  store: Store,
  {
    status,
    sandbox,
    program,
    config,
  }: Pick<ContainerRecord, 'status' | 'sandbox' | 'program'> & { config: ContainerRecord['config'] },
): ContainerRecord {
  return {
    status,
    sandbox,
    program,
    log: new ContainerLog(store.disk),
    grownBytes: 0,
    ...(config ? { config } : {}),
    files: undefined,
    console: undefined,
    stdin: undefined,
    openLine: '',
    listeners: undefined,
    process: undefined,
    processes: undefined,
    onExit: undefined,
  };
}
