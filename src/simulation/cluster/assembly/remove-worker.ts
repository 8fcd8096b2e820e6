import type { MachineControl } from './cluster-parts.ts';

/** Shuts a worker down gracefully, and removes it from the cluster and from any cloud once it's off. */
export function removeWorker(cluster: MachineControl, name: string): void {
  const { assembly, supervisor } = cluster;
  const host = assembly.hosts.get(name)!;
  const leave = (): void => {
    if (assembly.hosts.get(name) !== host) return;
    // The machine may have been powered on again during the shutdown.
    if (host.machine.powered) supervisor.powerOff(host);
    assembly.provider?.removeMachine(name);
    assembly.leave(host);
    cluster.onFault?.();
  };
  supervisor.shutdown(host, leave);
}
