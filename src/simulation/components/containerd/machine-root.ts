import type { Container } from '../../contracts/cri.ts';
import { machineFiles } from '../../linux/index.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

/** Mounts the host's files at /proc/1/root for a privileged container in the host's PID namespace. */
export function withMachine({ status, sandbox }: ContainerRecord, { self }: Runtime): Container {
  if (!sandbox.status.seesMachine || !status.security?.isPrivileged) return status;
  const root = { containerPath: '/proc/1/root', readOnly: false, files: machineFiles(self.machine) };
  return { ...status, mounts: [...(status.mounts ?? []), root] };
}
