import type { MachineControl } from './cluster-parts.ts';

/** Gives a worker back to the cloud. It is shut down as by its power button, and gone for good once it is off. */
export function removeWorker(cluster: MachineControl, name: string): void {
  const { assembly, supervisor } = cluster;
  const host = assembly.hosts.get(name)!;
  const leave = (): void => {
    if (assembly.hosts.get(name) !== host) return;
    // Somebody switched it on again, but it is not theirs any more.
    if (host.machine.powered) supervisor.powerOff(host);
    assembly.provider!.removeMachine(name);
    assembly.leave(host);
    cluster.onFault?.();
  };
  supervisor.shutdown(host, leave);
}
