import { kernelOf, type LinuxProcess } from '../../../linux/index.ts';
import type { KubeletContext } from '../context.ts';

/** The main process of a container. `containerId` may start with the runtime's name, as in a pod's status. */
export function processOf({ self }: KubeletContext, containerId: string): LinuxProcess | undefined {
  const ending = `/${containerId.replace(/^.*:\/\//, '')}`;
  return [...kernelOf(self.engine, self.machine).processes.values()].find(({ options }) =>
    options.cgroup.endsWith(ending),
  );
}
